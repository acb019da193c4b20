import { describe, expect, it } from 'vitest';
import {
  enclosingPaths,
  type FormPart,
  isBlank,
  items,
  member,
  problemAt,
  remainingFaults,
  valueAt,
} from '../../static/app/src/form/part';
import type { Form } from '../../static/app/src/settings/definitions/form';
import { labelOf } from '../../static/app/src/settings/definitions/labels';
import { everything, form, step } from './definition-forms';

function rootPart() {
  const changes: Form[] = [];
  const people = { nameOf: (id: string) => id, pictureOf: () => undefined, personOf: () => undefined };
  const root: FormPart<Form> = {
    path: '',
    value: everything,
    faults: [],
    people,
    onChange: (next) => changes.push(next),
  };
  return { root, changes };
}

describe('a part of the form', () => {
  it('uses the same path as its validation errors, and changes only its own value', () => {
    const { root, changes } = rootPart();
    const second = items(member(root, 'steps'))[1];
    const name = second && member(second, 'name');

    name?.onChange('Treasury');

    const steps = everything.steps.map((each, index) => (index === 1 ? { ...each, name: 'Treasury' } : each));
    expect(name?.path).toBe('steps[1].name');
    expect(changes).toEqual([{ ...everything, steps }]);
  });

  it('is removed when it is set to undefined', () => {
    const { root, changes } = rootPart();

    member(root, 'startWhen').onChange(undefined);

    expect(Object.keys(changes[0] ?? {})).not.toContain('startWhen');
  });
});

describe('a path', () => {
  it('resolves to a value through lists and object members', () => {
    expect(valueAt(everything, 'steps[0].deadline.escalate[0].to')).toBe('cleo');
    expect(valueAt(everything, 'steps[9].name')).toBeUndefined();
    expect(valueAt(everything, 'steps.constructor')).toBeUndefined();
  });

  it('is blank while nothing has been chosen for it', () => {
    expect(isBlank(form(step({ asks: { type: 'user', people: [] } })), 'steps[0].asks.people')).toBe(true);
    expect(isBlank(form(step({ asks: { type: 'group', groups: [] } })), 'steps[0].asks.people')).toBe(false);
    expect(isBlank(everything, 'steps[0].asks.people')).toBe(false);
  });

  it('lists its enclosing paths, innermost first', () => {
    expect(enclosingPaths('steps[1].rules[0].pass')).toEqual([
      'steps[1].rules[0].pass',
      'steps[1].rules[0]',
      'steps[1].rules',
      'steps[1]',
      'steps',
    ]);
    expect(enclosingPaths('')).toEqual([]);
  });

  it.each([
    ['steps[1].quorum.pass', 'Step 2, quorum, number'],
    ['steps[0].asks.people[2]', 'Step 1, approvers, person 3'],
    ['terms.undoMinutes', 'Undo'],
    ['steps[0].deadline.escalate[0].to', 'Step 1, deadline, escalation 1, escalate to'],
    ['terms.onApproved[1].to', 'When approved 2, status'],
    ['terms.delivery.channel', 'Delivery, channel'],
    ['terms.delivery.mode', 'Delivery, mode'],
    ['name', 'Name'],
  ])('%s is labeled “%s”', (path, label) => {
    expect(labelOf(path)).toBe(label);
  });
});

describe('faults', () => {
  const faults = [
    { field: 'steps[1].people', problem: 'must name at least one person' },
    { field: 'steps[1].people[2]', problem: 'must not appear twice' },
    { field: 'name', problem: 'must not be empty' },
    { field: 'steps[10].people', problem: 'is elsewhere' },
  ];

  it.each([
    ['at their own field, without those of its items', 'steps[1].people', {}, 'Add at least one person.'],
    [
      'at an enclosing path when nested faults are included',
      'steps[1]',
      { deep: true },
      'Add at least one person. This must not appear twice.',
    ],
    [
      'with the number of the list item',
      'steps[1].people',
      { deep: true },
      'Add at least one person. Number 3 must not appear twice.',
    ],
    ['as an instruction', 'name', {}, 'Fill in this field.'],
    ['only at their own path by default', 'steps', {}, undefined],
  ])('are reported %s', (_where, path, options, message) => {
    expect(problemAt(faults, path, options)).toBe(message);
  });

  it('disappear when their value changes, or when any part of their delivery setting changes', () => {
    const before = form(step({ name: '' }), step({ name: '', delivery: { mode: 'channel' } }));
    const after = form(step({ name: '' }), step({ name: 'B', delivery: { mode: 'direct' } }));
    const fields = ['steps[0].name', 'steps[1].name', 'steps[1].delivery.channel'];

    const left = remainingFaults(
      fields.map((field) => ({ field, problem: 'must not be empty' })),
      before,
      after,
    );

    expect(left.map(({ field }) => field)).toEqual(['steps[0].name']);
  });
});
