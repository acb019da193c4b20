import { createHash } from 'node:crypto';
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
import { watchedParts } from '../core/watched';
import { excerptOfRichText } from '../document/plain-text';
import { frozenText } from './frozen-text';
import { toTree2 } from './ignored-2';
import { type Element, serialize, type Tree, tagOf, withSingleSpaces } from './tree';

/**
 * Creates the fingerprint for a new approval. It covers the parts that the policy names; an empty part counts as
 * missing.
 */
export const fingerprintOf = (content: SubjectContent, policy: ContentPolicy): Fingerprint =>
  withWatchedFiles(fingerprintBy('tree-2', content, policy), content, policy);

/**
 * Creates a fingerprint with the same scheme as `basis`. An approval keeps its scheme, so adding a new scheme never
 * makes an existing approval outdated.
 */
export const fingerprintWithSameScheme = (
  basis: Fingerprint,
  content: SubjectContent,
  policy: ContentPolicy,
): Fingerprint => withWatchedFiles(fingerprintBy(schemeOf(basis), content, policy), content, policy, basis);

const schemeOf = ({ scheme, formatted }: Fingerprint): Scheme => scheme ?? (formatted ? 'formatted-text' : 'text');

const withWatchedFiles = (
  text: Fingerprint,
  { attachments }: SubjectContent,
  policy: ContentPolicy,
  basis?: Fingerprint,
): Fingerprint => (attachments && watchesFiles(policy) ? withFiles(text, attachments, basis) : text);

function fingerprintBy(scheme: Scheme, content: SubjectContent, policy: ContentPolicy): Fingerprint {
  const watched = [...new Set(watchedParts(policy.parts))].sort();
  const readings = watched
    .map((part) => ({ part, ...read(scheme, content, part, policy) }))
    .filter(({ hash }) => hash !== EMPTY_HASH);
  const digest = digestOf(readings.map(({ part, hash }) => [part, hash]));
  const formerHashOf = (part: string) => hashOfPart(partOf(content, part), policy.ignoreWhitespace);
  const formerDigest = scheme === 'tree-2' ? digestOf(watched.map((part) => [part, formerHashOf(part)])) : digest;
  const parts = readings.map(({ part, hash, text }): [string, PartFingerprint] => [
    part,
    {
      hash,
      name: memberOf(content.names, part) || undefined,
      textHash: shortHashOf(text),
      excerpt:
        excerptOfRichText(partOf(content, part).tree) ??
        excerptOf(part === 'title' ? text.replaceAll('[~', '[ ~') : text),
      included: part === 'body' ? content.included : undefined,
      passages: part === 'labels' ? passagesOf(text) : undefined,
    },
  ]);
  const body = readings.find(({ part }) => part === 'body');
  return {
    scheme,
    digest,
    formerDigest: formerDigest === digest ? undefined : formerDigest,
    parts: withoutMentioned(
      withoutErased(Object.fromEntries(parts), content.erased),
      namesToErase(content.mentions, content.erased),
    ),
    version: content.version,
    bodyHash: scheme === 'tree-2' && body ? bodyHashOf(body, content, policy) : undefined,
    files: isTreeScheme(scheme) && watched.includes('body') ? filesOf(content) : undefined,
  };
}

const digestOf = (hashes: readonly (readonly [part: string, hash: string])[]) =>
  hashOf(JSON.stringify(hashes.filter(([, hash]) => hash !== EMPTY_HASH)));

/** The input that a scheme hashes must never change once the scheme is released. `text` is used only for quotes. */
function read(
  scheme: Scheme,
  content: SubjectContent,
  part: string,
  { ignoreWhitespace }: ContentPolicy,
): { hash: string; text: string; kept?: Tree } {
  const { shown, tree } = partOf(content, part);
  // An encoded value also has data that changes by itself, such as the age of a cache.
  const decoded = memberOf(content.encoded, part) === undefined ? tree : [shown];
  switch (scheme) {
    case 'text':
    case 'formatted-text': {
      const frozen = frozenText(part, memberOf(content.sources, part) ?? shown, scheme === 'formatted-text');
      const text = ignoreWhitespace ? collapse(frozen) : frozen;
      return { hash: hashOf(text), text };
    }
    case 'tree-1':
    case 'tree-2': {
      const kept = scheme === 'tree-2' ? toTree2(decoded, content) : tree;
      const text = ignoreWhitespace ? shown.split('\n').map(collapse).filter(Boolean).join('\n') : shown;
      const hash = hashOfPart({ shown, tree: kept }, ignoreWhitespace);
      return { hash, text, kept };
    }
  }
}

type Part = { readonly shown: string; readonly tree: Tree };

function partOf({ parts, trees }: SubjectContent, part: string): Part {
  const shown = memberOf(parts, part) ?? '';
  return { shown, tree: memberOf(trees, part) ?? [shown] };
}

/** An editor saves an empty document as an empty paragraph. */
const hashOfPart = ({ shown, tree }: Part, ignoreWhitespace: boolean): string =>
  shown === '' && hashOfTree(tree, true) === EMPTY_HASH ? EMPTY_HASH : hashOfTree(tree, ignoreWhitespace);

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

const bodyHashOf = (
  { hash, kept = [] }: ReturnType<typeof read>,
  { files = {} }: SubjectContent,
  { ignoreWhitespace }: ContentPolicy,
): string => (Object.keys(files).length === 0 ? hash : hashOfTree(kept, ignoreWhitespace, tagWithoutVersion));

function tagWithoutVersion(element: Omit<Element, 'children'>): string {
  const { name, attributes, label = '' } = element;
  return tagOf(name === 'ri:attachment' ? { name, attributes: { file: attributes['ri:filename'] ?? label } } : element);
}

export const shortHashOf = (text: string): string => hashOf(text).slice(0, PASSAGE_HASH_CHARS);

const MAX_FILES = 500;

function filesOf({ files = {} }: SubjectContent): Fingerprint['files'] {
  const hashed = Object.entries(files)
    .slice(0, MAX_FILES)
    .map((file) => file.map(shortHashOf));
  return hashed.length === 0 ? undefined : Object.fromEntries(hashed);
}

export const fileVersionOf = (file?: Attachment): string => (file === undefined ? '' : `${file.id}:${file.version}`);

/** Whether a file that the page embedded has been replaced, removed, or uploaded since. */
export function hasOtherFiles({ files = {} }: Fingerprint, attachments: readonly Attachment[]): boolean {
  const present = new Map(attachments.map((each) => [shortHashOf(normalizeUnicode(each.name)), each]));
  return Object.entries(files).some(([name, hash]) => hash !== shortHashOf(fileVersionOf(present.get(name))));
}

const excerptOf = (text: string) => truncate(text.slice(0, 2 * EXCERPT_CHARS + 1), EXCERPT_CHARS);

const MAX_PASSAGES = 1_000;
const MAX_PASSAGE_CHARS = 200;
/** Small, because every decision rewrites the whole record. */
const MAX_TOTAL_CHARS = 8_000;

/** Stores each label, or each piece of a very long one, as a short hash and as much text as fits. */
function passagesOf(text: string): readonly string[] {
  const labels = (text.match(PIECE) ?? []).slice(0, MAX_PASSAGES);
  const maxChars = Math.floor(MAX_TOTAL_CHARS / Math.max(1, labels.length));
  return labels.map((each) => `${shortHashOf(each)}${truncate(each, maxChars)}`);
}

const PIECE = new RegExp(`.{1,${MAX_PASSAGE_CHARS}}`, 'gu');

/** Splits by code point, so that no character is cut in half. */
function truncate(text: string, maxChars: number): string {
  const characters = [...text];
  return characters.length <= maxChars
    ? text
    : `${withoutCutToken(characters.slice(0, Math.max(0, maxChars - 1)).join(''))}…`;
}
