import { toListedPerson } from '../../../base/shared/brand';
import { plural } from '../../../base/shared/format';
import type { Effect } from '../../../site/subjects/core/model';
import { watchedParts } from '../../../site/subjects/core/watched';
import type {
  Deadline,
  Definition,
  Quorum,
  QuorumRule,
  Scope,
  StepDefinition,
  Terms,
  Vote,
} from '../../core/definition';
import { spaceText } from '../../core/owning-space';
import { conditionWords, factWords, listWords, peopleWords, quoted, valueWords, type Words } from './words';

/** Lists the settings of a definition under the editor's labels. A setting that is off or empty has no words. */

export type Settings = Readonly<Record<string, Words | undefined>>;

/** Everything but the steps. */
export const definitionSettings = ({
  name,
  description,
  scope,
  startWhen,
  terms,
  space,
  owner,
}: Definition): Settings => ({
  Name: [name],
  Description: [description],
  Space: space && [`${space.name} (${spaceText(space)})`],
  'Available in': scopeWords(scope),
  Starts: startWhen === undefined ? ['On request'] : ['When ', ...conditionWords(startWhen)],
  ...termSettings(terms),
  Owner: [{ person: owner }],
});

/** Everything but the name and the rows of a table. With working hours, a day doesn't have 24 hours. */
export function stepSettings(step: StepDefinition, hasCalendar: boolean): Settings {
  const { together, asks, instead, outsiders, quorum, vote, allow, comment, exclude, when, deadline, delivery } = step;
  return {
    Order: together ? ['At the same time as the step above'] : undefined,
    Approvers: approverWords(asks),
    'If no one is left, ask': instead && approverWords(instead),
    'Approvers without access, at': outsiders && listWords(outsiders.domains.map((domain) => [domain])),
    'Must approve': quorumWords(quorum),
    'Fail after a number of rejections': quorum.fail === undefined ? undefined : [String(quorum.fail)],
    'Only if': when && conditionWords(when),
    'Who can’t approve': listWords(exclude.map((each) => [EXCLUSIONS[each]])),
    'Require a comment': [COMMENTS[comment]],
    'Allow requesting changes': yesOrNo(allow.requestChanges),
    'Allow abstaining': yesOrNo(allow.abstain),
    ...(deadline && deadlineSettings(deadline, hasCalendar)),
    ...(vote && voteSettings(vote)),
    'Slack channel': delivery && deliveryWords(delivery),
  };
}

export function approverWords(asks: StepDefinition['asks']): Words {
  switch (asks.type) {
    case 'user':
      return peopleWords(asks.people);
    case 'group':
      return [asks.groups.length > 1 ? 'The groups ' : 'The group ', ...listWords(asks.groups.map((group) => [group]))];
    case 'role':
      return ['The role ', asks.role];
    case 'field':
      return ['The people in ', asks.field];
    case 'manager':
      return ['The requester’s manager, from the profile field ', ...quoted(asks.field)];
    case 'space-permission':
      return [`Everyone who can ${PERMISSIONS[asks.permission]}`];
    case 'chosen':
      return ['People the requester chooses'];
    case 'page-owner':
      return ['The page’s owner'];
    case 'external':
      return peopleWords(asks.emails.map(toListedPerson));
    case 'table':
      return ['The approver for its ', ...factWords(asks.fact)];
  }
}

function quorumWords(quorum: Quorum | QuorumRule): Words {
  switch (quorum.type) {
    case 'all':
      return ['All of them'];
    case 'any':
      return ['One of them'];
    case 'all-responded':
      return ['One of them, once all decide'];
    case 'number':
      return [`At least ${quorum.pass}`];
    case 'percent':
      return [`${quorum.percent}% of them`];
    case 'named':
      return peopleWords(quorum.people);
    case 'any-of':
      return ['Any of these rules: ', ...inSequence(quorum.rules.map(quorumWords))];
  }
}

const DAY_MINUTES = 1_440;

function deadlineSettings(deadline: Deadline, hasCalendar: boolean): Settings {
  const { dueInMinutes, remindBeforeMinutes, escalate, onExpiry, inWorkingDays, timeZone } = deadline;
  function duration(minutes: number): string {
    const days = minutes / DAY_MINUTES;
    if (Number.isInteger(days) && inWorkingDays) return plural(days, '# working day', '# working days');
    if (Number.isInteger(days) && !hasCalendar) return plural(days, '# day', '# days');
    return minutes % 60 === 0 ? plural(minutes / 60, '# hour', '# hours') : plural(minutes, '# minute', '# minutes');
  }
  return {
    'Due in': [duration(dueInMinutes)],
    'Deadline counts only working days': yesOrNo(inWorkingDays),
    'Time zone of the deadline': timeZone === undefined ? undefined : [timeZone],
    'If overdue': [EXPIRIES[onExpiry]],
    Reminders: listWords(remindBeforeMinutes.map((minutes) => [`${duration(minutes)} before`])),
    Escalation: inSequence(
      escalate.map(({ to, afterMinutes }) => ['To ', { person: to }, ` after ${duration(afterMinutes)}`]),
    ),
  };
}

const voteSettings = ({ options, choice, tie, moderator }: Vote): Settings => ({
  'Vote on': listWords(options.map(({ name, rejects }) => [...quoted(name), rejects ? ' (rejects the step)' : ''])),
  'Each voter can choose': [choice === 'single' ? 'One option' : 'Several options'],
  'In a tie': [TIES[tie]],
  Moderator: moderator && [{ person: moderator }],
});

function termSettings(terms: Terms): Settings {
  const { approveWhen, calendar, changes, details = [], undoMinutes, validity, portal, delivery, tell } = terms;
  const fieldList = (fields: readonly string[]): Words => listWords(fields.map((field) => [{ field }]));
  const renewDays = validity?.renewDaysBefore;
  return {
    'Approve without asking if': approveWhen && conditionWords(approveWhen),
    'Details to show': fieldList(details),
    'If the content changes': [POLICIES[changes.onChange]],
    'Content to watch': fieldList(watchedParts(changes.parts)),
    'Watch attachments': yesOrNo(changes.files),
    'Watch other number fields': yesOrNo(!changes.ignoreNumbers),
    'Ignore minor edits of a page': yesOrNo(changes.ignoreMinorEdits),
    'Ignore white space': yesOrNo(changes.ignoreWhitespace),
    'When an approved page is edited, ask its approvers again': yesOrNo(changes.renew),
    'Action when approved': inSequence(terms.onApproved.map(actionWords)),
    'Action when rejected': inSequence(terms.onRejected.map(actionWords)),
    'Tell others when approved': peopleWords(tell?.people ?? []),
    'Tell a channel when approved': tell?.channel && ['#', tell.channel],
    'Time to undo': [plural(undoMinutes, '# minute', '# minutes')],
    'Valid for': validity && [plural(validity.days, '# day', '# days')],
    'Start the renewal': renewDays === undefined ? undefined : [plural(renewDays, '# day before', '# days before')],
    'Show in the portal': yesOrNo(portal),
    'Working hours': inSequence(
      calendar?.hours.map(({ day, from, to }) => [`${DAYS[day - 1]}, ${from} to ${to}`]) ?? [],
    ),
    'Time zone of the working hours': calendar && [calendar.timeZone],
    Holidays: listWords(calendar?.holidays.map((day) => [day]) ?? []),
    'Slack workspace and channel': delivery && deliveryWords(delivery),
  };
}

function actionWords(action: Effect): Words {
  switch (action.type) {
    case 'transition':
      return ['Move to ', ...quoted(action.to), ...(action.via === undefined ? [] : [' via ', ...quoted(action.via)])];
    case 'set-field':
      return ['Set ', { field: action.field }, ' to ', ...valueWords(action.value)];
    case 'add-label':
      return ['Add the label ', ...quoted(action.label)];
    case 'comment':
      return ['Add the comment ', ...quoted(action.text), action.public ? ', which customers can read' : ''];
  }
}

function deliveryWords({ mode, workspace, channel }: NonNullable<Terms['delivery']>): Words {
  const inChannel = channel === undefined ? [] : [' (#', channel, ')'];
  return [DELIVERIES[mode], ...inChannel, workspace === undefined ? '' : `, in the workspace ${workspace}`];
}

function scopeWords(scope: Scope): Words {
  if (scope.type === 'global') return ['All spaces'];
  const keys = [
    ...scope.projects.map((key) => [`Jira space ${key}`]),
    ...scope.spaces.map((key) => [`Confluence space ${key}`]),
  ];
  return listWords(keys);
}

const yesOrNo = (isOn: boolean | undefined): Words => [isOn ? 'Yes' : 'No'];

/** For items that have commas of their own. */
const inSequence = (items: readonly Words[]): Words =>
  items.flatMap((item, index) => (index === 0 ? item : ['; ', ...item]));

const DAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
const PERMISSIONS = {
  'administer-space': 'administer the space',
  'create-page': 'create pages',
  'delete-page': 'delete pages',
};
const EXCLUSIONS = {
  requester: 'Requester',
  assignee: 'Assignee',
  reporter: 'Reporter',
  'last-editor': 'Last editor of the page',
  'earlier-deciders': 'Anyone who decided an earlier step',
};
const COMMENTS = { never: 'Never', 'on-reject': 'To reject or request changes', always: 'For every decision' };
const EXPIRIES = {
  wait: 'Keep waiting and remind daily',
  expire: 'The approval expires',
  reject: 'The step is rejected',
  approve: 'Silence counts as approval',
};
const TIES = {
  deadlock: 'The step is stuck',
  first: 'The first listed wins',
  reject: 'The step is rejected',
  moderator: 'The moderator decides',
};
const POLICIES = {
  ignore: 'Do nothing',
  tell: 'Notify approvers',
  mark: 'Mark as outdated until someone requests approval again',
  'ask-again': 'Ask for approval again',
};
const DELIVERIES = { direct: 'Asked directly', channel: 'Asked in a channel', both: 'Asked directly and in a channel' };
