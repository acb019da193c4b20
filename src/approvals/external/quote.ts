import { MAX_QUOTE_CHARS } from '../../messaging/templates/slack';
import type { Profiles } from '../../site/people/profiles';
import { peopleIn, withNames } from '../../site/subjects/core/person-token';
import { currentContent } from '../core/approval';
import type { Approval } from '../core/model';
import type { Outsiders } from '../process/outsiders';
import { readContent } from './content';

type Deps = { outsiders: Pick<Outsiders, 'readShared'>; profiles: Pick<Profiles, 'load'> };

/** A message's header may cut a longer title. */
const MAX_TITLE_CHARS = 80;

/** All of the watched content as one text. Undefined if it doesn't fit into a message. */
export async function readQuote({ outsiders, profiles }: Deps, approval: Approval): Promise<string | undefined> {
  const content = await readContent(() => outsiders.readShared(approval), approval);
  if (content === undefined) return undefined;
  // A message can't point out an edit that Baton hasn't recorded yet, but the link's page can.
  if (approval.terms.changes.onChange !== 'ignore' && content.digest !== currentContent(approval).digest)
    return undefined;
  const text = [...(content.title.length > MAX_TITLE_CHARS ? [content.title] : []), ...content.paragraphs].join('\n');
  if (text.length > MAX_QUOTE_CHARS) return undefined;
  const known = await profiles.load(peopleIn(text));
  const quote = withNames(text, (id) => known.get(id)?.name ?? 'a colleague');
  return quote.length > MAX_QUOTE_CHARS ? undefined : quote;
}
