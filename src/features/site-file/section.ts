import { isDeepStrictEqual } from 'node:util';
import type { Answer } from '../../base/shared/answer';
import type { AccountId, Administrator } from '../../base/shared/brand';
import { isSameName } from '../../base/shared/names';
import type { Lazy } from '../module';
import type { ItemName, SiteItem } from './file-schema';
import type { References } from './references';

/** The kinds of items. They are written in files, so they must not change. */
export const ITEM_KINDS = [
  'channel',
  'slack',
  'mechanism',
  'people',
  'retention',
  'templates',
  'space-definitions',
  'definition',
  'direct-requests',
  'pool',
  'schedule',
  'shifts',
  'overrides',
  'routing',
  'webhook',
] as const;
export type ItemKind = (typeof ITEM_KINDS)[number];

/**
 * Exports and imports one kind of item in the file of a site's setup, such as pools. A section saves through its
 * settings page's calls, so the same checks and audit entries apply.
 */
export type Section = {
  readonly kind: ItemKind;
  items(caller: Administrator): Promise<readonly Pick<SiteItem, 'name' | 'value'>[]>;
  /** Plans the import without changing anything. A refusal or an unresolved reference blocks the item. */
  plan(item: SiteItem, context: PlanContext): Promise<Answer<ImportPlan>>;
  /**
   * Gives the places of a person in the item to another. Returns undefined if that person would then have two. Without
   * this function, only the ID is swapped. An invalid item is left for `plan` to refuse.
   */
  replacePerson?(item: SiteItem, swap: PersonSwap): SiteItem['value'] | undefined;
};

export type PersonSwap = { readonly from: AccountId; readonly to: AccountId };

export type ExportedModule = { readonly sections: Lazy<readonly Section[]> };

/** `lastSections` are imported after all modules' regular sections, which could otherwise undo them. */
export type ModuleWithLastSections = { readonly lastSections?: Lazy<readonly Section[]> };

export type PlanContext = {
  readonly caller: Administrator;
  readonly references: References;
  /** In a preview, the items that would be imported before this one. */
  readonly earlier: readonly ItemName[];
};

export type ImportPlan = {
  /** The item as the site has it now. Undefined if the site has nothing by this name. */
  readonly present: unknown;
  /** The item as it would be after the import. If it equals `present`, nothing is saved. */
  readonly wanted: unknown;
  /** Notes on the consequences of the change. */
  readonly notes?: readonly string[];
  /**
   * What Baton would begin to do by itself, or to allow, such as “routing in SHOP”. An admin who leaves out the items
   * that list something must be able to rely on nothing going live.
   */
  readonly turnsOn: readonly string[];
  /** What gets turned on because the item uses it, such as “posting in #legal” for a definition with that channel. */
  readonly alsoTurnsOn?: readonly string[];
  /** What the item leaves off, such as “posting in #legal”. It cancels that entry in other items' `alsoTurnsOn`. */
  readonly keepsOff?: string;
  save(): Promise<Answer<unknown>>;
};

/** Builds a part of a plan's `turnsOn`. */
export const turnsOnIf = (goesLive: boolean, what: string): readonly string[] => (goesLive ? [what] : []);

/** Compares as JSON, so that an undefined member equals a missing one. */
export const isSameValue = (onSite: unknown, inFile: unknown): boolean =>
  isDeepStrictEqual(JSON.parse(JSON.stringify([onSite])), JSON.parse(JSON.stringify([inFile])));

/** Returns whether the named item is imported before this one, so that a preview can assume it exists. */
export const isImportedEarlier = (earlier: readonly ItemName[], kind: string, name: string): boolean =>
  earlier.some((each) => each.kind === kind && isSameName(each.name, name));

/** Unwraps the answer of a read that is never refused for an admin. */
export function unwrapAnswer<T>(answer: Answer<T>): T {
  if (!answer.ok) throw new TypeError(answer.error);
  return answer.value;
}
