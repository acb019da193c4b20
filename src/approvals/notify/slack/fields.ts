import type { KnownBlock } from '@slack/types';
import type { AccountId } from '../../../base/shared/brand';
import { plain } from '../../../messaging/blocks/elements';
import { LIMITS } from '../../../messaging/blocks/limits';
import { changePhrases } from '../../../messaging/templates/changes';
import { accountsNamed, nameIn } from '../../../messaging/templates/phrase';
import type { People } from '../../../site/people/core/model';
import type { ChangeSection } from '../../../site/subjects/core/comparison/change-section';
import { peopleIn, withNames } from '../../../site/subjects/core/person-token';
import type { Approval, FieldValue } from '../../core/model';
import { fieldLines, missingNote } from '../words/conditions';
import type { ViewForSlack } from './view';

export const namedInFields = (approval: Approval): readonly AccountId[] => fieldLines(approval).flatMap(peopleIn);

/** Renders the field values that requests show, for a form or the details modal. */
export function fieldBlocks(
  approval: ViewForSlack<Approval>,
  people: People,
  earlier?: readonly FieldValue[],
): KnownBlock[] {
  const lines = [missingNote(approval) ?? [], fieldLines(approval, earlier)].flat();
  const text = withNames(lines.join('\n'), (id) => nameIn(people, id));
  return text === '' ? [] : [{ type: 'section', text: plain(text, LIMITS.sectionText) }];
}

export const namedInChanges = (sections: readonly ChangeSection[]): readonly AccountId[] =>
  accountsNamed(changePhrases(sections).flat());
