import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { JIRA_ADMIN } from '../../../src/approvals/core/authority';
import { TURN_RULES } from '../../../src/approvals/core/turns/turn-rules';
import { toSignOff } from '../../../src/approvals/macro/sign-off';
import { createInbox } from '../../../src/approvals/notify/inbox';
import { isAwaited } from '../../../src/approvals/notify/planning/obsolete';
import { turnNoticesOf } from '../../../src/approvals/notify/planning/turn-notices';
import { toStateFieldValue } from '../../../src/approvals/notify/subject/state-field-value';
import { toByline, toLozenge, toSearchProperty } from '../../../src/approvals/notify/subject/state-property';
import { HOLD_UP_LABELS } from '../../../src/approvals/notify/words/wait-state';
import { toApprovalRow } from '../../../src/approvals/overview/all/row-view';
import { toSpaceRow } from '../../../src/approvals/overview/space/row-view';
import { toInboxSnapshot } from '../../../src/approvals/panel/inbox';
import { progressOf } from '../../../src/approvals/panel/own-lists';
import { inboxItems, toRequest } from '../../../src/approvals/slack/inbox';
import { toApprovalView } from '../../../src/approvals/views/approval-view';
import { allowedActionsOf } from '../../../src/approvals/views/may-view';
import { taskText } from '../../../src/messaging/digest/words';
import { DEFAULT_BEHAVIOR } from '../../../src/messaging/workspaces/model';
import { detailsOf, stateOf } from '../../../static/app/src/all-approvals/list/row-text';
import { headingOf } from '../../../static/app/src/approval/heading';
import { textOf } from '../../../static/app/src/approval/history-text';
import { toRequested } from '../../../static/app/src/inbox/followed';
import { badgeOf, causeOf } from '../../../static/app/src/space/row-text';
import { inMail, inSlack } from '../../support/approval-messages';
import { ADA, BEN, CLEO, DAY_MS, notification, OLGA, RITA } from '../../support/builders';
import { fakeClock, START } from '../../support/fake-ports';
import { ALL_REQUESTABLE } from '../../support/requestable';
import { DEV, inFull, storedOf } from '../../support/running-approvals';
import { STATES } from './wait-states';

const EVERYONE = [ADA, BEN, CLEO, RITA, OLGA];
const NAMES = { nameOf: String };
const at = START;

// The panel compares due dates with the browser's clock.
beforeAll(() => void vi.useFakeTimers({ now: START + DAY_MS, toFake: ['Date'] }));
afterAll(() => void vi.useRealTimers());

/** The state in a few words, in a list's badge, and in the panel's heading. */
const WORDS = {
  'on-hold': { label: /^Approval on hold$/, badge: /^On hold$/, heading: /is on hold$/ },
  stuck: { label: /^Approval stuck$/, badge: /^Stuck$/, heading: /is stuck$/ },
  outdated: {
    label: /^Approval outdated$/,
    badge: /^Outdated$/,
    heading: /^Outdated: changed since approval was requested$/,
  },
  returned: { label: /^Changes requested$/, badge: /^Changes requested$/, heading: /^ada requested changes$/ },
  question: { label: /^Waiting for an answer$/, badge: /^Waiting for an answer$/, heading: /^Waiting for an answer/ },
  overdue: { label: /^Approval overdue$/, badge: /^Overdue$/, heading: /, was due/ },
  waiting: {
    label: /aiting for (approval|\d approvers?)$|^$/,
    badge: /^Waiting(?! for an)/,
    heading: /^Waiting for (?!an)/,
  },
};

/** The people named after "Waiting for". Only the requester's own lists say "you". */
const awaitedIn = (texts: readonly unknown[]) =>
  texts
    .flatMap((text) => /Waiting for [^·.]*/.exec(String(text)) ?? [])
    .flatMap((text) => text.replace(/\byou\b/, RITA).split(/\W+/))
    .filter((word) => EVERYONE.includes(word));

/** What each surface shows. The lozenge and the byline have room only for the state. */
const SURFACES = {
  lozenge: (approval) => ({ label: toLozenge([approval], at)?.label }),
  'Jira’s field': (approval) => ({ label: toStateFieldValue([approval]) }),
  byline: (approval) => ({ label: toByline([approval], at).title }),
  macro(approval) {
    const { headline, notes, rows } = toSignOff({ approval, version: 1, digest: approval.basis.digest }, { at });
    const texts = notes.map((text) => textOf({ text }, NAMES));
    const inRows = rows.flatMap(({ decision, person }) => (decision === 'Waiting' ? person : []));
    return { label: headline, cause: texts.join(), people: [...awaitedIn(texts), ...inRows] };
  },
  panel(approval) {
    const may = allowedActionsOf(approval, { id: DEV }, at);
    const view = toApprovalView(approval, { at, may, noticeOf: () => undefined, commentOf: () => undefined });
    const warnings = view.steps.flatMap(({ missing = [], deadlock }) => [textOf({ text: missing }, NAMES), deadlock]);
    const { label, facts } = headingOf(view, { viewer: DEV, ...NAMES });
    return { heading: label, cause: [view.unreadable, ...warnings].join(), people: awaitedIn([label, ...facts]) };
  },
  'My work'(approval) {
    const { badge, facts } = toRequested(
      { requester: RITA, startedAt: at, progress: progressOf(approval, at) },
      String,
    );
    return { badge: badge?.label, cause: facts.join(), people: awaitedIn(facts) };
  },
  'App Home'(approval) {
    const { progress = '', waitingFor } = toRequest(inFull(approval));
    const text = waitingFor?.(String, String);
    const label = progress.split(' · ').find((fact) => Object.values(HOLD_UP_LABELS).includes(fact)) ?? '';
    return { label, cause: text, people: awaitedIn([text]) };
  },
  'All approvals'(approval) {
    const row = toApprovalRow(approval, { subject: approval.subject, viewer: DEV, at });
    return { badge: stateOf(row).label, cause: detailsOf(row, NAMES), people: row.open.waitingFor };
  },
  'the space’s page'(approval) {
    // This page has no row for a replaced approval, so it gets each as the newest.
    const row = toSpaceRow({ ...approval, listing: undefined }, { page: { ...approval.subject, version: 1 }, at });
    const [badge, cause] = [badgeOf(row, NAMES).label, causeOf(row, NAMES)];
    return { badge, cause, people: awaitedIn([badge, cause]) };
  },
};

/** The person's list, with the notices that Baton would have sent them. */
function loadInbox(approval, account) {
  const rows = turnNoticesOf(approval)
    .map(({ notice }) => notification(notice))
    .filter((row) => row.recipient === account && isAwaited(approval, row));
  return createInbox({
    ...ALL_REQUESTABLE,
    clock: fakeClock(at),
    notifications: { loadOpenRequests: async () => rows },
    queries: {
      loadListed: async (ids) => ids.map(() => storedOf(approval)),
      listOpenRequests: async () => (account === RITA ? [approval] : []),
    },
    remarks: { loadChangeRequestComment: async () => undefined },
  })(account);
}

/** The warnings in the panel, with the button that goes with each. */
function warningsFor(approval, by) {
  const context = { at, viewer: by.id, role: by.role, noticeOf: () => undefined, commentOf: () => undefined };
  const { steps } = toApprovalView(approval, { ...context, may: allowedActionsOf(approval, by, at) });
  return steps
    .filter(({ deadlock }) => deadlock !== undefined)
    .map(({ deadlock, advice = [], fix }) => ({ text: `${deadlock} ${textOf({ text: advice }, NAMES)}`.trim(), fix }));
}

it.each([
  ['a vote is tied', 'add-approver'],
  ['a needed approver has left', 'add-approver'],
  ['the moderator has left', 'close-vote'],
])('gives an admin the button in the panel if %s, and an approver none', (name, fix) => {
  const { approval } = STATES.find((state) => state.name === name);

  expect(warningsFor(approval, { id: DEV, role: JIRA_ADMIN })).toEqual([
    { text: expect.stringContaining('You can'), fix },
  ]);
  expect(warningsFor(approval, { id: BEN })).toEqual([{ text: expect.stringContaining('Ask olga'), fix: undefined }]);
});

const BUTTONS = { answer: ['answer-question', 'open'], 'replace-outdated': ['request-again', 'open'] };

describe.each(STATES)('if $name', ({ approval, holdUp, cause = '', people, toDo, buttons: ownButtons }) => {
  it.each(Object.entries(SURFACES))('%s gives the same state, cause, and people', (_name, show) => {
    const words = Object.entries(WORDS[holdUp]).map(([form, pattern]) => [form, expect.stringMatching(pattern)]);
    const expected = { ...Object.fromEntries(words), cause: expect.stringContaining(cause), people };

    const shown = show(approval);

    expect(shown).toEqual(Object.fromEntries(Object.keys(shown).map((part) => [part, expected[part]])));
  });

  it('searches find it as pending, unless it is outdated', () => {
    expect(toSearchProperty([approval]).state).toBe(holdUp === 'outdated' ? 'outdated' : 'pending');
  });

  it('each turn is once under To do, in App Home, and in the digest', async () => {
    for (const account of EVERYONE) {
      const turns = toDo[account] ?? [];
      const inbox = await loadInbox(approval, account);
      const { content } = toInboxSnapshot(inbox, { accountId: account }, at);
      const atHome = inboxItems(inbox, account, undefined, DEFAULT_BEHAVIOR).tasks.map(({ shownWith }) =>
        shownWith('yes'),
      );

      expect(content.map(({ task }) => task.turn ?? task.type)).toEqual(turns);
      expect(atHome.map(({ buttons }) => buttons(DEFAULT_BEHAVIOR).map(({ action_id }) => action_id))).toEqual(
        turns.map((turn) => (account === RITA && (ownButtons ?? BUTTONS[turn])) || ['open']),
      );
      expect(atHome.map((task) => taskText(task, account, { text: String, person: String, time: String }))).toEqual(
        turns.map(() => expect.stringMatching(/Your turn: |passed to you.*A Jira admin can/)),
      );
    }
  });

  it('advice that mentions an admin names one, or goes to one, on every surface', async () => {
    const atAdmin = /\badmin\b/;
    for (const account of EVERYONE.filter((each) => each !== OLGA)) {
      const inbox = await loadInbox(approval, account);
      const rows = toInboxSnapshot(inbox, { accountId: account }, at).content;
      const atHome = inboxItems(inbox, account, undefined, DEFAULT_BEHAVIOR).tasks.map(({ shownWith }) =>
        shownWith('yes'),
      );
      const notices = turnNoticesOf(approval).flatMap(({ notice }) => (notice.recipient === account ? [notice] : []));
      const texts = [
        ...rows.map(({ task }) => `${task.text} ${textOf({ text: task.advice ?? [] }, NAMES)}`),
        ...atHome.map(({ lines }) => lines.map((line) => line(String, String)).join(' ')),
        ...atHome.map((task) => taskText(task, account, { text: String, person: String, time: String })),
        ...notices.map((notice) => JSON.stringify(inSlack(approval, notice).blocks)),
        ...(await Promise.all(notices.map(async (notice) => (await inMail(approval, notice)).text))),
        ...warningsFor(approval, { id: account }).map(({ text }) => text),
      ];
      const unnamed = texts.filter((text) => atAdmin.test(text) && !/, who owns the definition/.test(text));

      expect(unnamed).toEqual([]);
    }
  });

  it('a guest, and a requester without access, read no one’s name', async () => {
    const { notes } = toSignOff({ approval, version: 1, digest: '' }, { at, hidesPeople: true });
    const { tasks, requests } = inboxItems(await loadInbox(approval, RITA), RITA, undefined, DEFAULT_BEHAVIOR);
    const items = [...tasks, ...requests].map(({ shownWith }) => shownWith('no'));
    const texts = items.flatMap((item) => item.lines ?? item.waitingFor ?? []).map((line) => line(String, String));

    expect(JSON.stringify([notes, texts])).not.toMatch(/\b(ada|ben|cleo|rita|olga)\b/);
  });
});

it('has a state for everything that can hold up an approval, and for each of its listed turns', () => {
  const listed = Object.keys(TURN_RULES).filter((task) => TURN_RULES[task].listed.open);

  expect(new Set(STATES.map(({ holdUp }) => holdUp))).toEqual(new Set(Object.keys(HOLD_UP_LABELS)));
  expect(new Set(STATES.flatMap(({ toDo }) => Object.values(toDo).flat()))).toEqual(new Set(listed));
});
