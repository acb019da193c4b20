import { describe, expect, it } from 'vitest';
import { standingObjectionIn } from '../../../../src/approvals/core/deadlines/objections';
import { rejectersInSeries, withEarlierRejecters } from '../../../../src/approvals/core/deadlines/series-rejections';
import { noteObjection } from '../../../../src/approvals/core/deadlines/silence';
import { hasTooFewWithout } from '../../../../src/approvals/core/editors/editor-seats';
import { excludedDeciders } from '../../../../src/approvals/core/steps/eligibility';
import { mayAskInstead } from '../../../../src/approvals/core/whom-to-ask/instead';
import { reserveCandidates } from '../../../../src/approvals/core/whom-to-ask/reserve';
import { ADA, ANY, BEN, deadline, OLGA, RITA } from '../../../support/builders';
import { ADMIN, asker, resubmission } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { budget, cfo, FINN, GAIL, people, purchase, row } from './purchase';

const SHARED = [row(['Sales'], people(ADA, GAIL)), row(['Legal'], people(ADA, BEN))];
const BOTH = ['Sales', 'Legal'];

describe('for exclusions, a table’s rows count as one step', () => {
  it('lets a person decide in two rows, although the step excludes earlier deciders', () => {
    const story = purchase([budget({ quorum: ANY, exclude: ['earlier-deciders'] }, SHARED)], BOTH);

    expect(story.decide(ADA, 'approve', 0).decide(ADA, 'approve', 1).approval().status).toBe('approved');
  });

  it('puts no one in reserve for having approved another row', () => {
    const story = purchase([budget({ quorum: ANY, exclude: ['requester'] }, SHARED)], BOTH).decide(ADA, 'approve', 0);

    expect(reserveCandidates({ ...story.approval(), authors: [] }, 1)).toEqual([]);
  });

  it('keeps a later step’s decider out of a row that was added after it', () => {
    const story = purchase([budget(), cfo({ exclude: ['earlier-deciders'] })], ['Sales']).edit(BOTH);

    expect([...excludedDeciders(story.decide(ADA).decide(FINN).approval(), 2)]).toEqual([FINN]);
  });

  it('finds the step after a table, to tell whether an editor leaves it without approvers', () => {
    const group = { type: 'group', groups: [{ id: 'g', name: 'finance' }] };
    const steps = [budget(), cfo({ asks: group, exclude: ['requester'] })];
    const story = Object.assign(purchase(steps, BOTH), { members: [FINN] });

    expect(hasTooFewWithout(story.decide(ADA).decide(BEN).approval(), [FINN], steps)).toBe(true);
  });

  it('asks no one instead of rows that Baton can’t find', () => {
    const story = Object.assign(purchase([budget({ instead: people(OLGA) })], ['Sales']), { today: [] }).edit(['IT']);

    expect(mayAskInstead(story.approval(), 0, { people: [], excluded: [], problem: 'nobody-to-ask' })).toBe(false);
  });

  it('replaces a person in a row, also in one that came later', () => {
    const story = purchase([budget()], ['Sales']).edit(BOTH);

    story.do({ type: 'replace', by: ADMIN, from: BEN, to: GAIL, reason: 'Left.', active: true });

    expect(story.decide(ADA).steps()[1]).toBe('Budget (Legal): open, gail');
  });
});

describe('for objections, a table’s rows count as one step', () => {
  const rows = [row(['Sales'], people(ADA, GAIL)), row(['Legal'], people(BEN))];
  const silent = budget({ quorum: ANY, deadline: deadline({ onExpiry: 'approve' }) }, rows);
  const objectionInLegal = (story) => standingObjectionIn(story.approval().steps[1]);

  it('stops silence in the other rows, and has their requests redrawn', () => {
    const story = purchase([silent], BOTH).decide(ADA, 'reject');

    expect(objectionInLegal(story)).toBe('earlier-rejection');
    expect(story.events().at(-1)).toMatchObject({ type: 'step.staffed', step: 1 });
  });

  it('stops it in a row that comes later', () => {
    expect(objectionInLegal(purchase([silent], ['Sales']).decide(ADA, 'reject').edit(BOTH))).toBe('earlier-rejection');
  });

  it('stops it after an objection that Baton had to refuse', () => {
    const approval = noteObjection(purchase([silent], BOTH).approval(), { by: ADA, kind: 'reject', step: 0 }, START);

    expect(rejectersInSeries(approval.steps[1], approval, [approval])).toEqual([ADA]);
  });

  it('allows it again once the objector has approved', () => {
    const story = purchase([silent], BOTH).decide(ADA, 'request-changes');

    expect(objectionInLegal(story.do(resubmission(asker(RITA), story.seen())))).toBe('earlier-rejection');
    expect(objectionInLegal(story.decide(ADA))).toBeUndefined();
  });

  describe('in a later request', () => {
    const request = (id, values, startedAt, play = (story) => story) => {
      const approval = play(purchase([silent], values, { id })).approval();
      const steps = approval.steps.map((step) =>
        step.closedAt ? { ...step, closedAt: step.closedAt + startedAt } : step,
      );
      return { ...approval, steps, startedAt: START + startedAt };
    };
    const rejected = request('apr-1', BOTH, 0, (story) => story.decide(BEN, 'reject'));
    const rejecters = (values, earlier) =>
      withEarlierRejecters(request('apr-9', values, 90_000), earlier).steps.map(({ rejectedBy }) => rejectedBy);

    it('carries a rejection to every row, whatever the values are now', () => {
      expect(rejecters(BOTH, [rejected])).toEqual([[BEN], [BEN]]);
      expect(rejecters(['HR'], [rejected])).toEqual([[BEN]]);
    });

    it('ends it only once people have passed all rows', () => {
      const onePassed = request('apr-2', ['Sales', 'HR'], 30_000, (story) => story.decide(ADA));
      const allPassed = request('apr-2', ['Sales'], 30_000, (story) => story.decide(ADA));

      expect(rejecters(['Sales'], [rejected, onePassed])).toEqual([[BEN]]);
      expect(rejecters(['Sales'], [rejected, allPassed])).toEqual([undefined]);
    });
  });
});
