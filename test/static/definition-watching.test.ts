import { describe, expect, it } from 'vitest';
import { withImpliedWatch } from '../../src/approvals/core/content/watch-policy';
import type { Definition } from '../../src/approvals/core/definition';
import { isContentField } from '../../src/base/shared/fields';
import { watchedParts } from '../../src/site/subjects/core/watched';
import { type Form, NOBODY, newForm, newStep, type StepForm } from '../../static/app/src/settings/definitions/form';
import {
  impliedFields,
  isWatchable,
  offersEditRenewal,
  renewsEdits,
  showsNumbers,
  watchedIn,
} from '../../static/app/src/settings/definitions/watching';
import { subjectState } from '../support/builders';

const DEFAULTS = watchedParts([]);
const reading = (fact: string): StepForm => ({
  ...newStep(),
  when: { op: 'all', of: [{ op: 'not', of: { op: 'exists', fact } }] },
});
const asking = (id: string): StepForm => ({ ...newStep(), asks: { type: 'field', field: { id, name: id } } });

function formWith(changes: Partial<Form['terms']['changes']>, ...steps: StepForm[]): Form {
  const form = newForm();
  return { ...form, steps, terms: { ...form.terms, changes: { ...form.terms.changes, ...changes } } };
}

describe('the list of watched content in the editor', () => {
  const fresh = { form: newForm() };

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

  it('names the same implied fields as a new approval watches', () => {
    const steps = [reading('type'), asking('owner'), asking('assignee'), reading('field:status'), reading('project')];
    const { terms, ...rest } = formWith({}, ...steps);
    const form = { ...rest, terms: { ...terms, details: ['duedate', 'attachment'] } };
    const { implied } = withImpliedWatch(form as unknown as Definition, subjectState()).terms.changes;

    expect(impliedFields(form)).toEqual(['owner', 'duedate', 'issuetype']);
    expect(implied?.parts.toSorted()).toEqual(impliedFields(form).toSorted());
  });

  it('also names the field of a table, and those that can approve without asking', () => {
    const asks = { type: 'table', fact: 'field:department', rows: [], otherwise: NOBODY } as const;
    const { terms, ...rest } = formWith({}, { ...newStep(), asks });
    const form: Form = { ...rest, terms: { ...terms, approveWhen: { op: 'below', fact: 'field:amount', value: 5 } } };
    const { implied } = withImpliedWatch(form as unknown as Definition, subjectState()).terms.changes;

    expect(impliedFields(form)).toEqual(['amount', 'department']);
    expect(implied?.parts.toSorted()).toEqual(impliedFields(form));
  });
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

it.each<[Partial<Form['terms']['changes']>, 'jira' | 'confluence', boolean]>([
  [{}, 'jira', true],
  [{ ignoreNumbers: true }, 'jira', false],
  [{ onChange: 'ignore' }, 'jira', false],
  [{}, 'confluence', false],
])('knows whether requests show number fields, with %j in %s', (changes, onlyIn, expected) => {
  expect(showsNumbers(formWith(changes), { api: 'definitions', onlyIn })).toBe(expected);
});
