import { describe, expect, it } from 'vitest';
import { isContentField } from '../../src/base/shared/fields';
import { watchedParts } from '../../src/site/subjects/core/watched';
import { type Form, newForm, newStep, type StepForm } from '../../static/app/src/settings/definitions/form';
import {
  isWatchable,
  offersEditRenewal,
  renewsEdits,
  syncWatchedFields,
  unguardedFields,
  type WatchState,
  watchedIn,
  withFieldsGuarded,
} from '../../static/app/src/settings/definitions/watching';

const DEFAULTS = watchedParts([]);
const reading = (fact: string): StepForm => ({
  ...newStep(),
  when: { op: 'all', of: [{ op: 'not', of: { op: 'exists', fact } }] },
});
const asking = (id: string): StepForm => ({ ...newStep(), asks: { type: 'field', field: { id, name: id } } });
const edited = (before: WatchState, ...steps: StepForm[]) => syncWatchedFields(before, { ...before.form, steps });
const partsOf = ({ form }: WatchState) => form.terms.changes.parts;

function formWith(changes: Partial<Form['terms']['changes']>, ...steps: StepForm[]): Form {
  const form = newForm();
  return { ...form, steps, terms: { ...form.terms, changes: { ...form.terms.changes, ...changes } } };
}

describe('the list of watched content in the editor', () => {
  const fresh = { form: newForm(), suggested: [] };

  it('starts with the app’s defaults, and asks for approval again after a change', () => {
    expect(watchedIn(fresh.form.terms.changes)).toEqual(DEFAULTS);
    expect(fresh.form.terms.changes.onChange).toBe('ask-again');
  });

  it.each(['status', 'resolution', 'creator', 'timespent', 'priority'])(
    'agrees with the backend on whether the field "%s" can be watched',
    (field) => {
      expect(isWatchable(field)).toBe(isContentField(field));
    },
  );

  it('adds and removes fields as conditions and approver lookups start or stop reading them', () => {
    const first = edited(
      fresh,
      reading('type'),
      asking('owner'),
      asking(''),
      reading('field:status'),
      reading('project'),
    );

    expect(partsOf(first)).toEqual([...DEFAULTS, 'issuetype', 'owner']);
    expect(partsOf(edited(first, reading('field:amount')))).toEqual([...DEFAULTS, 'amount']);
  });

  it('preserves the admin’s own additions and removals', () => {
    const chosen = { form: formWith({ parts: ['owner'] }, asking('owner'), reading('label')), suggested: [] };

    expect(partsOf(edited(chosen, reading('label')))).toEqual(['owner']);
  });

  it.each([
    ['mark', ['summary'], 'mark'],
    ['tell', ['summary', 'amount'], 'ask-again'],
    ['ignore', ['summary'], 'ask-again'],
  ] as const)(
    'warns until a condition’s field is guarded against edits (policy "%s", watched parts %j)',
    (onChange, parts, expected) => {
      const form = formWith({ onChange, parts }, reading('field:amount'));

      expect(unguardedFields(form)).toEqual(['amount']);
      expect(withFieldsGuarded(form).terms.changes).toMatchObject({ onChange: expected, parts: ['summary', 'amount'] });
      expect(unguardedFields(withFieldsGuarded(form))).toEqual([]);
    },
  );
});

describe('the option to send edited pages back to their approvers', () => {
  const deadline = { dueInMinutes: 60, remindBeforeMinutes: [], escalate: [], onExpiry: 'approve' } as const;
  const asks = { type: 'external', emails: ['vera@supplier.example'] } as const;

  it('is set in a new definition', () => {
    expect(renewsEdits(newForm())).toBe(true);
  });

  it.each<[string, Form]>([
    ['edits are only reported', formWith({ onChange: 'tell' }, newStep())],
    ['only work items apply', { ...newForm(), scope: { type: 'chosen', projects: ['SHOP'], spaces: [] } }],
    ['silence approves', formWith({}, { ...newStep(), deadline })],
    ['an external approver is asked', formWith({}, { ...newStep(), asks })],
  ])('is neither offered nor shown as set if %s', (_, form) => {
    expect(offersEditRenewal(form)).toBe(false);
    expect(renewsEdits(form)).toBe(false);
  });
});
