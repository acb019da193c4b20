import type { KnownBlock } from '@slack/types';
import type { AccountId } from '../../base/shared/brand';
import { plain } from '../../messaging/blocks/elements';
import { LIMITS } from '../../messaging/blocks/limits';
import { nameIn } from '../../messaging/templates/phrase';
import type { People } from '../../site/people/core/model';
import { peopleIn, withNames } from '../../site/subjects/core/person-token';
import type { Approval } from '../core/model';
import { fieldLines, missingNote } from '../notify/words/conditions';

export const namedInFields = (approval: Approval): readonly AccountId[] => fieldLines(approval).flatMap(peopleIn);

/** Renders the field values that requests show, for a form or the details modal. */
export function fieldBlocks(approval: Approval, people: People): KnownBlock[] {
  const lines = [missingNote(approval) ?? [], fieldLines(approval)].flat();
  const text = withNames(lines.join('\n'), (id) => nameIn(people, id));
  return text === '' ? [] : [{ type: 'section', text: plain(text, LIMITS.sectionText) }];
}
