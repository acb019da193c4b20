import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Store } from '../../../base/ports';
import { parseJson } from '../../../base/shared/http-answer';
import { isAdf } from '../../../clients/atlassian/adf-text';
import { accountsIn } from '../../people/core/erasure';
import { toTree2 } from '../content/ignored-in-both-formats';
import { type Tree, walk } from '../content/tree';
import { createTreeBuilder } from '../content/tree-builder';
import { EXCERPT_CHARS, type Fingerprint, type SubjectContent } from '../core/model';

/**
 * Keeps copies of a work item's long texts for a year, so that Baton can later show which words changed. Jira's history
 * has no earlier text that Baton could verify. A copy's key has the hash of its field, so a fingerprint leads to it.
 */

const MAX_COPY_KB = 200;
/** The store's limit for a value, which also counts the escapes in a string. */
const MAX_VALUE_BYTES = 240_000;
const YEAR_SECONDS = 365 * 86_400;

const keyOf = (workItem: string, hash = ''): string => `text:${workItem}:${hash}`;

export const isRichTextPart = ({ sources }: SubjectContent, part: string): boolean =>
  ['body', 'description', 'attachment'].includes(part) || isAdf(sources?.[part]);

/** Short plain texts and labels need no copy, because the fingerprint itself has their text. */
const needsCopy = (content: SubjectContent, part: string): boolean =>
  isRichTextPart(content, part) || (part !== 'labels' && (content.parts[part]?.length ?? 0) > EXCERPT_CHARS);

/** A part as comparisons read it, without the markup that `ignored-in-both-formats.ts` lists. */
export const shownTreeOf = (content: SubjectContent, part: string): Tree =>
  toTree2(content.trees?.[part] ?? [content.parts[part] ?? ''], content);

export async function storeCopies(
  store: Pick<Store, 'setMany'>,
  workItem: string,
  { content, fingerprint }: { content: SubjectContent; fingerprint: Fingerprint },
): Promise<void> {
  const copies = Object.entries(fingerprint.parts)
    .filter(([part]) => needsCopy(content, part))
    .map(([part, { hash }]) => [keyOf(workItem, hash), toCopy(shownTreeOf(content, part))] as const)
    .filter(([, copy]) => fits(copy));
  // Two fields can have the same text.
  const entries = [...new Map(copies)].map(([key, value]) => ({ key, value }));
  if (entries.length > 0) await store.setMany(entries, YEAR_SECONDS);
}

const fits = (copy: string): boolean =>
  Buffer.byteLength(copy) <= MAX_COPY_KB * 1_000 && Buffer.byteLength(JSON.stringify(copy)) <= MAX_VALUE_BYTES;

/** The earlier trees of those `parts` that have a copy. Only people who are still in `content` can be named. */
export async function loadCopies(
  store: Pick<Store, 'getMany'>,
  workItem: string,
  { content, from, parts }: { content: SubjectContent; from: Fingerprint; parts: readonly string[] },
): Promise<ReadonlyMap<string, Tree>> {
  const wanted = Object.entries(from.parts)
    .filter(([part]) => parts.includes(part))
    .map(([part, { hash }]) => ({ part, key: keyOf(workItem, hash) }));
  const found = await store.getMany(wanted.map(({ key }) => ({ key })));
  return new Map(
    wanted.flatMap(({ part, key }) => {
      const copy = found.get(key);
      if (typeof copy !== 'string') return [];
      const currentPeople = peopleIn(flatten(shownTreeOf(content, part)));
      const tree = fromCopy(copy, currentPeople);
      return tree ? [[part, tree] as const] : [];
    }),
  );
}

/**
 * Deletes the work item's copies that `matches` accepts, and all those of `fingerprints`. The store's list of keys
 * lags, so only a fingerprint leads to a copy that was just written.
 */
export async function deleteCopies(
  store: Pick<Store, 'listPlain' | 'deletePlain'>,
  workItem: string,
  fingerprints: readonly Fingerprint[],
  matches: (copy: unknown) => boolean = () => true,
): Promise<void> {
  const keys = new Set(
    fingerprints.flatMap(({ parts }) => Object.values(parts).map(({ hash }) => keyOf(workItem, hash))),
  );
  let cursor: string | undefined;
  do {
    const page = await store.listPlain(keyOf(workItem), cursor);
    for (const { key, value } of page.rows) if (matches(value)) keys.add(key);
    cursor = page.cursor;
  } while (cursor !== undefined);
  if (keys.size > 0) await store.deletePlain([...keys]);
}

const ELEMENT_END = 0;

/** A text, the start of an element with its attributes and label, or an element's end. A flat list needs no recursion. */
const flatTree = z.array(
  z.union([z.string(), z.tuple([z.string(), z.record(z.string(), z.string()), z.string()]), z.literal(ELEMENT_END)]),
);

type FlatTree = z.output<typeof flatTree>;

const flatten = (tree: Tree): FlatTree =>
  Array.from(walk(tree), (visit) => {
    if (typeof visit === 'string') return visit;
    if (visit.isEnd) return ELEMENT_END;
    const { name, attributes, label = '' } = visit.element;
    // A mention's label is the person's name, which must not be stored.
    return [name, attributes, name === 'mention' ? '' : label];
  });

const peopleIn = (tree: FlatTree): readonly string[] => [...accountsIn(tree), ...tree.flatMap(mentionedBy)];

function mentionedBy(entry: FlatTree[number]): readonly string[] {
  if (!Array.isArray(entry)) return [];
  const [name, { id }] = entry;
  return name === 'mention' && id ? [id] : [];
}

const checksumOf = (account: string): string => `#${createHash('sha256').update(account).digest('hex').slice(0, 12)}`;

/** An attribute's value, or the ID in a person token. */
const ID = /(?<=":"|~accountid:)[#\w:-]{1,128}(?=["\]])/g;

/** People become checksums, so that erasing an account has nothing to do here. */
function toCopy(tree: Tree): string {
  const flat = flatten(tree);
  const people = new Set(peopleIn(flat));
  return JSON.stringify(flat).replace(ID, (id) => (people.has(id) ? checksumOf(id) : id));
}

/** Turns the checksums of `people` back into their IDs. Anyone else reads as "@someone". */
function fromCopy(copy: string, people: readonly string[]): Tree | undefined {
  const byChecksum = new Map(people.map((id) => [checksumOf(id), id]));
  const named = copy.replace(ID, (id) => byChecksum.get(id) ?? id).replace(/\[~accountid:#\w{12}\]/g, '@someone');
  const flat = flatTree.safeParse(parseJson(named)).data;
  if (flat === undefined) return undefined;
  const builder = createTreeBuilder();
  for (const entry of flat) {
    if (typeof entry === 'string') builder.text(entry);
    else if (entry === ELEMENT_END) builder.close();
    else {
      const [name, attributes, label] = entry;
      builder.open(name, attributes, label || undefined);
    }
  }
  return builder.tree();
}
