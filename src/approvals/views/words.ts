import { MINUTE_MS } from '../../base/shared/durations';
import { formatDuration, listParts, plural } from '../../base/shared/format';
import { wordApprovers } from '../../base/shared/steps/approver-words';
import { kindOf } from '../../base/shared/steps/source-kinds';
import { minutesPerDay, WHOLE_DAY_MINUTES } from '../../base/shared/steps/working-day';
import type { Calendar } from '../../base/time/calendar';
import { NEVER } from '../../base/time/instant';
import type { AbsenceEnd } from '../../site/people/core/absence';
import { fieldOf } from '../../site/subjects/core/fact-fields';
import type { Effect, Subject } from '../../site/subjects/core/model';
import type { Quorum, QuorumRule, Scope, StepDefinition, Vote } from '../core/definition';
import type { Approver, ExcludedPerson } from '../core/model';
import { excludedText } from '../core/words';
import { type RefusalReason, refusalText } from '../notify/words/refusals';
import type { AwayView } from './contract';

/** The texts that pages show about definitions, approvers, and refusals. The front end adds the names of people. */

/** A custom field isn't named, because only Jira has its name. */
const SYSTEM_FIELD_NAMES: Readonly<Record<string, string>> = {
  issuetype: 'work type',
  priority: 'priority',
  components: 'component',
  security: 'security level',
};

/**
 * Whom a step asks, in one line, without people's names or a table's rows. `people` is the current number of approvers,
 * which can differ from the definition after manual changes.
 */
export function asksText(asks: StepDefinition['asks'], people?: number): string {
  const counted = (count: number): string => plural(count, '# person', '# people');
  if (people !== undefined && kindOf(asks).isChosen) return counted(people);
  return wordApprovers(asks, {
    people: (ids) => [counted(people ?? ids.length)],
    addresses: (emails) => [`${counted(emails.length)} by email`],
    names: (items) => listParts(items.map(({ name }) => name)),
    fact(fact) {
      const field = fieldOf(fact);
      const name = field === undefined ? 'space' : SYSTEM_FIELD_NAMES[field];
      return name === undefined ? undefined : [name];
    },
  }).join('');
}

/** `people` is undefined if the number is not known. */
export function quorumText(quorum: Quorum, step: { readonly people?: number; readonly vote: boolean }): string {
  const { people } = step;
  const verb = step.vote ? 'vote' : 'approve';
  const failureRule =
    quorum.fail === undefined ? '' : `; ${plural(quorum.fail, '# rejection fails it', '# rejections fail it')}`;
  if (quorum.type === 'any-of')
    return `${quorum.rules.map((rule) => ruleText(rule, people)).join(' or ')} must ${verb}${failureRule}`;
  if (quorum.type === 'all-responded') return `everyone decides, one ${verb}s${failureRule}`;
  return `${ruleText(quorum, people)} must ${verb}${failureRule}`;
}

/** A suffix for the quorum text that counts the added approvers. */
export const extraApproversText = (people: number): string =>
  people === 0 ? '' : `; ${plural(people, '# added approver is', '# added approvers are')} needed too`;

const TIE: Record<Vote['tie'], string> = {
  first: 'In a tie, the option listed first wins.',
  reject: 'A tie counts as a rejection.',
  moderator: 'In a tie the moderator chooses.',
  deadlock: 'In a tie, the vote stays open and Baton reports it.',
};

export const tieText = (tie: Vote['tie']): string => TIE[tie];

/** The words that come before `must approve`. */
function ruleText(rule: QuorumRule, people: number | undefined): string {
  switch (rule.type) {
    case 'all':
      return people === 1 ? 'they' : 'all';
    case 'any':
      return people === 1 ? 'they' : 'one';
    case 'number':
      return people === undefined || people < rule.pass ? `${rule.pass}` : `${rule.pass} of ${people}`;
    case 'percent':
      return `at least ${rule.percent} %`;
    case 'all-responded':
      return 'one, once everyone has decided,';
    case 'named':
      return rule.people.length === 1 ? 'the named person' : `all ${rule.people.length} named people`;
  }
}

export function scopeText(scope: Scope): string {
  if (scope.type === 'global') return 'all spaces';
  const parts = [keyListText('Jira space', scope.projects), keyListText('Confluence space', scope.spaces)];
  return parts.filter((part) => part !== '').join('; ') || 'nowhere';
}

export function effectText(effect: Effect): string {
  switch (effect.type) {
    case 'transition':
      return effect.via === undefined ? `transition to ${effect.to}` : `transition to ${effect.to} via ${effect.via}`;
    case 'set-field':
      return `field ${effect.field}`;
    case 'add-label':
      return `label ${effect.label}`;
    case 'comment':
      return 'comment';
  }
}

function keyListText(noun: string, keys: readonly string[]): string {
  if (keys.length === 0) return '';
  return `${noun}${keys.length === 1 ? '' : 's'} ${keys.join(', ')}`;
}

const LEFT: Record<NonNullable<Approver['left']>['reason'], string> = {
  reassigned: 'Reassigned to someone else.',
  removed: 'Removed by an admin.',
  'no-longer-named': 'No longer an approver in this step.',
  inactive: 'The account is deactivated.',
};

/** `excluded` says why the step would not ask this person again. */
export function leftText(
  { reason }: NonNullable<Approver['left']>,
  excluded: ExcludedPerson | undefined,
  kind: Subject['kind'],
): string {
  if (reason !== 'no-longer-named' || excluded === undefined) return LEFT[reason];
  return `No longer asked in this step: this person ${excludedText(excluded, kind)}.`;
}

/** `reason` is an `excludedText`. */
export const neverAskedText = (reason: string): string => `Not asked: this person ${reason}.`;

/** For an approver who was added by hand and is still listed. */
export const ineligibleText = (because: ExcludedPerson['because'], kind: Subject['kind']): string =>
  `Cannot decide: this person ${excludedText({ because }, kind)}. An admin can reassign it.`;

type Kind = Subject['kind'];

const ABOUT: Record<Kind, string> = { 'work-item': 'this work item', page: 'this page' };

/** Without a `kind`, the text is for the list of the viewer's own approvals. */
export function refusedText(refusal: RefusalReason, kind?: Kind): string {
  if (kind === undefined && refusal === 'not-found') return NOT_YOURS;
  return refusalText(refusal, kind === undefined ? 'what it is about' : ABOUT[kind]);
}

export const excludedRefusal = (because: ExcludedPerson['because']): string =>
  `This person ${excludedText({ because })}, so they can’t decide here. Choose someone else.`;

const NOT_YOURS = 'This approval isn’t one of yours. Reload the page.';

export const NOT_VISIBLE: Record<Kind, string> = {
  'work-item': 'You can’t open this work item in Jira. Ask for access first.',
  page: 'You can’t open this page in Confluence. Ask for access first.',
};
export const ACCESS_NEEDED: Record<Kind, string> = {
  'work-item': 'Baton can’t open this work item. Ask a Jira admin to let Baton browse it, then start the approval.',
  page: 'Baton can’t open this page. Add Baton under Restrictions on the page, or ask a space admin to let Baton view the space. Then start the approval.',
};
export const NO_AUTOMATIC_START: Record<Kind, string> = {
  'work-item':
    'Baton can’t open this work item, so no approval starts automatically. Ask a Jira admin to let Baton browse it, and to add Baton to its security level if it has one.',
  page: 'Baton can’t open this page, so no approval starts automatically. Add Baton under Restrictions on the page or its restricted parent. If there are none, ask a space admin to let Baton view the space.',
};
export const NO_DEFINITION = refusedText('definition-gone');
export const NO_SUBJECT = 'Open the work item or page first.';
export const NO_BLOG_POSTS = 'Blog posts can’t be approved. Put the text on a page, and start the approval there.';
export const NO_DELEGATION = 'This delegation no longer exists. Reload the page.';
export const NO_SUCH_SUBJECT: Record<Kind, string> = {
  'work-item': 'Jira shows you no work item with this key. Check the key, such as SHOP-1.',
  page: 'Confluence shows you no page with this id. It is the number in the address of the page.',
};

export function toAwayView(absence: AbsenceEnd | undefined): AwayView | undefined {
  if (absence === undefined) return undefined;
  const { until, timeZone } = absence;
  return until === NEVER ? {} : { until, timeZone };
}

/** A sentence to append, or nothing if the step has no deadline. */
export function dueText({ deadline }: Pick<StepDefinition, 'deadline'>, calendar: Calendar | undefined): string {
  if (deadline === undefined) return '';
  const { dueInMinutes, inWorkingDays } = deadline;
  const dayMinutes = inWorkingDays ? WHOLE_DAY_MINUTES : minutesPerDay(calendar);
  const countsWorkingHours = dayMinutes < WHOLE_DAY_MINUTES;
  if ((inWorkingDays || countsWorkingHours) && dueInMinutes % dayMinutes === 0)
    return ` Due in ${plural(dueInMinutes / dayMinutes, '# working day', '# working days')}.`;
  const ms = dueInMinutes * MINUTE_MS;
  if (countsWorkingHours) return ` Due in ${formatDuration(ms, { units: ['hour', 'minute'] })} of working time.`;
  return ` Due in ${formatDuration(ms)}.`;
}
