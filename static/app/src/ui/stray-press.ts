export type Press = { at: number; x: number; y: number; control: unknown };

/** People take up to this long between the two presses of a double-click. */
export const DOUBLE_CLICK_MS = 700;
const SAME_PLACE_PX = 8;

/**
 * Whether a press belongs to the one before it, but hits something else: what was pressed first has moved, changed or
 * closed, and its neighbor is now under the pointer.
 */
export const isStray = (press: Press, before: Press | undefined): boolean =>
  before !== undefined &&
  press.control !== before.control &&
  press.at - before.at < DOUBLE_CLICK_MS &&
  Math.hypot(press.x - before.x, press.y - before.y) < SAME_PLACE_PX;
