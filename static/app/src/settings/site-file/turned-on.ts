import type { ItemView } from '../../../../../src/app/contract';
import { siteFileTexts as texts } from '../../texts/site-file';

type Effects = Pick<ItemView, 'turnsOn' | 'alsoTurnsOn' | 'keepsOff'>;

/** What gets turned on if this item is imported along with the chosen ones. */
export const listTurnedOn = (
  { turnsOn = [], alsoTurnsOn = [] }: Effects,
  chosen: readonly Effects[],
): readonly string[] => [
  ...turnsOn,
  ...alsoTurnsOn.filter((what) => !chosen.some(({ keepsOff }) => keepsOff === what)),
];

/** The note that explains the mark “Turns on”. Empty for an item without that mark. */
export function turnedOnNotes(item: Effects, chosen: readonly Effects[]): readonly string[] {
  const turnedOn = [...new Set(listTurnedOn(item, chosen))];
  return turnedOn.length === 0 ? [] : [texts.turnsOnNote(turnedOn)];
}
