import { slackOf } from '../cast';
import { isCommand, type SentClick } from '../clicking';
import type { Day, SentForm } from '../day-log';
import { keepsWaiting } from '../plan';
import { brokenOf } from '../routing/evidence';
import { mayHaveHitFault } from '../scheduler';
import { askSettings } from '../settings';
import { answersTo, kindOfChoice, NOT_SAVED, stepNameIn } from '../slack-message';
import { clicksFor, decisionsOnlyIn, isClickOn, type Observed } from './observed';

/**
 * Checks that each stored click is applied once or refused with a reason, that no deadline preempts a stored click, and
 * that typed text is never lost.
 */
export async function answered(day: Day, all: readonly Observed[]): Promise<string[]> {
  const broken = [...storedClicks(day).flatMap((sent) => unanswered(day, all, sent)), ...all.flatMap(repeated)];
  for (const form of acceptedTexts(day)) {
    if (!(await isKept(day, all, form))) broken.push(`"${form.text}" of ${form.handle} is lost`);
  }
  return broken;
}

/**
 * Returns the clicks that the app didn't refuse at once. Excludes repeated deliveries, and clicks that hit a fault and
 * so may only have reached the queue.
 */
export const storedClicks = ({ clicks }: Day): readonly SentClick[] =>
  clicks
    .filter((sent) => clicks.find(({ click }) => click === sent.click) === sent)
    .filter(
      ({ click, answer, operation }) =>
        isCommand(click) &&
        answer === 200 &&
        !mayHaveHitFault(operation) &&
        operation.replies.every((text) => NOT_SAVED.test(text)),
    );

function unanswered(day: Day, all: readonly Observed[], sent: SentClick): string[] {
  const { click, sentAt, operation } = sent;
  const own = all.filter(({ plan }) => plan.name === click.on.plan);
  if (own.some((each) => isApplied(each, sent))) return [];
  const answers = answersTo(day.stage.sandbox, click.on.team, click.handle).filter(
    ({ postedAt }) => postedAt >= sentAt,
  );
  if (isReplaced(day, sent) && own.some((each) => hasDecidedSince(each, sent))) return [];
  const isTimely = !wasWarned(sent) && own.some((each) => isClickOn(each, click) && isBeforeDeadline(each, sent));
  return brokenOf({
    'is neither applied nor refused':
      answers.length === 0 && !isReplaced(day, sent) && !isUnreachable(day, click.on.team, sentAt),
    'is overtaken by the deadline': isTimely && answers.length > 0 && answers.every(({ text }) => EXPIRED.test(text)),
  }).map((text) => `${operation.name}, which ${text}`);
}

/** A deadline can't see a click that the store hasn't taken, and the person is told so (docs/engineers/limits.md). */
const wasWarned = ({ operation }: SentClick): boolean => operation.replies.some((text) => NOT_SAVED.test(text));

const EXPIRED = /Too late: the (deadline|approval expired)/;

export function isApplied(observed: Observed, sent: SentClick): boolean {
  const { click, sentAt } = sent;
  if (click.action !== 'withdraw') return observed.applied.some((each) => clicksFor(observed, each).includes(sent));
  return observed.changes.some(
    ({ before, after }) => after.at >= sentAt && decisionsOnlyIn(before, after).some(({ by }) => by === click.handle),
  );
}

const hasDecidedSince = ({ plan, applied }: Observed, { click, sentAt }: SentClick): boolean =>
  applied.some(
    ({ by, step, poll }) => by === click.handle && stepNameIn(plan, step) === click.on.step && poll.at >= sentAt,
  );

/** Whether a later decision by the same person has replaced the one that is waiting to be applied. */
const isReplaced = ({ clicks, forms }: Day, { click, sentAt }: SentClick): boolean =>
  forms.some(
    ({ handle, plan, answeredAt = sentAt }) =>
      handle === click.handle && plan?.name === click.on.plan && answeredAt >= sentAt,
  ) ||
  clicks.some(
    ({ click: { handle, on, action }, answeredAt = sentAt }) =>
      handle === click.handle &&
      on.plan === click.on.plan &&
      kindOfChoice(action) !== click.action &&
      answeredAt >= sentAt,
  );

function isBeforeDeadline({ plan, polls }: Observed, { click, sentAt, answeredAt = sentAt }: SentClick): boolean {
  const steps = polls.findLast(({ at }) => at <= answeredAt)?.steps ?? [];
  const isOpen = steps.some(({ state }, index) => state === 'open' && stepNameIn(plan, index) === click.on.step);
  return (
    isOpen &&
    steps.every(
      ({ state, dueAt }, index) =>
        state !== 'open' || keepsWaiting(plan.steps[index]) || dueAt === undefined || answeredAt < dueAt,
    )
  );
}

/** Slack accepts no message from an app that has lost the workspace, or that the workspace's admins have restricted. */
export const isUnreachable = ({ connectionChanges, stage }: Day, team: string, since: number): boolean =>
  connectionChanges.some((each) => each.type === 'lost' && each.team === team) ||
  stage.runs.some(
    ({ begunAt, operation }) =>
      begunAt >= since && operation.faults.includes('slack:chat.postMessage restricted_action'),
  );

/** Checks that a click that Slack delivers several times doesn't restore a decision that was undone. */
function repeated(observed: Observed): string[] {
  const { asked, links, forms } = observed.day;
  const direct = new Set([...asked, ...links].map(({ operation }) => operation));
  const inSlack = observed.applied.filter(({ poll }) => poll.operation === undefined || !direct.has(poll.operation));
  return inSlack.flatMap((decision, index) => {
    const { by, step, kind } = decision;
    const times = inSlack
      .slice(0, index + 1)
      .filter((each) => each.by === by && each.step === step && each.kind === kind);
    const clicks = new Set(clicksFor(observed, decision).map(({ click }) => click));
    const most = Math.max(clicks.size, forms.filter(({ handle }) => handle === by).length);
    return times.length > most ? [`${most} clicks of ${by} on ${observed.plan.name} count ${times.length} times`] : [];
  });
}

/**
 * Returns the accepted decision forms. Only the last submission of a form counts, because it overwrites earlier text.
 */
export const acceptedTexts = ({ forms }: Day): readonly SentForm[] =>
  forms
    .filter((form) => forms.findLast(({ viewId }) => viewId === form.viewId) === form)
    .filter(
      ({ plan, answer, operation }) => plan !== undefined && answer === 'accepted' && !mayHaveHitFault(operation),
    );

async function isKept(day: Day, all: readonly Observed[], form: SentForm): Promise<boolean> {
  const { plan, team, handle, text, sentAt } = form;
  // No one is shown the comments on a deleted subject.
  if (day.world.gone.has(plan?.place.id ?? '')) return true;
  const screen = day.stage.sandbox.slack.open({ team, user: slackOf(handle, team) });
  const shown: unknown[] = [screen.conversations, screen.views.map(({ blocks }) => blocks)];
  for (const { id } of all.filter((each) => each.plan === plan)) {
    shown.push(await askSettings(day.stage, 'approvals/history', { approvalId: id }));
  }
  return JSON.stringify(shown).includes(text) || isUnreachable(day, team, sentAt);
}
