/**
 * The kinds of places in which a person can be replaced, in processing order. Definitions come first, so that no new
 * approval names the person. A rotation comes before its pool, to avoid a temporary gap in coverage.
 */
export const PLACE_KINDS = ['definition', 'rotation', 'pool', 'approval'] as const;
export type PlaceKind = (typeof PLACE_KINDS)[number];

/** Why the chosen person can't take a place. */
const OBSTACLES = [
  'requester', // They requested the approval, so they can't approve it.
  'has-place', // They already take part in it.
  'excluded', // The definition excludes them from deciding.
  'not-asked', // A step's quorum would require them, but the step might not ask them.
  'inactive',
  'no-access',
  'access-unknown',
  'full', // It has no room for another person.
] as const;
export type ReplacementObstacle = (typeof OBSTACLES)[number];

/**
 * Why a place still names the person afterward. `hidden`: the admin can't open it. `invalid`: the definition has
 * another problem. `failed`: Baton gave up after errors.
 */
const REMAINDERS = [...OBSTACLES, 'hidden', 'invalid', 'failed'] as const;
export type Remainder = (typeof REMAINDERS)[number];

/** `gone`: the place has closed, or someone else has changed it so that it no longer names the person. */
export const RESULTS = ['replaced', 'gone', ...REMAINDERS] as const;
export type PlaceResult = (typeof RESULTS)[number];
