import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { exportDefinition, parseStored } from '../../src/approvals/definition/definition-codec';
import { GALLERY } from '../../src/approvals/definition/gallery';
import { definitionParts } from '../../src/approvals/schema/definition-contract';
import { parseDraftFile } from '../../src/approvals/schema/definition-draft';
import { asRecord } from '../../src/base/shared/parse';
import {
  type Form,
  newForm,
  newStep,
  newVote,
  withModerator,
  withVote,
} from '../../static/app/src/settings/definitions/form';
import { readJson, writeJson } from '../../static/app/src/settings/definitions/read-json';

type Path = readonly string[];
type JsonSchema = { properties?: Record<string, JsonSchema>; required?: string[]; items?: JsonSchema };

/** The paths of the keys that a file may omit. `steps.0` stands for every step. */
function optionalKeysIn({ properties = {}, required = [], items }: JsonSchema, path: Path = []): readonly Path[] {
  if (items !== undefined) return path.at(-1) === 'steps' ? optionalKeysIn(items, [...path, '0']) : [];
  return Object.entries(properties).flatMap(([key, schema]) => [
    ...(required.includes(key) ? [] : [[...path, key]]),
    ...optionalKeysIn(schema, [...path, key]),
  ]);
}

const SCHEMA = z.toJSONSchema(z.object(definitionParts), { io: 'input', unrepresentable: 'any' }) as JsonSchema;
const ALL_KEYS = optionalKeysIn(SCHEMA).map((path) => path.join('.'));
/** Leaves out groups, such as `terms`, whose members are listed themselves. */
const SETTINGS = ALL_KEYS.filter((key) => !ALL_KEYS.some((other) => other.startsWith(`${key}.`)));
const TIME_ZONE = 'steps.0.deadline.timeZone';

const valueAt = (value: unknown, key: string): unknown =>
  key
    .split('.')
    .reduce((parent, name) => (Array.isArray(parent) ? parent[Number(name)] : asRecord(parent)[name]), value);

function omit(form: object, key: string): object {
  const copy = JSON.parse(JSON.stringify(form));
  const path = key.split('.');
  const parent = path.length === 1 ? copy : valueAt(copy, path.slice(0, -1).join('.'));
  Reflect.deleteProperty(asRecord(parent), path.at(-1) ?? '');
  return copy;
}

function read(file: object): unknown {
  const parsed = parseDraftFile(JSON.stringify(file));
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  return parsed.value;
}

const { name, asks, quorum } = newStep();
const REQUIRED_STEP = { name, asks, quorum };
const REQUIRED = { name: '', steps: [REQUIRED_STEP] };
/** Only the editor knows the admin's time zone. */
const EDITOR = omit(newForm(), TIME_ZONE);

it('finds the keys in the schema', () => {
  expect(SETTINGS).toEqual(expect.arrayContaining(['scope', 'steps.0.exclude', 'terms.changes.files', TIME_ZONE]));
});

describe('a file', () => {
  it('with only the required keys equals a new definition in the editor', () => {
    expect(read(REQUIRED)).toEqual(EDITOR);
  });

  // The unit of a deadline belongs to its length, which is required.
  it.each(ALL_KEYS.filter((key) => !key.endsWith('.inWorkingDays')))('that omits %s gets the editor’s value', (key) => {
    expect(read(omit(EDITOR, key))).toEqual(EDITOR);
  });

  it('gets the editor’s values in a vote', () => {
    const { options } = newVote();
    const inEditor = omit({ ...newForm(), steps: [withVote(newStep(), newVote())] }, TIME_ZONE);

    expect(read({ ...REQUIRED, steps: [{ ...REQUIRED_STEP, vote: { options } }] })).toEqual(inEditor);
  });

  it.each([
    [60, []],
    [61, [60]],
  ])('with a deadline of %i minutes keeps that unit, and reminds %j minutes before', (dueInMinutes, reminders) => {
    const draft = read({ ...REQUIRED, steps: [{ ...REQUIRED_STEP, deadline: { dueInMinutes } }] });

    expect(valueAt(draft, 'steps.0.deadline')).toEqual({
      dueInMinutes,
      remindBeforeMinutes: reminders,
      escalate: [],
      onExpiry: 'wait',
    });
  });

  it('gets the defaults for what a person has removed from an export', () => {
    expect(read({ baton: 'approval-definition', format: 1, ...REQUIRED, terms: { changes: {} } })).toEqual(EDITOR);
  });

  it.each([
    ['steps', { steps: 7 }],
    ['steps[0]', { steps: [null] }],
    ['steps[0].allow', { steps: [{ ...REQUIRED_STEP, allow: true }] }],
    ['steps[0].deadline', { steps: [{ ...REQUIRED_STEP, deadline: 60 }] }],
    ['terms', { terms: null }],
    ['terms.changes', { terms: { changes: [] } }],
    ['terms.changes.files', { terms: { changes: { files: 'no' } } }],
  ])('is refused if %s has the wrong type', (field, wrong) => {
    expect(parseDraftFile(JSON.stringify({ ...REQUIRED, ...wrong }))).toMatchObject({ ok: false, error: [{ field }] });
  });
});

describe('a definition whose safeguards are off', () => {
  const stored = { version: 1, name: 'Old', state: 'active', data: { v: 1, id: 'def-1', owner: 'ada', ...REQUIRED } };
  const { id: _id, owner: _owner, version: _version, ...definition } = parseStored(stored).definition;

  it('keeps them off in the store', () => {
    expect(definition.steps).toEqual([
      {
        ...REQUIRED_STEP,
        together: false,
        allow: { requestChanges: false, abstain: false },
        comment: 'never',
        exclude: [],
      },
    ]);
    expect(definition.terms).toMatchObject({ changes: { onChange: 'tell' }, undoMinutes: 0 });
    expect([definition.terms.changes.files, definition.terms.changes.renew]).toEqual([undefined, undefined]);
  });

  it('keeps them off in an export', () => {
    expect(read(exportDefinition(definition))).toEqual(definition);
  });

  it('keeps them off in Edit as JSON', () => {
    expect(readJson(writeJson(definition as Form))).toEqual({ ok: true, value: definition });
  });
});

describe('the examples', () => {
  /** What makes an example one: its spaces, its timing, and what follows from it. */
  const OWN =
    /^(description|scope|steps\.0\.(together|vote|outsiders|deadline\.(remind|escalate))|terms\.(onApproved|validity))/;

  /** Every other departure from the defaults, and the examples that make it. */
  const DEPARTURES: Readonly<Record<string, readonly string[]>> = {
    'steps.0.allow.requestChanges': ['page-review', 'urgent-change', 'choice'],
    'steps.0.allow.abstain': ['document-review', 'choice'],
    'steps.0.comment': ['purchase', 'access', 'contract', 'choice'],
    'steps.0.exclude': ['policy-page', 'page-review', 'acceptance', 'choice'],
    'steps.0.deadline.inWorkingDays': ['urgent-change'],
    'steps.0.instead': ['purchase-by-department'],
    'steps.0.when': ['purchase-by-department'],
    'terms.approveWhen': ['purchase-by-department'],
    'terms.changes.onChange': ['page-review', 'choice'],
    'terms.undoMinutes': ['urgent-change', 'access', 'contract'],
    'terms.portal': ['manager'],
    'terms.tell': ['policy-page'],
  };

  it.each(SETTINGS.filter((key) => !OWN.test(key)))('have the editor’s %s, except on purpose', (key) => {
    const inEditor = JSON.stringify(valueAt(EDITOR, key));
    const departing = GALLERY.filter(({ draft }) =>
      draft.steps.some((step) => JSON.stringify(valueAt({ ...draft, steps: [step] }, key)) !== inEditor),
    );

    expect(departing.map((example) => example.key)).toEqual(DEPARTURES[key] ?? []);
  });

  it('remind before every deadline', () => {
    const steps = GALLERY.flatMap(({ draft }) => draft.steps);

    expect(steps.filter(({ deadline }) => !deadline?.remindBeforeMinutes.length)).toEqual([]);
  });
});

describe('the tie rule of a vote with a moderator', () => {
  const moderator = '712020:cleo';

  it.each([
    ['deadlock', undefined, moderator, 'moderator'],
    ['moderator', moderator, undefined, 'deadlock'],
    ['first', undefined, moderator, 'first'],
    ['deadlock', moderator, '712020:ben', 'deadlock'],
  ] as const)('is "%s" with the moderator %s, and with %s becomes "%s"', (tie, before, after, expected) => {
    expect(withModerator({ ...newVote(), tie, moderator: before }, after).tie).toBe(expected);
  });

  it.each([
    [{ moderator }, 'moderator'],
    [{ moderator, tie: 'deadlock' }, 'deadlock'],
    [{}, 'deadlock'],
  ])('is read from a file with %j as "%s"', (given, tie) => {
    const vote = { options: [{ name: 'Lisbon' }, { name: 'Oslo' }], ...given };
    const steps = [{ name: 'Venue', asks: { type: 'user', people: [moderator] }, quorum: { type: 'all' }, vote }];

    expect(parseDraftFile(JSON.stringify({ name: 'Offsite', steps }))).toMatchObject({
      value: { steps: [{ vote: { tie } }] },
    });
  });
});
