import { plural as pluralWithFormat } from '../../../../src/base/shared/format';
import { formatNumber } from '../ui/locale';

/** The shared `plural`, with the count formatted for the viewer's locale. */
export const plural = (count: number, one: string, other: string): string =>
  pluralWithFormat(count, one, other, formatNumber);
