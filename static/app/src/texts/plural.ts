import { formatNumber } from '../ui/locale';

/** Chooses the English form and puts the number in place of `#`: `plural(n, '# person waits', '# people wait')`. */
export const plural = (number: number, one: string, other: string): string =>
  (number === 1 ? one : other).replace('#', formatNumber(number));
