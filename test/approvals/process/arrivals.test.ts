import { expect, it } from 'vitest';
import { noteOpenedLink } from '../../../src/approvals/core/deadlines/opened-links';
import type { Approval, ClosedStep } from '../../../src/approvals/core/model';
import { arrivalsIn, loadSentMessages, loadUnreached } from '../../../src/approvals/process/arrivals';
import { toSlackTeamId, toSlackUserId } from '../../../src/base/shared/brand';
import type { Notification } from '../../../src/messaging/core/model';
import { notificationKey } from '../../../src/messaging/delivery/store';
import type { SlackPair } from '../../../src/site/people/core/model';
import {
  ADA,
  BEN,
  CLEO,
  decision,
  EVE,
  fingerprint,
  HOUR_MS,
  notification,
  RITA,
  userStep,
} from '../../support/builders';
import { asker, delegate, reminder, resubmission, staffing, stepClock } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { approver, type Dated, played } from '../../support/running-approvals';

type Row = Partial<Notification>;
const clock = stepClock({ onExpiry: 'approve' });
const asked = staffing([[ADA, delegate(CLEO)], BEN], { clock });
const LATER = START + HOUR_MS;
const sent = { text: [], at: START, attempts: 1 };
const slack = { team: toSlackTeamId('T1'), user: toSlackUserId('U1'), posted: { channel: 'D1', ts: '1' } };
const SENT: Row = { progress: { status: 'sent' }, sent };
const IN_CHANNEL: Row = { progress: { status: 'suppressed', reason: 'told-in-channel' } };
const POST: Row = {
  ...SENT,
  kind: 'channel-request',
  recipient: undefined,
  audience: { members: [ADA], others: [] },
  sent: { ...sent, mentioned: [ADA] },
};

async function arrivalsOf(approval: Approval, given: readonly Row[], isDeactivated = false) {
  const rows = given.map((each) => notification(each));
  const loadAll = async (keys: readonly string[]) =>
    rows.filter((row) => keys.includes(notificationKey(approval.id, row)));
  const findDeactivated = async (users: readonly SlackPair[]) => (isDeactivated ? users : []);
  const messages = await loadSentMessages(
    { notifications: { loadAll }, people: { findDeactivated, findDisconnected: async () => [] } },
    approval,
    0,
  );
  return Object.fromEntries(arrivalsIn(approval, 0, messages));
}

const reached = (rows: readonly Row[], commands: readonly Dated[] = []) =>
  arrivalsOf(played([userStep([ADA, BEN])], asked, reminder(asker(RITA)), ...commands).next, rows);

it.each<[string, readonly Row[]]>([
  ['a direct message', [SENT]],
  ['a message whose older record has no send time', [{ ...SENT, sent: undefined }]],
  ['an email instead of Slack', [{ sent, progress: { status: 'fallen-back', reason: 'no-slack-user' } }]],
  ['a message whose update failed', [{ sent, slack, progress: { status: 'dead', reason: 'not-connected' } }]],
  ['a reminder', [{ ...SENT, kind: 'reminder', round: 1, asking: 0 }]],
  ['a mention in a channel', [IN_CHANNEL, POST]],
  ['a mention in an older post', [IN_CHANNEL, { ...POST, sent: { ...sent, text: [{ person: ADA }] } }]],
])('treats an approver as reached by %s', async (_name, rows) => {
  expect(await reached(rows)).toEqual({ [ADA]: START });
});

it.each<[string, readonly Row[]]>([
  ['a message that has not been sent yet', [{}]],
  ['an unconfirmed message', [{ progress: { status: 'dead', reason: 'answer-not-seen' } }]],
  ['a message that hides its subject', [{ ...SENT, hidden: true }]],
  ['a message to the wrong user', [{ ...SENT, slack, misdelivered: true }]],
  ['a mention of the wrong user', [{ directly: 'linked-since' }, POST]],
  ['a post without a mention', [IN_CHANNEL, { ...POST, sent: { ...sent, mentioned: [] } }]],
  ['a post in a channel that they are not in', [{}, { ...POST, audience: { members: [], others: [ADA] } }]],
  ['a post from before the request', [{ createdAt: START + HOUR_MS }, POST]],
  [
    'a post that was withheld in shadow mode',
    [{}, { ...POST, progress: { status: 'fallen-back', reason: 'channel-in-shadow' } }],
  ],
])('does not treat an approver as reached by %s', async (_name, rows) => {
  expect(await reached(rows)).toEqual({});
});

it.each<[string, readonly Row[], object]>([
  ['a direct message', [{ ...SENT, slack }], {}],
  ['a line of a list', [{ ...SENT, kind: 'reminder', round: 1, asking: 0, slack, list: { size: 4 } }], {}],
  ['a mention in a channel', [{ ...IN_CHANNEL, slack }, POST], {}],
  [
    'an email in place of a post',
    [{ sent, slack, progress: { status: 'fallen-back', reason: 'x' } }],
    { [ADA]: START },
  ],
])('for a person who is deactivated in Slack, counts only email: %s', async (_name, rows, arrivals) => {
  expect(await arrivalsOf(played([userStep([ADA, BEN])], asked, reminder(asker(RITA))).next, rows, true)).toEqual(
    arrivals,
  );
});

it('counts the email to an external delegate from its sending, but only once they have opened its link', async () => {
  const deadline = { dueInMinutes: 240, remindBeforeMinutes: [], escalate: [], onExpiry: 'approve' } as const;
  const { next: named } = played([{ ...userStep([ADA]), deadline }], staffing([ADA], { clock }));
  // Only rules from earlier versions name an address as a delegate.
  const approvers = [approver(ADA, { delegates: [delegate(EVE)] })];
  const next = { ...named, steps: named.steps.map((each) => ({ ...each, approvers })) };
  const opened = noteOpenedLink(next, { step: 0, by: EVE, round: 0 }, LATER);
  const email: Row = { ...SENT, recipient: EVE };

  expect(await arrivalsOf(next, [email])).toEqual({});
  expect(await arrivalsOf(opened, [email])).toEqual({ [EVE]: START });
});

it('ignores messages from an earlier round', async () => {
  const again = [decision(BEN, 'request-changes'), resubmission(asker(RITA), fingerprint()), asked];

  expect(await reached([SENT, { ...SENT, kind: 'reminder', round: 1, asking: 0 }, POST], again)).toEqual({});
});

it.each<[string, readonly Row[], object]>([
  ['when a hidden subject was revealed', [{ ...SENT, revealedAt: LATER }], { [ADA]: LATER }],
  [
    'the first of several messages',
    [
      { ...SENT, sent: { ...sent, at: LATER } },
      { ...SENT, isCopy: true },
    ],
    { [ADA]: START },
  ],
  ['a delegate’s own message', [{ ...SENT, recipient: CLEO }], { [CLEO]: START }],
])('takes the time of arrival from %s', async (_name, rows, arrivals) => {
  expect(await reached(rows)).toEqual(arrivals);
});

/** The step's deadline is `LATER`, and it closes an hour after that. Rows are for Ben, unless they say otherwise. */
function unreachedAfter(ending: Partial<ClosedStep>, given: readonly Row[]) {
  const open = played([userStep([ADA, BEN])], asked).next;
  const closed = {
    status: 'expired',
    closedAt: LATER + HOUR_MS,
    clock: { ...clock, dueAt: LATER },
    ...ending,
  } as const;
  const approval = { ...open, steps: open.steps.map((step) => ({ ...step, ...closed })) };
  const rows = given.map((each) => notification({ recipient: BEN, ...each }));
  const loadAll = async (keys: readonly string[]) => rows.filter((row) => keys.includes(notificationKey(open.id, row)));
  return loadUnreached({ notifications: { loadAll } }, approval);
}

it.each<Partial<ClosedStep>>([
  { status: 'expired', because: 'expiry' },
  { status: 'approved', because: 'expiry' },
  { status: 'rejected', because: 'expiry' },
  { status: 'approved', because: 'quorum' },
  { status: 'rejected', because: 'escalation' },
  { status: 'approved', because: 'moderator' },
  { status: 'approved', because: 'admin' },
  { status: 'skipped' },
])('names an approver only if their request was unsent when the step ended as %j', async (ending) => {
  expect([await unreachedAfter(ending, [{}]), await unreachedAfter(ending, [SENT])]).toEqual([[BEN], []]);
});

it.each<[string, ClosedStep['because'], readonly Row[], readonly string[]]>([
  ['a colleague decided quickly', 'quorum', [{ createdAt: LATER + HOUR_MS - 1_000 }], []],
  ['a colleague decided during quiet hours', 'quorum', [{ waitsFor: 'quiet-hours' }], []],
  ['the request came after the deadline', 'expiry', [{ ...SENT, sent: { ...sent, at: LATER + 1 } }], [BEN]],
  ['a channel was asked', 'expiry', [IN_CHANNEL, POST], []],
  ['the copy arrived', 'expiry', [{}, { ...SENT, isCopy: true }], []],
  ['a delegate was reached', 'expiry', [{ recipient: ADA }, { ...SENT, recipient: CLEO }], []],
  ['the delegate wasn’t reached either', 'expiry', [{ recipient: ADA }, { recipient: CLEO }], [ADA]],
])('finds who wasn’t asked in time if %s', async (_title, because, rows, expected) => {
  expect(await unreachedAfter({ because }, rows)).toEqual(expected);
});
