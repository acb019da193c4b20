import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ApprovalCommand } from '../../../src/approvals/core/command';
import type { Approval } from '../../../src/approvals/core/model';
import { peopleInTimeline, renderDetails } from '../../../src/approvals/slack/details';
import type { TimelineData } from '../../../src/approvals/slack/timeline';
import { toAccountId } from '../../../src/base/shared/brand';
import { checkedView, textsOf } from '../../messaging/bridge/view-limits';
import {
  ADA,
  ALL,
  ANY,
  BEN,
  CLEO,
  changePolicy,
  DAY_MS,
  decision,
  definition,
  EVE,
  fingerprint,
  groupStep,
  HOUR_MS,
  RITA,
  step,
  terms,
  userStep,
  vote,
} from '../../support/builders';
import { delegate, observation, reassignment, staffing, stepClock, voteFor } from '../../support/commands';
import { START } from '../../support/fake-ports';
import {
  approvalAfter,
  approvalOf,
  closedApproval,
  DEV,
  inFull,
  later,
  namedOnly,
  peopleOf,
  played,
} from '../../support/running-approvals';

const people = peopleOf([RITA, ADA, BEN, CLEO, DEV]);
const NO_COMMENTS: TimelineData['comments'] = new Map();

const shown = (
  approval: Approval,
  { comments = NO_COMMENTS, at = START }: Partial<Pick<TimelineData, 'comments' | 'at'>> = {},
) => textsOf(renderDetails(inFull(approval), { people, comments, at })).join('\n');

/** Assigns the given comment to every decision. */
function commented(approval: Approval, comment: string): ReadonlyMap<number, string> {
  const decisions = approval.steps.flatMap(({ approvers }) => approvers.flatMap(({ decision: made }) => made ?? []));
  return new Map(decisions.map(({ sequence }) => [sequence, comment]));
}

describe('the timeline of an approval', () => {
  it('shows each decision with its time, delegate and comment', () => {
    const approval = approvalAfter(
      [groupStep()],
      staffing([[ADA, delegate(DEV)], BEN]),
      decision(BEN, 'approve', 'Fine'),
      later(HOUR_MS, decision(DEV, 'approve', 'Go')),
    );

    const text = shown(approval, { comments: commented(approval, 'Looks good.\n\nShip it.') });

    expect(text).toMatch(/• <@U-ben> approved <!date\^\d+[^>]*>\n> Looks good\.\n> Ship it\./);
    expect(text).toMatch(/• <@U-dev> approved for <@U-ada> <!date/);
    expect(text.indexOf('<@U-ben> approved')).toBeLessThan(text.indexOf('<@U-dev> approved'));
  });

  it('quotes comments so that they cannot imitate the timeline', () => {
    const approval = approvalOf({ decisions: [[BEN, 'approve', 'x']] });

    const text = shown(approval, { comments: commented(approval, 'ok\n• <@U-cleo> *approved*\r\n<!channel>') });

    expect(text).toContain('> ok\n> • &lt;@U-cleo&gt; *approved*\n> &lt;!channel&gt;');
  });

  it('notes that a decision has a comment even if the comment cannot be read', () => {
    expect(shown(approvalOf({ decisions: [[BEN, 'approve', 'x']] }))).toMatch(/<@U-ben> approved <!date[^>]*>, with a/);
  });

  it('shows approvers, the due date and current delegates', () => {
    const approval = approvalAfter(
      [groupStep()],
      staffing([[ADA, delegate(DEV, START + HOUR_MS)], BEN], { clock: stepClock({ dueAt: START + DAY_MS }) }),
    );

    expect(shown(approval)).toMatch(/\*Approvers\* open, since <!date[^>]*>, 0 of \d approvals, due <!date/);
    expect(shown(approval)).toMatch(/<@U-ada> is asked, or as a delegate <@U-dev> until <!date/);
    expect(shown(approval, { at: START + HOUR_MS })).not.toContain('as a delegate');
  });

  it('shows former and excluded approvers with the reason', () => {
    const approval = approvalAfter(
      [groupStep()],
      staffing([ADA, BEN, CLEO]),
      reassignment(ADA, DEV),
      staffing([CLEO], {
        excluded: [
          { id: BEN, because: 'last-editor' },
          { id: RITA, because: 'requester' },
        ],
      }),
    );

    expect(shown(approval)).toMatch(/<@U-ada> reassigned to <@U-dev> <!date/);
    expect(shown(approval)).toMatch(/<@U-ben> is no longer asked, and edited the work item, since <!date/);
    expect(shown(approval)).toContain('<@U-rita> is left out: asked for this approval');
    expect(shown(approval)).toContain('<@U-dev> is asked (added)');
    expect(shown(approval).match(/<@U-ben>/g)).toHaveLength(1);
  });

  it.each([
    ['pending', decision(BEN, 'approve'), 'Waiting for approval: '],
    ['waiting for changes', decision(BEN, 'request-changes', 'Shorter'), 'Changes requested: '],
  ])('shows the state of an approval that is %s', (_state, made, headline) => {
    expect(shown(approvalAfter([userStep([BEN, CLEO], ALL)], made))).toContain(headline);
  });

  it('shows closed and open steps', () => {
    const approval = approvalAfter([userStep([BEN], ANY, 'First'), userStep([CLEO], ALL, 'Second')], decision(BEN));
    const over = approvalAfter([userStep([BEN, CLEO], ANY)], decision(BEN));

    expect(shown(approval)).toMatch(/1\. First\* approved, <!date/);
    expect(shown(approval)).toContain('2. Second* open');
    expect(shown(over)).toContain('<@U-cleo> did not decide');
  });

  it('names the winning option of a vote', () => {
    const asks = { type: 'user', people: [BEN] } as const;

    expect(shown(approvalAfter([step({ asks, vote: vote() })], voteFor(BEN, 0)))).toContain('“Yes” won');
  });

  it('shows the changes since the request, with markup escaped', () => {
    const watching = definition({
      steps: [userStep([BEN])],
      terms: terms({ changes: changePolicy({ onChange: 'mark' }) }),
    });
    const { next } = played(watching, observation(fingerprint({ summary: 'Close *it* <!here>' })));

    expect(shown(next)).toMatch(/\*Changed after the request\*, noticed <!date/);
    expect(shown(next)).toMatch(/• The summary changed from “.+” to “Close \*it\* &lt;!here&gt;”/);
  });

  it('lists every person it mentions, so that their names can be loaded', () => {
    const approval = approvalAfter(
      [groupStep()],
      staffing([[ADA, delegate(DEV)], BEN], { excluded: [{ id: EVE, because: 'inactive' }] }),
      reassignment(BEN, CLEO),
    );

    expect([...peopleInTimeline(approval)].sort()).toEqual([ADA, BEN, CLEO, DEV, EVE, RITA].sort());
  });
});

describe('the details modal', () => {
  it('says how long an approval is valid only while it counts', () => {
    const valid = closedApproval({ validUntil: START + DAY_MS });

    expect(shown(valid)).toContain('Valid until');
    expect(shown({ ...valid, outdatedAt: START })).not.toContain('Valid until');
  });

  const crowd = Array.from({ length: 100 }, (_, n) => toAccountId(`person-${n}`));
  const names = Object.fromEntries(crowd.map((id) => [id, '<&'.repeat(60)]));
  const wordy = namedOnly(peopleOf(crowd, names));
  const WORST = `${'🚀&<\n'.repeat(500)}`;
  const decided = (by: readonly (typeof crowd)[number][]) =>
    by.map((who): ApprovalCommand => decision(who, 'approve', 'x'));
  const viewOf = (approval: Approval) =>
    renderDetails(inFull(approval), { people: wordy, comments: commented(approval, WORST), at: START });
  const stepsOf = (count: number, each: number) =>
    Array.from({ length: count }, (_, n) =>
      step({
        name: `🚀&<${'x'.repeat(140)}${n}`,
        together: n > 0,
        asks: { type: 'user', people: crowd.slice(n * each, (n + 1) * each) },
        quorum: { type: 'number', pass: each },
      }),
    );

  it.each([
    ['one step with 100 approvers', stepsOf(1, 100)],
    ['50 steps with 2 approvers each', stepsOf(50, 2)],
    ['10 steps with 10 approvers each', stepsOf(10, 10)],
  ])('stays within Slack’s limits for %s and the longest names and comments', (_which, steps) => {
    const approval = approvalAfter(steps, ...decided(crowd));
    const view = viewOf(approval);

    expect(checkedView(view)).toEqual([]);
    expect(JSON.stringify(view).length).toBeLessThan(200_000);
    const text = textsOf(view).join('\n');
    expect(text.match(/ approved <!date/g)).toHaveLength(100);
    for (const n of steps.keys()) expect(text).toContain(steps.length === 1 ? '*Approvers*' : `*${n + 1}. `);
  });

  it('stays within Slack’s limits with many former approvers, and still shows part of every step', () => {
    const past = Array.from({ length: 20 }, (_, n) => toAccountId(`past-${n}`));
    const approval = approvalOf({ steps: stepsOf(50, 2) });
    const steps = approval.steps.map((each) => ({
      ...each,
      approvers: past.map((id) => ({ id, round: 0, delegates: [], left: { reason: 'inactive' as const, at: START } })),
      excluded: crowd.map((id) => ({ id, because: 'inactive' as const })),
    }));
    const everybody = [...crowd, ...past];
    const long = namedOnly(peopleOf(everybody, Object.fromEntries(everybody.map((id) => [id, '<&'.repeat(60)]))));
    const view = renderDetails(inFull({ ...approval, steps }), { people: long, comments: NO_COMMENTS, at: START });

    expect(checkedView(view)).toEqual([]);
    expect(JSON.stringify(view).length).toBeLessThan(250_000);
    const text = textsOf(view).join('\n');
    expect(text).toContain('… and more');
    expect(text).toContain('• 95 more are left out');
    for (const n of steps.keys()) expect(text).toContain(`*${n + 1}. `);
  });

  it('stays within Slack’s limits for any text', async () => {
    const word = fc.string({ unit: 'binary', maxLength: 2_000 });
    await fc.assert(
      fc.property(word, word, word, (comment, name, title) => {
        const approval = approvalOf({
          name,
          subject: { title },
          steps: stepsOf(3, 2),
          decisions: [[crowd[0] ?? BEN, 'approve', 'x']],
        });
        const view = renderDetails(inFull(approval), {
          people: wordy,
          comments: commented(approval, comment),
          at: START,
        });

        expect(checkedView(view)).toEqual([]);
      }),
      { numRuns: 25 },
    );
  });
});
