import { accountOf, handleOf, OUTSIDERS } from '../cast';
import { isDue, type StoredApprover, type StoredRow, type StoredStep, waitsForReader } from '../records';
import { isEmailAbout } from '../requests';
import { LIST_TITLE } from '../seen-lists';
import { straysAmong } from '../strays';
import { closingPromises } from './closing';
import { askingOf, askingsOf, type Case, type Evidence, isMailed, isResentToSlack, nameOf, postsOf } from './evidence';
import { isAsking } from './messages';

const AT_REST = ['sent', 'updated', 'fallen-back', 'suppressed', 'dead'];

/** Each person gets each request and notice once, and its row records how it was delivered. */
export function noticePromises(evidence: Evidence, shown: ReadonlySet<string>): string[] {
  const { records, cases } = evidence;
  const notWaiting = records.rows.filter((row) => !waitsForReader(row));
  const restless = notWaiting.filter(({ status, claim }) => !AT_REST.includes(status) || claim !== undefined);
  const listed = notWaiting.filter(isDue);
  // A message that is in Slack has arrived, even if its update has failed.
  const undelivered = records.rows.filter(
    ({ status, slack, list }) => status === 'dead' && !(slack?.posted ?? list?.posted),
  );
  const hidden = undelivered.filter(({ key }) => !shown.has(key));
  const mute = records.rows.filter(
    ({ status, progress: { reason } }) => ['fallen-back', 'suppressed', 'dead'].includes(status) && !reason,
  );
  const tell = (row: StoredRow) => rowText(row, cases);
  return [
    ...restless.map((row) => `notices: ${tell(row)} is still ${row.status}${row.claim ? ', claimed' : ''}`),
    ...listed.map((row) => `notices: ${tell(row)} is still due`),
    ...hidden.map((row) => `notices: ${tell(row)} is dead, and the administrator does not see it`),
    ...mute.map((row) => `notices: ${tell(row)} is ${row.status} for no reason`),
    ...cases.flatMap((each) =>
      [...askingPromises(each, evidence), ...closingPromises(each)].map((text) => `notices: ${nameOf(each)}: ${text}`),
    ),
    ...recipientPromises(evidence),
    ...postPromises(evidence),
  ];
}

function rowText({ kind, topic, approvalId, step, round, recipient = '' }: StoredRow, cases: readonly Case[]): string {
  const plan = cases.find(({ kept }) => kept.approval.id === approvalId)?.plan.name ?? approvalId;
  return `${kind} ${topic ?? ''} of ${plan} step ${step} round ${round} to ${handleOf(recipient)}`;
}

/** Each request to each approver has one row. Any other request row belongs to a delegate. */
function askingPromises(each: Case, { day }: Evidence): string[] {
  const { rows, kept } = each;
  const askings = askingsOf(each);
  const requests = rows.filter(({ kind }) => kind === 'approval-request');
  const told = new Map<string, number>();
  for (const { step, recipient = '', round } of requests) {
    const asking = askingOf(step, recipient, round);
    told.set(asking, (told.get(asking) ?? 0) + 1);
  }
  const lost = [...askings].filter((asking) => !told.has(asking));
  const doubled = [...told].filter(([, count]) => count > 1);
  const mayDelegate = new Set([
    ...day.asked
      .filter(({ functionKey }) => functionKey === 'delegations/save')
      .flatMap(({ payload }) => (Array.isArray(payload.to) ? payload.to.map(String) : [])),
    ...day.routing.absences.flatMap(({ delegate }) => (delegate === undefined ? [] : accountOf(delegate))),
  ]);
  // A person who has left keeps their last round when the step goes back to waiting.
  function wasAsked(step: number, id: string): boolean {
    const events = each.entries.map(({ event }) => event).filter((event) => event.step === step);
    // The log names a listed approver only when they give up their seat.
    const hadOpened = (index: number) => events.slice(0, index).some(({ type }) => type === 'step.opened');
    return events.some(({ asked, who, to, from }, n) => [asked, who, to, hadOpened(n) && from].flat().includes(id));
  }
  const former = kept.approval.steps.flatMap(({ approvers }, step) =>
    approvers.flatMap(({ id, round, left }) =>
      left !== undefined && wasAsked(step, id) ? [askingOf(step, id, round)] : [],
    ),
  );
  const reached = requests.filter(({ status }) => status !== 'suppressed');
  const strangers = reached
    .map(({ step, recipient = '', round }) => askingOf(step, recipient, round))
    .filter((asking) => !former.includes(asking))
    .filter((asking) => {
      const [, person = ''] = asking.split(' ');
      return !askings.has(asking) && !mayDelegate.has(person) && !mayDelegate.has(person.replace('mailto:', ''));
    });
  const said = (asking: string) => asking.replace(/ (\S+) /, (_, person: string) => ` ${handleOf(person)} `);
  return [
    ...lost.map((asking) => `no row for ${said(asking)}`),
    ...doubled.map(([asking, count]) => `${count} rows for ${said(asking)}`),
    ...strangers.map((asking) => `a request for ${said(asking)}, who is not asked`),
    ...(kept.approval.status === 'pending'
      ? livePromises(requests, kept.approval)
      : requests.filter(({ asks }) => asks).map(() => 'the inbox holds what is over')),
  ];
}

/** Checks that an approver's inbox lists exactly the steps in which they can decide. */
function livePromises(requests: readonly StoredRow[], approval: Case['kept']['approval']): string[] {
  return approval.steps.flatMap((step, index) =>
    step.approvers.flatMap((approver) => {
      // An approver who is also a delegate in the step gets one message, for the later round.
      const theirs = requests.filter((each) => each.step === index && each.recipient === approver.id);
      const row = theirs
        .filter(({ round }) => round >= approver.round)
        .sort((one, other) => other.round - one.round)[0];
      const canAnswer = isAsking(approval) && mayAnswer(step, approver);
      return row === undefined || canAnswer === undefined ? [] : reachPromises(row, canAnswer);
    }),
  );
}

/** An approver who can decide was notified by a message or an email, or in a channel. */
function reachPromises({ step, recipient = '', status, progress, asks }: StoredRow, canAnswer: boolean): string[] {
  const who = handleOf(recipient);
  const isTold = status !== 'suppressed' || progress.reason === 'told-in-channel';
  return [
    ...(canAnswer && !isTold ? [`${who} was not notified of step ${step}: ${progress.reason}`] : []),
    ...(asks === canAnswer ? [] : [`the inbox of ${who} ${asks ? 'holds' : 'lacks'} step ${step}`]),
  ];
}

/** Whether the approver may decide, or undefined if that depends on a delegation. */
function mayAnswer(
  { status, approvers }: StoredStep,
  { id, left, decision, ineligible }: StoredApprover,
): boolean | undefined {
  if (status !== 'open') return false;
  if (left || approvers.some((each) => each.decision?.by === id)) return undefined;
  return decision === undefined && ineligible === undefined;
}

/**
 * Checks that each person received as many messages and emails as the rows record. Unconfirmed ones may or may not have
 * arrived.
 */
function recipientPromises({ cases, records, messages, day }: Evidence): string[] {
  const mails = day.stage.sandbox.mail.accepted().filter(({ subject }) => !LIST_TITLE.test(subject));
  const rows = cases.flatMap(({ kept, plan }) =>
    records.rows.filter(({ approvalId }) => approvalId === kept.key).map((row) => ({ ...row, plan: plan.name })),
  );
  const people = new Set(
    rows.flatMap(({ recipient, plan }) => (recipient === undefined ? [] : [`${plan}\n${recipient}`])),
  );
  return [...people].flatMap((each) => {
    const [plan = '', recipient = ''] = each.split('\n');
    const handle = handleOf(recipient);
    const own = rows.filter((row) => row.plan === plan && row.recipient === recipient);
    // `many-at-once.ts` counts the rows that went in a list.
    const posted = own.reduce((sum, row) => sum + (row.list?.posted ? 0 : postsOf(row)), 0);
    const mailed = own.filter((row) => isMailed(row) && !isUnsure(row) && row.list === undefined).length;
    const unsure = own.filter(isUnsure).length;
    const maybeMailed = own.filter((row) => mayBeMailed(row) || (isMailed(row) && row.list?.posted)).length;
    const seen = messages.filter((message) => message.plan === plan && message.handle === handle);
    const strays = straysAmong(day.stage.sandbox, seen);
    const sent = mails.filter(
      ({ to, text }) =>
        (to.accountId === recipient || to.address === `${handle}@lighthouse.example` || to.address === handle) &&
        isEmailAbout(plan, text, day.stage.plans),
    ).length;
    return [
      ...countPromise(seen.length, { sure: posted, unsure: unsure + strays, what: `messages on ${plan} to ${handle}` }),
      // Jira sends nothing if the reader lost access after the app checked.
      ...countPromise(sent, {
        sure: sawAll(day, plan, handle) ? mailed : 0,
        unsure: sawAll(day, plan, handle) ? maybeMailed : mailed + maybeMailed,
        what: `mails on ${plan} to ${handle}`,
      }),
    ];
  });
}

export const isUnsure = ({ status, progress, unanswered }: StoredRow): boolean =>
  (unanswered && (status === 'dead' || status === 'suppressed')) ||
  /answer-not-seen|while-sending/.test(JSON.stringify(progress));

/** Whether an email may have arrived. An unconfirmed email may have arrived even if a Slack message followed it. */
export const mayBeMailed = (row: StoredRow): boolean =>
  isUnsure(row) ||
  (row.unanswered && row.mailRefused !== undefined) ||
  (wasFoundAfterEmail(row) && !isMailed(row)) ||
  (isResentToSlack(row) && !isMailed(row));

/**
 * Whether the app sent an email after an unconfirmed message, and later found the message through a click. If an update
 * of that message fails, the row's status no longer tells of the email, not even after a replay.
 */
function wasFoundAfterEmail({ status, sent, slack, lost }: StoredRow): boolean {
  if (!['dead', 'updated'].includes(status)) return false;
  // Neither the post nor the email after it was confirmed.
  if (sent === undefined) return slack?.posted !== undefined;
  if (JSON.stringify(sent.text).includes('Baton sent this email because')) return true;
  // A long email's transcript is cut before its footer.
  return status === 'dead' && sent.at / 1_000 > Number((slack?.posted ?? lost.at(-1))?.ts) + 1;
}

function sawAll({ world, begunAt, stage }: Evidence['day'], plan: string, handle: string): boolean {
  const id = stage.plans.find(({ name }) => name === plan)?.place.id ?? '';
  const readers = world.readers.get(id)?.between(begunAt, Number.POSITIVE_INFINITY) ?? [];
  return OUTSIDERS.includes(handle) || readers.every((people) => people.includes(handle));
}

export const countPromise = (count: number, { sure, unsure, what }: { sure: number; unsure: number; what: string }) =>
  count < sure || count > sure + unsure
    ? [`notices: ${count} ${what}, and ${sure} to ${sure + unsure} rows say so`]
    : [];

const TELLS = ['approval-request', 'channel-request', 'channel-outcome', 'reminder', 'notice'];

/** A row is posted at most once, and a row that was sent to a channel records its message. */
function postPromises({ cases, records, messages, channels, day }: Evidence): string[] {
  const standing = [...messages, ...channels.requests];
  return records.rows.flatMap((row) => {
    const { key, kind, status, slack, recipient } = row;
    const posts = standing.filter(({ token }) => token === key);
    const copies = posts.length - straysAmong(day.stage.sandbox, posts);
    const isTold = TELLS.includes(kind) && ['sent', 'updated'].includes(status);
    const isPlaceless = isTold && slack?.posted === undefined && recipient === undefined;
    return [
      ...(copies > Math.max(1, postsOf(row))
        ? [`notices: ${rowText(row, cases)} stands in Slack ${copies} times`]
        : []),
      ...(isPlaceless ? [`notices: ${rowText(row, cases)} is ${status}, and its message is unknown`] : []),
    ];
  });
}
