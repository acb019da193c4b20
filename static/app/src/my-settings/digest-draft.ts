import type { DigestView } from '../../../../src/app/contract';
import type { Input } from '../api';

const DEFAULT_PLAN = { at: '08:00', days: [1, 2, 3, 4, 5] };

export const toDraft = (
  { plan = DEFAULT_PLAN, timeZone }: DigestView,
  localZone: string,
): Required<Input<'digest/save'>> => ({
  ...plan,
  timeZone: timeZone ?? localZone,
});
