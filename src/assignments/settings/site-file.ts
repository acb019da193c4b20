import * as z from 'zod/mini';
import { POSITIONS, type SwitchPosition } from '../core/codes';

/**
 * What the assignment sections of the site file share. That file holds a site's settings. In a section, `items`
 * exports. `plan` checks one item of the file, and returns what the site has (`present`), what it would get (`wanted`),
 * and a function that saves it. Anything added to `references.missing` blocks the item. A position is that of a routing
 * switch: on, off, or shadow mode.
 */

export const POOL = 'pool';
export const SCHEDULE = 'schedule';
export const SHIFTS = 'shifts';
export const MAX_CONCURRENT = 10;
export const POSITION_TEXTS: Record<SwitchPosition, string> = {
  on: 'turned on',
  shadow: 'in shadow mode',
  off: 'turned off',
};

/** If a file has no position, existing switches stay unchanged, and only new ones default to on. */
export const switchShape = { position: z.optional(z.enum(POSITIONS)) };
