import {
  hasName,
  type NamedMention,
  type NameToErase,
  namesToErase,
  quotedTextOf,
  withoutMentioned,
} from '../../../site/people/core/mentions';
import type { SubjectContent } from '../../../site/subjects/core/model';
import type { Approval } from '../model';

/**
 * An approval stores excerpts of its subject, in which an @mention is only a name. To erase a person's data later,
 * Baton has to know whose name that is, so the approval's `mentions` pairs each quoted name with its account.
 *
 * `erased` lists the accounts whose data was erased. `namesToErase` erases nothing: it returns the given accounts'
 * names in a form for searching, so that "@Jos" isn't found in "@Jos Lee".
 */

type Mentioned = Pick<SubjectContent, 'mentions' | 'erased'>;

/** Notes whose names the approval quotes, so that erasure finds them. Removes the names that erasure has missed. */
export function withQuotedPeople(stored: Approval, content: Mentioned): Approval {
  const { mentions = [], erased = [] } = content;
  if (mentions.length === 0) return stored;
  const approval = withoutMentioned(stored, missedByErasure(stored, content));
  const quoted = quotedTextOf(approval);
  const noted: NamedMention[] = [...(approval.mentions ?? [])];
  for (const { account, displayName } of mentions) {
    const isNoted = noted.some((each) => each.account === account && each.displayName === displayName);
    // An erased person's ID must never return to a record.
    if (isNoted || erased.some((each) => each === account)) continue;
    const name = namesToErase(mentions, [account]).find((each) => each.name === displayName);
    if (name && hasName(quoted, name)) noted.push({ account, displayName });
  }
  return noted.length > (approval.mentions?.length ?? 0) ? { ...approval, mentions: noted } : approval;
}

/**
 * The names of erased people that the approval still quotes. Only in format 2 and earlier, `mentions` can lack the
 * account of a quoted name, so that it takes a read of the work item to see who was erased.
 */
export const missedByErasure = (approval: Approval, { mentions = [], erased }: Mentioned): readonly NameToErase[] =>
  namesToErase([...mentions, ...(approval.mentions ?? [])], erased).filter((name) =>
    hasName(quotedTextOf(approval), name),
  );

/** The names to ignore when comparing texts: the old and new names of people who were erased or renamed. */
export function unstableNames(
  { mentions: noted = [] }: Pick<Approval, 'mentions'>,
  { mentions = [], erased = [] }: Mentioned,
): readonly NameToErase[] {
  const renamed = noted.filter((old) =>
    mentions.some((now) => now.account === old.account && now.displayName !== old.displayName),
  );
  return namesToErase([...noted, ...mentions], [...erased, ...renamed.map(({ account }) => account)]);
}
