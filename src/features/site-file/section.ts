import type { Answer } from '../../base/shared/answer';
import type { Administrator } from '../../base/shared/brand';
import { isSameName } from '../../base/shared/names';
import type { Lazy } from '../module';
import type { ItemName, SiteItem } from './file-schema';
import type { References } from './references';

/**
 * Exports and imports one kind of item in the file of a site's setup, such as pools. A section saves through its
 * settings page's calls, so the same checks and audit entries apply.
 */
export type Section = {
  readonly kind: string;
  items(caller: Administrator): Promise<readonly Pick<SiteItem, 'name' | 'value'>[]>;
  /** Plans the import without changing anything. A refusal or an unresolved reference blocks the item. */
  plan(item: SiteItem, context: PlanContext): Promise<Answer<ImportPlan>>;
};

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
  /** What the import would newly turn on, such as “routing in SHOP”. */
  readonly turnsOn?: string;
  /** What gets turned on because the item uses it, such as “posting in #legal” for a definition with that channel. */
  readonly alsoTurnsOn?: readonly string[];
  /** What the item leaves off, such as “posting in #legal”. It cancels that entry in other items' `alsoTurnsOn`. */
  readonly keepsOff?: string;
  save(): Promise<Answer<unknown>>;
};

/** Returns whether the named item is imported before this one, so that a preview can assume it exists. */
export const isImportedEarlier = (earlier: readonly ItemName[], kind: string, name: string): boolean =>
  earlier.some((each) => each.kind === kind && isSameName(each.name, name));

/** Unwraps the answer of a read that is never refused for an admin. */
export function unwrapAnswer<T>(answer: Answer<T>): T {
  if (!answer.ok) throw new TypeError(answer.error);
  return answer.value;
}
