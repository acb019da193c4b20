import { APP, handleOf, personOf, slackOf } from '../cast';
import type { SentClick } from '../clicking';
import { isInDialog } from '../clicking';
import { type History, historyOf } from '../history';
import { editorsBehind } from '../invariants/edits';
import { observedOn } from '../invariants/observed';
import { type Asked, isFault } from '../panel';
import { asksEditors, keepsWaiting } from '../plan';
import type { StoredEntry } from '../records';
import { mayHaveHitFault, type Operation } from '../scheduler';
import { kindOfChoice } from '../slack-message';
import { watchedFieldValues } from '../watched-fields';
import { hasDecided, isExcluded, needsComment, offers } from './decisions';
import { type Case, type Evidence, nameOf, requestersSince } from './evidence';

/** An approver who may decide is not refused, unless a fault occurred. */
export const refusalPromises = (evidence: Evidence): string[] =>
  [...refusedClicks(evidence), ...refusedLater(evidence), ...refusedAnswers(evidence)].flatMap((attempt) =>
    mayDecideThroughout(attempt, isEditorToAsk(evidence, attempt))
      ? [`refusals: ${nameOf(attempt.each)}: ${attempt.operation.name} was told "${attempt.told}"`]
      : [],
  );

type Attempt = {
  readonly each: Case;
  readonly operation: Operation;
  readonly told: string;
  readonly person: string;
  readonly step: number;
  readonly kind: string;
  readonly comment: boolean;
  /** True for a click on a message that all members of a channel share. */
  readonly isShared: boolean;
  /** `from` is the number of log entries that the person saw, and `to` is the time of the response. */
  readonly from: number;
  readonly to: number;
};

const BUTTONS = ['approve', 'reject', 'abstain'];
const NO_REFUSAL =
  /^(You (approved|rejected|requested changes|abstained|voted)|Your decision on .+ is undone|Baton is already saving|Baton hasn’t saved|Your earlier decision|Something went|Slack did)/;

export function refusedClicks({ day, cases }: Evidence): Attempt[] {
  return day.clicks.flatMap((sent: SentClick) => {
    const { click, operation, answeredAt: to } = sent;
    const { on, kind, action } = click;
    const told = operation.replies.find((text) => !NO_REFUSAL.test(text));
    if (told === undefined || kind !== 'genuine' || to === undefined || !BUTTONS.includes(action)) return [];
    const isLost = day.connectionChanges.some(({ team, type, at }) => team === on.team && type === 'lost' && at <= to);
    const isDeactivated = day.world.active.get(on.handle)?.between(sent.sentAt, to).includes(false);
    if (isLost || isDeactivated || mayHaveHitFault(operation)) return [];
    return cases.flatMap((each): Attempt[] => {
      const row = each.rows.find(({ key }) => key === on.token);
      if (row === undefined) return [];
      const { step } = row;
      const person = personOf(on.handle);
      const common = { each, operation, told, person, step, kind: action, comment: false, from: on.shown, to };
      if (row.kind !== 'channel-request') return [{ ...common, isShared: false }];
      const isKnown = isKnownIn(each, sent);
      return isKnown || !NOT_KNOWN.test(told) ? [{ ...common, isShared: true }] : [];
    });
  });
}

/**
 * Returns the stored clicks that a later invocation refused. The log doesn't say which click was refused, so this
 * assumes the one on the oldest version of a message.
 */
function refusedLater({ day, cases }: Evidence): Attempt[] {
  return cases.flatMap((each) =>
    each.entries.flatMap(({ event: { type, command, by, step, because }, at: to }): Attempt[] => {
      if (type !== 'command.refused' || command !== 'decide' || because === 'replaced') return [];
      const [person, handle] = [String(by), handleOf(String(by))];
      const own = day.clicks
        .filter(
          ({ click }) =>
            click.handle === handle && each.rows.some((row) => row.key === click.on.token && row.step === step),
        )
        .sort((one, other) => one.click.on.shown - other.click.on.shown);
      if (because === 'content-changed' && own.some((one) => wasEditedSinceRead(day, each, one, to))) return [];
      const [sent] = own;
      const period = { subject: each.plan.place.id, from: to - STORING_MS, to };
      if (sent === undefined || [handle, APP].some((who) => isOutOfReach(day, { ...period, handle: who }))) return [];
      const { operation, click } = sent;
      const about = { each, operation, told: String(because), person, step: Number(step), from: click.on.shown, to };
      return [
        {
          ...about,
          kind: kindOfChoice(click.action),
          comment: true,
          isShared: day.world.inChannel.has(click.on.channel),
        },
      ];
    }),
  );
}

/** A decision in the dialog counts only for the content that was read, even if the approval ignores the edit. */
function wasEditedSinceRead({ world }: Evidence['day'], { plan }: Case, { click }: SentClick, to: number): boolean {
  const isDecision = isInDialog(click) && !click.action.startsWith('read');
  const readAt = click.on.versions().at(-1)?.from ?? to;
  const texts = world.text.get(plan.place.id)?.between(readAt, to) ?? [];
  const watched = [texts.map((edit) => edit?.text), ...watchedFieldValues(world, plan, readAt, to)];
  return isDecision && watched.some((values) => new Set(values).size > 1);
}

const NOT_KNOWN = /^Baton (does not know which Atlassian account is yours|is still looking up your account)/;

/** The app knows a channel member's account once it has mentioned them or sent them a request. */
function isKnownIn({ rows }: Case, { click: { on }, sentAt }: SentClick): boolean {
  const mention = `<@${slackOf(on.handle, on.team)}>`;
  const wasMentioned = on.versions().some(({ from, text }) => from <= sentAt && text.includes(mention));
  const wasAsked = rows
    .filter(({ slack }) => slack?.team === on.team && Number(slack.posted?.ts) * 1_000 <= sentAt)
    .some(({ recipient }) => recipient === personOf(on.handle));
  return wasMentioned || wasAsked;
}

function refusedAnswers({ day, cases }: Evidence): Attempt[] {
  return day.asked.flatMap((asked): Attempt[] => {
    const { payload, answer, answeredAt: to, operation, handle, sentAt } = asked;
    const { approvalId, step, decision: kind } = payload;
    const each = cases.find(({ kept }) => kept.approval.id === approvalId);
    if (each === undefined || to === undefined || !isRefusedDecision(asked) || answer?.ok !== false) return [];
    if (typeof step !== 'number' || typeof kind !== 'string' || !BUTTONS.includes(kind)) return [];
    if (isOutOfReach(day, { handle, subject: each.kept.approval.subject.id, from: sentAt, to })) return [];
    // An entry is stored some time after its timestamp, so count only the entries that were certainly stored by then.
    const from = each.entries.filter(({ at }) => at < sentAt - STORING_MS).length;
    const comment = payload.comment !== undefined;
    return [
      { each, operation, told: answer.error, person: personOf(handle), step, kind, comment, isShared: false, from, to },
    ];
  });
}

const isRefusedDecision = ({ functionKey, answer, operation }: Asked) =>
  functionKey === 'approvals/decide' && answer?.ok === false && !isFault(answer) && !mayHaveHitFault(operation);

function isOutOfReach(
  { world }: Evidence['day'],
  at: { handle: string; subject: string; from: number; to: number },
): boolean {
  const goneAt = world.gone.get(at.subject) ?? Number.POSITIVE_INFINITY;
  return (
    goneAt <= at.to ||
    world.readers
      .get(at.subject)
      ?.between(at.from, at.to)
      .some((people) => !people.includes(at.handle)) === true
  );
}

/** The longest an invocation may take. */
const STORING_MS = 60_000;

/** Whether the request is about the person's edit, in a step that still asks its editors. */
function isEditorToAsk({ day }: Evidence, { each, step, person }: Attempt): boolean {
  const observed = observedOn(day).find(({ id }) => id === each.kept.approval.id);
  if (observed === undefined || !asksEditors(each.plan.steps[step])) return false;
  return editorsBehind(observed).includes(handleOf(person));
}

function mayDecideThroughout(attempt: Attempt, isEditor: boolean): boolean {
  const { each, from, to } = attempt;
  const last = each.entries.filter(({ at }) => at <= to).length;
  if (from === 0 || each.entries.slice(from, last).some((entry) => isAskedAgain(entry, attempt))) return false;
  return Array.from({ length: last - from + 1 }, (_, n) => from + n).every((count) =>
    mayDecide(historyOf(each, each.entries.slice(0, count)), attempt, isEditor),
  );
}

/** Whether the event causes a newer message to replace the one that was clicked. */
const isAskedAgain = ({ event }: StoredEntry, { person, step, isShared }: Attempt): boolean =>
  event.type === 'content.changed' ||
  event.type === 'fields.changed' ||
  event.type === 'steps.moved' ||
  (event.step === step &&
    (SUPERSEDING_EVENT_TYPES.includes(String(event.type)) ||
      (event.type === 'step.escalated' && (event.to === person || isShared))));

const SUPERSEDING_EVENT_TYPES = [
  'step.reopened',
  'step.asked-again',
  'step.resubmitted',
  'approver.added',
  'approver.reassigned',
  'step.staffed',
];

function mayDecide({ status, outdated, steps }: History, attempt: Attempt, isEditor: boolean): boolean {
  const { each, person, step: index, kind, comment, to } = attempt;
  const [step, planned] = [steps[index], each.plan.steps[index]];
  const approver = step?.approvers.get(person);
  if (step === undefined || planned === undefined || approver?.isAsked !== true) return false;
  const isOpen = status === 'pending' && !outdated && step.status === 'open';
  const isInTime = keepsWaiting(planned) || step.dueAt === undefined || to < step.dueAt;
  const isSilent = approver.decision === undefined && !hasDecided(step, person);
  const isOffered = offers(planned, kind) && (comment || !needsComment(planned, kind));
  // An editor may answer in their own seat even as the requester. An escalation gives them none.
  const isIneligible =
    isEditor && !approver.isEscalated
      ? step.excluded.includes(person)
      : requestersSince(each, 0).some((requester) => isExcluded(step, planned, { who: person, requester }));
  return isOpen && isInTime && isSilent && isOffered && !isIneligible;
}
