import { expect } from 'vitest';
import type { ApprovalCommand } from '../../../../src/approvals/core/command';
import { decide } from '../../../../src/approvals/core/decide';
import type { ApprovalEvent } from '../../../../src/approvals/core/event';
import type { Approval } from '../../../../src/approvals/core/model';
import { readersOf } from '../../../../src/approvals/core/steps/steps';
import { isAwaited } from '../../../../src/approvals/notify/planning/obsolete';
import type { StoredApproval } from '../../../../src/approvals/store/store';
import { auditKey } from '../../../../src/base/runtime/audit';
import type { Instant } from '../../../../src/base/shared/brand';
import { CLOSING_EMAIL, type Notification } from '../../../../src/messaging/core/model';
import { workItem } from '../../../support/builders';
import type { Outcome, Scenario } from './scenario';

/** Problems with the transitions between versions of the record. */
export function recordProblems({ asks }: Scenario, { history }: Outcome): readonly string[] {
  const commandOf = (id: string) => asks[Number(id.replace('command-', ''))]?.what;
  return history.slice(1).flatMap((after, n): readonly string[] => {
    const before = history[n];
    if (before === undefined || after.version !== before.version + 1)
      return [`version ${after.version} follows no other`];
    if (isFinal(before) && !isSame(outcomeIn(before), outcomeIn(after)))
      return [`version ${after.version} changed a final outcome`];
    const id = after.commands.find((each) => !before.commands.includes(each));
    const what = id === undefined ? undefined : commandOf(id);
    return what === undefined || what.type === 'decide'
      ? clickProblems(before, after)
      : transitionProblems(what, before, after);
  });
}

const isFinal = ({ state }: StoredApproval) => state.status !== 'pending' && state.settled;
const outcomeIn = ({ state }: StoredApproval) => [state.status, state.steps];

/** Checks that a write applies or refuses exactly the clicks that it removes from `submitted`. */
function clickProblems(before: StoredApproval, after: StoredApproval): readonly string[] {
  const gone = (before.submitted ?? []).filter(({ id }) => !after.submitted?.some((each) => each.id === id));
  const answers = after.outbox
    .filter(({ sequence }) => sequence > before.sequence)
    .filter(({ event }) => event.type === 'decision.made' || event.type === 'command.refused');
  const [clicked, answered] = [gone, answers].map((all) => all.map(({ correlation }) => correlation));
  return isSame(clicked, answered) ? [] : [`version ${after.version} answered ${answered} instead of ${clicked}`];
}

/** Checks that applying the command again leads to the stored state. */
function transitionProblems(what: ApprovalCommand, before: StoredApproval, after: StoredApproval): readonly string[] {
  const added = after.outbox.filter(({ sequence }) => sequence > before.sequence);
  const at = added[0]?.at ?? timeWithoutEvent(what, after.state);
  if (at === undefined) return [];
  const result = decide(before.state, what, { at, sequence: before.sequence + 1 });
  if (!result.ok) return [`${what.type} is on the record although it is refused: ${result.error}`];
  const events = added.map(({ event }) => event);
  const same = isSame(result.value.next, after.state) && isSame(result.value.events, events);
  return same ? [] : [`${what.type} made version ${after.version} into something else`];
}

/** The time of a change that emitted no event. */
function timeWithoutEvent(what: ApprovalCommand, { steps, changed }: Approval): Instant | undefined {
  if (what.type === 'observe') return changed?.at;
  const step = what.type === 'staff' ? steps[what.step] : undefined;
  return step !== undefined && 'staffedAt' in step ? step.staffedAt : undefined;
}

const isSame = (one: unknown, other: unknown) => canonical(one) === canonical(other);
const canonical = (value: unknown) => JSON.stringify(value, (_key, each: unknown) => sorted(each));
const sorted = (value: unknown) =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
    : value;

/** The expected audit log: one entry for each event of the record. */
export function auditOf({ history, stored }: Outcome): Readonly<Record<string, unknown>> {
  const context = { definition: 'def-1', definitionVersion: 3, subject: workItem().id };
  const everInOutbox = new Map(history.flatMap((each) => each.outbox.map((one) => [one.sequence, one] as const)));
  return Object.fromEntries(
    [...everInOutbox.values()].map(({ sequence, at, correlation, event, context: entryContext }) => [
      auditKey(stored.id, sequence),
      {
        record: stored.id,
        sequence,
        at,
        actor: actorOf(event),
        day: new Date(at).toISOString().slice(0, 10),
        list: 'none',
        correlation,
        person: expect.any(String),
        data: { v: 1, correlation, event: { ...event, ...context, submission: undefined }, context: entryContext },
      },
    ]),
  );
}

/** Whether the fallback email is missing. A message with a lost response needs none once a click has located it. */
const isUnmailed = ({ progress, topic }: Notification, { mails, found }: { mails: number; found: number }): boolean =>
  (progress.status === 'sent' && topic === CLOSING_EMAIL && mails !== 1) ||
  (progress.status === 'fallen-back' && mails !== 1 && !(progress.reason === 'answer-not-seen' && found === 1));

/** A message that could not be updated is replaced by another. A closing email is never posted. */
const postsOf = ({ topic, lost = [] }: Notification): number => (topic === CLOSING_EMAIL ? 0 : 1 + lost.length);

/** Problems with the messages to one reader. */
export function messageProblems(row: Notification, { outside, approval }: Outcome): readonly string[] {
  const messages = outside.messages.filter((each) => each.row === row.key);
  const mails = outside.mails.filter((each) => each === row.key).length;
  const doubtful = outside.unseen.has(row.key) || 'reason' in row.progress;
  const known = messages.filter(({ at }) => at.posted?.ts === row.slack?.posted?.ts);
  const { progress } = row;
  const updatable = row.kind === 'request' && progress.status !== 'dead';
  const expected = postsOf(row);
  const problems: [boolean, string][] = [
    [progress.status === 'pending' || row.claim !== undefined, 'is not at rest'],
    [messages.length > expected, 'was posted twice'],
    [mails > 1, 'was mailed twice'],
    [messages.length > 0 && mails > 0 && !doubtful, 'was posted and mailed without a reason'],
    [progress.status === 'suppressed' && (mails > 0 || known.length > 0), 'was told although it was suppressed'],
    [['sent', 'updated'].includes(progress.status) && messages.length !== expected, 'was never posted'],
    [isUnmailed(row, { mails, found: known.length }), 'was never mailed'],
    [progress.status === 'dead' && !doubtful, 'died without a reason'],
    [updatable && known.some(({ shown }) => shown < row.wanted), 'shows an old state'],
    [updatable && known.some(({ asks }) => asks !== mayAnswer(row, approval)), 'has buttons that lie'],
    [row.kind === 'request' && row.asks !== mayAnswer(row, approval), 'is in the wrong list of the inbox'],
  ];
  return problems.flatMap(([wrong, what]) =>
    wrong ? [`${row.kind} #${row.round} to ${row.recipient} in step ${row.step} ${what}`] : [],
  );
}

/** The approval no longer lists approvers that a manual lookup dropped, so their row's own value is used. */
function mayAnswer(row: Notification, approval: Approval): boolean {
  const step = approval.steps[row.step];
  const isReader = step !== undefined && row.recipient !== undefined && readersOf(step).has(row.recipient);
  return isReader ? isAwaited(approval, row) : row.asks;
}

function actorOf(event: ApprovalEvent): string {
  if ('by' in event) return typeof event.by === 'string' ? event.by : actorName(event.by);
  return 'system';
}

const actorName = (by: Extract<ApprovalEvent, { type: 'approval.closed' }>['by']) =>
  by.type === 'account' ? by.accountId : 'system';
