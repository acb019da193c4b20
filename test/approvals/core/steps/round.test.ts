import { describe, expect, it } from 'vitest';
import { changedSinceAsked } from '../../../../src/approvals/core/content/edit-log';
import { nextTickAt } from '../../../../src/approvals/core/deadlines/clock';
import { isExpired } from '../../../../src/approvals/core/deadlines/due';
import { standingObjectionIn } from '../../../../src/approvals/core/deadlines/objections';
import { noteObjection } from '../../../../src/approvals/core/deadlines/silence';
import { decide } from '../../../../src/approvals/core/decide';
import type { ChangePolicy, StepDefinition } from '../../../../src/approvals/core/definition';
import type { OpenStep } from '../../../../src/approvals/core/model';
import { withRequestsSent } from '../../../../src/approvals/core/steps/round';
import {
  ADA,
  BEN,
  CLEO,
  changePolicy,
  deadline,
  decision,
  definition,
  MINUTE_MS,
  RITA,
  step,
  terms,
  userStep,
} from '../../../support/builders';
import {
  addition,
  asker,
  inStep,
  reachedInTime,
  reassignment,
  resubmission,
  TICK,
  withdrawal,
} from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { oneApproval } from '../../../support/one-approval';
import { DEV, statusesOf } from '../../../support/running-approvals';

type Story = ReturnType<typeof oneApproval>;
const minute = (minutes: number) => START + minutes * MINUTE_MS;
const openStep = (story: Story, index = 0) => story.approval().steps[index] as OpenStep;
const rounds = (story: Story) => openStep(story).approvers.map(({ round }) => round);
const statuses = (story: Story) => statusesOf({ next: story.approval(), events: [] });

const SILENT = step({ deadline: deadline({ dueInMinutes: 240, onExpiry: 'approve' }) });
const ESCALATING = step({ deadline: deadline({ onExpiry: 'approve', escalate: [{ afterMinutes: 60, to: CLEO }] }) });
const PASS = { type: 'tick', reached: reachedInTime([ADA, BEN], [0, 1]) } as const;

const under = (onChange: ChangePolicy['onChange'], ...steps: readonly StepDefinition[]) =>
  oneApproval(definition({ steps, terms: terms({ undoMinutes: 10, changes: changePolicy({ onChange }) }) })).lookUp([
    ADA,
    BEN,
  ]);

describe.each(['ask-again', 'tell'] as const)(
  'an edit before an auto-approval deadline, with the policy "%s",',
  (onChange) => {
    it('stops the clock, asks again after five minutes without edits, and allows the full time', async () => {
      const story = (await under(onChange, SILENT)).at(238).edit('Pay 50,000.');
      await story.at(242).lookUp([ADA, BEN]);
      expect([rounds(story), isExpired(openStep(story), minute(9_999))]).toEqual([[0, 0], false]);
      expect(nextTickAt(story.approval())).toBe(minute(243));

      await story.at(250).lookUp([ADA, BEN]);
      expect([rounds(story), openStep(story).clock?.dueAt]).toEqual([[1, 1], minute(490)]);
    });

    it('asks once for a burst of edits, after an hour at most', async () => {
      const story = await under(onChange, SILENT);
      for (let at = 0; at <= 60; at += 4) await story.at(at).edit(`Draft ${at}.`).lookUp([ADA, BEN]);

      expect(story.events().filter((type) => type === 'step.asked-again')).toHaveLength(1);
      expect(openStep(story).openedAt).toBe(minute(60));
    });

    it('still asks again if a decision closes the step in between and is undone', async () => {
      const story = (await under(onChange, { ...SILENT, quorum: { type: 'any' } })).at(10).edit('Pay 50,000.');
      await story.at(11).do(decision(ADA), withdrawal(ADA)).at(15).lookUp([ADA, BEN]);

      expect(rounds(story)).toEqual([0, 1]);
    });

    it('restarts the step if the edit came between the closing decision and its undo', async () => {
      const story = (await under(onChange, { ...SILENT, quorum: { type: 'any' } })).at(230).do(decision(ADA));
      await story.at(231).edit('Pay 50,000.').do(withdrawal(ADA)).read().at(236).lookUp([ADA, BEN]);

      expect([story.approval().outdatedAt, openStep(story).clock?.dueAt]).toEqual([undefined, minute(476)]);
    });

    it('doesn’t let a refused rejection count as silence', async () => {
      const story = (await under(onChange, SILENT)).edit('Pay 50,000.');
      const refused = noteObjection(story.approval(), { by: ADA, kind: 'reject' }, START).steps[0] as OpenStep;

      const askedAnew = withRequestsSent(refused, undefined, minute(5));

      expect([askedAnew.approvers[0]?.round, standingObjectionIn(askedAnew)]).toEqual([1, 'objection']);
    });

    it('sends no second request to a person who was added after the edit', async () => {
      const story = (await under(onChange, SILENT)).edit('Pay 50,000.').do(addition(CLEO));
      await story.at(5).lookUp([ADA, BEN, CLEO]);

      expect(rounds(story)).toEqual([1, 1, 0]);
    });
  },
);

it('reopens an auto-approved step after an edit with the policy "ask-again"', async () => {
  const story = (await under('ask-again', SILENT, userStep([CLEO]))).at(240).do(PASS).edit('Pay 50,000.');

  expect(statuses(story)).toEqual(['pending', 'open', 'waiting']);
});

it('keeps the deadline of a step that doesn’t auto-approve, with the policy "tell"', async () => {
  const story = (await under('tell', step({ deadline: deadline({ dueInMinutes: 240 }) }))).at(238).edit('Pay 50,000.');

  expect(isExpired(openStep(story), minute(240))).toBe(true);
});

describe('an escalation', () => {
  const escalated = async (onChange: ChangePolicy['onChange']) => (await under(onChange, ESCALATING)).at(60).do(TICK);

  it('is withdrawn by an edit with the policy "ask-again", and is rescheduled on the new clock', async () => {
    const story = (await escalated('ask-again')).edit('Pay 50,000.');
    expect(story.asked()).toEqual([ADA, BEN]);

    await story.at(65).lookUp([ADA, BEN]);
    expect(story.at(125).do(TICK).asked()).toEqual([ADA, BEN, CLEO]);
  });

  it('is withdrawn from the person it was reassigned to', async () => {
    const story = (await escalated('ask-again')).do(reassignment(CLEO, DEV)).edit('Pay 50,000.');
    expect(story.asked()).toEqual([ADA, BEN]);
  });

  it('is withdrawn when the requester resubmits', async () => {
    const story = (await escalated('tell')).do(decision(ADA, 'request-changes', 'More.'));
    expect(story.do(resubmission(asker(RITA), story.content())).asked()).toEqual([ADA, BEN]);
  });

  it('stays in effect with the policy "tell"', async () => {
    const story = await (await escalated('tell')).edit('Pay 50,000.').at(65).lookUp([ADA, BEN, CLEO]);
    expect(story.do(decision(CLEO)).approval().status).toBe('approved');
  });

  it('doesn’t restore the seat of an approver who had reassigned it', async () => {
    const toAda = step({ deadline: deadline({ escalate: [{ afterMinutes: 60, to: ADA }] }) });
    const story = (await under('ask-again', toAda)).do(reassignment(ADA, DEV)).at(60).do(TICK).edit('Pay 50,000.');

    expect((await story.lookUp([ADA, BEN, DEV])).asked()).toEqual([BEN, DEV]);
  });
});

describe.each(['ask-again', 'mark'] as const)(
  'a step parallel to a returned step, with the policy "%s",',
  (onChange) => {
    const returned = async () => {
      const story = await (await under(onChange, step(), { ...SILENT, together: true })).lookUp([ADA, BEN], 1);
      return story.do(inStep(0, decision(ADA, 'request-changes', 'More.')));
    };

    it('starts over on resubmission if it was auto-approved before the content changed', async () => {
      const story = (await returned()).at(240).do(PASS).edit('Pay 50,000.');

      expect(statuses(story.do(resubmission(asker(RITA), story.content())))).toEqual(['pending', 'open', 'open']);
    });

    it('blocks undoing the request for changes once the parallel step has approved edited content', async () => {
      const story = (await returned())
        .at(1)
        .edit('Pay 5.')
        .do(inStep(1, decision(BEN)))
        .edit('On Monday.');

      expect(decide(story.approval(), inStep(0, withdrawal(ADA)), { at: minute(2), sequence: 99 })).toEqual({
        ok: false,
        error: 'too-late-to-withdraw',
      });
    });
  },
);

describe('the changes since an approver was asked', () => {
  const changesFor = (story: Story, reader = BEN) =>
    changedSinceAsked(story.approval(), 0, reader)?.changes.map(({ before, after }) => `${before} ${after}`);

  it.each(['before', 'after'])(
    'are kept for a person who gives their seat away %s an edit, and gets one again',
    async (when) => {
      const story = await under('tell', step());
      if (when === 'before') story.do(reassignment(BEN, CLEO)).edit('First.');
      else story.edit('First.').do(reassignment(BEN, CLEO));

      expect(changesFor(story.do(reassignment(CLEO, BEN)))).toEqual(['On Monday. First.']);
    },
  );

  it('start from the content each approver was asked about, after any number of edits', async () => {
    const story = (await under('tell', step())).edit('First.').do(addition(CLEO));
    for (let draft = 0; draft < 12; draft += 1) story.edit(`Draft ${draft}.`);

    expect([changesFor(story), changesFor(story, CLEO)]).toEqual([['On Monday. Draft 11.'], ['First. Draft 11.']]);
    expect(story.approval().edits).toHaveLength(5);
  });

  it('start from the content an approver has since decided on', async () => {
    const story = (await under('ask-again', step())).edit('Pay 5.').do(decision(BEN)).edit('On Monday.');

    expect([changesFor(story), changesFor(story, ADA)]).toEqual([['Pay 5. On Monday.'], undefined]);
  });

  it('include a revert to the original content for a delegate who joined in between', async () => {
    const story = (await under('tell', step())).edit('Pay 5.');
    await story.lookUp([ADA, [BEN, { id: CLEO, until: minute(60) }]]);

    expect(changesFor(story.edit('On Monday.'), CLEO)).toEqual(['Pay 5. On Monday.']);
  });

  it('are kept for an approver whose delegate makes a decision and undoes it', async () => {
    const story = await (await under('tell', step())).lookUp([ADA, [BEN, { id: CLEO, until: minute(60) }]]);

    expect(changesFor(story.edit('Pay 5.').do(decision(CLEO)).do(withdrawal(CLEO)))).toEqual(['On Monday. Pay 5.']);
  });

  it('are replaced by a new request when a delegate takes over the seat', async () => {
    const story = await (await under('tell', step())).lookUp([ADA, [BEN, { id: CLEO, until: minute(60) }]]);

    expect(rounds(story.edit('Pay 5.').do(reassignment(BEN, CLEO)))).toEqual([0, 0, 1]);
  });

  it('include a revert to the original content after a request about edited content', async () => {
    const story = (await under('ask-again', step())).do(decision(BEN)).edit('Pay 5.');
    await story.at(5).lookUp([ADA, BEN]);

    expect(changesFor(story.edit('On Monday.'))).toEqual(['Pay 5. On Monday.']);
  });

  it.each(['ask-again', 'tell'] as const)(
    'include an edit made before an approval was undone, with the policy "%s"',
    async (policy) => {
      const story = (await under(policy, step())).do(decision(ADA)).do(decision(BEN)).edit('Pay 5.');

      expect(changesFor(story.do(withdrawal(BEN)))).toEqual(['On Monday. Pay 5.']);
    },
  );
});
