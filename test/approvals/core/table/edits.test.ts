import { describe, expect, it } from 'vitest';
import { isConcernedBy } from '../../../../src/approvals/core/content/concern';
import { isShownOutside } from '../../../../src/approvals/core/content/watch-policy';
import { isAffectedByEdits } from '../../../../src/approvals/core/deadlines/due';
import { objectorsOf } from '../../../../src/approvals/core/steps/chosen';
import { currentApprovers } from '../../../../src/approvals/core/steps/steps';
import { tablesToRead } from '../../../../src/approvals/core/table/coverage';
import { plan } from '../../../../src/approvals/notify/planning/plan';
import { missingText } from '../../../../src/approvals/notify/words/conditions';
import { definedTerms } from '../../../../src/approvals/schema/definition-contract';
import { historyText, quoteIn } from '../../../../src/approvals/views/history-text';
import { ADA, ANY, BEN, changePolicy, decision, EVE, RITA, vote, workItem } from '../../../support/builders';
import { addition, asker, reassignment, resubmission, voteFor, withdrawal } from '../../../support/commands';
import { DEV } from '../../../support/running-approvals';
import { budget, cfo, FIELD, FINN, GAIL, people, purchase, ROWS, row, stateWith } from './purchase';

const POLICIES = definedTerms.shape.changes.def.innerType.shape.onChange.def.innerType.options;
/** Under `mark`, an edit outdates the open approval, so no one decides after it. */
const GOING_ON = POLICIES.filter((policy) => policy !== 'mark');
const TWO_FOR_SALES = [row(['Sales'], people(ADA, GAIL)), ...ROWS.slice(1)];
const UNDO = { terms: { undoMinutes: 10 } };

describe.each(POLICIES)('a table’s field under the policy %s', (onChange) => {
  it('is shown, and read after an edit of it, but of no other field', () => {
    const approval = purchase([budget()], ['Sales'], { onChange }).approval();

    expect(approval.fields.atStart).toMatchObject([{ name: 'Department', text: 'Sales' }]);
    expect(isAffectedByEdits(approval)).toBe(true);
    expect([FIELD, 'customfield_9'].map((id) => isConcernedBy(approval, { fields: [id] }))).toEqual([true, false]);
  });

  it('takes the decision from the approver of a former value', () => {
    const story = purchase([budget()], ['Sales'], { onChange }).edit(['Legal']);

    expect(story.steps()).toEqual(['Budget (Legal): open, ben']);
    expect(story.try(decision(ADA)).ok).toBe(false);
  });

  it('changes nothing, and needs no table, if an option is renamed', () => {
    const story = purchase([budget(), cfo()], ['Sales'], { onChange }).decide(ADA);
    const renamed = [['Revenue', 'id-sales']];

    expect(tablesToRead(story.approval(), stateWith(renamed).facts)).toEqual([]);
    expect(story.edit(renamed).steps()).toEqual(['Budget (Revenue): approved, ada', 'CFO: open, finn']);
    expect(
      story
        .decide(FINN)
        .edit([['Income', 'id-sales']])
        .approval().outdatedAt,
    ).toBeUndefined();
  });

  it.each([
    ['another value', ['IT'], true],
    ['another value of the same row', ['Marketing', 'Legal'], true],
    ['a further value', ['Sales', 'Legal', 'IT'], true],
    ['no value, which needs Anything else', [], true],
    ['one value fewer', ['Legal'], false],
  ])('judges %s after the approval, and restores it on going back', (_, values, isOutdated) => {
    const story = purchase([budget()], ['Sales', 'Legal'], { onChange }).decide(ADA).decide(BEN);

    expect(story.edit(values).approval().outdatedAt !== undefined).toBe(isOutdated);
    expect(story.edit(['Sales', 'Legal']).approval().outdatedAt).toBeUndefined();
  });

  it('isn’t outdated by its own action', () => {
    const onApproved = [{ type: 'set-field', field: FIELD, value: 'IT' }];
    const story = purchase([budget()], ['Sales'], { onChange, terms: { onApproved } }).decide(ADA);

    expect(story.edit(['IT']).approval().outdatedAt).toBeUndefined();
  });
});

describe.each(GOING_ON)('an open approval under the policy %s', (onChange) => {
  it('needs the approver of a changed value, although the step had passed', () => {
    const story = purchase([budget(), cfo()], ['Sales'], { onChange }).decide(ADA).edit(['Legal']);

    expect(story.steps()[0]).toBe('Budget (Legal): open, ben');
    expect(story.decide(BEN).decide(FINN).approval().status).toBe('approved');
  });

  it('adds a last step for a further value', () => {
    const story = purchase([budget(), cfo()], ['Sales'], { onChange }).edit(['Sales', 'Legal', 'IT']);

    expect(story.decide(ADA).decide(FINN).steps().slice(2)).toEqual([
      'Budget (Legal): open, ben',
      'Budget (IT): open, cleo',
    ]);
  });

  it('stops asking for a value that has gone, and uses that step for the next one', () => {
    const story = purchase([budget()], ['Sales', 'Legal'], { onChange });

    expect(story.edit(['Sales']).steps()).toEqual(['Budget (Sales): open, ada', 'Budget (part 2): left-out']);
    expect(story.edit(['Sales', 'IT']).steps()).toEqual(['Budget (Sales): open, ada', 'Budget (IT): open, cleo']);
  });

  it('isn’t approved by the removal of the last value that waits', () => {
    const story = purchase([budget()], ['Sales', 'Legal'], { onChange }).decide(ADA).edit(['Sales']);

    expect(story.steps()).toEqual(['Budget (Sales): open, ada', 'Budget (part 2): left-out']);
    expect(story.decide(ADA).approval().status).toBe('approved');
  });

  it('keeps a row in which someone has objected, although its value has gone', () => {
    const story = purchase([budget({ quorum: ANY }, TWO_FOR_SALES)], ['Sales', 'Legal'], { onChange });

    story.decide(ADA, 'reject').edit(['Legal']).decide(BEN);

    expect(story.steps()).toEqual(['Budget (Sales): open, ada, gail', 'Budget (Legal): approved, ben']);
  });

  it('keeps an objection when the value changes, but gives its maker no say', () => {
    const story = purchase([budget({ quorum: ANY }, TWO_FOR_SALES)], ['Sales'], { onChange, ...UNDO });

    story.decide(ADA, 'reject').edit(['Legal']);

    expect(objectorsOf(story.approval())).toEqual([ADA]);
    expect(story.try(decision(ADA)).ok).toBe(false);
    expect(story.decide(BEN).approval().status).toBe('approved');
  });

  it('follows a requested change once it is submitted', () => {
    const story = purchase([budget()], ['Sales'], { onChange }).decide(ADA, 'request-changes').edit(['Legal']);

    expect(story.steps()).toEqual(['Budget (Sales): returned, ada']);
    expect(story.do(resubmission(asker(RITA), story.seen())).steps()).toEqual(['Budget (Legal): open, ben']);
    expect(story.approval().steps[0].rejectedBy).toEqual([ADA]);
  });
});

describe('a changed value', () => {
  it('takes its approvers from today’s table, wherever that step is now', () => {
    const story = purchase([budget()], ['Sales']);
    story.today = [cfo(), budget({}, [row(['Legal'], people(GAIL))])];

    expect(story.edit(['Legal']).steps()).toEqual(['Budget (Legal): open, gail']);
  });

  it('makes its step stuck if no table is found', () => {
    const story = purchase([budget()], ['Sales']);
    story.today = [budget({ name: 'Legal check' })];

    expect(story.edit(['Sales', 'Legal']).decide(ADA).approval().steps[1].deadlock.reason).toBe('nobody-to-ask');
  });

  it('ends a stuck step once another one has taken its values', () => {
    const story = Object.assign(purchase([budget()], ['Sales']), { today: [] }).edit(['Sales', 'Marketing', 'IT']);
    story.today = [budget()];

    expect(story.edit(['Sales', 'Marketing']).decide(ADA).approval().status).toBe('approved');
  });

  it('asks the same person again, in one step', () => {
    const story = purchase([budget(), cfo()], ['Sales']).decide(ADA).edit(['Sales', 'Marketing']);

    expect(story.steps()).toEqual(['Budget (Sales, Marketing): open, ada', 'CFO: open, finn']);
    expect(story.approval().steps[0].approvers).toMatchObject([{ round: 1 }]);
  });

  it('replaces the approvers of a step that hasn’t been reached', () => {
    expect(purchase([cfo(), budget()], ['Sales']).edit(['Legal']).decide(FINN).steps()[1]).toBe(
      'Budget (Legal): open, ben',
    );
  });

  it('asks a former approver with a new request when it comes back', () => {
    const [step] = purchase([budget()], ['Sales']).edit(['Legal']).edit(['Sales']).approval().steps;

    expect(currentApprovers(step)).toMatchObject([{ id: ADA, round: 1 }]);
  });

  it('ends a seat that was handed on, but not one that an approver added on top', () => {
    const story = purchase([budget()], ['Sales'])
      .do(addition(GAIL, asker(ADA)))
      .do(reassignment(ADA, FINN));

    expect(story.edit(['Legal']).steps()).toEqual(['Budget (Legal): open, gail, ben']);
    expect(story.decide(BEN).approval().status).toBe('pending');
  });

  it('takes the seat of a former approver who undoes their rejection', () => {
    const group = { type: 'group', groups: [{ id: 'g', name: 'legal' }] };
    const story = purchase([budget({ quorum: ANY }, [TWO_FOR_SALES[0], row(['Legal'], group)])], ['Sales'], UNDO);
    story.members = [ADA, BEN];
    story.decide(ADA, 'reject').edit(['Legal']);
    story.members = [BEN];

    expect(story.do(withdrawal(ADA)).steps()).toEqual(['Budget (Legal): open, ben']);
  });

  it('clears the votes', () => {
    const story = purchase([budget({ vote: vote() }, TWO_FOR_SALES)], ['Sales'])
      .do(voteFor(ADA, 0))
      .edit(['Legal']);

    expect(story.approval().steps[0].approvers.filter(({ decision }) => decision)).toEqual([]);
    expect(story.do(voteFor(BEN, 0)).approval().status).toBe('approved');
  });

  it('is followed when an undo reopens the approval', () => {
    const story = purchase([budget()], ['Sales'], UNDO).decide(ADA).edit(['Legal']).do(withdrawal(ADA));

    expect(story.steps()).toEqual(['Budget (Legal): open, ben']);
    expect(story.approval().outdatedAt).toBeUndefined();
  });

  it('lets the next step open once no row is left to wait for', () => {
    const story = purchase([budget(), cfo()], ['Sales', 'Legal']).decide(ADA).edit(['Sales']);

    expect(story.steps()).toEqual(['Budget (Sales): approved, ada', 'Budget (part 2): left-out', 'CFO: open, finn']);
  });

  it('is a move, in a table by space, and a new key is none', () => {
    const rows = [{ values: ['OPS'], spaceIds: { OPS: '1' }, asks: people(ADA) }];
    const inSpace = (container, containerId) => ({
      subject: workItem({ container, containerId }),
      facts: { project: [container], 'id:project': [containerId] },
    });
    const story = purchase(
      [budget({ asks: { type: 'table', fact: 'project', rows, otherwise: people(DEV) } })],
      [],
      inSpace('OPS', '1'),
    );

    expect(story.edit([], inSpace('RUN', '1')).steps()).toEqual(['Budget (RUN): open, ada']);
    expect(story.edit([], inSpace('OPS', '2')).steps()).toEqual(['Budget (Anything else): open, dev']);
  });

  it('is in the history, which quotes it only for readers who can open the subject', () => {
    const story = purchase([budget()], ['Sales']).edit(['IT']).edit(['IT', 'Legal']).edit(['Legal']);
    const events = story.events().filter(({ type }) => type === 'row.changed');
    const told = events.map((event) => [
      historyText(story.approval(), event).join(''),
      quoteIn(story.approval(), event, 0).join(''),
    ]);

    expect(told).toEqual([
      ['“Budget (part 1)” started over, because the field that chooses its approvers changed', '. Department: IT.'],
      [
        '“Budget (part 2)” joined the approval, because the field that chooses its approvers got another value',
        '. Department: IT, Legal.',
      ],
      [
        '“Budget (part 1)” left the approval, because the value that it was asked for was removed',
        '. Department: Legal.',
      ],
    ]);
  });

  it('is kept from an external approver, even if an admin has listed the field', () => {
    const changes = changePolicy({ onChange: 'tell', parts: [FIELD] });

    expect(isShownOutside(purchase([budget()], ['Sales'], { terms: { changes } }).approval(), EVE, FIELD)).toBe(false);
  });
});

describe('a table with a condition', () => {
  const large = budget({ when: { op: 'at-least', fact: 'field:customfield_2', value: 5_000 } });
  const amount = (text) => ({ amount: text });

  it('joins with the rows for the values that the subject has by then', () => {
    const story = purchase([cfo(), large], ['Sales', 'Legal'], amount('40')).edit(['IT']);

    expect(story.steps().slice(1)).toEqual(['Budget (IT): left-out, cleo', 'Budget (part 2): left-out']);
    expect(story.edit(['IT'], amount('9000')).decide(FINN).steps().slice(1)).toEqual([
      'Budget (IT): open, cleo',
      'Budget (part 2): left-out',
    ]);
  });

  it('outdates no approval with a new value while it is left out', () => {
    const story = purchase([cfo(), large], ['Sales'], amount('40')).decide(FINN);

    expect(story.edit(['IT']).approval().missingSteps).toBeUndefined();
    expect(story.edit(['IT'], amount('9000')).approval().missingSteps).toEqual([1]);
  });

  it('asks no row again if a value goes in the edit that makes it leave', () => {
    const story = purchase([cfo(), large], ['Sales', 'Legal']).decide(FINN).edit(['Sales'], amount('40'));

    expect(story.approval().status).toBe('approved');
  });

  it('leaves with all its rows, also a later one, if it was asked for an empty amount', () => {
    const story = purchase([large, cfo()], ['Sales']).edit(['Sales', 'Legal']).edit(['Sales', 'Legal'], amount('40'));

    expect(story.approval().steps.map(({ status }) => status)).toEqual(['left-out', 'open', 'left-out']);
  });

  it.each([
    ['is the only step', [], (story) => story],
    ['has an objection in one row', [cfo()], (story) => story.decide(ADA, 'request-changes')],
  ])('keeps all its rows if it %s', (_, others, before) => {
    const story = before(purchase([large, ...others], ['Sales', 'Legal'])).edit(['Sales', 'Legal'], amount('40'));

    expect(story.approval().steps.filter(({ status }) => status === 'left-out')).toEqual([]);
  });
});

it('tells an approver who is asked again only by the new request, and the other rows’ approvers by a notice', () => {
  const story = purchase([budget()], ['Sales', 'Legal'], { onChange: 'tell' });
  const before = story.events().length;
  story.edit(['Marketing', 'Legal']);
  const events = story.events().map((event, index) => ({ event, sequence: index + 1 }));
  const { created } = plan(story.approval(), events.slice(before));

  expect(created.filter(({ topic }) => topic === 'content-changed').map(({ recipient }) => recipient)).toEqual([
    RITA,
    BEN,
  ]);
});

it('says whether a row with a role was approved for another space or for another value', () => {
  const [home, other] = ['1', '2'].map((id) => ({ subject: workItem({ container: `SPACE${id}`, containerId: id }) }));
  function approvedAfterMove() {
    const role = { type: 'role', role: { id: '7', name: 'Finance' } };
    const story = purchase([budget({}, [row(['Sales'], role), ...ROWS.slice(1)])], ['Legal'], home);
    story.members = [GAIL];
    return story.edit(['Sales'], other).decide(GAIL);
  }

  expect(missingText(approvedAfterMove().edit(['Sales'], home).approval())).toContain('for another space');
  expect(missingText(approvedAfterMove().edit(['IT'], other).approval())).toContain('for another value');
});
