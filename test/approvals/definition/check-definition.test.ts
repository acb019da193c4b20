import { describe, expect, it } from 'vitest';
import type {
  ApproverSource,
  Deadline,
  DefinitionDraft,
  Quorum,
  QuorumRule,
  Scope,
  StepDefinition,
  Vote,
} from '../../../src/approvals/core/definition';
import { checkDefinition, type DefinitionFault } from '../../../src/approvals/definition/check-definition';
import { type AccountId, toAccountId, toSlackTeamId } from '../../../src/base/shared/brand';
import type { Calendar } from '../../../src/base/time/calendar';
import type { Delivery } from '../../../src/messaging/core/delivery';
import type { Condition } from '../../../src/site/subjects/core/condition';
import type { Effect } from '../../../src/site/subjects/core/model';
import { draft, draftStep, draftTerms } from './drafts';

const isTimeZone = (name: string) => name === 'Europe/Berlin';

function faultsOf(more: Partial<DefinitionDraft>): readonly DefinitionFault[] {
  const checked = checkDefinition(draft(more), { isTimeZone });
  return checked.ok ? [] : checked.error;
}

const crowd = (size: number, from = 0): readonly AccountId[] =>
  Array.from({ length: size }, (_, n) => toAccountId(`person-${n + from}`));
const users = (...people: readonly string[]): ApproverSource => ({ type: 'user', people: people.map(toAccountId) });
const emails = (...addresses: readonly string[]): ApproverSource => ({ type: 'external', emails: addresses });
const group = (id: string) => ({ id, name: `Group ${id}` });
const groups = (...ids: readonly string[]): ApproverSource => ({ type: 'group', groups: ids.map(group) });
const ROLE: ApproverSource = { type: 'role', role: { id: '10002', name: 'Administrators' } };
const SPACE: ApproverSource = { type: 'space-permission', permission: 'administer-space' };
const FIELD: ApproverSource = { type: 'field', field: { id: 'customfield_10010', name: 'Approvers' } };

const steps = (count: number) => Array.from({ length: count }, () => draftStep());
const step = (more: Partial<StepDefinition>): Partial<DefinitionDraft> => ({ steps: [draftStep(more)] });
const asking = (asks: ApproverSource): Partial<DefinitionDraft> => step({ asks });
const quorum = (rule: Quorum, asks: ApproverSource = users('ada', 'ben')): Partial<DefinitionDraft> =>
  step({ quorum: rule, asks });
const named = (...people: readonly string[]): Quorum & QuorumRule => ({
  type: 'named',
  people: people.map(toAccountId),
});
const chosen = (projects: readonly string[], spaces: readonly string[] = []): Scope => ({
  type: 'chosen',
  projects,
  spaces,
});

const option = (name: string, rejects = false) => ({ name, rejects });
const vote = (more: Partial<Vote> = {}, rest: Partial<StepDefinition> = {}): Partial<DefinitionDraft> =>
  step({ ...rest, vote: { options: [option('A'), option('B')], choice: 'single', tie: 'deadlock', ...more } });
const options = (count: number) => Array.from({ length: count }, (_, n) => option(`Option ${n}`));

const is = (fact: string, ...values: readonly string[]): Condition => ({ op: 'is', fact, values });
const not = (of: Condition): Condition => ({ op: 'not', of });
const any = (...of: readonly Condition[]): Condition => ({ op: 'any', of });
const all = (...of: readonly Condition[]): Condition => ({ op: 'all', of });
const when = (condition: Condition): Partial<DefinitionDraft> => step({ when: condition });
const nested = (depth: number): Condition => (depth === 1 ? is('label', 'x') : not(nested(depth - 1)));
const leaves = (count: number) => all(...Array.from({ length: count }, () => is('label', 'x')));

const deadline = (more: Partial<Deadline>): Partial<DefinitionDraft> =>
  step({ deadline: { dueInMinutes: 100, remindBeforeMinutes: [], escalate: [], onExpiry: 'expire', ...more } });
const levels = (...afters: readonly number[]) =>
  afters.map((afterMinutes, level) => ({ afterMinutes, to: toAccountId(`chief-${level}`) }));
const YEAR = 366 * 24 * 60;

const terms = (more: Parameters<typeof draftTerms>[0]): Partial<DefinitionDraft> => ({ terms: draftTerms(more) });
const span = (day: number, from: string, to: string) => ({ day, from, to });
const calendar = (more: Partial<Calendar>): Partial<DefinitionDraft> =>
  terms({ calendar: { timeZone: 'Europe/Berlin', hours: [span(1, '09:00', '17:00')], holidays: [], ...more } });
const approved = (...effects: readonly Effect[]): Partial<DefinitionDraft> => terms({ onApproved: effects });
const parts = (...names: readonly string[]): Partial<DefinitionDraft> =>
  terms({ changes: { onChange: 'tell', parts: names, ignoreMinorEdits: false, ignoreWhitespace: false } });
const label = (text: string): Effect => ({ type: 'add-label', label: text });
const comments = (text: string) => Array.from({ length: 10 }, (): Effect => ({ type: 'comment', text }));
const withLongComments = (letter: string) =>
  terms({ onApproved: comments(letter.repeat(2_000)), onRejected: comments(letter.repeat(2_000)) });
const days = (count: number) => Array.from({ length: count }, (_, n) => `${2000 + n}-01-01`);

describe('checkDefinition accepts', () => {
  it.each<[string, Partial<DefinitionDraft>]>([
    ['one step with one person', {}],
    ['a name of 100 characters', { name: 'x'.repeat(100) }],
    ['a description of 1,000 characters', { description: 'x'.repeat(1_000) }],
    ['100 people in one step', asking(users(...crowd(100)))],
    ['100 people over two steps', { steps: [0, 50].map((from) => draftStep({ asks: users(...crowd(50, from)) })) }],
    ['50 steps', { steps: steps(50) }],
    ['one person in several steps', { steps: steps(2) }],
    ['a step that runs in parallel with the previous one', { steps: [draftStep(), draftStep({ together: true })] }],
    ['20 groups', asking(groups(...crowd(20)))],
    ['email addresses of all kinds', asking(emails("o'neill+x@mail.example.com", 'A_B@x-y.org', '1@a.co'))],
    [
      'approvers from a field, a role and a space permission',
      { steps: [FIELD, ROLE, SPACE].map((asks) => draftStep({ asks })) },
    ],

    ['a quorum equal to the number of approvers', quorum({ type: 'number', pass: 2, fail: 2 })],
    ['a quorum of 100 if the approvers are looked up later', quorum({ type: 'number', pass: 100 }, groups('a'))],
    ['a quorum of 100 percent', quorum({ type: 'percent', percent: 100 })],
    ['a quorum that names listed approvers', quorum(named('ada'))],
    ['a quorum that names people who may be in the group', quorum(named('ada'), groups('a'))],
    [
      'a quorum with alternative rules',
      quorum({ type: 'any-of', rules: [named('ada'), { type: 'number', pass: 2 }], fail: 1 }),
    ],

    ['a vote with 20 options', vote({ options: options(20) })],
    ['a vote with a moderator', vote({ tie: 'moderator', moderator: toAccountId('rita') })],
    [
      'a vote with comments and abstentions',
      vote({}, { comment: 'always', allow: { requestChanges: true, abstain: true } }),
    ],
    ['a vote with a percentage quorum', vote({}, { quorum: { type: 'percent', percent: 50 } })],

    ['a condition of depth 5', when(nested(5))],
    ['a condition of 50 questions', when(leaves(50))],
    ['a condition on a field', when({ op: 'at-least', fact: 'field:customfield_10010', value: -0.5 })],
    ['an automatic start that matches every subject', { startWhen: all() }],

    ['a deadline of a year', deadline({ dueInMinutes: YEAR })],
    ['a deadline of a minute', deadline({ dueInMinutes: 1 })],
    [
      '5 reminders and 5 escalation levels',
      deadline({ remindBeforeMinutes: [99, 4, 3, 2, 1], escalate: levels(1, 2, 3, 4, 99) }),
    ],

    [
      'adjacent working hours that end at midnight',
      calendar({ hours: [span(7, '00:00', '12:00'), span(7, '12:00', '24:00')] }),
    ],
    ['the same hours on two days', calendar({ hours: [span(1, '09:00', '17:00'), span(2, '09:00', '17:00')] })],
    ['400 holidays', calendar({ holidays: days(400) })],
    ['a leap day', calendar({ holidays: ['2028-02-29', '2000-02-29'] })],
    ['an undo time of one hour', terms({ undoMinutes: 60 })],
    ['ten years of validity', terms({ validity: { days: 3_650, renewDaysBefore: 3_649 } })],
    ['a day of validity', terms({ validity: { days: 1, renewDaysBefore: 0 } })],
    ['twenty long comments', withLongComments('x')],
    ['10 effects', approved(...Array.from({ length: 10 }, () => label('done')))],
    [
      'effects of all kinds',
      approved(
        { type: 'transition', to: 'Done' },
        { type: 'set-field', field: 'priority', value: 'High' },
        { type: 'comment', text: 'x'.repeat(2_000) },
      ),
    ],

    ['projects and spaces', { scope: chosen(['OPS', 'A_1'], ['DOCS', '~712020:ab-c', 'hr']) }],
    ['a project role if the scope includes a project', { ...asking(ROLE), scope: chosen(['OPS'], ['DOCS']) }],
    ['a space permission if the scope includes a space', { ...asking(SPACE), scope: chosen(['OPS'], ['DOCS']) }],
    [
      'a start condition that names a project in the scope',
      { scope: chosen(['OPS', 'SHOP']), startWhen: is('project', 'shop') },
    ],
    [
      'a start condition that excludes a space outside the scope',
      { scope: chosen(['OPS']), startWhen: not(is('space', 'DOCS')) },
    ],
    ['a start condition on a page label', { scope: chosen([], ['DOCS']), startWhen: is('label', 'policy') }],
    [
      'a start condition that matches either a space or a project',
      { startWhen: any(is('space', 'DOCS'), is('project', 'OPS')) },
    ],
  ])('%s', (_title, more) => {
    expect(faultsOf(more)).toEqual([]);
  });
});

describe('checkDefinition rejects', () => {
  it.each<[string, string, Partial<DefinitionDraft>]>([
    ['name', 'must not be empty', { name: '' }],
    ['name', 'must not be empty', { name: ' \t' }],
    ['name', 'at most 100 characters', { name: 'x'.repeat(101) }],
    ['description', 'at most 1,000 characters', { description: 'x'.repeat(1_001) }],
    ['steps', 'at least one step', { steps: [] }],
    ['steps', 'at most 50 steps', { steps: steps(51) }],
    ['steps', 'larger than 100 KB', withLongComments('界')],
    [
      'steps',
      'larger than 100 KB',
      { steps: steps(50).map((each) => ({ ...each, name: '界'.repeat(100), when: leaves(45) })) },
    ],
    ['steps[0].together', 'no step is before it', step({ together: true })],
    ['steps[0].name', 'must not be empty', step({ name: ' ' })],
    ['steps[0].name', 'at most 100', step({ name: 'x'.repeat(101) })],

    [
      'steps',
      'at most 100 people in all, not 101',
      { steps: [draftStep({ asks: users(...crowd(51)) }), draftStep({ asks: users(...crowd(50)) })] },
    ],
    [
      'steps',
      'not 101',
      {
        steps: [
          draftStep({
            asks: users(...crowd(100)),
            deadline: { dueInMinutes: 9, remindBeforeMinutes: [], escalate: levels(1), onExpiry: 'expire' },
          }),
        ],
      },
    ],
    ['steps[0].asks.people', 'at least one person', asking(users())],
    ['steps[0].asks.people[2]', 'not appear twice', asking(users('ada', 'ben', 'ada'))],
    ['steps[0].asks.people[1]', 'must not be empty', asking(users('ada', ''))],
    ['steps[0].asks.people[0]', 'id of an Atlassian account', asking(users('mailto:a@b.example'))],
    ['steps[0].asks.groups', 'at least one group', asking(groups())],
    ['steps[0].asks.groups', 'at most 20 groups', asking(groups(...crowd(21)))],
    ['steps[0].asks.groups[1].id', 'twice', asking(groups('a', 'a'))],
    ['steps[0].asks.groups[0].id', 'must not be empty', asking(groups(''))],
    ['steps[0].asks.groups[0].name', 'must not be empty', asking({ type: 'group', groups: [{ id: 'a', name: '' }] })],
    ['steps[0].asks.field.id', 'id of a field', asking({ type: 'field', field: { id: 'my field', name: 'My field' } })],
    ['steps[0].asks.role.id', 'must not be empty', asking({ type: 'role', role: { id: '', name: 'X' } })],
    ['steps[0].asks.emails', 'at least one email address', asking(emails())],
    ['steps[0].asks.emails[1]', 'twice', asking(emails('a@b.example', 'A@B.Example'))],

    ['steps[0].quorum.pass', 'at most 2', quorum({ type: 'number', pass: 3 })],
    ['steps[0].quorum.pass', 'at most 1', quorum({ type: 'number', pass: 2 }, emails('a@b.example'))],
    ['steps[0].quorum.pass', 'from 1 to 100', quorum({ type: 'number', pass: 101 }, groups('a'))],
    ['steps[0].quorum.pass', 'from 1', quorum({ type: 'number', pass: 0 })],
    ['steps[0].quorum.pass', 'whole number', quorum({ type: 'number', pass: 1.5 })],
    ['steps[0].quorum.percent', 'from 1 to 100', quorum({ type: 'percent', percent: 0 })],
    ['steps[0].quorum.percent', 'from 1 to 100', quorum({ type: 'percent', percent: 101 })],
    ['steps[0].quorum.fail', 'at most 2', quorum({ type: 'any', fail: 3 })],
    ['steps[0].quorum.fail', 'from 1', quorum({ type: 'any', fail: 0 })],
    ['steps[0].quorum.fail', 'at most 2', quorum({ type: 'any-of', rules: [{ type: 'any' }], fail: 3 })],
    ['steps[0].quorum.people', 'at least one person', quorum(named())],
    ['steps[0].quorum.people[1]', 'whom the step asks', quorum(named('ada', 'cleo'))],
    ['steps[0].quorum.people[0]', 'whom the step asks', quorum(named('ada'), emails('a@b.example'))],
    ['steps[0].quorum.people[1]', 'twice', quorum(named('ada', 'ada'))],
    ['steps[0].quorum.rules', 'at least one rule', quorum({ type: 'any-of', rules: [] })],
    [
      'steps[0].quorum.rules',
      'at most 10 rules',
      quorum({ type: 'any-of', rules: Array.from({ length: 11 }, () => ({ type: 'any' })) }),
    ],
    [
      'steps[0].quorum.rules[1].pass',
      'at most 2',
      quorum({ type: 'any-of', rules: [{ type: 'any' }, { type: 'number', pass: 3 }] }),
    ],

    ['steps[0].vote.options', 'at least 2 options', vote({ options: options(1) })],
    ['steps[0].vote.options', 'at most 20 options', vote({ options: options(21) })],
    ['steps[0].vote.options[1].name', 'must not be empty', vote({ options: [option('A'), option(' ')] })],
    ['steps[0].vote.options[1].name', 'at most 100', vote({ options: [option('A'), option('x'.repeat(101))] })],
    ['steps[0].vote.options[1].name', 'twice', vote({ options: [option('Yes'), option('yes ')] })],
    ['steps[0].vote.options', 'one that does not reject', vote({ options: [option('A', true), option('B', true)] })],
    ['steps[0].vote.moderator', 'who decides a tie', vote({ tie: 'moderator' })],
    ['steps[0].vote.moderator', 'must not be empty', vote({ moderator: toAccountId('') })],
    ['steps[0].quorum.type', 'in a vote', vote({}, { quorum: named('ada') })],
    ['steps[0].quorum.type', 'in a vote', vote({}, { quorum: { type: 'any-of', rules: [{ type: 'any' }] } })],
    ['steps[0].quorum.fail', 'in a vote', vote({}, { quorum: { type: 'any', fail: 1 } })],

    ['steps[0].exclude[1]', 'twice', step({ exclude: ['requester', 'requester'] })],

    ['steps[0].when.fact', 'one of project, type', when(is('colour', 'red'))],
    ['steps[0].when.fact', 'one of project', when({ op: 'exists', fact: 'field:' })],
    ['steps[0].when.values', 'at least one value', when(is('label'))],
    ['steps[0].when.values[1]', 'must not be empty', when(is('label', 'a', ' '))],
    ['steps[0].when.values[0]', 'at most 255', when(is('label', 'x'.repeat(256)))],
    ['steps[0].when.values', 'at most 50', when(is('label', ...crowd(51)))],
    ['steps[0].when.value', 'must be a number', when({ op: 'below', fact: 'priority', value: Number.NaN })],
    ['steps[0].when.of[1].of', 'at least one condition', when(all(is('label', 'x'), any()))],
    ['steps[0].when.of[1].of.fact', 'one of project', when(any(is('label', 'x'), not(is('x', 'y'))))],
    ['steps[0].when', 'at most 5 deep', when(nested(6))],
    ['steps[0].when', 'at most 50 questions', when(leaves(51))],

    ['steps[0].deadline.dueInMinutes', 'from 1', deadline({ dueInMinutes: 0 })],
    ['steps[0].deadline.dueInMinutes', 'to 527,040', deadline({ dueInMinutes: YEAR + 1 })],
    ['steps[0].deadline.remindBeforeMinutes[0]', 'less than', deadline({ remindBeforeMinutes: [100] })],
    ['steps[0].deadline.remindBeforeMinutes[0]', 'from 1', deadline({ remindBeforeMinutes: [0] })],
    ['steps[0].deadline.remindBeforeMinutes[1]', 'twice', deadline({ remindBeforeMinutes: [5, 5] })],
    [
      'steps[0].deadline.remindBeforeMinutes',
      'at most 5 reminders',
      deadline({ remindBeforeMinutes: [1, 2, 3, 4, 5, 6] }),
    ],
    ['steps[0].deadline.escalate[0].afterMinutes', 'less than', deadline({ escalate: levels(100) })],
    [
      'steps[0].deadline.escalate[1].afterMinutes',
      'later than the level before',
      deadline({ escalate: levels(20, 10) }),
    ],
    ['steps[0].deadline.escalate[1].afterMinutes', 'later than', deadline({ escalate: levels(20, 20) })],
    ['steps[0].deadline.escalate', 'at most 5 levels', deadline({ escalate: levels(1, 2, 3, 4, 5, 6) })],
    [
      'steps[0].deadline.escalate[0].to',
      'must not be empty',
      deadline({ escalate: [{ afterMinutes: 5, to: toAccountId('') }] }),
    ],
    [
      'steps[0].deadline.escalate[1].to',
      'twice',
      deadline({ escalate: [5, 6].map((afterMinutes) => ({ afterMinutes, to: toAccountId('ada') })) }),
    ],

    ['terms.calendar.timeZone', 'time zone', calendar({ timeZone: 'Mars/Crater' })],
    ['terms.calendar.hours', 'at least one span', calendar({ hours: [] })],
    ['terms.calendar.hours[0].day', 'from 1 to 7', calendar({ hours: [span(8, '09:00', '17:00')] })],
    ['terms.calendar.hours[0].from', 'must be a time', calendar({ hours: [span(1, '9:00', '17:00')] })],
    ['terms.calendar.hours[0].to', 'must be a time', calendar({ hours: [span(1, '09:00', '24:01')] })],
    ['terms.calendar.hours[0].from', 'must be a time', calendar({ hours: [span(1, '24:00', '09:00')] })],
    ['terms.calendar.hours[0].to', 'For a whole day', calendar({ hours: [span(1, '09:00', '09:00')] })],
    [
      'terms.calendar.hours[2]',
      'overlap',
      calendar({ hours: [span(1, '09:00', '13:00'), span(2, '09:00', '17:00'), span(1, '12:59', '17:00')] }),
    ],
    ['terms.calendar.holidays[1]', 'must be a date', calendar({ holidays: ['2026-12-25', 'Christmas'] })],
    ['terms.calendar.holidays[1]', 'twice', calendar({ holidays: ['2026-12-25', '2026-12-25'] })],
    ['terms.calendar.holidays', 'at most 400', calendar({ holidays: days(401) })],

    ['terms.undoMinutes', 'from 0 to 60', terms({ undoMinutes: 61 })],
    ['terms.undoMinutes', 'whole number', terms({ undoMinutes: 0.5 })],
    ['terms.validity.days', 'from 1 to 3,650', terms({ validity: { days: 0, renewDaysBefore: 0 } })],
    ['terms.validity.days', 'from 1', terms({ validity: { days: 3_651, renewDaysBefore: 0 } })],
    ['terms.validity.renewDaysBefore', 'less than', terms({ validity: { days: 30, renewDaysBefore: 30 } })],
    ['terms.changes.parts[1]', 'id of a field', parts('title', 'the body')],
    ['terms.changes.parts[1]', 'twice', parts('title', 'title')],
    ['terms.changes.parts', 'at most 50', parts(...Array.from({ length: 51 }, (_, n) => `customfield_${n}`))],
    ['terms.details[0]', 'id of a field', terms({ details: ['the amount'] })],
    ['terms.details[1]', 'twice', terms({ details: ['priority', 'priority'] })],
    ['terms.details[1]', 'changes by itself', terms({ details: ['status', 'updated'] })],
    ['terms.details[0]', 'lists other items', terms({ details: ['issuelinks'] })],
    ['terms.details', 'at most 10', terms({ details: Array.from({ length: 11 }, (_, n) => `customfield_${n}`) })],
    ['terms.onRejected', 'at most 10 effects', terms({ onRejected: Array.from({ length: 11 }, () => label('no')) })],
    ['terms.onApproved[0].to', 'must not be empty', approved({ type: 'transition', to: '' })],
    ['terms.onApproved[0].value', 'must not be empty', approved({ type: 'set-field', field: 'priority', value: ' ' })],
    ['terms.onApproved[0].field', 'must not be empty', approved({ type: 'set-field', field: '', value: 'x' })],
    ['terms.onApproved[1].label', 'no spaces', approved(label('ok'), label('not ok'))],
    ['terms.onApproved[0].text', 'at most 2,000', approved({ type: 'comment', text: 'x'.repeat(2_001) })],

    ['scope', 'at least one space', { scope: chosen([]) }],
    ['scope.projects[1]', 'key of a Jira space', { scope: chosen(['OPS', 'ops']) }],
    ['scope.projects[1]', 'twice', { scope: chosen(['OPS', 'OPS']) }],
    ['scope.spaces[0]', 'key of a space', { scope: chosen([], ['MY DOCS']) }],
    ['scope.spaces[1]', 'twice', { scope: chosen([], ['DOCS', 'docs']) }],
    ['scope.projects', 'at most 100', { scope: chosen(Array.from({ length: 101 }, (_, n) => `P${n}`)) }],

    ['steps[0].asks', 'no Jira space', { ...asking(FIELD), scope: chosen([], ['DOCS']) }],
    ['steps[0].asks', 'no Jira space', { ...asking(ROLE), scope: chosen([], ['DOCS']) }],
    ['steps[0].asks', 'no Confluence space', { ...asking(SPACE), scope: chosen(['OPS']) }],
    [
      'terms.onApproved[0]',
      'no Jira space',
      { ...approved({ type: 'transition', to: 'Done' }), scope: chosen([], ['DOCS']) },
    ],
    [
      'terms.onRejected[0]',
      'no Jira space',
      {
        ...terms({ onRejected: [{ type: 'set-field', field: 'priority', value: 'Low' }] }),
        scope: chosen([], ['DOCS']),
      },
    ],
    ['startWhen', 'possible', { scope: chosen(['OPS']), startWhen: is('space', 'DOCS') }],
    ['startWhen', 'possible', { scope: chosen(['OPS'], ['DOCS']), startWhen: is('project', 'SHOP') }],
    ['startWhen', 'possible', { startWhen: all(is('space', 'DOCS'), is('status', 'Done')) }],
    ['startWhen', 'possible', { scope: chosen(['OPS']), startWhen: not(is('project', 'ops')) }],
    ['steps[0].when', 'possible', { ...when(is('status', 'Done')), scope: chosen([], ['DOCS']) }],
  ])('an invalid %s, with the message "%s"', (field, problem, more) => {
    expect(faultsOf(more)).toEqual([{ field, problem: expect.stringContaining(problem) }]);
  });

  it.each([
    'anna',
    'anna@',
    '@example.com',
    'anna@example',
    'anna@@example.com',
    'anna b@example.com',
    'anna@exa mple.com',
    '.anna@example.com',
    'anna..b@example.com',
    'anna@-example.com',
    'anna@example..com',
    'anna@example.com.',
    'anna@example.c',
    'Anna <anna@example.com>',
    'anna@example.com, ben@example.com',
    `${'x'.repeat(65)}@example.com`,
    `anna@${'x.'.repeat(130)}com`,
  ])('the email address %s', (address) => {
    expect(faultsOf(asking(emails('ben@example.com', address)))).toEqual([
      { field: 'steps[0].asks.emails[1]', problem: 'must be an email address' },
    ]);
  });

  it.each([
    '2026-02-29',
    '2100-02-29',
    '2026-04-31',
    '2026-13-01',
    '2026-00-10',
    '2026-01-00',
    '2026-1-1',
    '25.12.2026',
  ])('the holiday %s', (date) => {
    expect(faultsOf(calendar({ holidays: [date] }))).toEqual([
      { field: 'terms.calendar.holidays[0]', problem: expect.stringMatching(/must be a date/) },
    ]);
  });
});

it('reports all faults at once', () => {
  const faults = faultsOf({
    name: '',
    scope: chosen([], ['DOCS', 'DOCS']),
    steps: [
      draftStep({ asks: users(), quorum: { type: 'percent', percent: 0 } }),
      draftStep({ asks: emails('a@b.example', 'no-address', 'A@b.example'), quorum: { type: 'number', pass: 9 } }),
      draftStep({ asks: FIELD, exclude: ['reporter', 'reporter'] }),
    ],
    startWhen: is('colour'),
    terms: draftTerms({ undoMinutes: -1, onApproved: [label('')] }),
  });

  expect(faults.map(({ field }) => field)).toEqual([
    'name',
    'scope.spaces[1]',
    'steps[0].asks.people',
    'steps[0].quorum.percent',
    'steps[1].asks.emails[1]',
    'steps[1].asks.emails[2]',
    'steps[1].quorum.pass',
    'steps[2].exclude[1]',
    'startWhen.fact',
    'startWhen.values',
    'terms.undoMinutes',
    'terms.onApproved[0].label',
    'steps[2].asks',
  ]);
});

describe('delivery settings', () => {
  const T1 = toSlackTeamId('T0LIGHT01');
  const RELEASES = { id: 'C0RELEASE', name: 'releases' };
  /** Sets the delivery in the terms and in the second step. */
  const twice = (delivery: Delivery) =>
    faultsOf({ steps: [draftStep(), draftStep({ delivery })], terms: draftTerms({ delivery }) });

  it.each<[string, Delivery]>([
    ['direct messages', { mode: 'direct' }],
    ['direct messages in a given workspace', { mode: 'direct', workspace: T1 }],
    ['the default workspace’s default channel', { mode: 'channel' }],
    ['a channel in a given workspace', { mode: 'channel', workspace: T1, channel: RELEASES }],
    ['a channel in the default workspace', { mode: 'both', channel: RELEASES }],
    ['an old private channel', { mode: 'both', channel: { id: 'G0OLD', name: 'board' } }],
    ['a channel with an 80-character name', { mode: 'both', channel: { id: 'C1', name: 'x'.repeat(80) } }],
  ])('are accepted for %s', (_title, delivery) => {
    expect(twice(delivery)).toEqual([]);
  });

  it.each<[string, string, Delivery]>([
    ['channel', 'direct message', { mode: 'direct', channel: RELEASES }],
    ['workspace', 'workspace, such as', { mode: 'direct', workspace: toSlackTeamId('Acme') }],
    ['workspace', 'workspace, such as', { mode: 'direct', workspace: toSlackTeamId('E012') }],
    ['workspace', 'not be empty', { mode: 'direct', workspace: toSlackTeamId(' ') }],
    ['channel.id', 'channel, such as', { mode: 'both', channel: { id: '#x', name: 'x' } }],
    ['channel.id', 'channel, such as', { mode: 'both', channel: { id: 'D012', name: 'x' } }],
    ['channel.name', 'not be empty', { mode: 'both', channel: { id: 'C1', name: ' ' } }],
    ['channel.name', '80 characters', { mode: 'both', channel: { id: 'C1', name: 'x'.repeat(81) } }],
  ])('are rejected for an invalid %s, with the message "%s"', (member, problem, delivery) => {
    expect(twice(delivery)).toEqual([
      { field: `steps[1].delivery.${member}`, problem: expect.stringContaining(problem) },
      { field: `terms.delivery.${member}`, problem: expect.stringContaining(problem) },
    ]);
  });
});

it('doesn’t call the empty options of a new vote repeated', () => {
  const faults = faultsOf(vote({ options: [option(''), option('')] }));
  expect(faults.map(({ problem }) => problem)).toEqual(['must not be empty', 'must not be empty']);
});
