import type { PersonId } from '../../base/shared/brand';
import { MAX_QUOTE_CHARS } from '../../messaging/templates/slack';
import type { Profiles } from '../../site/people/profiles';
import { peopleIn, withNames } from '../../site/subjects/core/person-token';
import { plainTextOfBlocks } from '../../site/subjects/document/plain-text';
import { currentContent } from '../core/approval';
import type { Approval } from '../core/model';
import type { Quote } from '../notify/texts';
import type { Outsiders } from '../process/outsiders';
import type { ReadingService } from '../process/reading';
import type { ShownContent } from './shown';

type Deps = {
  outsiders: Pick<Outsiders, 'readShared'>;
  profiles: Pick<Profiles, 'fetchByIds'>;
  reading: Pick<ReadingService, 'read'>;
  shown: Pick<ShownContent, 'remember'>;
};

/** A message's header may cut a longer title. */
const MAX_TITLE_CHARS = 80;

/** A quote lists no changes: only the decision page does. So it treats all earlier content as never shown. */
const WITHOUT_CHANGES = { wasShown: async () => false };

/**
 * All of the watched content as one text, for the message to an approver who can't open the subject. Undefined if it
 * can't be shared, or doesn't fit. The result's `remember` records that the reader was shown this content.
 */
export async function readQuote(
  { outsiders, profiles, reading, shown }: Deps,
  approval: Approval,
  reader: PersonId,
): Promise<Quote | undefined> {
  const state = await outsiders.readShared(approval);
  if (state === undefined) return undefined;
  const { digest, text: document } = await reading.read(approval, state, { id: reader, outside: WITHOUT_CHANGES });
  // A message can't point out an edit that Baton hasn't recorded yet, but the link's page can.
  if (approval.terms.changes.onChange !== 'ignore' && digest !== currentContent(approval).digest) return undefined;
  const { subject } = state;
  const isTitleInHeader = subject.title.length <= MAX_TITLE_CHARS && subject.title === approval.subject.title;
  const textWithIds = `${isTitleInHeader ? '' : `${subject.title}\n`}${plainTextOfBlocks(document)}`;
  if (textWithIds.length > MAX_QUOTE_CHARS) return undefined;
  const mentionedProfiles = await profiles.fetchByIds(peopleIn(textWithIds));
  const text = withNames(textWithIds, (id) => mentionedProfiles.get(id)?.name ?? 'a colleague');
  return text.length > MAX_QUOTE_CHARS
    ? undefined
    : { text, remember: () => shown.remember({ reader, subject, digest }) };
}
