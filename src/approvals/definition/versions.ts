import { isDeepStrictEqual } from 'node:util';
import { mapSpaces, namedListValuesIn, namedSpacesIn, withoutIds } from '../../site/subjects/core/naming';
import { idOfKey } from '../../site/subjects/core/spaces';
import type { Definition, DefinitionDraft } from '../core/definition';
import { mapDefinitionIds } from '../core/definition-ids';

/**
 * Compares two versions of a definition, and carries start conditions over from one to the next. A definition names
 * spaces by key, and also stores their IDs, because a key can change.
 */

const MAX_FORMER_STARTS = 20;
const MAX_FORMER_BYTES = 100_000;

/** Whether the scope and start condition are the same, with spaces compared either by key or by ID. */
export const hasSameStart = (draft: DefinitionDraft, current: Definition): boolean =>
  startText(draft) === startText(current) || startText(withIdsAsKeys(draft)) === startText(withIdsAsKeys(current));

/** Whether an editor would show both the same. */
export const hasSameContent = (draft: DefinitionDraft, current: Definition | undefined): current is Definition =>
  current !== undefined && isDeepStrictEqual(contentOf(draft), contentOf(current));

export const hasSameSpaceKeysAndIds = (next: Definition, current: Definition): boolean =>
  spacesText(next) === spacesText(current);

export const hasSameSpaceKeys = (next: Definition, current: Definition): boolean =>
  spacesText(draftWithoutIds(next)) === spacesText(draftWithoutIds(current));

export const hasSameValueNames = (next: Definition, current: Definition): boolean =>
  valuesText(draftWithoutIds(next)) === valuesText(draftWithoutIds(current));

export const hasSameValueNamesAndIds = (next: Definition, current: Definition): boolean =>
  valuesText(next) === valuesText(current);

/** The definition's start condition and its earlier ones, newest first, limited to what fits into its row. */
export function asFormerStarts({
  scope,
  startWhen,
  startsSince,
  formerStarts = [],
}: Definition): Definition['formerStarts'] {
  if (startWhen === undefined) return undefined;
  const starts = [{ scope, startWhen, startsSince }, ...formerStarts].slice(0, MAX_FORMER_STARTS);
  const bytesUpTo = (index: number): number => Buffer.byteLength(JSON.stringify(starts.slice(0, index + 1)));
  return starts.filter((_, index) => bytesUpTo(index) <= MAX_FORMER_BYTES);
}

const draftWithoutIds = (draft: DefinitionDraft): DefinitionDraft => withoutIds(draft, mapDefinitionIds);

/** As JSON, which leaves out undefined members as the store does. */
function contentOf(draft: DefinitionDraft): unknown {
  const { name, description, scope, startWhen, steps, terms } = draftWithoutIds(draft);
  return JSON.parse(JSON.stringify({ name, description, scope, startWhen, steps, terms }));
}

const startText = (draft: DefinitionDraft): string =>
  JSON.stringify([draftWithoutIds(draft).scope, draftWithoutIds(draft).startWhen]);

const withIdsAsKeys = (draft: DefinitionDraft): DefinitionDraft =>
  mapSpaces(draft, mapDefinitionIds, (named) => ({
    ...named,
    keys: named.keys.map((key) => idOfKey(named, key) ?? key),
  }));

const valuesText = (draft: DefinitionDraft): string =>
  JSON.stringify(
    namedListValuesIn(draft, mapDefinitionIds).map(({ names, saved }) => [
      names,
      saved.map(({ name, id }) => [name, id]),
    ]),
  );

/** The store doesn't preserve property order, so this lists the IDs in the order of the keys. */
const spacesText = (draft: DefinitionDraft): string =>
  JSON.stringify(
    namedSpacesIn(draft, mapDefinitionIds).map((named) => named.keys.map((key) => [key, String(idOfKey(named, key))])),
  );
