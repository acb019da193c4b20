import { describe, expect, it } from 'vitest';
import type { ApprovalView, DefinitionSummary, DryRunView, SubjectView } from '../../src/app/contract';
import { DIRECT } from '../../src/approvals/core/direct';
import { proposedDueDate } from '../../src/base/shared/steps/proposed-due-date';
import { approvalName } from '../../static/app/src/approval/approvals';
import {
  checkDraft,
  findRepeated,
  hasEntries,
  initialDraft,
  type RequestDraft,
  toRequest,
  withPicked,
} from '../../static/app/src/dialog/request/draft';
import {
  approversText,
  deadlineText,
  type PlannedStep,
  warningText,
} from '../../static/app/src/dialog/request/plan-texts';
import { submitButtonProps } from '../../static/app/src/dialog/request/submit-button';
import { approval, NOW, step } from './views';

const definition = (id: string): DefinitionSummary => ({
  id,
  name: id,
  description: '',
  version: 1,
  archived: false,
  scope: 'all spaces',
  steps: [],
});
const view = (more: Partial<SubjectView> = {}): SubjectView => ({
  kind: 'page',
  approvals: [],
  definitions: [definition('legal'), definition('release')],
  allowsDirect: true,
  slackConnected: true,
  ...more,
});
const used = (...ids: readonly string[]): Partial<SubjectView> => ({
  approvals: ids.map((definitionId, index) => approval(`apr-${index}`, { definitionId, startedAt: NOW + index })),
});
const planned = (more: Partial<PlannedStep> = {}): PlannedStep => ({
  name: 'Review',
  group: 1,
  included: true,
  asks: 'group Finance',
  quorum: '2 of 3 must approve',
  where: 'direct message',
  people: [],
  excluded: [],
  reminders: [],
  escalations: [],
  ...more,
});
const asked = (...ids: readonly string[]): PlannedStep['people'] =>
  ids.map((id) => ({ id, delegates: [], reachedBy: 'email' }));

const EMPTY = initialDraft(view());
const BEN = { accountId: 'ben', name: 'Ben' };
const CLEO = { accountId: 'cleo', name: 'Cleo' };
const WITH_BEN = withPicked(EMPTY, 0, { people: [BEN] });

describe('the draft of a request', () => {
  it.each<[string, Partial<SubjectView>, string, string | undefined]>([
    ['asks people by default', {}, 'people', undefined],
    ['asks people after a direct request', used(DIRECT), 'people', undefined],
    ['preselects the definition that was used last', used('legal', 'release', DIRECT), 'definition', 'release'],
    ['ignores a used definition that is no longer offered', used('archived'), 'people', undefined],
    ['uses a definition if direct requests are off', { allowsDirect: false }, 'definition', undefined],
    ['preselects the only definition', { definitions: [definition('legal')] }, 'people', 'legal'],
  ])('%s', (_name, given, tab, id) => {
    const draft = initialDraft(view(given));

    expect([draft.tab, draft.definition?.id]).toEqual([tab, id]);
  });

  it.each<[string, RequestDraft, Record<string, string>]>([
    ['accepts one approver and nothing else', WITH_BEN, {}],
    ['needs an approver', EMPTY, { 'chosen.0': 'Choose at least one approver.' }],
    ['refuses an incomplete date', { ...WITH_BEN, dueOn: null }, { dueOn: 'Enter a complete date, or clear it.' }],
  ])('%s', (_name, draft, errors) => {
    expect(checkDraft(draft, [0])).toEqual(errors);
  });

  it('requires a definition on the definition tab, and ignores the due date there', () => {
    expect(checkDraft({ ...EMPTY, tab: 'definition', dueOn: null }, [])).toEqual({
      definitionId: 'Choose a definition.',
    });
  });

  it('sends only the active tab’s values, and keeps the others', () => {
    const direct = { ...WITH_BEN, note: 'Hi', dueOn: '2027-01-04' };
    const other = withPicked({ ...direct, tab: 'definition', definition: definition('legal') }, 1, { people: [BEN] });

    expect(toRequest(other, [0, 1], 'UTC')).toEqual({
      definitionId: 'legal',
      chosen: [{ step: 1, people: ['ben'] }],
      note: 'Hi',
    });
    expect(toRequest({ ...other, tab: 'people' }, [0], 'Asia/Tokyo')).toEqual({
      definitionId: DIRECT,
      chosen: [{ step: 0, people: ['ben'] }],
      note: 'Hi',
      mustApprove: 'everyone',
      dueOn: '2027-01-04',
      timeZone: 'Asia/Tokyo',
    });
  });

  it.each([
    [[BEN], 'everyone'],
    [[BEN, CLEO], 'anyone'],
  ])('sends Anyone only while that choice is shown: %j', (people, sent) => {
    const draft = withPicked({ ...EMPTY, mustApprove: 'anyone' }, 0, { people });

    expect(toRequest(draft, [0], 'UTC').mustApprove).toBe(sent);
  });

  it.each<[string, RequestDraft, Partial<ApprovalView>, boolean]>([
    ['the same people', withPicked(EMPTY, 0, { people: [CLEO, BEN] }), {}, true],
    ['one of its people', WITH_BEN, {}, true],
    ['no one yet', EMPTY, {}, false],
    ['someone who has left it', withPicked(EMPTY, 0, { people: [BEN, { accountId: 'dev', name: 'Dev' }] }), {}, false],
    ['the people of a request that has ended', WITH_BEN, { state: 'rejected' }, false],
    ['the people of a definition', WITH_BEN, { isDirect: undefined }, false],
  ])('detects whether asking %s repeats an open request', (_name, draft, more, isRepeat) => {
    const approvers = [{ id: 'ben' }, { id: 'cleo' }, { id: 'dev', left: 'Removed' }];
    const steps = [step('Step', { approvers: approvers.map((each) => ({ ...each, delegates: [] })) })];
    const open = approval('apr-1', { state: 'pending', isDirect: true, steps, ...more });

    expect(findRepeated(draft, [open]) === open).toBe(isRepeat);
  });

  it.each<[string, RequestDraft, boolean]>([
    ['nothing', EMPTY, false],
    ['only a definition', { ...EMPTY, definition: definition('legal') }, false],
    ['a person on the other tab', { ...WITH_BEN, tab: 'definition' }, true],
    ['half a name', withPicked(EMPTY, 0, { typed: 'Be' }), true],
    ['a note', { ...EMPTY, note: 'Hi' }, true],
    ['a cleared date', { ...EMPTY, dueOn: '' }, false],
    ['another date', { ...EMPTY, dueOn: '2020-01-06' }, true],
    ['half a date', { ...EMPTY, dueOn: null }, true],
  ])('detects whether closing would discard %s', (_name, draft, wouldLose) => {
    expect(hasEntries(draft)).toBe(wouldLose);
  });
});

describe('the proposed due date', () => {
  it.each([
    ['2026-10-12T09:00Z', 'UTC', '2026-10-15'],
    ['2026-10-14T09:00Z', 'UTC', '2026-10-19'],
    ['2026-10-17T09:00Z', 'UTC', '2026-10-21'],
    ['2026-10-13T20:00Z', 'Asia/Tokyo', '2026-10-19'],
    ['2026-10-14T02:00Z', 'America/Denver', '2026-10-16'],
  ])('is three working days after %s in %s', (now, timeZone, date) => {
    expect(proposedDueDate(Date.parse(now), timeZone)).toBe(date);
  });

  it('is sent unless the requester clears it', () => {
    expect(toRequest(WITH_BEN, [0], 'UTC').dueOn).toBe(EMPTY.proposedDueOn);
    expect(toRequest({ ...WITH_BEN, dueOn: '' }, [0], 'UTC').dueOn).toBeUndefined();
  });
});

describe('a planned step', () => {
  it.each<[NonNullable<PlannedStep['terms']>['quorum'], string, string]>([
    [{ type: 'any' }, 'AB', 'A or B'],
    [{ type: 'all' }, 'ABC', 'A, B, and C'],
    [{ type: 'number', pass: 2 }, 'ABC', 'A, B, and C; 2 of 3 must approve'],
    [{ type: 'any' }, 'ABCDEF', 'A, B, C, D, or 2 others'],
  ])('names its approvers with the quorum %j', (quorum, ids, text) => {
    expect(approversText(planned({ people: asked(...ids), terms: { quorum } }), String)).toBe(text);
  });

  it.each([
    ['in working days', true, 2, /^Due in 2 working days\.$/],
    ['of the first step as a date', undefined, 1, /^Due Jan \d/],
    ['of a later step not at all if its start decides the date', undefined, 2, /^$/],
  ])('gives the deadline %s', (_name, inWorkingDays, group, text) => {
    const deadline = {
      dueInMinutes: 2_880,
      inWorkingDays,
      remindBeforeMinutes: [],
      escalate: [],
      onExpiry: 'wait',
    } as const;
    const terms = { quorum: { type: 'all' }, deadline } as const;

    expect(deadlineText(planned({ terms, group, dueAt: Date.UTC(2027, 0, 5) })) ?? '').toMatch(text);
  });

  it('suggests someone else only if the requester chooses the approvers', () => {
    const people = [...asked('Ben'), ...asked('Sam').map((each) => ({ ...each, cannotOpen: true }))];

    expect(warningText({ people }, 'page', String)).toBe('Sam can’t open this page. Share the page with them.');
    expect(warningText({ people, isChosen: true }, 'page', String)).toContain('or choose someone else');
    expect(warningText({ people: asked('Ben') }, 'page', String)).toBeUndefined();
  });
});

describe('the submit button', () => {
  const run = (steps: DryRunView['steps'], problems: readonly string[] = []): DryRunView => ({
    subject: { key: 'SHOP-1', title: 'Release', url: 'https://example.com' },
    problems,
    automatic: { defined: false, applies: false },
    steps,
  });
  const stuck = planned({ problem: 'This step has no approvers.' });
  const SEND = 'Request approval';

  it.each<[string, Partial<Parameters<typeof submitButtonProps>[0]>, string, boolean]>([
    ['is enabled if the dry run finds no problem', { run: run([planned()]) }, SEND, true],
    ['warns if a step would have no approvers', { run: run([planned(), stuck]) }, 'Request anyway', true],
    ['warns if these people are already asked', { isRepeat: true }, 'Request anyway', true],
    ['ignores a problem in a step that is left out', { run: run([{ ...stuck, included: false }]) }, SEND, true],
    ['is disabled while the dry run is loading', { isPending: true }, SEND, false],
    ['is enabled if there is no dry run', {}, SEND, true],
    ['is disabled if the approval cannot start', { run: run([], ['No step applies.']) }, SEND, false],
    ['says "Show it" if an approval is already pending', { isRunning: true, isPending: true }, 'Show it', true],
  ])('%s', (_name, given, confirm, isReady) => {
    expect(
      submitButtonProps({ isRunning: false, isRepeat: false, isPending: false, run: undefined, ...given }),
    ).toMatchObject({
      confirm,
      isReady,
    });
  });
});

it.each([
  ['AB', true, 'Direct request to A and B'],
  ['ABCD', true, 'Direct request to A, B, and 2 others'],
  ['', true, 'Direct request'],
  ['AB', undefined, 'Direct request'],
] as const)('names the approvers "%s" in a card’s name only if the request is direct', (ids, isDirect, heading) => {
  const approvers = [...[...ids].map((id) => ({ id, delegates: [] })), { id: 'X', delegates: [], left: 'Reassigned' }];
  const shown = approval('apr-1', { definitionName: 'Direct request', isDirect, steps: [step('Step', { approvers })] });

  expect(approvalName(shown, String)).toBe(heading);
});

it('opens on the definition that names the space, unless a direct request is made again', () => {
  const own = { ...definition('purchase'), namesSpaces: true } as const;
  const inSpace = view({ definitions: [definition('legal'), own] });

  expect(initialDraft(inSpace)).toMatchObject({ tab: 'definition', definition: own });
  expect(initialDraft(inSpace, 'def-direct').tab).toBe('people');
});
