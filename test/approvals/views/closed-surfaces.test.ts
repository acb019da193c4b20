import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { DIRECT } from '../../../src/approvals/core/direct';
import type { ClosedApproval } from '../../../src/approvals/core/model';
import { closedStateOf } from '../../../src/approvals/core/verdict/closed-state';
import { withoutOverruling } from '../../../src/approvals/core/verdict/outside-readers';
import { decidingApprovalIn } from '../../../src/approvals/core/verdict/verdict';
import { OUTCOME, qualifiedOutcomeOf } from '../../../src/approvals/external/words';
import { toSignOff } from '../../../src/approvals/macro/sign-off';
import { toStateFieldValue } from '../../../src/approvals/notify/subject/state-field-value';
import { toByline, toLozenge } from '../../../src/approvals/notify/subject/state-property';
import { toApprovalRow } from '../../../src/approvals/overview/all/row-view';
import { toSpaceRow } from '../../../src/approvals/overview/space/row-view';
import { progressOf } from '../../../src/approvals/panel/own-lists';
import { toPortalEntry } from '../../../src/approvals/panel/portal';
import { stateTextOf } from '../../../src/approvals/slack/details';
import { toApprovalView } from '../../../src/approvals/views/approval-view';
import { allowedActionsOf } from '../../../src/approvals/views/may-view';
import { CLOSED_STATES, PASSED_LABELS } from '../../../src/base/shared/text/closed-states';
import { cellsOf } from '../../../static/app/src/all-approvals/list/csv-cells';
import { stateOf } from '../../../static/app/src/all-approvals/list/row-text';
import { headingOf } from '../../../static/app/src/approval/heading';
import { toDone } from '../../../static/app/src/inbox/followed';
import { entryBadgeOf } from '../../../static/app/src/portal/entry-badge';
import { badgeOf } from '../../../static/app/src/space/row-text';
import { allApprovalsTexts } from '../../../static/app/src/texts/all-approvals';
import { inMail, inSlack, noticeTo } from '../../support/approval-messages';
import { ADA, decision, definition, fingerprint, HOUR_MS, page, RITA, userStep, vote } from '../../support/builders';
import { voteFor } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { DEV, replayed, startedApproval } from '../../support/running-approvals';

const NAMES = { nameOf: String };
const at = START + HOUR_MS;

// The pages compare the end of the undo time with the browser's clock.
beforeAll(() => void vi.useFakeTimers({ now: at, toFake: ['Date'] }));
afterAll(() => void vi.useRealTimers());

function passed(step, command): ClosedApproval {
  const onPage = { subject: page(), basis: fingerprint({ body: '150' }, 1) };
  return replayed(startedApproval(definition({ steps: [step] }), onPage), [command]).next;
}

const byPeople = passed(userStep([ADA]), decision(ADA));

const PASSED = {
  people: byPeople,
  vote: passed({ ...userStep([ADA]), vote: vote() }, voteFor(ADA, 0)),
  rule: { ...byPeople, byRule: true },
  direct: { ...byPeople, definition: { ...byPeople.definition, id: DIRECT } },
};

const EDIT = { at: START, digest: 'edited', version: 2, changes: [] };
const NOT_FINAL = { settled: false, finalAt: at + HOUR_MS };
const REPLACED = { listing: { replacedBy: 'apr-2', setAside: 'replaced' } };
const OUTDATED = { changed: EDIT, outdatedAt: START };
const LAPSED = { validUntil: START, validity: 'lapsed' };
const OVERRULED = { listing: { replacedBy: 'apr-2', setAside: 'overruled' } };

/** Each state's words, and the records that have it. The later ones also meet the condition of a weaker state. */
const STORIES = {
  approved: {
    words: /^(Approved( by rule.*| \(direct request\))?|Vote closed( on.*)?|.* is approved)$/,
    records: [{}],
  },
  changed: { words: /, changed since$/, records: [{ changed: EDIT }] },
  provisional: {
    words: /, final at |not final yet/i,
    records: [NOT_FINAL, { ...NOT_FINAL, finalAt: at }, { ...NOT_FINAL, changed: EDIT }],
  },
  replaced: {
    words: /earlier|was approved/i,
    records: [REPLACED, { ...REPLACED, changed: EDIT }, { ...REPLACED, ...OUTDATED }, { ...REPLACED, ...LAPSED }],
  },
  outdated: { words: /outdated/i, records: [OUTDATED, { ...OUTDATED, ...NOT_FINAL }] },
  lapsed: { words: /no longer valid/i, records: [LAPSED, { ...LAPSED, ...OUTDATED }] },
  overruled: { words: /overruled/i, records: [OVERRULED, { ...LAPSED, ...OVERRULED }] },
  rejected: { words: /rejected/i, records: [{ status: 'rejected' }, { status: 'rejected', ...NOT_FINAL }] },
  expired: { words: /expired/i, records: [{ status: 'expired' }] },
  cancelled: { words: /cancelled/i, records: [{ status: 'cancelled' }, { status: 'cancelled', ...OUTDATED }] },
};

const versionOf = ({ changed, basis }) => (changed ?? basis).version;
const rowOf = (approval) => toApprovalRow(approval, { subject: approval.subject, viewer: DEV, at });
const LOZENGE_TONES = { success: 'good', removed: 'bad', moved: 'warning', inprogress: 'waiting', default: 'quiet' };

/** The surfaces that show any approval. */
const OF_APPROVAL = {
  panel(approval) {
    const may = allowedActionsOf(approval, { id: DEV }, at);
    const view = toApprovalView(approval, { at, may, noticeOf: () => undefined, commentOf: () => undefined });
    // The time of a renewal would take the place of the state.
    return headingOf({ ...view, renewsAt: undefined, turns: [] }, { viewer: DEV, ...NAMES });
  },
  'My work': (approval) => toDone({ requester: RITA, startedAt: at, progress: progressOf(approval, at) }, String).badge,
  'All approvals': (approval) => stateOf(rowOf(approval)),
  'the exported file': (approval) => ({
    label: cellsOf(rowOf(approval), NAMES, 'https://site.example')[allApprovalsTexts.csv.columns.indexOf('State')],
  }),
  'View details': (approval) => ({ label: stateTextOf(approval, at) }),
};

/** The surfaces that show only the approval that gives the verdict. */
const OF_SUBJECT = {
  lozenge(approval) {
    const { label, type } = toLozenge([approval], at);
    return { label, tone: LOZENGE_TONES[type] };
  },
  byline: (approval) => ({ label: toByline([approval], at).title }),
  macro(approval) {
    // It warns of any text that wasn't approved, so until the approval is final, this reader has the approved one.
    const { digest, version } = (approval.settled && approval.changed) || approval.basis;
    const { headline, tone } = toSignOff({ approval, version, digest }, { at });
    return { label: headline, tone };
  },
  'the space’s page': (approval) =>
    badgeOf(toSpaceRow(approval, { page: { ...approval.subject, version: versionOf(approval) }, at }), NAMES),
};

it('has a story for every state, and for everything that can decide', () => {
  expect(Object.keys(STORIES)).toEqual(Object.keys(CLOSED_STATES));
  expect(Object.keys(PASSED)).toEqual(Object.keys(PASSED_LABELS));
});

/** Only an approval can come from a vote or a rule. */
const CASES = Object.entries(STORIES).flatMap(([state, { words, records }]) =>
  records.flatMap((more, index) =>
    Object.entries(PASSED)
      .filter(([by]) => more.status === undefined || by === 'people' || by === 'direct')
      .map(([by, approval]) => ({ state, by, index, words, approval: { ...approval, ...more } })),
  ),
);

describe.each(CASES)('$state, by $by (record $index)', ({ state, by, words, approval }) => {
  const { tone, voidText } = CLOSED_STATES[state];
  const givesVerdict = approval.listing === undefined;
  const surfaces = Object.entries({ ...OF_APPROVAL, ...(givesVerdict && OF_SUBJECT) }).filter(
    ([name]) => name !== 'the space’s page' || state !== 'cancelled',
  );

  it('is what the core says', () => {
    expect(closedStateOf(approval, at)).toMatchObject({ state, by });
  });

  it.each(surfaces)('%s has its words and tone', (_name, show) => {
    const shown = show(approval);

    expect(shown.label).toMatch(words);
    expect(shown.tone ?? tone).toBe(tone);
    if (by === 'vote') expect(shown.label).not.toMatch(/approved/i);
    if (by === 'rule' && (state === 'approved' || state === 'changed')) expect(shown.label).toMatch(/by rule/);
  });

  if (givesVerdict)
    it('Jira’s field has it, or says that a vote or a direct request counts', () => {
      const counts = state === 'approved' || state === 'changed';
      const own = { vote: /^Vote closed$/, direct: /^Direct request accepted$/ }[by];

      expect(toStateFieldValue([approval])).toMatch((counts && own) || words);
    });

  if (givesVerdict)
    it('the portal has its tone, but tells a customer nothing of an edit that is tolerated', () => {
      const shown = entryBadgeOf(toPortalEntry(decidingApprovalIn([approval], at)));

      expect(shown.tone).toBe(state === 'changed' ? 'good' : tone);
      expect(shown.label === PASSED_LABELS[by]).toBe(shown.tone === 'good');
    });

  it('an external approver reads it, but nothing of other approvals', () => {
    const [sentence] = (qualifiedOutcomeOf(withoutOverruling(approval)) ?? OUTCOME[approval.status]).sentences;
    const ownVoidState = (approval.validity && 'lapsed') || (approval.outdatedAt && 'outdated');
    const ownWords = givesVerdict ? words : STORIES[ownVoidState ?? 'lapsed'].words;
    const isPassed = ['approved', 'changed'].includes(state) || (state === 'replaced' && ownVoidState === undefined);
    const passedWords = { vote: /^The vote is closed\./, rule: /^Approved by rule\./ }[by] ?? /^It was approved\./;

    expect(sentence).toMatch(isPassed ? passedWords : ownWords);
  });

  if (voidText !== undefined)
    it('heads the outcome in Slack and in an email', async () => {
      const outcome = noticeTo('outcome');

      expect(inSlack(approval, outcome).text).toMatch(words);
      expect((await inMail(approval, outcome)).subject).toMatch(words);
    });
});
