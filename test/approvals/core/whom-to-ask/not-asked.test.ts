import { describe, expect, it } from 'vitest';
import type { Approval, Approver, Step } from '../../../../src/approvals/core/model';
import { notAskedIn } from '../../../../src/approvals/core/whom-to-ask/not-asked';
import { ADA, ALL, ANY, BEN, CLEO, cancelBy, RITA, userStep } from '../../../support/builders';
import { staffing } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { replayed, startedApproval } from '../../../support/running-approvals';

/** `views/not-asked.test.ts` has the words. These are the limits of who counts as not asked. */

const REVIEW = { ...userStep([RITA, CLEO], ANY), exclude: ['requester'] as const };

function withLastStep(approval: Approval, change: (step: Step) => object): Approval {
  const { steps } = approval;
  return { ...approval, steps: steps.map((step) => (step === steps.at(-1) ? { ...step, ...change(step) } : step)) };
}
const withRitasSeat = (approval: Approval, change: Partial<Approver>): Approval =>
  withLastStep(approval, ({ approvers }) => ({
    approvers: approvers.map((seat) => (seat.id === RITA ? { ...seat, ...change } : seat)),
  }));
const notAsked = (approval: Approval, hasRequest?: () => boolean) =>
  notAskedIn(approval, approval.steps.length - 1, hasRequest).map(({ id }) => id);

describe.each([
  ['the record alone', undefined],
  ['the caller’s knowledge that no request was sent', () => false],
])('an open step, judged by %s', (_how, hasRequest) => {
  const lookup = staffing([CLEO], { excluded: [{ id: RITA, because: 'requester' }] });
  const opened = replayed(startedApproval([REVIEW]), [lookup]).next;

  it('hasn’t asked a person whom it excluded as it opened', () => {
    expect(notAsked(opened, hasRequest)).toEqual([RITA]);
  });

  it.each<[string, Partial<Approver>]>([
    ['was replaced', { left: { reason: 'reassigned', at: START } }],
    ['was removed', { left: { reason: 'removed', at: START } }],
    ['left after it had opened', { left: { reason: 'no-longer-named', at: START + 1 } }],
    ['had an earlier round', { round: 1 }],
    ['got her seat by an escalation', { added: 'escalation' }],
  ])('doesn’t say so of one who %s', (_what, change) => {
    expect(notAsked(withRitasSeat(opened, change), hasRequest)).toEqual([]);
  });

  it('says so of no one if it asks a group', () => {
    const asks = { type: 'group', groups: [{ id: 'group-1', name: 'finance' }] };
    const ofGroup = withLastStep(opened, () => ({ asks }));

    expect(notAsked(ofGroup, hasRequest)).toEqual([]);
  });

  it('can tell after an edit only with that knowledge', () => {
    const edited = withRitasSeat(opened, { askedAbout: 'first' });

    expect(notAsked(edited, hasRequest)).toEqual(hasRequest ? [RITA] : []);
  });
});

describe('a step that hasn’t opened', () => {
  const started = startedApproval([userStep([ADA]), REVIEW]);
  const waiting = started.next;

  it('won’t ask the requester, also while it looks its approvers up', () => {
    expect([notAsked(waiting), notAsked(startedApproval([REVIEW]).next)]).toEqual([[RITA], [RITA]]);
  });

  it('foresees nothing once the approval has ended', () => {
    expect(notAsked({ ...replayed(started, [cancelBy(RITA)]).next, steps: waiting.steps })).toEqual([]);
  });

  it('foresees nothing about a seat that the definition didn’t give', () => {
    expect(notAsked(withRitasSeat(waiting, { added: 'escalation' }))).toEqual([]);
  });

  it('doesn’t go by what an earlier lookup found', () => {
    const lookedUp = withLastStep(waiting, () => ({ excluded: [{ id: CLEO, because: 'assignee' }] }));

    expect(notAsked(lookedUp)).toEqual([RITA]);
  });

  it('will ask an editor only if he has a veto', () => {
    const afterBensEdit = (quorum: Step['quorum']): Approval => ({
      ...startedApproval([userStep([ADA]), { ...userStep([BEN, CLEO], quorum), exclude: ['requester'] }]).next,
      formerRequesters: [BEN],
      formerEditors: [BEN],
    });

    expect([notAsked(afterBensEdit(ALL)), notAsked(afterBensEdit(ANY))]).toEqual([[], [BEN]]);
  });
});
