import { describe, expect, it } from 'vitest';
import type { Approval, Approver, ExcludedPerson } from '../../../src/approvals/core/model';
import { type ApprovalContext, toApprovalView } from '../../../src/approvals/views/approval-view';
import { toDefinitionSummary } from '../../../src/approvals/views/definition-view';
import type { DeliveryPreview } from '../../../src/approvals/views/delivery-preview';
import { buildDryRunView } from '../../../src/approvals/views/dry-run-view';
import { allowedActionsOf } from '../../../src/approvals/views/may-view';
import { type PersonId, toSlackTeamId } from '../../../src/base/shared/brand';
import { toNoticeView, toNotificationView } from '../../../src/features/history/view';
import type { Delivery } from '../../../src/messaging/core/delivery';
import type { Notification } from '../../../src/messaging/core/model';
import {
  ANY,
  BEN,
  CLEO,
  changePolicy,
  decision,
  definition,
  EVE,
  externalStep,
  fingerprint,
  groupStep,
  HOUR_MS,
  notification,
  page,
  RITA,
  slackMessage,
  step,
  terms,
  userStep,
  vote,
} from '../../support/builders';
import { ADMIN, addition, delegate, observation, staffing, stepClock, voteFor } from '../../support/commands';
import { fakeClock, START } from '../../support/fake-ports';
import { approvalAfter, approvalOf, closedApproval, DEV, played, type Terms } from '../../support/running-approvals';
import { shownChanges } from '../../support/shown-changes';

const words = { reason: (code: string) => `because of ${code}` };

const viewOf = (approval: Approval, more: Partial<ApprovalContext> = {}) =>
  toApprovalView(approval, {
    at: START,
    may: allowedActionsOf(approval, { id: RITA }, START),
    words,
    noticeOf: () => undefined,
    commentOf: () => undefined,
    ...more,
  });

describe('the state of an approval', () => {
  it.each<[string, Terms, string, readonly string[]]>([
    ['is pending while a step is open', { steps: [userStep([BEN]), userStep([CLEO])] }, 'pending', ['open', 'waiting']],
    [
      'is approved once the last step is approved',
      { steps: [userStep([BEN])], decisions: [[BEN, 'approve']] },
      'approved',
      ['approved'],
    ],
    [
      'is rejected after a rejection, with later steps skipped',
      { steps: [userStep([BEN]), userStep([CLEO])], decisions: [[BEN, 'reject']] },
      'rejected',
      ['rejected', 'skipped'],
    ],
    ['is canceled after the subject is deleted', { cancelled: 'subject-deleted' }, 'cancelled', ['skipped']],
  ])('%s', (_claim, about, state, steps) => {
    const view = viewOf(approvalOf(about));

    expect(view.state).toBe(state);
    expect(view.steps.map((each) => each.state)).toEqual(steps);
    expect(view.closedAt).toBe(state === 'pending' ? undefined : START);
  });

  it('includes when the outcome becomes final', () => {
    const withUndo = terms({ undoMinutes: 60 });
    const { next } = played(definition({ steps: [userStep([BEN])], terms: withUndo }), decision(BEN));

    expect(viewOf(next).closed).toEqual({ state: 'provisional', by: 'people', finalAt: START + HOUR_MS });
    // Like the verdict, it waits until Baton has made the outcome final.
    expect(viewOf(next, { at: START + HOUR_MS }).closed).toEqual({ state: 'provisional', by: 'people' });
    expect(viewOf(closedApproval()).closed).toEqual({ state: 'approved', by: 'people' });
  });

  it('includes the validity period and whether the approval is archived', () => {
    const over = closedApproval({ validUntil: START + 1, validity: 'lapsed', shelved: { as: 'archived', at: START } });

    expect(viewOf(over)).toMatchObject({ validUntil: START + 1, closed: { state: 'lapsed' }, archived: true });
    expect([viewOf(approvalOf()).closed, viewOf(approvalOf()).archived]).toEqual([undefined, false]);
  });

  it('includes content changes and the page version', () => {
    const changes = [{ part: 'body', before: 'Fly.', after: 'Take the train.' }];
    const changed = { at: START, digest: 'another', changes };
    const basis = fingerprint({ body: 'Fly.' }, 4);

    const view = viewOf({ ...approvalOf(), subject: page(), basis, changed, outdatedAt: START });

    expect(view).toMatchObject({ wait: { isOutdated: true }, version: 4 });
    expect(shownChanges(view)).toEqual(['The text changed from “Fly.” to “Take the train.”']);
  });
});

it('shows the content change that caused the approvers to be asked again', () => {
  const policy = terms({ changes: changePolicy({ onChange: 'ask-again' }) });
  const fresh = fingerprint({ summary: 'Close it' });
  const { next } = played(
    definition({ steps: [userStep([BEN, CLEO])], terms: policy }),
    decision(BEN),
    observation(fresh),
  );

  expect(shownChanges(viewOf(next))).toEqual([
    'The summary changed from “Open the new bridge” to “Close it”.',
    'The description changed: “On Monday.” was removed.',
  ]);
});

describe('a step', () => {
  it('describes its approvers and quorum', () => {
    const [first] = viewOf(approvalOf({ steps: [userStep([BEN, CLEO, DEV], { type: 'number', pass: 2 })] })).steps;

    expect(first).toMatchObject({ asks: '3 people', quorum: '2 of 3 must approve', approved: 0, needed: 2 });
  });

  it.each<[string, Partial<Terms>, Partial<Approver>, true | undefined]>([
    ['one of them must approve', {}, {}, true],
    ['two of them must approve', { steps: [userStep([BEN, CLEO], { type: 'number', pass: 2 })] }, {}, undefined],
    [
      'a named person must approve',
      { steps: [userStep([BEN, CLEO], { type: 'named', people: [BEN] })] },
      {},
      undefined,
    ],
    ['one of them has edited', {}, { isEditor: true }, undefined],
    ['the approval was cancelled', { cancelled: 'by-requester' }, {}, undefined],
  ])('says whether any one approver is enough if %s', (_, about, cleo, expected) => {
    const approval = approvalOf({ steps: [userStep([BEN, CLEO], ANY)], ...about });
    const steps = approval.steps.map((each) => ({
      ...each,
      approvers: each.approvers.map((seat) => (seat.id === CLEO ? { ...seat, ...cleo } : seat)),
    }));

    expect(viewOf({ ...approval, steps }).steps[0]?.needsAnyOne).toBe(expected);
  });

  it('doesn’t say that any one approver is enough while only an added person is missing', () => {
    const approval = approvalAfter([userStep([BEN, CLEO], ANY)], addition(DEV, { id: BEN }), decision(BEN));

    const [first] = viewOf(approval).steps;

    expect([first?.state, first?.needsAnyOne]).toEqual(['open', undefined]);
  });

  it('says what to do when it is stuck', () => {
    const [first] = viewOf(approvalAfter([groupStep()], staffing([], { problem: 'nobody-active' }))).steps;

    expect(first).toMatchObject({
      asks: 'the group reviewers',
      deadlock: expect.stringContaining('can add an approver'),
    });
  });

  it.each<[string, readonly ExcludedPerson['because'][], RegExp, RegExp]>([
    ['inactive accounts', ['inactive'], /without an active account\./, /their own work/],
    ['excluded people', ['requester', 'assignee'], /people who can’t approve their own work/, /active account/],
    [
      'inactive accounts and excluded people',
      ['inactive', 'assignee'],
      /without an active account, or who can’t approve/,
      /gone/,
    ],
  ])('explains why it has no approvers if the lookup found only %s', (_which, becauses, says, saysNot) => {
    const excluded = becauses.map((because, n) => ({ id: [BEN, CLEO][n] ?? DEV, because }));
    const found = staffing([], { problem: 'nobody-active', excluded });

    const [first] = viewOf(approvalAfter([groupStep()], found)).steps;

    expect(first?.deadlock).toMatch(says);
    expect(first?.deadlock).not.toMatch(saysNot);
  });

  it('shows an excluded former approver once, with the reason', () => {
    const [first] = viewOf(
      approvalAfter(
        [groupStep()],
        staffing([BEN, CLEO]),
        staffing([CLEO], { excluded: [{ id: BEN, because: 'last-editor' }] }),
      ),
    ).steps;

    expect(first?.approvers.map(({ id, left }) => [id, left])).toEqual([
      [BEN, 'No longer asked in this step: this person edited the work item.'],
      [CLEO, undefined],
    ]);
    expect(first?.excluded).toEqual([]);
  });

  it('shows its due date, delegates and excluded people', () => {
    const staffed = staffing([[BEN, delegate(DEV)]], {
      clock: stepClock({ dueAt: START + HOUR_MS }),
      excluded: [{ id: RITA, because: 'requester' }],
    });

    const [first] = viewOf(approvalAfter([groupStep()], staffed)).steps;

    expect(first).toMatchObject({
      dueAt: START + HOUR_MS,
      approvers: [{ id: BEN, delegates: [{ id: DEV, until: START + 24 * HOUR_MS }] }],
      excluded: [{ id: RITA, because: 'asked for this approval' }],
    });
    expect(viewOf(approvalAfter([groupStep()], staffed), { at: START + 24 * HOUR_MS }).steps[0]).toMatchObject({
      approvers: [{ id: BEN, delegates: [] }],
    });
  });

  it('shows the number of votes per option and the winning option', () => {
    const asks = { type: 'user', people: [BEN, CLEO] } as const;

    const [first] = viewOf(approvalAfter([step({ asks, vote: vote() })], voteFor(BEN, 0), voteFor(CLEO, 0))).steps;

    expect(first?.vote).toEqual({
      options: [
        { name: 'Yes', votes: 2, won: true, rejects: false },
        { name: 'No', votes: 0, won: false, rejects: true },
      ],
      voters: 2,
      choice: 'single',
      tie: 'In a tie, the vote stays open and Baton reports it.',
    });
    expect(first?.approvers[0]?.decision).toMatchObject({ kind: 'vote', options: ['Yes'] });
  });

  it('shows who added an approver, and why', () => {
    const [first] = viewOf(approvalAfter([userStep([BEN])], addition(CLEO))).steps;

    expect(first?.approvers[1]).toMatchObject({ id: CLEO, called: { by: ADMIN.id, reason: 'Knows it best.' } });
    expect(first?.approvers[0]?.called).toBeUndefined();
  });

  it('says why a person is no longer asked', () => {
    const handed = {
      type: 'reassign',
      by: { id: BEN },
      step: 0,
      from: BEN,
      to: DEV,
      active: true,
      reason: 'Away.',
    } as const;

    const [first] = viewOf(approvalAfter([userStep([BEN])], handed)).steps;

    expect(first?.approvers).toMatchObject([
      { id: BEN, left: 'Reassigned to someone else.' },
      { id: DEV, added: 'by-hand' },
    ]);
  });
});

it('shows a decision with its comment', () => {
  const approval = approvalOf({ decisions: [[BEN, 'approve', 'Fine by me']] });

  const view = viewOf(approval, { commentOf: (sequence) => `comment ${sequence}` });

  const [ben, cleo] = view.steps[0]?.approvers ?? [];
  expect(ben).toEqual({
    id: BEN,
    delegates: [],
    decision: { kind: 'approve', at: START, via: 'slack', comment: expect.stringMatching(/^comment \d+$/) },
  });
  expect(cleo).toEqual({ id: CLEO, delegates: [] });
});

it('shows no comment for a decision without one', () => {
  const view = viewOf(approvalOf({ decisions: [[BEN, 'approve']] }), { commentOf: () => 'of another decision' });

  expect(view.steps[0]?.approvers[0]?.decision?.comment).toBeUndefined();
});

const IN_CHANNEL = { team: toSlackTeamId('T1'), channel: { id: 'C1', name: 'releases' } };
const ASKED_IN_CHANNEL: Partial<Notification> = {
  progress: { status: 'suppressed', reason: 'told-in-channel' },
  slack: slackMessage(),
};

it('shows that an approver was asked in the channel', () => {
  expect(toNoticeView(notification(ASKED_IN_CHANNEL), words)).toMatchObject({
    surface: 'slack-channel',
    status: 'suppressed',
  });
});

describe('a notification', () => {
  const claim = { doing: 'post', until: START + 60_000 } as const;

  it.each<[string, Partial<Notification>, object]>([
    ['is pending until it is sent in Slack', {}, { surface: 'slack-message', status: 'pending' }],
    ['is shown as sending while it is being posted', { claim }, { surface: 'slack-message', status: 'sending' }],
    [
      'is shown as sent once it has been delivered',
      { progress: { status: 'sent' } },
      { surface: 'slack-message', status: 'sent' },
    ],
    [
      'stays sent while it is being updated',
      { progress: { status: 'sent' }, claim: { ...claim, doing: 'update' } },
      { status: 'sent' },
    ],
    [
      'is pending, with the reason, until its fallback email is sent',
      { progress: { status: 'pending', fallback: 'no-email' } },
      { surface: 'email', status: 'pending', reason: 'because of no-email' },
    ],
    [
      'shows why it was emailed instead',
      { progress: { status: 'fallen-back', reason: 'no-slack-user' } },
      { surface: 'email', status: 'fallen-back', reason: 'because of no-slack-user' },
    ],
    ['is emailed to a person without an account', { recipient: EVE }, { surface: 'email', status: 'pending' }],
    [
      'shows why it failed permanently',
      { progress: { status: 'dead', reason: 'jira-403' } },
      { status: 'dead', reason: 'because of jira-403' },
    ],
    [
      'says in one sentence that it went by email during an outage',
      { progress: { status: 'fallen-back', reason: 'post-failed' } },
      { reason: 'Sent by email because Slack was down.' },
    ],
    [
      'names the channel that it was posted in',
      { kind: 'channel-request', slack: IN_CHANNEL, progress: { status: 'sent' } },
      { kind: 'channel-request', surface: 'slack-channel', channel: 'releases', status: 'sent' },
    ],
    [
      'shows why it could not be posted in its channel',
      { kind: 'channel-request', progress: { status: 'fallen-back', reason: 'no-channel' } },
      { surface: 'slack-channel', status: 'fallen-back', reason: 'because of no-channel' },
    ],
    [
      'is suppressed if the channel message replaced it',
      ASKED_IN_CHANNEL,
      { surface: 'slack-channel', status: 'suppressed' },
    ],
    [
      'shows why it was sent directly instead of in the channel',
      { progress: { status: 'sent' }, slack: slackMessage(), directly: 'not-in-channel' },
      {
        surface: 'slack-message',
        reason: expect.stringMatching(/^Told directly instead.*because of not-in-channel/),
      },
    ],
    ['has the surface "comment" if it is an outcome comment', { kind: 'outcome-comment' }, { surface: 'comment' }],
    ['has the surface "property" if it is a state property', { kind: 'state-property' }, { surface: 'property' }],
    ['has the surface "change" if it is an effect', { kind: 'effect' }, { surface: 'change' }],
  ])('%s', (_claim, more, expected) => {
    expect(toNotificationView(notification(more), words)).toMatchObject(expected);
  });

  it('does not reveal the Slack message or user', () => {
    const shown = toNotificationView(notification(), words);

    expect(Object.keys(JSON.parse(JSON.stringify(shown))).sort()).toEqual(
      ['approvalId', 'attempts', 'createdAt', 'key', 'kind', 'recipient', 'status', 'subject', 'surface'].sort(),
    );
  });

  it('appears beside its approver', () => {
    const dead = notification({ recipient: BEN, progress: { status: 'dead', reason: 'jira-403' } });

    const view = viewOf(approvalOf(), { noticeOf: (index, id) => (index === 0 && id === BEN ? dead : undefined) });

    const notices = view.steps[0]?.approvers.map(({ notice }) => notice);
    expect(notices).toEqual([{ surface: 'slack-message', status: 'dead', reason: 'because of jira-403' }, undefined]);
  });
});

it('summarizes a definition', () => {
  const one = definition({
    steps: [userStep([BEN], ANY, 'Review'), groupStep({ name: 'Agreement', together: true })],
    name: 'Release',
    startWhen: { op: 'exists', fact: 'label' },
  });

  expect(toDefinitionSummary({ definition: one, state: 'active' })).toEqual({
    id: 'def-1',
    name: 'Release',
    description: '',
    version: 3,
    archived: false,
    scope: 'all spaces',
    steps: [{ name: 'Review' }, { name: 'Agreement' }],
  });
});

describe('a dry run', () => {
  const [reached] = approvalOf({ steps: [groupStep({ quorum: { type: 'number', pass: 2 } })] }).steps;
  const run = {
    automatic: { defined: true, applies: false },
    steps:
      reached === undefined
        ? []
        : [
            {
              step: reached,
              group: 1,
              people: [
                { id: BEN, delegates: [delegate(DEV)] },
                { id: EVE, delegates: [] },
              ],
              excluded: [{ id: RITA, because: 'requester' as const }],
              problem: 'quorum-out-of-reach' as const,
              clock: stepClock({
                dueAt: START + HOUR_MS,
                remindAt: [START],
                escalations: [{ at: START + 1, to: CLEO }],
              }),
            },
          ],
  };

  const reaching = (asked: unknown[]) => async (people: readonly PersonId[], delivery: Delivery | undefined) => {
    asked.push({ people, delivery });
    const where = delivery === undefined ? 'direct message' : `somewhere ${delivery.mode}`;
    const told: DeliveryPreview = { where, to: new Map([[BEN, 'slack-message']]) };
    return told;
  };

  it('shows approvers, delivery and times', async () => {
    const view = await buildDryRunView(run, page(), { clock: fakeClock(), previewDelivery: reaching([]) });

    expect(view).toMatchObject({ problems: [], automatic: { defined: true, applies: false } });
    expect(view.steps).toEqual([
      {
        name: 'Review',
        group: 1,
        included: true,
        asks: 'the group reviewers',
        where: 'direct message',
        quorum: '2 of 2 must approve',
        terms: { quorum: { type: 'number', pass: 2 } },
        people: [
          { id: BEN, delegates: [DEV], reachedBy: 'slack-message' },
          { id: EVE, delegates: [], reachedBy: 'nobody' },
        ],
        excluded: [{ id: RITA, because: 'asked for this approval' }],
        problem: 'This step can’t get enough approvals.',
        dueAt: START + HOUR_MS,
        reminders: [START],
        escalations: [{ at: START + 1, to: CLEO }],
      },
    ]);
  });

  it('previews the delivery only once for steps with the same delivery settings', async () => {
    const asked: unknown[] = [];
    const elsewhere: Delivery = { mode: 'both' };
    const steps = run.steps.flatMap((each) => [each, { ...each, delivery: elsewhere }, each]);

    const view = await buildDryRunView({ ...run, steps }, page(), {
      clock: fakeClock(),
      previewDelivery: reaching(asked),
    });

    expect(view.steps.map(({ where }) => where)).toEqual(['direct message', 'somewhere both', 'direct message']);
    expect(asked).toEqual([
      { people: [BEN, DEV, EVE], delivery: undefined },
      { people: [BEN, DEV, EVE], delivery: elsewhere },
    ]);
  });

  it('shows email as the delivery method for external approvers', async () => {
    const [outside] = approvalOf({ steps: [externalStep(['eve@partner.example'])] }).steps;
    const steps = outside === undefined ? [] : [{ step: outside, group: 1, people: [], excluded: [] }];

    const view = await buildDryRunView({ automatic: run.automatic, steps }, page(), {
      clock: fakeClock(),
      previewDelivery: reaching([]),
    });

    expect(view.steps.map(({ where }) => where)).toEqual(['email']);
  });

  it('explains why the approval cannot start', async () => {
    const nothing = { automatic: run.automatic, steps: [], refused: 'out-of-scope' as const };
    const view = await buildDryRunView(nothing, page(), { clock: fakeClock(), previewDelivery: reaching([]) });

    expect(view.problems).toEqual(['This definition is not offered on this page. Choose another one.']);
  });
});
