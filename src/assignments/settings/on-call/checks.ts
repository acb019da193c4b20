import type { AccountId, Instant } from '../../../base/shared/brand';
import { InvalidInputError } from '../../../base/shared/errors';
import {
  checkCount,
  checkEach,
  checkInteger,
  checkText,
  checkUnique,
  type DefinitionFaults,
  faultIf,
} from '../../../base/shared/faults';
import { cutIssues } from '../../../base/shared/parse';
import { TIME_OF_DAY } from '../../../base/shared/steps/working-day';
import { isDate } from '../../../base/time/check-calendar';
import type { Zone } from '../../../base/time/zone';
import { LIMITS } from '../../core/on-call/limits';
import { daysFrom, toDay } from '../../core/on-call/spans';
import type { RotationDraft, TimeSpan } from '../../schema/schedule-schema';
import type { LocalSpan } from './contract';

type Members = ReadonlySet<AccountId>;
type IsTimeZone = (name: string) => boolean;

const MAX_ID_CHARS = 40;

export function throwIfAny(faults: DefinitionFaults): void {
  if (faults.length > 0) throw new InvalidInputError('schedule', cutIssues(faults));
}

export const checkMember = (field: string, person: AccountId, members: Members): DefinitionFaults =>
  faultIf(!members.has(person), field, 'must be an active member of the pool. Add them to it, or choose someone else');

export const checkTimeZone = (name: string, isTimeZone: IsTimeZone): DefinitionFaults =>
  faultIf(!isTimeZone(name), 'timeZone', 'must be a time zone, such as Europe/Berlin');

const checkDate = (field: string, date: string): DefinitionFaults =>
  faultIf(!isDate(date) || !date.startsWith('20'), field, 'must be a date in this century, such as 2027-01-04');

const checkTime = (field: string, time: string): DefinitionFaults =>
  faultIf(!TIME_OF_DAY.test(time), field, 'must be a time from 00:00 to 23:59');

export const checkRotation = (
  { timeZone, layers, holidays }: RotationDraft,
  members: Members,
  isTimeZone: IsTimeZone,
): DefinitionFaults => [
  ...checkTimeZone(timeZone, isTimeZone),
  ...checkCount('layers', layers, { max: LIMITS.layers, one: 'layer', many: 'layers' }),
  ...checkUnique(
    'layers',
    layers.map(({ id }, index) => id ?? String(index + 1)),
    '.id',
  ),
  ...checkEach('layers', layers, (field, layer) => checkLayer(field, layer, members)),
  ...checkCount('holidays', holidays, { max: LIMITS.holidays, one: 'holiday', many: 'holidays' }),
  ...checkEach('holidays', holidays, checkDate),
];

function checkLayer(field: string, layer: RotationDraft['layers'][number], members: Members): DefinitionFaults {
  const { id, people, current, days, end } = layer;
  return [
    ...(id === undefined ? [] : checkText(`${field}.id`, id, MAX_ID_CHARS)),
    ...checkCount(`${field}.people`, people, { min: 1, max: LIMITS.peoplePerLayer, one: 'person', many: 'people' }),
    ...checkEach(`${field}.people`, people, (path, person) => checkMember(path, person, members)),
    ...checkUnique(`${field}.people`, people),
    ...faultIf(
      current !== undefined && !people.includes(current),
      `${field}.current`,
      'must be one of the layer’s people',
    ),
    ...checkDate(`${field}.start`, layer.start),
    ...checkTime(`${field}.handOver`, layer.handOver),
    ...(end === undefined ? [] : checkTime(`${field}.end`, end)),
    ...checkInteger(`${field}.every`, layer.every, 1, LIMITS.turn[layer.unit]),
    ...checkCount(`${field}.days`, days, { min: 1, max: 7, one: 'day', many: 'days' }),
    ...checkEach(`${field}.days`, days, (path, day) => checkInteger(path, day, 1, 7)),
    ...checkUnique(`${field}.days`, days.map(String)),
  ];
}

/** Returns the part of a span that is still in the future. `prefix` is prepended to the paths of its faults. */
export function readSpan(span: LocalSpan, zone: Zone, at: Instant, prefix = ''): TimeSpan {
  function read(edge: keyof LocalSpan): Instant {
    const [, date = '', time = ''] = /^(.{10})T(.{5})$/.exec(span[edge]) ?? [];
    throwIfAny(faultIf(!isDate(date) || !TIME_OF_DAY.test(time), prefix + edge, 'must be a date with a time'));
    return zone.instantOf(toDay(date), time);
  }
  const from = read('from');
  const until = read('until');
  const field = `${prefix}until`;
  throwIfAny(faultIf(until <= from, field, 'must be later than the start'));
  throwIfAny(faultIf(until <= at, field, 'must be in the future'));
  throwIfAny(faultIf(until > daysFrom(at, LIMITS.daysAhead).until, field, 'must be within the next 12 months'));
  return { from: Math.max(from, at), until };
}
