import type { AccountId } from '../../base/shared/brand';
import type { Lazy } from '../module';
import type { PlaceCheck, PlaceName, ReplaceablePlace } from './contract';
import type { PlaceKind, PlaceResult } from './kinds';

/** What Replace everywhere needs from an engine. A "place" is a definition, rotation, pool, or open approval. */

export type Handover = { readonly from: AccountId; readonly to: AccountId };

/** `id` stays the same when a step is retried. `by` was a Jira admin when the replacement began. */
export type Replacement = Handover & {
  readonly id: string;
  readonly by: AccountId;
  readonly reason: string;
  /** Set if so many places change that their messages should become lists. */
  readonly isBulk?: boolean;
  /** In a pool, the skills that pass on. Without a list, all do. */
  readonly skills?: readonly string[];
};

type PlacesPage = { places: readonly Omit<ReplaceablePlace, 'kind'>[]; hidden?: number; cursor?: string };

/** Replaces a person in one kind of place. All methods but `apply` run as the admin, and show only what they can open. */
export type Replacer = {
  readonly kind: PlaceKind;
  find(person: AccountId, cursor?: string): Promise<PlacesPage>;
  /** Leaves out the places that are gone or hidden. */
  findNames(ids: readonly string[]): Promise<ReadonlyMap<string, PlaceName>>;
  /** Called only if `findNames` returned the place and the new person's account is active. */
  check(id: string, handover: Handover): Promise<PlaceCheck>;
  /** The `effects` of `check` alone, for a kind of place that has them. */
  describeEffects?(id: string, handover: Handover): Promise<PlaceCheck['effects']>;
  /** Rechecks with fresh facts. Must be safe to retry, even after crashing halfway through. */
  apply(id: string, replacement: Replacement): Promise<PlaceResult>;
};

export type EngineWithReplacers = { readonly replacers: Lazy<readonly Replacer[]> };
