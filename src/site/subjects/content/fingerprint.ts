import { createHash } from 'node:crypto';
import type { AccountId, Instant } from '../../../base/shared/brand';
import { normalizeUnicode } from '../../../base/shared/names';
import type { Attachment } from '../../../clients/atlassian/confluence/pages';
import { withoutErased } from '../../people/core/erasure';
import { namesToErase, withoutMentioned } from '../../people/core/mentions';
import { watchesFiles, withFiles } from '../core/attachments';
import {
  type ContentPolicy,
  EXCERPT_CHARS,
  type Fingerprint,
  isTreeScheme,
  PASSAGE_HASH_CHARS,
  type PartFingerprint,
  type Scheme,
  type SubjectContent,
} from '../core/model';
import { withoutCutToken } from '../core/person-token';
import { LISTED_FILES, watchedParts, watchesListedFiles } from '../core/watched';
import { excerptOfRichText } from '../document/plain-text';
import { frozenText } from './frozen-text';
import { toTree2 } from './ignored-in-both-formats';
import { type Element, serialize, type Tree, tagOf, withSingleSpaces } from './tree';

/**
 * A fingerprint is what an approval stores of the content: a hash and an excerpt of each watched part (a field, or a
 * page's title or body), and one digest of all those hashes. The content has changed if the digest has.
 *
 * A scheme is a way of hashing. `text` and `formatted-text` hash a part's text. `tree-1` hashes its markup, apart from
 * what `ignored.ts` lists, and `tree-2` also leaves out what `ignored-in-both-formats.ts` lists.
 */

/**
 * Creates the fingerprint for a new approval. It covers the parts that the policy names; an empty part counts as
 * missing.
 */
export const fingerprintOf = (content: SubjectContent, policy: ContentPolicy): Fingerprint => {
  const filled = (policy.implied?.numbers ?? []).filter((field) => memberOf(content.parts, field) !== undefined);
  const numbers = Object.fromEntries(filled.map((field) => [field, hashOfNumber(content, field)]));
  return withWatchedFiles(fingerprintBy('tree-2', content, policy, numbers), content, policy);
};

/**
 * Creates a fingerprint with the same scheme as `basis`. An approval keeps its scheme, so adding a new scheme never
 * makes an existing approval outdated. The present values of `harmlessNumbers` leave the digest as it is.
 */
export const fingerprintWithSameScheme = (
  basis: Fingerprint,
  content: SubjectContent,
  policy: ContentPolicy,
  harmlessNumbers: readonly string[] = [],
): Fingerprint => {
  const numbers = numbersSince(basis, content, harmlessNumbers);
  const fresh = fingerprintBy(schemeOf(basis), content, policy, numbers);
  return withWatchedFiles(withStoredExcerpts(fresh, basis), content, policy, basis);
};

/** An erasure may have taken an address out of an excerpt. An edit of another part must not bring it back. */
function withStoredExcerpts(fresh: Fingerprint, basis: Fingerprint): Fingerprint {
  const parts = Object.entries(fresh.parts).map(([name, part]) => {
    const stored = memberOf(basis.parts, name);
    const isSameText = stored?.hash === part.hash && stored.textHash === part.textHash;
    return [name, isSameText ? { ...part, excerpt: stored.excerpt } : part];
  });
  return { ...fresh, parts: Object.fromEntries(parts) };
}

type Numbers = NonNullable<Fingerprint['numbers']>;

/** The hash that stands for each other number field in the digest. It is that of `basis`, unless the field was edited. */
function numbersSince(basis: Fingerprint, content: SubjectContent, harmless: readonly string[]): Numbers {
  const fields = new Set([...Object.keys(basis.numbers ?? {}), ...harmless]);
  const entries = [...fields].map((field) => {
    const inDigest = basis.numbers?.[field] ?? EMPTY_HASH;
    const hash = hashOfNumber(content, field);
    const isUnedited = harmless.includes(field) || hash === (basis.parts[field]?.hash ?? EMPTY_HASH);
    if (isUnedited) return [field, inDigest];
    // If an app has turned 5 into 6, a person who types 5 again must still change the digest.
    return [field, hash === inDigest ? hashOf(hash) : hash];
  });
  return Object.fromEntries(entries);
}

const hashOfNumber = (content: SubjectContent, field: string): string =>
  hashOfPart(partOf(content, field), IGNORE_WHITESPACE);

const schemeOf = ({ scheme, formatted }: Fingerprint): Scheme => scheme ?? (formatted ? 'formatted-text' : 'text');

const withWatchedFiles = (
  fingerprint: Fingerprint,
  { attachments }: SubjectContent,
  policy: ContentPolicy,
  basis?: Fingerprint,
): Fingerprint =>
  attachments && watchesFiles(policy) ? withFiles(fingerprint, attachments, policy, basis) : fingerprint;

function fingerprintBy(scheme: Scheme, content: SubjectContent, policy: ContentPolicy, numbers: Numbers): Fingerprint {
  const listed = [...new Set(watchedParts(policy.parts))].sort();
  const listedFiles = watchesListedFiles(policy) ? content.listedFiles : undefined;
  const watched = [
    ...new Set([...listed, ...(policy.implied?.parts ?? []).toSorted(), ...(listedFiles ? [LISTED_FILES] : [])]),
  ];
  const hashedParts = [...watched, ...Object.keys(numbers)]
    .map((part) => hashPartByScheme(scheme, content, part, policy))
    .filter(({ hash }) => hash !== EMPTY_HASH);
  const hashesOf = (parts: readonly string[]) =>
    hashedParts.filter(({ part }) => parts.includes(part)).map(({ part, hash }) => [part, hash] as const);
  const digest = digestOf([...hashesOf(watched), ...Object.entries(numbers).sort(), ...markerOf(policy)]);
  const listedDigest = digestOf(hashesOf(listed));
  const comparesWithTree1 = scheme === 'tree-2' && listedDigest === digest;
  const formerDigest = comparesWithTree1 ? tree1DigestOf(listed, content, policy) : listedDigest;
  const parts = Object.fromEntries(hashedParts.map((hashed) => [hashed.part, toPartFingerprint(hashed, content)]));
  const body = hashedParts.find(({ part }) => part === 'body');
  return {
    scheme,
    digest,
    formerDigest: formerDigest === digest ? undefined : formerDigest,
    // The excerpts must hold neither the ID nor the name of an erased person.
    parts: withoutMentioned(withoutErased(parts, content.erased), namesToErase(content.mentions, content.erased)),
    version: content.version,
    bodyHash: scheme === 'tree-2' && body ? hashWithoutFileVersions(body, content, policy) : undefined,
    files: isTreeScheme(scheme) && watched.includes('body') ? hashShownFiles(content, listedFiles) : undefined,
    numbers: Object.keys(numbers).length === 0 ? undefined : numbers,
  };
}

/** Without this, content whose implied fields are all empty would match the `formerDigest` of any other values. */
function markerOf({ implied }: ContentPolicy): readonly (readonly [part: string, hash: string])[] {
  const text = implied?.salt ?? (implied?.parts.length ? 'implied' : undefined);
  return text === undefined ? [] : [['', text]];
}

type HashedPart = { readonly part: string; readonly hash: string; readonly text: string; readonly hashedTree?: Tree };

function toPartFingerprint({ part, hash, text }: HashedPart, content: SubjectContent): PartFingerprint {
  // A title must not read as a `personToken`.
  const quotable = part === 'title' ? text.replaceAll('[~', '[ ~') : text;
  return {
    hash,
    name: memberOf(content.names, part) || undefined,
    textHash: shortHashOf(text),
    excerpt: excerptOfRichText(partOf(content, part).tree) ?? excerptOf(quotable),
    included: part === 'body' ? content.included : undefined,
    valueIds: memberOf(content.valueIds, part),
    passages: part === 'labels' ? passagesOf(text) : undefined,
  };
}

/** Makes a `tree-2` fingerprint comparable with the subject's approvals that use `tree-1`. */
const tree1DigestOf = (parts: readonly string[], content: SubjectContent, policy: ContentPolicy): string =>
  digestOf(parts.map((part) => [part, hashOfPart(partOf(content, part), policy.ignoreWhitespace)]));

const digestOf = (hashes: readonly (readonly [part: string, hash: string])[]) =>
  hashOf(JSON.stringify(hashes.filter(([, hash]) => hash !== EMPTY_HASH)));

/** The input that a scheme hashes must never change once the scheme is released. `text` is used only for quotes. */
function hashPartByScheme(
  scheme: Scheme,
  content: SubjectContent,
  part: string,
  { ignoreWhitespace }: ContentPolicy,
): HashedPart {
  const { plainText, tree } = partOf(content, part);
  // `tree-2` hashes only the text of a value that Jira encodes. The rest, such as a cache's age, changes by itself.
  const decoded = memberOf(content.encoded, part) === undefined ? tree : [plainText];
  switch (scheme) {
    case 'text':
    case 'formatted-text': {
      const frozen = frozenText(part, memberOf(content.sources, part) ?? plainText, scheme === 'formatted-text');
      const text = ignoreWhitespace ? collapse(frozen) : frozen;
      return { part, hash: hashOf(text), text };
    }
    case 'tree-1':
    case 'tree-2': {
      const hashedTree = scheme === 'tree-2' ? toTree2(decoded, content) : tree;
      const text = ignoreWhitespace ? plainText.split('\n').map(collapse).filter(Boolean).join('\n') : plainText;
      const hash = hashOfPart({ plainText, tree: hashedTree }, ignoreWhitespace);
      return { part, hash, text, hashedTree };
    }
  }
}

type Part = { readonly plainText: string; readonly tree: Tree };

function partOf({ parts, trees }: SubjectContent, part: string): Part {
  const plainText = memberOf(parts, part) ?? '';
  return { plainText, tree: memberOf(trees, part) ?? [plainText] };
}

/** A part with only blank paragraphs counts as empty, because that is how an editor saves an empty document. */
function hashOfPart({ plainText, tree }: Part, ignoreWhitespace: boolean): string {
  const isEmpty = plainText === '' && hashOfTree(tree, IGNORE_WHITESPACE) === EMPTY_HASH;
  return isEmpty ? EMPTY_HASH : hashOfTree(tree, ignoreWhitespace);
}

const IGNORE_WHITESPACE = true;

/** Reads own properties only, because a part could be named like an inherited one, such as `constructor`. */
const memberOf = <T>(record: Readonly<Record<string, T>> | undefined, name: string): T | undefined =>
  record !== undefined && Object.hasOwn(record, name) ? record[name] : undefined;

const collapse = (text: string) => withSingleSpaces(text).trim();

const hashOf = (text: string) => createHash('sha256').update(text).digest('base64url');

const EMPTY_HASH = hashOf('');

function hashOfTree(tree: Tree, ignoreWhitespace: boolean, tag = tagOf): string {
  const hash = createHash('sha256');
  serialize(tree, ignoreWhitespace, (piece) => hash.update(piece), tag);
  return hash.digest('base64url');
}

/** Verifies a later read of this page version, by when its files may have been replaced. */
const hashWithoutFileVersions = (
  { hash, hashedTree = [] }: HashedPart,
  { files = {} }: SubjectContent,
  { ignoreWhitespace }: ContentPolicy,
): string => (Object.keys(files).length === 0 ? hash : hashOfTree(hashedTree, ignoreWhitespace, tagWithoutVersion));

function tagWithoutVersion(element: Omit<Element, 'children'>): string {
  const { name, attributes, label = '' } = element;
  return tagOf(name === 'ri:attachment' ? { name, attributes: { file: attributes['ri:filename'] ?? label } } : element);
}

export const shortHashOf = (text: string): string => hashOf(text).slice(0, PASSAGE_HASH_CHARS);

const MAX_FILES = 500;

function hashShownFiles({ files = {} }: SubjectContent, listed: SubjectContent['listedFiles']): Fingerprint['files'] {
  const listedVersions = (listed ?? []).map((file) => [file.name, fileVersionOf(file)] as const);
  const hashed = [...Object.entries(files), ...listedVersions]
    .slice(0, MAX_FILES)
    .map(([name, version]) => [shortHashOf(name), shortHashOf(version)]);
  return hashed.length === 0 && listed === undefined ? undefined : Object.fromEntries(hashed);
}

export const fileVersionOf = (file?: Attachment): string => (file === undefined ? '' : `${file.id}:${file.version}`);

/** Whether a file that the page embedded or listed may have been replaced, removed, or uploaded since. */
export function hasOtherFiles({ files = {}, parts }: Fingerprint, attachments: readonly Attachment[]): boolean {
  const byNameHash = new Map(attachments.map((file) => [shortHashOf(normalizeUnicode(file.name)), file]));
  const mayListNewFile = LISTED_FILES in parts && [...byNameHash.keys()].some((name) => !Object.hasOwn(files, name));
  if (mayListNewFile) return true;
  return Object.entries(files).some(([name, hash]) => hash !== shortHashOf(fileVersionOf(byNameHash.get(name))));
}

/** `hasSkipped` is set if the version that this upload replaced was never seen either. */
type NewUpload = { readonly by?: AccountId; readonly hasSkipped: boolean };

/** The uploads since earlier content, which had these `files`. Of other files, those count that came after `at`. */
export function uploadsSince(
  { uploads = [] }: SubjectContent,
  { files = {}, at }: Pick<Fingerprint, 'files'> & { readonly at: Instant },
): readonly NewUpload[] {
  return uploads.flatMap((upload) => {
    const { name, version, uploadedBy: by, uploadedAt = 0 } = upload;
    const known = files[shortHashOf(name)];
    if (known === undefined) return uploadedAt > at ? [{ by, hasSkipped: false }] : [];
    const wasAt = (number: number) => known === shortHashOf(fileVersionOf({ ...upload, version: number }));
    return wasAt(version) ? [] : [{ by, hasSkipped: version > 1 && !wasAt(version - 1) }];
  });
}

/** Slices first, to avoid splitting a long text into characters. One character takes at most two code units. */
const excerptOf = (text: string) => truncate(text.slice(0, 2 * EXCERPT_CHARS + 1), EXCERPT_CHARS);

const MAX_PASSAGES = 1_000;
const MAX_PASSAGE_CHARS = 200;
/** Small, because every decision rewrites the whole record. */
const MAX_TOTAL_CHARS = 8_000;

/** Stores each label, or each piece of a very long one, as a short hash and as much text as fits. */
function passagesOf(text: string): readonly string[] {
  const labels = (text.match(PIECE) ?? []).slice(0, MAX_PASSAGES);
  const maxChars = Math.floor(MAX_TOTAL_CHARS / Math.max(1, labels.length));
  return labels.map((label) => `${shortHashOf(label)}${truncate(label, maxChars)}`);
}

const PIECE = new RegExp(`.{1,${MAX_PASSAGE_CHARS}}`, 'gu');

/** Splits by code point, so that no character is cut in half. */
function truncate(text: string, maxChars: number): string {
  const characters = [...text];
  return characters.length <= maxChars
    ? text
    : `${withoutCutToken(characters.slice(0, Math.max(0, maxChars - 1)).join(''))}…`;
}
