import type { SettingChangeView } from '../../../../src/app/contract';
import type { TextWithPeople } from '../../../../src/base/shared/text/with-people';
import { peopleIn, textOf } from '../approval/history-text';
import type { PeopleNames } from '../people/people';

type Change = Pick<SettingChangeView, 'before' | 'after' | 'arePeople'>;
type Side = 'before' | 'after';

function partsOf(change: Change, side: Side): TextWithPeople {
  const value = change[side];
  if (typeof value !== 'string') return value ?? ['–'];
  return [change.arePeople ? { person: value } : value];
}

export const peopleInChange = (change: Change): readonly string[] =>
  peopleIn({ text: [...partsOf(change, 'before'), ...partsOf(change, 'after')] });

/** A setting's value before or after a change, with the names of people. */
export const changedValue = (change: Change, side: Side, nameOf: PeopleNames['nameOf']): string =>
  textOf({ text: partsOf(change, side) }, { nameOf });
