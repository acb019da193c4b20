import { plural as pluralWithFormat } from '../../../../src/base/shared/format';
import { formatNumber } from '../ui/locale';

/** The shared `plural`, with thousands separators in the count. */
export const plural = (count: number, one: string, other: string): string =>
  pluralWithFormat(count, one, other, formatNumber);
