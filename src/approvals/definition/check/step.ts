import {
  checkCount,
  checkEach,
  checkInteger,
  checkText,
  checkUnique,
  type DefinitionFaults,
  faultIf,
} from '../../../base/shared/faults';
import { nameKey } from '../../../base/shared/names';
import { checkAccount, checkEmail, checkFieldId, checkSlackChannel, checkSlackTeam } from '../../../base/shared/shapes';
import { sourcesIn } from '../../../base/shared/steps/approver-sources';
import { approverCountOf, kindOf } from '../../../base/shared/steps/source-kinds';
import type { Delivery } from '../../../messaging/core/delivery';
import { isDomain } from '../../../site/people/core/addresses';
import { checkCondition } from '../../../site/subjects/conditions/check-condition';
import {
  type ApproverSource,
  type Deadline,
  MAX_OPTIONS,
  MAX_PEOPLE,
  type Quorum,
  type QuorumRule,
  type StepDefinition,
  type Vote,
} from '../../core/definition';
import { checkTable } from './table';

export const MAX_NAME_CHARS = 100;

export const checkStep = (
  field: string,
  step: StepDefinition,
  isTimeZone: (name: string) => boolean,
): DefinitionFaults => [
  ...checkText(`${field}.name`, step.name, MAX_NAME_CHARS),
  ...(step.asks.type === 'table' ? checkTable(`${field}.asks`, step.asks) : []),
  ...sourcesIn(step).flatMap(({ path, source }) => checkAsked(`${field}.${path}`, source)),
  ...checkOutsiders(`${field}.outsiders`, step),
  ...checkQuorum(`${field}.quorum`, step),
  ...checkRowsMeetQuorum(field, step),
  ...(step.vote === undefined ? [] : checkVote(`${field}.vote`, step.vote)),
  ...checkUnique(`${field}.exclude`, step.exclude),
  ...(step.when === undefined ? [] : checkCondition(`${field}.when`, step.when)),
  ...(step.deadline === undefined ? [] : checkDeadline(`${field}.deadline`, step.deadline, isTimeZone)),
  ...(step.delivery === undefined ? [] : checkDelivery(`${field}.delivery`, step.delivery)),
];

const MAX_GROUPS = 20;
const MAX_ID_CHARS = 255;
const PEOPLE = { min: 1, max: MAX_PEOPLE, one: 'person', many: 'people' };

function checkAsked(field: string, asks: ApproverSource): DefinitionFaults {
  switch (asks.type) {
    case 'user':
      return checkPeople(`${field}.people`, asks.people);
    case 'external':
      return checkEmails(`${field}.emails`, asks.emails);
    case 'group':
      return [
        ...checkCount(`${field}.groups`, asks.groups, { min: 1, max: MAX_GROUPS, one: 'group', many: 'groups' }),
        ...checkEach(`${field}.groups`, asks.groups, checkNamed),
        ...checkUnique(
          `${field}.groups`,
          asks.groups.map(({ id }) => id),
          '.id',
        ),
      ];
    case 'field':
      return [
        ...checkFieldId(`${field}.field.id`, asks.field.id),
        ...checkText(`${field}.field.name`, asks.field.name, MAX_ID_CHARS),
      ];
    case 'manager':
      return checkText(`${field}.field`, asks.field, MAX_ID_CHARS);
    case 'role':
      return checkNamed(`${field}.role`, asks.role);
    case 'space-permission':
    case 'chosen':
    case 'page-owner':
      return [];
  }
}

const DOMAINS = { min: 1, max: 10, one: 'domain', many: 'domains' };

function checkOutsiders(field: string, { asks, outsiders, deadline }: StepDefinition): DefinitionFaults {
  if (outsiders === undefined) return [];
  if (kindOf(asks).found === 'rows') return [{ field, problem: 'must be off in a step with a table of approvers' }];
  return [
    ...checkCount(`${field}.domains`, outsiders.domains, DOMAINS),
    ...checkEach(`${field}.domains`, outsiders.domains, (path, domain) =>
      faultIf(!isDomain(domain), path, 'must be one exact domain, such as example.com'),
    ),
    ...checkUnique(`${field}.domains`, outsiders.domains),
    ...faultIf(deadline?.onExpiry === 'approve', field, 'must be off in a step that approves at its deadline'),
  ];
}

const checkPeople = (field: string, people: readonly string[]): DefinitionFaults => [
  ...checkCount(field, people, PEOPLE),
  ...checkEach(field, people, checkAccount),
  ...checkUnique(field, people),
];

type Asks = StepDefinition['asks'];

/** The people that the step adds to an approval by name. Of a table, an approval holds only the row that applies. */
export function namedCountOf({ asks, instead, deadline }: StepDefinition): number {
  const counts = sourcesIn({ asks }).map(({ source }) => approverCountOf(source) ?? 0);
  const standingBy = instead?.type === 'user' ? instead.people.length : 0;
  return counts.reduce((most, count) => Math.max(most, count), 0) + standingBy + (deadline?.escalate.length ?? 0);
}

const checkEmails = (field: string, emails: readonly string[]): DefinitionFaults => [
  ...checkCount(field, emails, { ...PEOPLE, one: 'email address', many: 'email addresses' }),
  ...checkEach(field, emails, checkEmail),
  ...checkUnique(field, emails.map(nameKey)),
];

const checkNamed = (field: string, { id, name }: { readonly id: string; readonly name: string }): DefinitionFaults => [
  ...checkText(`${field}.id`, id, MAX_ID_CHARS),
  ...checkText(`${field}.name`, name, MAX_ID_CHARS),
];

const MAX_RULES = 10;

function checkQuorum(field: string, { quorum, asks, vote }: StepDefinition): DefinitionFaults {
  return [
    ...(quorum.type === 'any-of' ? checkAnyOf(`${field}.rules`, quorum.rules, asks) : checkRule(field, quorum, asks)),
    ...(quorum.fail === undefined ? [] : checkNumber(`${field}.fail`, quorum.fail, asks)),
    ...(vote === undefined ? [] : checkVoteQuorum(field, quorum)),
  ];
}

const checkAnyOf = (field: string, rules: readonly QuorumRule[], asks: Asks): DefinitionFaults => [
  ...checkCount(field, rules, { min: 1, max: MAX_RULES, one: 'rule', many: 'rules' }),
  ...checkEach(field, rules, (path, rule) => checkRule(path, rule, asks)),
];

function checkRule(field: string, rule: QuorumRule, asks: Asks): DefinitionFaults {
  switch (rule.type) {
    case 'all':
    case 'any':
    case 'all-responded':
      return [];
    case 'number':
      return checkNumber(`${field}.pass`, rule.pass, asks);
    case 'percent':
      return checkInteger(`${field}.percent`, rule.percent, 1, 100);
    case 'named':
      if (kindOf(asks).found === 'rows')
        return [{ field: `${field}.type`, problem: 'must not name people, since each row of the table asks others' }];
      if (kindOf(asks).isChosen || kindOf(asks).isOnePerson)
        return [{ field: `${field}.type`, problem: 'must not name people, since the step may not ask them' }];
      return [
        ...checkPeople(`${field}.people`, rule.people),
        ...checkEach(`${field}.people`, rule.people, (path, id) =>
          faultIf(!mayAsk(asks, id), path, 'must be someone whom the step asks'),
        ),
      ];
  }
}

function checkNumber(field: string, value: number, asks: Asks): DefinitionFaults {
  const faults = checkInteger(field, value, 1, MAX_PEOPLE);
  const people = approverCountOf(asks);
  if (faults.length > 0 || people === undefined || people === 0) return faults;
  return faultIf(value > people, field, `must be at most ${people}, since the step asks no more people`);
}

/** The quorum applies to each row of a table. The fault is the row's, because that is where a person is missing. */
function checkRowsMeetQuorum(field: string, { instead: _, ...step }: StepDefinition): DefinitionFaults {
  const { asks, quorum } = step;
  if (asks.type !== 'table') return [];
  const rules: readonly QuorumRule[] = quorum.type === 'any-of' ? quorum.rules : [quorum];
  const needed = Math.max(quorum.fail ?? 0, ...rules.map((rule) => (rule.type === 'number' ? rule.pass : 0)));
  if (needed > MAX_PEOPLE) return [];
  return sourcesIn(step).flatMap(({ path, source }) =>
    faultIf(
      source.type === 'user' && source.people.length > 0 && source.people.length < needed,
      `${field}.${path}.people`,
      `must name at least ${needed} people, since the step needs ${needed} decisions`,
    ),
  );
}

/** A vote has no rejections, and its quorum counts votes instead of approvals. */
function checkVoteQuorum(field: string, { type, fail }: Quorum): DefinitionFaults {
  return [
    ...faultIf(type === 'named' || type === 'any-of', `${field}.type`, `must not be ${type} in a vote`),
    ...faultIf(fail !== undefined, `${field}.fail`, 'must not be there in a vote'),
  ];
}

/** If the approvers are looked up, any account may be among them. */
function mayAsk(asks: Asks, id: string): boolean {
  if (asks.type === 'user') return asks.people.some((each) => each === id);
  return !kindOf(asks).isExternal;
}

const MAX_OPTION_CHARS = 100;

function checkVote(field: string, { options, tie, moderator }: Vote): DefinitionFaults {
  const names = options.map(({ name }) => nameKey(name));
  return [
    ...checkCount(`${field}.options`, options, { min: 2, max: MAX_OPTIONS, one: 'option', many: 'options' }),
    ...checkEach(`${field}.options`, options, (path, { name }) => checkText(`${path}.name`, name, MAX_OPTION_CHARS)),
    // The empty options of a new vote are missing, not repeated.
    ...(names.includes('') ? [] : checkUnique(`${field}.options`, names, '.name')),
    ...faultIf(
      options.length > 0 && options.every(({ rejects }) => rejects),
      `${field}.options`,
      'must have one that does not reject',
    ),
    ...faultIf(tie === 'moderator' && moderator === undefined, `${field}.moderator`, 'must name who decides a tie'),
    ...(moderator === undefined ? [] : checkAccount(`${field}.moderator`, moderator)),
  ];
}

const YEAR_MINUTES = 366 * 24 * 60;
const MAX_REMINDERS = 5;
const MAX_LEVELS = 5;

function checkDeadline(field: string, deadline: Deadline, isTimeZone: (name: string) => boolean): DefinitionFaults {
  const { dueInMinutes: due, remindBeforeMinutes, escalate, onExpiry, timeZone } = deadline;
  const checkBefore = (path: string, minutes: number) => {
    const faults = checkInteger(path, minutes, 1, YEAR_MINUTES);
    return faults.length > 0 ? faults : faultIf(minutes >= due, path, 'must be less than the time until it is due');
  };
  // A step that keeps waiting can also escalate once it is overdue.
  const checkDelay = (path: string, minutes: number) =>
    onExpiry === 'wait' ? checkInteger(path, minutes, 1, YEAR_MINUTES) : checkBefore(path, minutes);
  const reminders = `${field}.remindBeforeMinutes`;
  const levels = `${field}.escalate`;
  const delays = escalate.map(({ afterMinutes }) => afterMinutes);

  return [
    ...checkInteger(`${field}.dueInMinutes`, due, 1, YEAR_MINUTES),
    ...faultIf(
      timeZone !== undefined && !isTimeZone(timeZone),
      `${field}.timeZone`,
      'must be a time zone, such as Europe/Berlin',
    ),
    ...checkCount(reminders, remindBeforeMinutes, { max: MAX_REMINDERS, one: 'reminder', many: 'reminders' }),
    ...checkEach(reminders, remindBeforeMinutes, checkBefore),
    ...checkUnique(reminders, remindBeforeMinutes.map(String)),
    ...checkCount(levels, escalate, { max: MAX_LEVELS, one: 'level', many: 'levels' }),
    ...checkEach(levels, escalate, (path, { to }) => checkAccount(`${path}.to`, to)),
    ...checkEach(levels, delays, (path, minutes) => checkDelay(`${path}.afterMinutes`, minutes)),
    ...checkEach(levels, delays, (path, minutes, index) =>
      faultIf(
        minutes <= (delays[index - 1] ?? Number.NEGATIVE_INFINITY),
        `${path}.afterMinutes`,
        'must be later than the level before it',
      ),
    ),
    ...checkUnique(
      levels,
      escalate.map(({ to }) => to),
      '.to',
    ),
  ];
}

/** Slack's limit for channel names: https://docs.slack.dev/reference/methods/conversations.create */
const MAX_CHANNEL_CHARS = 80;

/** Checks only the format. The workspace and channel are checked against Slack when the definition is saved. */
export const checkDelivery = (field: string, { mode, workspace, channel }: Delivery): DefinitionFaults => [
  ...(workspace === undefined ? [] : checkSlackTeam(`${field}.workspace`, workspace)),
  ...(channel === undefined
    ? []
    : [
        ...faultIf(mode === 'direct', `${field}.channel`, 'must not be there: everyone gets a direct message'),
        ...checkSlackChannel(`${field}.channel.id`, channel.id),
        ...checkText(`${field}.channel.name`, channel.name, MAX_CHANNEL_CHARS),
      ]),
];
