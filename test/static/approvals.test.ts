import { describe, expect, it } from 'vitest';
import type { Answer, ApprovalView, SubjectView } from '../../src/app/contract';
import { peopleIn, peopleInDryRun, withApproval, withoutApproval } from '../../static/app/src/approval/approvals';
import { decisionBy, findTurn } from '../../static/app/src/approval/turns';
import { toDone } from '../../static/app/src/inbox/followed';
import { arrangeCards, earlierSummary } from '../../static/app/src/panel/card-order';
import { approvalTexts } from '../../static/app/src/texts/approval';
import { nameInDecision } from '../../static/app/src/texts/approval-names';
import { dialogTexts } from '../../static/app/src/texts/dialog';
import { approval, NOW, nothing, step } from './views';

const ben = { id: 'ben', delegates: [], decision: { kind: 'vote', at: NOW, via: 'slack' } } as const;
const cleo = { id: 'cleo', delegates: [] };

const list = (...approvals: ApprovalView[]): Answer<SubjectView> => ({
  ok: true,
  value: { kind: 'work-item', approvals, definitions: [], allowsDirect: false, slackConnected: true },
});

describe('the cached list of approvals', () => {
  it('replaces a changed approval and puts a new one first', () => {
    const decided = approval('a', { state: 'approved' });

    expect(withApproval(list(approval('b'), approval('a')), decided)).toEqual(list(approval('b'), decided));
    expect(withApproval(list(approval('b')), decided)).toEqual(list(decided, approval('b')));
  });

  it('drops a deleted approval', () => {
    const known = withoutApproval(list(approval('a'), approval('b')), 'a');

    expect(known).toEqual(list(approval('b')));
  });

  it('returns a refusal unchanged', () => {
    const refusal = { ok: false, error: 'Jira does not show you this work item.' } as const;

    expect(withApproval(refusal, approval('a'))).toEqual(refusal);
    expect(withoutApproval(refusal, 'a')).toEqual(refusal);
  });
});

describe('the approvals panel', () => {
  it('lists approvals waiting for the viewer first, then open ones, then the rest, newest first', () => {
    const mine = approval('mine', { startedAt: NOW - 3, may: { ...nothing, resubmit: { step: 0 } } });
    const old = approval('old', { startedAt: NOW - 2 });
    const closed = approval('closed', { state: 'approved' });
    const archived = approval('archived', { archived: true });

    const approvals = [closed, old, archived, approval('new'), mine];

    expect(arrangeCards({ approvals }, [])).toEqual([mine, approval('new'), old, closed]);
  });

  it('puts a definition’s rejection above a newer direct request that was approved', () => {
    const rejected = approval('rejected', { state: 'rejected' });
    const direct = approval('direct', { state: 'approved', startedAt: NOW + 1, isBesideDefinition: true });

    expect(arrangeCards({ approvals: [direct, rejected] }, [])).toEqual([rejected, direct]);
  });

  it('keeps the card of a replaced approval only while it stands above the viewer’s buttons', () => {
    const mine = approval('mine', { may: { ...nothing, resubmit: { step: 0 } } });
    const view = { approvals: [approval('new'), mine, approval('old', { state: 'approved' })], earlier: ['old'] };
    const idsAfter = (...shown: string[]) => arrangeCards(view, shown).map(({ id }) => id);

    expect(idsAfter('old', 'mine')).toEqual(['old', 'mine', 'new']);
    expect(idsAfter('mine', 'old')).toEqual(['mine', 'new']);
  });

  it('keeps the card of a replaced approval while the viewer can undo their decision', () => {
    const decided = approval('old', { state: 'approved', may: { ...nothing, withdraw: { step: 0 } } });
    const approvals = [approval('new'), decided];

    expect(arrangeCards({ approvals, earlier: ['old'] }, ['new', 'old'])).toEqual(approvals);
  });

  it('collects every person it shows, so that their names can be loaded', () => {
    const decision = { kind: 'approve', at: NOW, via: 'jira', by: 'other' } as const;
    const shown = approval('a', {
      may: { ...nothing, decide: { step: 0, kinds: ['approve'], explain: [], inPlaceOf: 'away' } },
      steps: [
        step('one', {
          approvers: [{ id: 'ben', delegates: [{ id: 'deputy', until: NOW }], decision }],
          excluded: [{ id: 'left-out', because: 'the requester' }],
          vote: { options: [], voters: 0, choice: 'single', tie: '', moderator: 'mod' },
        }),
      ],
    });

    expect(new Set(peopleIn([shown]))).toEqual(
      new Set(['ada', 'away', 'ben', 'other', 'deputy', 'left-out', 'mod', undefined]),
    );
  });

  it.each([
    ['lapsed', 'No longer valid'],
    ['outdated', 'Outdated'],
    ['cancelled', 'Cancelled'],
  ] as const)('labels an approval that is %s as “%s”', (state, label) => {
    expect(toDone({ startedAt: NOW, progress: { closed: { state, by: 'people' } } }, String).badge?.label).toBe(label);
  });

  it('credits a decision to the delegate who made it', () => {
    const decision = { kind: 'request-changes', at: NOW, via: 'slack', by: 'dev' } as const;
    const steps = [step('Legal', { approvers: [cleo, { ...ben, decision }] })];
    const returned = approval('a', { steps, may: { ...nothing, resubmit: { step: 0 } } });

    expect(findTurn(returned)?.task).toEqual({ type: 'resubmit', by: 'dev' });
    expect(['dev', 'ben'].map((viewer) => decisionBy(returned, viewer))).toEqual([decision, undefined]);
  });
});

it('collects the people named in a dry run', () => {
  const planned = {
    ...{ name: '', group: 1, included: true, asks: '', where: '', quorum: '', reminders: [] },
    people: [{ id: 'ada', delegates: ['ben'], reachedBy: 'email' as const }],
    excluded: [{ id: 'dora', because: '' }],
    escalations: [{ at: 1, to: 'cleo' }],
  };

  expect(peopleInDryRun({ steps: [planned] })).toEqual(['ada', 'ben', 'dora', 'cleo']);
});

describe('a vote with a moderator', () => {
  const may = { ...nothing, closeVote: { step: 0, tied: [], inPlace: false } };
  const voteOf = (...approvers: ApprovalView['steps'][number]['approvers']) =>
    approval('a', { may, steps: [step('Board', { approvers })] });

  it('waits for its moderator once all remaining voters have voted', () => {
    expect(findTurn(voteOf(ben, { ...cleo, left: 'Reassigned' }))?.task.type).toBe('close-vote');
    expect(findTurn(voteOf(ben, cleo))).toBeUndefined();
    expect(findTurn({ ...voteOf(ben), may: nothing })).toBeUndefined();
  });
});

it.each([
  ['Direct request', true, ['Travel', 'You rejected “Travel”', 'Delete the request for “Travel”?']],
  ['Review', undefined, ['Review', 'You rejected “Review”', 'Delete “Review”?']],
] as const)('names a %s in dialogs and announcements', (definitionName, isDirect, expected) => {
  const may = { ...nothing, resubmit: { step: 0 } };
  const view = approval('a', { definitionName, isDirect, subjectTitle: 'Travel', may });
  const turn = findTurn(view);

  expect([
    turn && nameInDecision(turn),
    approvalTexts.done.reject(view),
    dialogTexts.confirm.delete.title(view),
  ]).toEqual(expected);
});

it.each<[string, readonly ApprovalView['state'][]]>([
  ['1 rejection', ['rejected']],
  ['2 undecided requests', ['expired', 'cancelled']],
  ['2 approvals, 1 rejection', ['rejected', 'approved', 'approved']],
])('sums up the earlier cards as “%s”', (summary, states) => {
  expect(earlierSummary(states.map((state) => ({ state })))).toBe(summary);
});
