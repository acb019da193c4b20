import type { ItemView } from '../../../../../src/app/contract';

type Effects = Pick<ItemView, 'turnsOn' | 'alsoTurnsOn' | 'keepsOff'>;

/** What gets turned on if this item is imported along with the chosen ones. */
export const listTurnedOn = (
  { turnsOn = [], alsoTurnsOn = [] }: Effects,
  chosen: readonly Effects[],
): readonly string[] => [
  ...turnsOn,
  ...alsoTurnsOn.filter((what) => !chosen.some(({ keepsOff }) => keepsOff === what)),
];
