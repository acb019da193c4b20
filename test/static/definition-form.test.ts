import { describe, expect, it } from 'vitest';
import { namedPeople } from '../../src/base/shared/steps/named-people';
import { describeCondition } from '../../static/app/src/form/describe-condition';
import { addEnteredTexts } from '../../static/app/src/form/lists';
import { isSame, valueAt } from '../../static/app/src/form/part';
import {
  openDraft,
  withForm,
  withStepAdded,
  withStepCopied,
  withStepMoved,
  withStepRemoved,
} from '../../static/app/src/settings/definitions/draft';
import {
  type DeliveryForm,
  newVote,
  peopleIn,
  withChannel,
  withMode,
  withQuorumType,
  withVote,
  withWorkspace,
} from '../../static/app/src/settings/definitions/form';
import { parseSubject } from '../../static/app/src/settings/definitions/subject';
import { deliveryWords, flowWords } from '../../static/app/src/settings/definitions/words';
import { everything, form, step } from './definition-forms';

describe('a draft', () => {
  const three = () => openDraft(form(step({ name: 'A' }), step({ name: 'B', together: true }), step({ name: 'C' })));

  it('moves a step together with its key, but not past the start or end of the list', () => {
    const moved = withStepMoved(three(), 2, -1);

    expect(moved.form.steps.map(({ name }) => name)).toEqual(['A', 'C', 'B']);
    expect(moved.keys).toEqual([0, 2, 1]);
    expect(withStepMoved(three(), 0, -1)).toEqual(three());
    expect(withStepMoved(three(), 2, 1)).toEqual(three());
  });

  it.each([
    ['moves to the top', () => withStepMoved(three(), 1, -1)],
    ['becomes the first after a removal', () => withStepRemoved(three(), 0)],
  ])('clears a step’s parallel setting when the step %s', (_how, change) => {
    expect(change().form.steps[0]).toMatchObject({ name: 'B', together: false });
  });

  it('inserts a step’s copy after the original, with a new name and key', () => {
    const copied = withStepCopied(withStepCopied(three(), 0), 0);

    expect(copied.form.steps.map(({ name }) => name)).toEqual(['A', 'A (3)', 'A (2)', 'B', 'C']);
    expect(new Set(copied.keys).size).toBe(5);
  });

  it('names unnamed steps after their position, and keeps other names', () => {
    const added = withStepAdded(withStepAdded(openDraft(form(step({ name: 'Approval' })))));
    const drafts = [added, withStepMoved(added, 2, -2), withStepCopied(added, 1), withStepRemoved(added, 0)];

    expect(drafts.map((each) => each.form.steps.map(({ name }) => name).join(', '))).toEqual([
      'Approval, Step 2, Step 3',
      'Step 1, Approval, Step 3',
      'Approval, Step 2, Step 3, Step 4',
      'Step 1, Step 2',
    ]);
  });

  it('never uses a key twice, even after the form was replaced', () => {
    const replaced = withForm(withStepRemoved(three(), 1), form(step(), step(), step(), step()));

    expect(new Set(withStepAdded(withStepAdded(withStepAdded(replaced))).keys).size).toBe(7);
  });
});

describe('a form', () => {
  it('equals a form with the same properties in a different order', () => {
    const { name, ...rest } = everything;

    expect(isSame(everything, { ...rest, name })).toBe(true);
    expect(isSame(everything, { ...everything, name: 'Other' })).toBe(false);
  });

  it('lists each person it names once', () => {
    expect(peopleIn(everything)).toEqual(['ada', 'ben', 'cleo', 'dora', 'gus', 'hana', 'ivo', 'finn']);
  });

  it('knows the place of every person in a definition', () => {
    const form = { ...everything, terms: { ...everything.terms, tell: { people: ['gus'] } } };
    const named = namedPeople(form);

    expect(named).toHaveLength(JSON.stringify(form).match(/"(ada|ben|cleo|dora|finn|gus|hana|ivo)"/g)?.length ?? 0);
    for (const { field, accountId } of named) expect([valueAt(form, field)].flat()).toContain(accountId);
  });

  it('splits a pasted list and drops duplicates', () => {
    const pasted = 'b@x.example; a@x.example,\n c@x.example ,';

    expect(addEnteredTexts(['a@x.example'], pasted, { isList: true })).toEqual([
      'a@x.example',
      'b@x.example',
      'c@x.example',
    ]);
  });

  it('does not split a condition value at a comma', () => {
    expect(addEnteredTexts(['Lantern'], ' Castle, Ltd ', { isList: false })).toEqual(['Lantern', 'Castle, Ltd']);
  });
});

describe('a quorum', () => {
  it('becomes the first rule when switched to "any-of", and keeps its rejection threshold', () => {
    const several = { type: 'any-of', rules: [{ type: 'number', pass: 3 }], fail: 2 };

    expect(withQuorumType({ type: 'number', pass: 3, fail: 2 }, 'any-of')).toEqual(several);
  });

  it('keeps its values when the same type is chosen again', () => {
    expect(withQuorumType({ type: 'percent', percent: 66 }, 'percent')).toEqual({ type: 'percent', percent: 66 });
  });
});

describe('a vote', () => {
  it('removes the settings that do not apply to votes', () => {
    const voting = withVote(step({ quorum: { type: 'named', people: ['ada'], fail: 1 } }), newVote());

    expect(voting).toMatchObject({ quorum: { type: 'all' }, allow: { requestChanges: false } });
    expect(voting.quorum).not.toHaveProperty('fail');
  });

  it('can be removed without changing the rest of the step', () => {
    expect(withVote({ ...step(), vote: newVote() }, undefined)).toEqual(step());
  });
});

describe('the delivery setting', () => {
  const channel = { id: 'C1', name: 'releases' };
  const inChannel: DeliveryForm = { mode: 'channel', workspace: 'T1', channel };

  it.each([
    [
      'drops the channel when switched to direct messages',
      withMode(inChannel, 'direct'),
      { mode: 'direct', workspace: 'T1' },
    ],
    ['keeps the channel when switched to the mode "both"', withMode(inChannel, 'both'), { ...inChannel, mode: 'both' }],
    [
      'drops the channel when another workspace is chosen',
      withWorkspace(inChannel, 'T2'),
      { mode: 'channel', workspace: 'T2' },
    ],
    [
      'drops the workspace and channel when the default workspace is chosen',
      withWorkspace(inChannel, undefined),
      { mode: 'channel' },
    ],
    ['stores the workspace together with a chosen channel', withChannel({ mode: 'channel' }, 'T1', channel), inChannel],
    [
      'keeps the workspace when the channel is cleared',
      withChannel(inChannel, 'T1'),
      { mode: 'channel', workspace: 'T1' },
    ],
  ])('%s', (_title, changed, expected) => {
    expect(changed).toEqual(expected);
  });

  it.each<[DeliveryForm, string]>([
    [{ mode: 'direct', workspace: 'T1' }, 'Asked directly'],
    [inChannel, 'Asked in #releases'],
    [{ ...inChannel, mode: 'both' }, 'Asked directly and in #releases'],
    [{ mode: 'channel' }, 'Asked in the default channel'],
  ])('%j is summarized as “%s”', (delivery, summary) => {
    expect(deliveryWords(delivery)).toBe(summary);
  });
});

it.each([
  [5000, 'Amount is at least 5000'],
  [Number.NaN, 'Amount is at least …'],
  [0.0125, 'Amount is at least 0.0125'],
])('describes a condition with the number %d', (value, text) => {
  const when = { op: 'at-least', fact: 'field:amount', value } as const;

  expect(describeCondition(when, [{ id: 'amount', name: 'Amount' }])).toBe(text);
});

it.each([
  [['T1'], 'Asked directly'],
  [['T1', 'T2'], 'Asked directly (Name of T1)'],
  [['T2'], 'Asked directly (workspace not connected)'],
])('describes a chosen workspace while %j are connected', (connected, text) => {
  const workspaces = connected.map((teamId) => ({ teamId, name: `Name of ${teamId}` }));

  expect(deliveryWords({ mode: 'direct', workspace: 'T1' }, workspaces)).toBe(text);
});

it.each(['all', 'any'] as const)('calls an erased external approver a former user, if %s must approve', (type) => {
  const asks = { type: 'external', emails: ['former:user-a3d8', 'eve@example.com'] } as const;

  expect(flowWords({ flow: [{ asks, quorum: { type }, together: false }] }, String)).toMatch(/^Former user \w+ eve@/);
});

const asking = (...people: string[]) => step({ asks: { type: 'user', people }, quorum: { type: 'all' } });
const threeWith = (quorum: object) => [{ ...asking(...'abc'), quorum }];

it.each([
  ['TOM, then DEV', [asking('tom'), asking('dev')]],
  ['A, B, C, D, and 2 others', [asking(...'abcdef')]],
  ['A, B, or C', threeWith({ type: 'any' })],
  ['A, B, or C', threeWith({ type: 'number', pass: 1 })],
  ['2 of A, B, and C', threeWith({ type: 'number', pass: 2 })],
  ['2 of A, B, and C', threeWith({ type: 'percent', percent: 50 })],
  ['A, B, and C', threeWith({ type: 'percent', percent: 100 })],
  ['A, B, and C', threeWith({ type: 'all-responded' })],
  ['Some of A, B, and C', threeWith({ type: 'named', people: ['a'] })],
  ['Some of A, B, and C', threeWith({ type: 'any-of', rules: [{ type: 'all' }, { type: 'named', people: ['a'] }] })],
  [
    'a@x.example or b@x.example',
    [step({ asks: { type: 'external', emails: ['a@x.example', 'b@x.example'] }, quorum: { type: 'any' } })],
  ],
  ['People the requester chooses', [step({ asks: { type: 'chosen' } })]],
  ['eve@partner.example', [step({ asks: { type: 'external', emails: ['eve@partner.example'] } })]],
  ['Some of ADA and BEN + the group Finance, then the people in Approvers, and 6 more steps', everything.steps],
  ['The approver for its Department', everything.steps.filter(({ asks }) => asks.type === 'table')],
])('says who approves: %s', (words, flow) => {
  expect(flowWords({ flow }, (id) => id.toUpperCase(), [{ id: 'customfield_3', name: 'Department' }])).toBe(words);
});

it.each([
  ['SHOP-1', { kind: 'work-item', id: 'SHOP-1' }],
  [' shop-12 ', { kind: 'work-item', id: 'SHOP-12' }],
  ['https://acme.atlassian.net/browse/SHOP-7?focused=1', { kind: 'work-item', id: 'SHOP-7' }],
  ['98765', { kind: 'page', id: '98765' }],
  ['https://acme.atlassian.net/wiki/spaces/DOCS/pages/98765/How-2+do', { kind: 'page', id: '98765' }],
  ['the release', undefined],
  ['', undefined],
])('parses the subject “%s”', (entered, subject) => {
  expect(parseSubject(entered)).toEqual(subject);
});
