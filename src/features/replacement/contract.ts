import type { PlaceKind, Remainder, ReplacementObstacle } from './kinds';

/**
 * What the pages show of Replace everywhere. A "place" is a definition, rotation, pool, or open approval that names the
 * person who is being replaced.
 */

export type { PlaceKind, Remainder, ReplacementObstacle };

export type PlaceRef = { kind: PlaceKind; id: string };

/** `name` is short, such as a key. `title` is the full title if that differs. */
export type PlaceName = { name: string; title?: string };

/** A place that names the person. */
export type ReplaceablePlace = PlaceRef &
  PlaceName & {
    /** When an approval needs the person. `again` means only if a step starts over. */
    waits?: 'stuck' | 'now' | 'later' | 'again';
    /** Set for an open approval that the person requested. Their successor becomes its requester. */
    isRequester?: true;
  };

/** `hidden` counts the places that the admin can't open. `cursors` has a cursor for each kind with more to search. */
export type FoundPlaces = {
  places: readonly ReplaceablePlace[];
  hidden: number;
  cursors?: Partial<Record<PlaceKind, string>>;
};

/** What changes for the new person in a pool or a rotation. */
export type Takeover = {
  joins?: boolean;
  leads?: boolean;
  /** The replaced person's skills that the new person lacks. */
  skills?: readonly string[];
  /** Sentences that say what becomes of the replaced person's open work in the pool. */
  effects?: readonly string[];
  /** The new person is already in the rotation, so the replaced person is simply removed. */
  leaves?: boolean;
  onCallFrom?: number;
  isOnCallNow?: boolean;
};

/** Warnings about an approval or a definition that don't block the replacement. */
export type ReplacementWarnings = {
  /** The new person could have a say in several steps, for example through an escalation. */
  mayBeAskedTwice?: boolean;
  /** A later step finds the replaced person in Jira or Confluence, for example in a field. */
  staysInLaterStep?: boolean;
};

/** `gone` means that the place no longer names the person. */
export type PlaceCheck = { obstacle?: ReplacementObstacle | 'gone' } & Takeover & ReplacementWarnings;

export type ReplacementView = {
  id: string;
  by: string;
  /** Everyone who was chosen for at least one place. */
  successors: readonly string[];
  state: 'running' | 'stopping' | 'done' | 'stopped';
  total: number;
  /** The places that Baton has processed, including those that it had to skip. */
  handled: number;
  replaced: number;
  /** When Baton tries again after a failure or a pause. */
  waitsUntil?: number;
  /** An estimate, while the replacement waits for the hourly quota. */
  doneBy?: number;
  endedAt?: number;
  /** The first few places that still name the person. `name` is omitted if the viewer can't open the place. */
  left: readonly (PlaceRef & Partial<PlaceName> & { to: string; because: Remainder })[];
  leftCount: number;
};
