import type { PersonId } from '../../../base/shared/brand';
import { shortListParts } from '../../../base/shared/format';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import type { Approval } from '../../core/model';
import { currentDecisionsOf } from '../../core/steps/decisions';
import { hasApprovedSince, objectionsIn } from '../../core/steps/remarks';
import { isObjection } from '../../core/steps/steps';
import { earlierObjectionsOf, objectedText } from '../remarks';

/** For an outcome: who objected in an earlier round or request, and is in no list of its decisions as having done so. */
export function objectionNotes(approval: Approval, reader?: PersonId): readonly Phrase[] {
  if (approval.status !== 'approved' && approval.status !== 'expired') return [];
  const ofEarlierRequests = earlierObjectionsOf(approval).filter((each) => !hasApprovedSince(approval, each));
  const latestByPerson = new Map([...ofEarlierRequests, ...objectionsIn(approval)].map((each) => [each.by, each]));
  const listed = currentDecisionsOf(approval, isObjection).map(({ by }) => by);
  const unlisted = [...latestByPerson.values()].filter(({ by }) => !listed.includes(by));
  return [...Map.groupBy(unlisted, ({ kind }) => kind)].map(([kind, objections]) => {
    // `namesFor` would make the panel load every message's template.
    const names = objections.map(({ by }): Phrase => [by === reader ? 'you' : { person: by }]);
    return phrase`Earlier, ${shortListParts(names, { serialComma: false }).flat()} ${objectedText(kind)} it.`;
  });
}
