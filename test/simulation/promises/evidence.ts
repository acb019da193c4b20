import { personOf } from '../cast';
import type { Day } from '../day-log';
import { type History, historyOf, type Start } from '../history';
import type { Plan } from '../plan';
import { type Records, recordsIn, type StoredApproval, type StoredEntry, type StoredRow } from '../records';
import { gatherWork, type WorkEvidence } from '../routing/evidence';
import { listsIn, type SeenList } from '../seen-lists';
import { inChannels, messagesIn, type SeenMessage, type SeenReply, stepNameIn } from '../slack-message';

/** A stored approval with its audit log and the state that is rebuilt from that log. */
export type Case = {
  readonly plan: Plan;
  readonly named: Start['named'];
  readonly kept: StoredApproval;
  readonly entries: readonly StoredEntry[];
  /** Excludes the emails that are sent in addition to Slack messages. */
  readonly rows: readonly StoredRow[];
  readonly history: History;
};

export type Evidence = {
  readonly day: Day;
  readonly records: Records;
  readonly cases: readonly Case[];
  readonly messages: readonly SeenMessage[];
  /** The messages that are lists, with their lines. */
  readonly lists: readonly SeenList[];
  readonly channels: { readonly requests: readonly SeenMessage[]; readonly replies: readonly SeenReply[] };
  readonly work: WorkEvidence;
};

export function gather(day: Day): Evidence {
  const { sandbox, plans } = day.stage;
  const records = recordsIn(sandbox);
  const cases = records.approvals.map((kept) => {
    const { id, definition } = kept.approval;
    const plan = plans.find(({ name }) => name === definition.name);
    if (plan === undefined) throw new Error(`an approval of ${definition.name}, which is not planned`);
    const entries = records.audit.filter(({ record }) => record === id).sort((a, b) => a.sequence - b.sequence);
    const rows = records.rows.filter(({ approvalId, isCopy }) => approvalId === id && !isCopy);
    const start = { plan, named: namedAtStart(day, id) };
    return { ...start, kept, entries, rows, history: historyOf(start, entries) };
  });
  const messages = messagesIn(sandbox).map((seen) => (seen.isHidden ? named(seen, { cases, records }) : seen));
  const lists = listsIn(day.stage);
  return { day, records, cases, messages, lists, channels: inChannels(sandbox), work: gatherWork(day, records) };
}

/** The log doesn't list the approvers that a definition names. After a replacement, the first poll tells them. */
function namedAtStart({ polls, oversight }: Day, id: string): Start['named'] {
  const [first] = polls.get(id) ?? [];
  if (first === undefined || !oversight.replacements.some(({ requestedAt }) => requestedAt <= first.at))
    return undefined;
  return first.steps.map(({ approvers }) => approvers.map((each) => personOf(each.id)));
}

/**
 * Fills in the plan and step from the message's row, because a message that hides its subject doesn't name its
 * approval.
 */
function named(seen: SeenMessage, { cases, records }: Pick<Evidence, 'cases' | 'records'>): SeenMessage {
  const row = rowAt({ records }, seen) ?? records.rows.find(({ key }) => key === seen.token);
  const plan = cases.find(({ kept }) => kept.approval.id === row?.approvalId)?.plan;
  return row === undefined || plan === undefined
    ? seen
    : { ...seen, plan: plan.name, step: stepNameIn(plan, row.step) };
}

type MessageRef = { readonly channel: string; readonly ts: string };

export const rowAt = ({ records }: { readonly records: Pick<Records, 'rows'> }, at: MessageRef) =>
  records.rows.find((row) =>
    [row.slack?.posted, row.stranded?.slack.posted, ...row.lost].some((each) => isSame(each, at)),
  );

/** Whether the message was replaced by a new one because Slack did not let the app update it. */
export const isReplaced = ({ lost }: StoredRow, at: MessageRef) => lost.some((each) => isSame(each, at));

/** Returns the number of messages that the row has recorded. */
export const postsOf = ({ slack, lost, list, stranded }: StoredRow) =>
  lost.length + ((slack?.posted ?? list?.posted ?? stranded?.slack.posted) === undefined ? 0 : 1);

/** Whether the row says that its recipient got an email, either as a fallback from Slack or by choice. */
export const isMailed = ({ recipient, status, slack, list }: StoredRow): boolean =>
  recipient !== undefined &&
  (status === 'fallen-back' || (['sent', 'updated'].includes(status) && (slack?.posted ?? list?.posted) === undefined));

/** Whether "Send to Slack" followed the row's email. The row keeps the email's time. */
export const isResentToSlack = ({ sent, replayed }: StoredRow): boolean =>
  sent !== undefined && replayed !== undefined && sent.at < replayed.at;

export const isSame = (one: MessageRef | undefined, { channel, ts }: MessageRef) =>
  one?.channel === channel && one.ts === ts;

export const askingOf = (step: number, person: string, round: number) => `${step} ${person} ${round}`;

/** Lists each request made to an approver. The log says who was asked, and the record says how often. */
export const askingsOf = ({ kept, history }: Case): ReadonlySet<string> =>
  new Set(
    kept.approval.steps.flatMap(({ approvers, openedAt }, index) =>
      approvers.flatMap(({ id, round }) => {
        const times = openedAt === undefined ? round : round + 1;
        const isAsked = history.steps[index]?.approvers.has(id) === true;
        return isAsked ? Array.from({ length: times }, (_, each) => askingOf(index, id, each)) : [];
      }),
    ),
  );

/** Returns a label for the approval. It includes the start time, to distinguish approvals of the same plan. */
export const nameOf = ({ plan, kept }: Case) =>
  `${plan.name} of ${new Date(kept.approval.startedAt).toISOString().slice(8, 19).replace('T', ' ')}`;

export const isGone = ({ kept }: Case) => kept.approval.cancelled === 'subject-deleted';

/** A line of the tally: a situation, its minimum per hundred days, and how to count it in one day. */
export type Kind = readonly [name: string, least: number, count: (evidence: Evidence) => number];

/** The approval's requesters from this entry of its log on. There are several if an admin has replaced one. */
export const requestersSince = ({ entries, kept }: Case, since: number): readonly string[] => [
  ...entries.flatMap(({ event, sequence }) => (event.asRequester && sequence >= since ? [String(event.from)] : [])),
  kept.approval.requester,
];
