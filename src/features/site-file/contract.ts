import type { SiteItem } from './file-schema';

export type { SiteItem };

/** Something that an item refers to but this site lacks. Only people have an `id`, which is used to replace them. */
export type MissingReference = {
  kind: 'person' | 'group' | 'role' | 'field' | 'space' | 'status' | 'pool' | 'definition';
  name: string;
  id?: string;
};

/** `name` is that of `to`, who takes the places of a person without an active account on this site. */
export type ImportReplacement = { from: string; to: string; name: string };

export type ItemView = {
  outcome: 'new' | 'changed' | 'same' | 'blocked';
  missing: readonly MissingReference[];
  /** Why the item is blocked, or what the admin should know before importing it. */
  notes: readonly string[];
  /** What importing the item would newly turn on, such as “routing in SHOP”. */
  turnsOn?: readonly string[];
  /** What gets turned on because the item uses it, such as “posting in #legal” for a definition with that channel. */
  alsoTurnsOn?: readonly string[];
  /** What the item leaves off, such as “posting in #legal”. It cancels that entry in other items' `alsoTurnsOn`. */
  keepsOff?: string;
};
