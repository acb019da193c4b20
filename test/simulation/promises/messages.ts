import { personOf } from '../cast';
import type { PlannedStep } from '../plan';
import type { StoredApproval, StoredRow } from '../records';
import { kindOfChoice, type SeenMessage, stepNameIn } from '../slack-message';
import { straysAmong } from '../strays';
import { askingOf, askingsOf, type Case, type Evidence, isReplaced, isSame, nameOf, rowAt } from './evidence';

/** A direct message shows the current state and the right buttons. */
export function messagePromises({ cases, records, messages, day }: Evidence): string[] {
  return messages.flatMap((seen) => {
    const known = rowAt({ records }, seen);
    const each = cases.find(({ kept }) => kept.approval.id === known?.approvalId);
    if (known === undefined || each === undefined || !['approval-request', 'reminder'].includes(known.kind)) return [];
    if (isCutOff(day, seen) || isReplaced(known, seen)) return [];
    const broken = promisesOf(seen, each, known);
    return broken.map((text) => `messages: ${nameOf(each)} ${seen.step} to ${seen.handle}: ${text}`);
  });
}

function promisesOf(seen: SeenMessage, each: Case, row: StoredRow): string[] {
  if (seen.buttons.includes('newer')) return replacedPromises(seen, each, row);
  return seen.isHidden
    ? hiddenPromises(seen, each)
    : stalePromises(seen, each, { ...row, round: row.asking ?? row.round });
}

/** Checks that a replaced message was replaced by a later reminder for the same request, and links to that reminder. */
function replacedPromises(seen: SeenMessage, { rows }: Case, row: StoredRow): string[] {
  const text = seen.versions().at(-1)?.text ?? '';
  const isLinked = rows
    .filter(
      ({ step, recipient, asking }) =>
        step === row.step && recipient === row.recipient && asking === (row.asking ?? row.round),
    )
    .flatMap(({ slack, lost }) => [...lost, ...(slack?.posted ? [slack.posted] : [])])
    .some(({ ts }) => ts !== seen.ts && text.includes(ts.replace('.', '')));
  return [...buttonPromises(seen, []), ...(isLinked ? [] : ['links to no reminder'])];
}

/** The app cannot update messages that it posted before it lost access to the workspace or the channel. */
export const isCutOff = (
  { connectionChanges, world }: Evidence['day'],
  { team, channel, postedAt }: Pick<SeenMessage, 'team' | 'channel' | 'postedAt'>,
): boolean =>
  connectionChanges.some((each) => each.type === 'lost' && each.team === team && postedAt <= each.at) ||
  world.shut.some((each) => each.channel === channel && postedAt <= each.at);

/** Returns the messages that Slack never confirmed posting. The app learns of them only when they are clicked. */
export const unconfirmedMessages = (evidence: Evidence) =>
  [...evidence.messages, ...evidence.channels.requests].filter((seen) => rowAt(evidence, seen) === undefined);

/** Whether Slack has left the app no way to update a message: it is cut off, or the app was never told its place. */
export const frozenIn =
  ({ day, records }: Evidence) =>
  (message: Pick<SeenMessage, 'team' | 'channel' | 'ts' | 'postedAt'>): boolean =>
    isCutOff(day, message) ||
    !records.rows.some(({ slack, list }) => [slack?.posted, list?.posted].some((each) => isSame(each, message)));

/** The app keeps only one copy of a message up to date. A click on another one redraws it once. */
export function isRedrawnCopy(seen: SeenMessage, evidence: Evidence, clickedAt: number): boolean {
  const copies = unconfirmedMessages(evidence).filter(({ token }) => token === seen.token);
  const known = [...evidence.messages, ...evidence.channels.requests].filter(
    (each) => rowAt(evidence, each)?.key === seen.token,
  );
  const hasStray = straysAmong(evidence.day.stage.sandbox, [...copies, ...known]) > 0;
  return hasStray && seen.versions().some(({ from }) => from > clickedAt);
}

const HEADLINES: Readonly<Record<string, string>> = {
  approved: 'Approved',
  rejected: 'Rejected',
  expired: 'Expired undecided',
  cancelled: 'Cancelled',
  archived: 'Archived',
  deleted: 'Deleted',
};

export const VOID_HEADLINE = /^Approval (outdated|no longer valid|overruled)$/;

/** Whether the headline fits how the approval ended. `headings.ts` judges which one an approved approval must have. */
export const fitsEnd = (headline: string, end: string): boolean =>
  headline === HEADLINES[end] || (end === 'approved' && VOID_HEADLINE.test(headline));

type Known = { readonly kind: string; readonly key: string; readonly step: number; readonly round: number };

function stalePromises(seen: SeenMessage, each: Case, known: Known): string[] {
  const isSuperseded = askingsOf(each).has(askingOf(known.step, personOf(seen.handle), known.round + 1));
  // An approver who is also a delegate is asked in the later of their two rounds.
  const hasLaterRequest = each.rows.some(
    ({ kind, step, recipient, round }) =>
      kind === 'approval-request' && step === known.step && recipient === personOf(seen.handle) && round > known.round,
  );
  const pointsToNewer = (isSuperseded || hasLaterRequest) && seen.headline === SUPERSEDED;
  const isOther = seen.choices.some(({ value }) => value !== known.key);
  const isElsewhere = seen.step !== stepNameIn(each.plan, known.step);
  return [
    ...(isOther ? ['its buttons carry the token of another'] : []),
    ...(isElsewhere ? [`is about step ${seen.step}`] : []),
    ...buttonPromises(seen, pointsToNewer ? [] : kindsFor(seen, each, known)),
    // A superseded message only points to the newer one, so skip the headline checks.
    ...(pointsToNewer ? [] : headlinePromises(seen, each, known)),
  ];
}

/** A message offers no decision on a subject that its reader may not see. */
function hiddenPromises(seen: SeenMessage, { kept: { approval } }: Case): string[] {
  const end = approval.shelved?.as ?? approval.status;
  return [
    ...buttonPromises(seen, []),
    ...(end === 'pending' || fitsEnd(seen.headline, end) ? [] : [`says "${seen.headline}" and is ${approval.status}`]),
  ];
}

const offeredBy = ({ choices }: SeenMessage) => choices.filter(({ id }) => id !== 'withdraw').map(({ id }) => id);

export function buttonPromises(seen: SeenMessage, kinds: readonly string[] | undefined): string[] {
  const offered = offeredBy(seen);
  if (kinds === undefined) return [];
  if (kinds.length === 0) return offered.length > 0 ? ['still has buttons'] : [];
  if (offered.length === 0) return ['has no buttons'];
  const same = offered.map(kindOfChoice).toSorted().join() === kinds.toSorted().join();
  return same ? [] : [`offers ${offered.join(', ')}`];
}

export function headlinePromises(
  seen: SeenMessage,
  { kept: { approval }, plan }: Case,
  known: Pick<Known, 'kind' | 'step' | 'round'>,
): string[] {
  const end = approval.shelved?.as ?? approval.status;
  const asks = askingHeadlines(plan.steps[known.step]?.vote === undefined ? 'Approval' : 'Vote', known);
  const isLive = offeredBy(seen).length > 0;
  const isAsking = isLive ? asks.includes(seen.headline) : !ASKING.test(seen.headline);
  const isVote = approval.steps.every(
    ({ status }, index) => status !== 'approved' || plan.steps[index]?.vote !== undefined,
  );
  const said = isVote && seen.headline === 'Vote closed' ? 'Approved' : seen.headline;
  const isTrue = end === 'pending' ? isAsking : fitsEnd(said, end);
  const leftOver = approval.shelved === undefined ? [] : seen.buttons.filter((id) => id !== 'open');
  return [
    ...(isTrue ? [] : [`says "${seen.headline}" and is ${approval.shelved?.as ?? approval.status}`]),
    ...leftOver.map((id) => `is ${approval.shelved?.as} and offers ${id}`),
  ];
}

const ASKING = /^(Approval|Vote) (requested|still needed)/;
const SUPERSEDED = 'Replaced';

/** The headline of a later round says "again", unless it announces a delegation, a reassignment or an escalation. */
function askingHeadlines(what: string, { kind, round }: Pick<Known, 'kind' | 'round'>): readonly string[] {
  if (kind === 'reminder') return [`${what} still needed`];
  if (round === 0) return [`${what} requested`];
  return [`${what} requested again`, ...(kind === 'channel-request' ? [] : [`${what} requested`])];
}

/** Returns the decisions that the message must offer, or undefined if they depend on a delegation. */
function kindsFor(
  { handle }: SeenMessage,
  { kept: { approval }, plan }: Case,
  known: Known,
): readonly string[] | undefined {
  const [step, planned] = [approval.steps[known.step], plan.steps[known.step]];
  const person = personOf(handle);
  if (!isAsking(approval) || step?.status !== 'open' || planned === undefined) return [];
  const hasDecided = step.approvers.some(
    ({ id, decision, left }) => !left && decision && (decision.by ?? id) === person,
  );
  if (hasDecided || step.excluded.some(({ id }) => id === person)) return [];

  const approver = step.approvers.find(({ id }) => id === person);
  // A delegate's message is sent on behalf of the approver who delegated.
  if (approver === undefined || approver.left || known.round > approver.round) return undefined;
  return approver.decision !== undefined || known.round < approver.round ? [] : kindsOf(planned);
}

export const isAsking = ({ status, outdatedAt }: StoredApproval['approval']): boolean =>
  status === 'pending' && outdatedAt === undefined;

export const kindsOf = ({ vote, allow }: PlannedStep): readonly string[] => [
  ...(vote === undefined ? ['approve', 'reject'] : ['vote']),
  ...(allow.requestChanges ? ['request-changes'] : []),
  ...(allow.abstain ? ['abstain'] : []),
];
