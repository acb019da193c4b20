import { toListedPerson } from '../../../base/shared/brand';
import { capitalize, DAY_NAMES, plural } from '../../../base/shared/format';
import { type ApproverFormat, wordApprovers } from '../../../base/shared/steps/approver-words';
import { SETTING_LABELS as LABELS } from '../../../base/shared/steps/setting-labels';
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
  [LABELS.start.scope]: scopeWords(scope),
  [LABELS.start.starts]: startWhen === undefined ? [LABELS.start.onRequest] : ['When ', ...conditionWords(startWhen)],
  ...termSettings(terms),
  Owner: [{ person: owner }],
});

/** Everything but the name and the rows of a table. With working hours, a day doesn't have 24 hours. */
export function stepSettings(step: StepDefinition, hasCalendar: boolean): Settings {
  const { together, asks, instead, outsiders, quorum, vote, allow, comment, exclude, when, deadline, delivery } = step;
  return {
    [LABELS.step.order]: together ? ['At the same time as the step above'] : undefined,
    [LABELS.step.approvers]: approverWords(asks),
    [LABELS.step.askInstead]: instead && approverWords(instead),
    'Approvers without access, at': outsiders && listWords(outsiders.domains.map((domain) => [domain])),
    [LABELS.quorum.mustApprove]: quorumWords(quorum),
    [LABELS.quorum.fails]: quorum.fail === undefined ? undefined : [String(quorum.fail)],
    [LABELS.step.when]: when && conditionWords(when),
    [LABELS.step.exclude]: listWords(exclude.map((each) => [LABELS.step.exclusions[each]])),
    [LABELS.step.comment]: [LABELS.step.comments[comment]],
    [LABELS.step.allowChanges]: yesOrNo(allow.requestChanges),
    [LABELS.step.allowAbstaining]: yesOrNo(allow.abstain),
    ...(deadline && deadlineSettings(deadline, hasCalendar)),
    ...(vote && voteSettings(vote)),
    [LABELS.step.delivery]: delivery && deliveryWords(delivery),
  };
}

const APPROVER_FORMAT: ApproverFormat<Words[number]> = {
  people: peopleWords,
  addresses: (emails) => peopleWords(emails.map(toListedPerson)),
  names: (items) => listWords(items.map((item) => [item])),
  fact: factWords,
  isDetailed: true,
};

export const approverWords = (asks: StepDefinition['asks']): Words =>
  wordApprovers(asks, APPROVER_FORMAT).map((part, index) =>
    index === 0 && typeof part === 'string' ? capitalize(part) : part,
  );

function quorumWords(quorum: Quorum | QuorumRule): Words {
  switch (quorum.type) {
    case 'all':
    case 'any':
    case 'all-responded':
      return [LABELS.quorum.types[quorum.type]];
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
    [LABELS.deadline.due]: [duration(dueInMinutes)],
    'Deadline counts only working days': yesOrNo(inWorkingDays),
    'Time zone of the deadline': timeZone === undefined ? undefined : [timeZone],
    [LABELS.deadline.overdue]: [LABELS.deadline.expiries[onExpiry]],
    Reminders: listWords(remindBeforeMinutes.map((minutes) => [`${duration(minutes)} before`])),
    [LABELS.deadline.escalation]: inSequence(
      escalate.map(({ to, afterMinutes }) => ['To ', { person: to }, ` after ${duration(afterMinutes)}`]),
    ),
  };
}

const voteSettings = ({ options, choice, tie, moderator }: Vote): Settings => ({
  'Vote on': listWords(options.map(({ name, rejects }) => [...quoted(name), rejects ? ' (rejects the step)' : ''])),
  [LABELS.vote.choice]: [LABELS.vote.choices[choice]],
  [LABELS.vote.tie]: [LABELS.vote.ties[tie]],
  Moderator: moderator && [{ person: moderator }],
});

function termSettings(terms: Terms): Settings {
  const { approveWhen, calendar, changes, details = [], undoMinutes, validity, portal, delivery, tell } = terms;
  const fieldList = (fields: readonly string[]): Words => listWords(fields.map((field) => [{ field }]));
  const renewDays = validity?.renewDaysBefore;
  return {
    [LABELS.terms.rule]: approveWhen && conditionWords(approveWhen),
    [LABELS.terms.details]: fieldList(details),
    [LABELS.terms.policy]: [LABELS.terms.policies[changes.onChange]],
    [LABELS.terms.parts]: fieldList(watchedParts(changes.parts)),
    'Watch attachments': yesOrNo(changes.files),
    'Watch other number fields': yesOrNo(!changes.ignoreNumbers),
    [LABELS.terms.ignoreMinorEdits]: yesOrNo(changes.ignoreMinorEdits),
    [LABELS.terms.ignoreWhitespace]: yesOrNo(changes.ignoreWhitespace),
    [LABELS.terms.askAfterEdit]: yesOrNo(changes.renew),
    [LABELS.terms.onApproved]: inSequence(terms.onApproved.map(actionWords)),
    [LABELS.terms.onRejected]: inSequence(terms.onRejected.map(actionWords)),
    [LABELS.terms.tell]: peopleWords(tell?.people ?? []),
    'Tell a channel when approved': tell?.channel && ['#', tell.channel],
    [LABELS.terms.undo]: [plural(undoMinutes, '# minute', '# minutes')],
    [LABELS.terms.validFor]: validity && [plural(validity.days, '# day', '# days')],
    [LABELS.terms.renewal]: renewDays === undefined ? undefined : [plural(renewDays, '# day before', '# days before')],
    [LABELS.terms.showInPortal]: yesOrNo(portal),
    'Working hours': inSequence(
      calendar?.hours.map(({ day, from, to }) => [`${DAY_NAMES[day - 1]}, ${from} to ${to}`]) ?? [],
    ),
    'Time zone of the working hours': calendar && [calendar.timeZone],
    Holidays: listWords(calendar?.holidays.map((day) => [day]) ?? []),
    [LABELS.terms.delivery]: delivery && deliveryWords(delivery),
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
  if (scope.type === 'global') return [LABELS.start.scopes.global];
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

const DELIVERIES = { direct: 'Asked directly', channel: 'Asked in a channel', both: 'Asked directly and in a channel' };
