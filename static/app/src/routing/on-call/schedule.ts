import type { ScheduleView, ShiftView, TimeSpan } from '../../../../../src/app/contract';
import { type CallName, useChange, useChangeOnce } from '../../api';
import type { PeopleNames } from '../../people/people';
import type { Option } from '../../ui/field';
import type { TimeFormats } from './times';

/** A schedule, with the names and time formats needed to display it. */
export type ScheduleProps = { view: ScheduleView; people: PeopleNames; times: TimeFormats };
export type ScheduleDialogProps = ScheduleProps & { close: () => void };

export const useScheduleChange = <C extends CallName & `schedule/${string}`>(
  call: C,
  done?: string,
): ReturnType<typeof useChange<C>> => useChange(call, { done, outdates: ['schedule/get'] });

export const useScheduleChangeOnce = <C extends CallName & `schedule/${string}`>(
  call: C,
  done?: string,
): ReturnType<typeof useChangeOnce<C>> => useChangeOnce(call, { done, outdates: ['schedule/get'] });

export const accountsIn = ({ members, rotation, shifts, overrides, swaps }: ScheduleView): (string | undefined)[] => [
  ...members,
  ...rotation.layers.flatMap(({ people }) => people),
  ...shifts.map(({ missing }) => missing?.person),
  ...overrides.flatMap(({ person, replaces }) => [person, replaces]),
  ...swaps.flatMap(({ by, to }) => [by, to]),
];

export const memberOptions = ({ view, people }: ScheduleProps, except: readonly string[] = []): Option[] =>
  view.members
    .filter((id) => !except.includes(id))
    .map((id) => ({ value: id, label: people.nameOf(id) }))
    .sort((one, other) => one.label.localeCompare(other.label));

/** A shift still belongs to a person who is away during it. */
export const isShiftOf = ({ person, missing }: ShiftView, account: string): boolean =>
  person === account || missing?.person === account;

export const remainingSpan = ({ from, until }: TimeSpan, { now }: ScheduleView): TimeSpan => ({
  from: Math.max(from, now.at),
  until,
});
