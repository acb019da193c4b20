import type { WaitView } from '../../../../src/app/contract';
import type { PeopleNames } from '../people/people';
import { approvalTexts as texts } from '../texts/approval';
import type { Badge } from '../ui/tone';
import { peopleIn, textOf } from './history-text';

/** Where an open approval stands, in the same words for every list. */

/** Undefined if nothing holds the approval up, or it is closed. */
export function holdUpBadge({ holdUp }: Partial<WaitView> = {}): Badge | undefined {
  if (holdUp === undefined || holdUp === 'waiting') return undefined;
  return { tone: holdUp === 'stuck' || holdUp === 'on-hold' ? 'bad' : 'warning', label: texts.holdUps[holdUp] };
}

export const causeText = (
  wait: Partial<WaitView> | undefined,
  people: Pick<PeopleNames, 'nameOf'>,
): string | undefined => wait?.cause && textOf({ text: wait.cause }, people);

export const peopleInWait = ({ cause = [], waitingFor = [] }: Partial<WaitView> = {}): readonly string[] => [
  ...peopleIn({ text: cause }),
  ...waitingFor,
];
