import type { FieldType } from '../../../base/shared/fields';
import { parseJson } from '../../../base/shared/http-answer';
import { asRecord } from '../../../base/shared/parse';
import { formatSeconds } from '../core/values/format-value';
import { idOf, isUnderstood, peopleOf, textsOf } from './field-value';

/**
 * Turns the value of a Jira field into texts that conditions compare and people read. Most values are plain. Those that
 * Jira encodes, such as a duration in seconds, have an entry in `FORMATS`.
 */

export type FieldReading = {
  /** What conditions compare. */
  readonly texts: readonly string[];
  /** Those of the `texts` that are only another spelling, such as a language's code. */
  readonly aliases?: readonly string[];
  /** What people read, for a value that Jira encodes. */
  readonly shown?: string;
  /** The value holds more than `texts` says, so a failed comparison proves nothing. */
  readonly isUnknown?: boolean;
};

type Format = {
  /** Recognizes a value whose field has no known type. */
  readonly fits: (value: unknown) => boolean;
  /** Undefined if the value has an unexpected form. */
  readonly read: (value: unknown) => FieldReading | undefined;
};

/** Tests whether a value, or the first entry of a list, has this member. */
const has = (member: string) => (value: unknown) => member in asRecord([value].flat()[0]);

const FORMATS: Readonly<Record<NonNullable<FieldType['format']>, Format>> = {
  seconds: {
    fits: () => false,
    read: (value) => (typeof value === 'number' ? { texts: textsOf(value), shown: formatSeconds(value) } : undefined),
  },
  language: {
    fits: has('languageCode'),
    read(value) {
      const { displayName, languageCode } = asRecord(value);
      const texts = textsOf([displayName, languageCode]);
      return texts.length === 0 ? undefined : { texts, aliases: texts.slice(1), shown: texts[0] };
    },
  },
  development: {
    fits: (value) => typeof value === 'string' && /^\{(?:\}$|.*json=\{"cachedValue")/.test(value),
    read: readDevelopment,
  },
  // Jira returns only the IDs of the objects. Their names are in Assets, which has permissions of its own.
  assets: {
    fits: has('objectId'),
    read(value) {
      const objectIds = [value].flat().map((object) => textsOf(asRecord(object).objectId)[0]);
      if (objectIds.includes(undefined)) return undefined;
      const shown = objectIds.map((id) => `Object ${id}`).sort();
      return { texts: textsOf(value), shown: shown.join('\n'), isUnknown: objectIds.length > 0 };
    },
  },
  // Even without a parent, the value is an object that says whether the field can be edited.
  'parent-link': {
    fits: has('hasEpicLinkFieldDependency'),
    read(value) {
      const texts = textsOf(typeof value === 'string' ? value : asRecord(asRecord(value).data).key);
      return { texts, shown: texts.join() };
    },
  },
};

/** `type` is undefined for the custom fields of work items that were read in bulk, which come without a schema. */
export function readField(value: unknown, type: FieldType | undefined): FieldReading {
  if (value === null || value === undefined) return { texts: [] };
  const format = findFormat(value, type);
  if (format) return format.read(value) ?? { texts: [], isUnknown: true };

  const texts = textsOf(value);
  // Of a type that conditions don't support, Baton understands only a number or an empty value.
  const isOpaque = type?.tested === false && typeof value !== 'number' && texts.length > 0;
  const ids = [value].flat().flatMap(idOfTitledObject);
  return {
    texts: [...texts, ...ids],
    aliases: peopleOf(value)?.groups ?? ids,
    isUnknown: isOpaque || !isUnderstood(value),
  };
}

function findFormat(value: unknown, type: FieldType | undefined): Format | undefined {
  if (type === undefined) return Object.values(FORMATS).find(({ fits }) => fits(value));
  return type.format === undefined ? undefined : FORMATS[type.format];
}

/** Saved conditions refer to an object with a title but no name, such as a team, by its ID. */
const idOfTitledObject = (value: unknown): readonly string[] =>
  has('title')(value) && !has('name')(value) ? textsOf(idOf(value)) : [];

/** The singular and plural for each thing that Jira's Development field counts. */
const DEVELOPMENT_NOUNS = new Map([
  ['branch', ['branch', 'branches']],
  ['repository', ['commit', 'commits']],
  ['pullrequest', ['pull request', 'pull requests']],
  ['review', ['review', 'reviews']],
  ['build', ['build', 'builds']],
  ['deployment-environment', ['deployment', 'deployments']],
]);

/** Returns texts such as "2 pull requests (open)". The value is a printed Java map, whose last entry is JSON. */
function readDevelopment(value: unknown): FieldReading | undefined {
  if (value === '{}') return { texts: [], shown: '' };
  const text = String(value);
  // Without the closing brace, the pattern would scan to the end from each `json={`.
  if (!text.endsWith('}')) return undefined;
  const [, json = ''] = /\bjson=(\{.*)\}$/s.exec(text) ?? [];
  const { summary, errors } = asRecord(asRecord(parseJson(json)).cachedValue);
  if (summary === undefined) return undefined;
  const counts = Object.entries(asRecord(summary)).sort(([kindA], [kindB]) => (kindA < kindB ? -1 : 1));
  const texts = counts.flatMap(([kind, details]) => {
    const { count, state } = asRecord(asRecord(details).overall);
    if (!count) return [];
    const [singular, plural] = DEVELOPMENT_NOUNS.get(kind) ?? [kind, kind];
    const counted = `${count} ${count === 1 ? singular : plural}`;
    return [typeof state === 'string' ? `${counted} (${state.toLowerCase()})` : counted];
  });
  // Only the counts are read, and they are incomplete if a connected tool didn't answer.
  const isUnknown = texts.length > 0 || (Array.isArray(errors) && errors.length > 0);
  // Saved conditions may search the encoded value.
  const aliases = texts.length === 0 ? [] : [String(value)];
  return { texts: [...texts, ...aliases], aliases, shown: texts.join('\n'), isUnknown };
}
