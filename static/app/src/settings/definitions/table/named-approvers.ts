import { useState } from 'react';
import type { NamedChoice } from '../../../../../../src/app/contract';
import type { PeopleNames } from '../../../people/people';
import { tableTexts } from '../../../texts/approver-table';
import type { RowApprovers } from '../form';

type NameOf = PeopleNames['nameOf'];

/** A person, a group, or a role. */
export type NamedApprover = NamedChoice & { type: RowApprovers['type'] };

export function namedApprovers(asks: RowApprovers, nameOf: NameOf): readonly NamedApprover[] {
  const { type } = asks;
  switch (type) {
    case 'user':
      return asks.people.map((id) => ({ type, id, name: nameOf(id) }));
    case 'group':
      return asks.groups.map((group) => ({ type, ...group }));
    case 'role':
      return asks.role.id === '' && asks.role.name === '' ? [] : [{ type, ...asks.role }];
  }
}

/** Names all of a row's approvers. Empty if it has none yet. */
export const approverNames = (asks: RowApprovers, nameOf: NameOf): string =>
  namedApprovers(asks, nameOf)
    .map(({ type, name }) => tableTexts.withKind(name, type))
    .join(', ');

/** They must be of one kind. Of several roles, the last one counts. */
export function approversOf(chosen: readonly NamedApprover[]): RowApprovers {
  const last = chosen.at(-1);
  if (last === undefined || last.type === 'user') return { type: 'user', people: chosen.map(({ id }) => id) };
  if (last.type === 'role') return { type: 'role', role: { id: last.id, name: last.name } };
  return { type: 'group', groups: chosen.map(({ id, name }) => ({ id, name })) };
}

export type RecentNames = { nameOf: NameOf; remember: (chosen: readonly NamedApprover[]) => void };

/** Adds the names of people who were just chosen, because those haven't been loaded yet. */
export function useRecentNames(people: PeopleNames): RecentNames {
  const [recent, setRecent] = useState<ReadonlyMap<string, string>>(new Map());
  function remember(chosen: readonly NamedApprover[]): void {
    const unknown = chosen.filter(({ type, id }) => type === 'user' && people.personOf(id) === undefined);
    setRecent((known) => new Map([...known, ...unknown.map(({ id, name }) => [id, name] as const)]));
  }
  return { nameOf: (id) => people.personOf(id)?.name ?? recent.get(id) ?? people.nameOf(id), remember };
}
