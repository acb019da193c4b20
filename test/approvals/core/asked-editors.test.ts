import { describe, expect, it } from 'vitest';
import type { ApprovalCommand } from '../../../src/approvals/core/command';
import { start } from '../../../src/approvals/core/commands/start';
import { decide } from '../../../src/approvals/core/decide';
import type { StepDefinition } from '../../../src/approvals/core/definition';
import { askedEditorsOf } from '../../../src/approvals/core/editors/asked-editors';
import { mayVouch } from '../../../src/approvals/core/editors/vouching';
import type { Approval } from '../../../src/approvals/core/model';
import { staffingOf } from '../../../src/approvals/core/steps/staffing';
import { turnsOf } from '../../../src/approvals/core/turns/turns';
import { toApprovalId } from '../../../src/base/shared/brand';
import {
  ADA,
  ALL,
  ANY,
  BEN,
  CLEO,
  DAY_MS,
  deadline,
  decision,
  definition,
  fingerprint,
  HOUR_MS,
  OLGA,
  page,
  RITA,
  subjectState,
  terms,
  userStep,
  vote,
} from '../../support/builders';
import {
  ADMIN,
  addition,
  asker,
  question,
  reachedInTime,
  reassignment,
  stepClock,
  TICK,
  voteClosing,
  voteFor,
  withdrawal,
} from '../../support/commands';
import { START } from '../../support/fake-ports';

/** What Ben's edit makes of Rita's request about an edit. */
const EDITED_BY_BEN: Partial<Approval> = {
  afterEdit: 'renewal',
  firstRequester: RITA,
  formerRequesters: [BEN],
  editors: [{ id: BEN, isMember: true }],
  passiveEditors: [{ id: BEN, voucher: RITA }],
};

const OPTIONS = [
  { name: 'Yes', rejects: false },
  { name: 'Later', rejects: false },
  { name: 'No', rejects: true },
];
const [YES, LATER, NO] = [0, 1, 2];

/** Opens a step that excludes the requester, and whose approvers must all approve. */
function openStep({
  people = [BEN, CLEO],
  step = {} as Partial<StepDefinition>,
  record = EDITED_BY_BEN,
  delegations = [],
  clock = undefined,
} = {}) {
  const steps = [
    { ...userStep(people), exclude: ['requester'], allow: { abstain: true, requestChanges: true }, ...step },
  ];
  const request = {
    ...subjectState({ subject: page() }),
    id: toApprovalId('apr-1'),
    requester: RITA,
    basis: fingerprint(),
  };
  const started = start(definition({ steps, terms: terms({ undoMinutes: 5 }) }), request, START);
  let sequence = 0;

  const story = {
    approval: { ...started.value.next, ...record } as Approval,
    /** Returns the refusal, or else where the step stands. */
    play(command: ApprovalCommand, at = START): string {
      sequence += 10;
      const result = decide(story.approval, command, { at, sequence });
      if (!result.ok) return result.error;
      story.approval = result.value.next;
      const [{ status, deadlock }] = story.approval.steps;
      return deadlock && status === 'open' ? 'stuck' : status;
    },
    lookUp(inactive = []): string {
      const { approval } = story;
      const rules = delegations.map(([person, to]) => [
        person,
        [{ person, to: [to], definitions: 'all', from: 0, until: START + DAY_MS }],
      ]);
      const staffing = staffingOf(
        { people: people.map((id) => ({ id, active: !inactive.includes(id) })) },
        {
          ...approval,
          exclude: approval.steps[0].exclude,
          askedEditors: askedEditorsOf(approval, approval.steps[0]),
          involved: { reporter: BEN },
          delegations: new Map(rules),
          definition: approval.definition.id,
          at: START,
          room: 10,
        },
      );
      return story.play({ type: 'staff', step: 0, staffing, clock });
    },
  };
  story.lookUp();
  return story;
}

describe('an approver who edited', () => {
  const moderated = { vote: vote({ options: OPTIONS, moderator: BEN, tie: 'moderator' }) };
  const voting = { step: { vote: vote({ options: OPTIONS, tie: 'reject', choice: 'multiple' }) } };
  const removal = (who) => ({ type: 'remove-approver', by: ADMIN, step: 0, who });

  it.each([
    ['is waited for', {}, [decision(CLEO)], 'open'],
    ['rejects', {}, [decision(CLEO), decision(BEN, 'reject')], 'rejected'],
    ['rejects as the only approver', { people: [BEN] }, [decision(BEN, 'reject')], 'rejected'],
    ['requests changes', {}, [decision(BEN, 'request-changes')], 'returned'],
    ['abstains', {}, [decision(CLEO), decision(BEN, 'abstain')], 'approved'],
    ['approves with a colleague', {}, [decision(CLEO), decision(BEN)], 'approved'],
    [
      'undoes that, and rejects',
      {},
      [decision(CLEO), decision(BEN), withdrawal(BEN), decision(BEN, 'reject')],
      'rejected',
    ],
    ['approves alone', { people: [BEN] }, [decision(BEN)], 'stuck'],
    ['approves while the colleague abstains', {}, [decision(BEN), decision(CLEO, 'abstain')], 'stuck'],
    ['approves where half must', { step: { quorum: { type: 'percent', percent: 50 } } }, [decision(BEN)], 'open'],
    [
      'approves where all must respond',
      { step: { quorum: { type: 'all-responded' } } },
      [decision(BEN), decision(CLEO, 'reject')],
      'rejected',
    ],
    [
      'approves where the quorum also names him',
      { step: { quorum: { type: 'any-of', rules: [ALL, { type: 'named', people: [BEN] }] } } },
      [decision(BEN)],
      'open',
    ],
    ['has a delegate who approves', { people: [BEN], delegations: [[BEN, ADA]] }, [decision(ADA)], 'stuck'],
    ['has a delegate who rejects', { delegations: [[BEN, ADA]] }, [decision(ADA, 'reject')], 'rejected'],
    ['decides as a delegate', { people: [CLEO], delegations: [[CLEO, BEN]] }, [decision(BEN)], 'not-an-approver'],
    ['reassigns', {}, [reassignment(BEN, ADA, asker(BEN))], 'not-allowed'],
    ['adds a person', {}, [addition(ADA, asker(BEN))], 'not-allowed'],
    ['is given a seat', { people: [CLEO] }, [reassignment(CLEO, BEN)], 'person-excluded'],
    ['is added', { people: [CLEO] }, [addition(BEN)], 'person-excluded'],
    ['is replaced by an admin', { people: [BEN] }, [reassignment(BEN, ADA), decision(ADA)], 'approved'],
    ['would be left alone by a removal', {}, [removal(CLEO)], 'last-approver'],
    ['votes for an option that passes', voting, [voteFor(BEN, YES), voteFor(CLEO, LATER)], 'approved'],
    ['votes against', voting, [voteFor(BEN, NO), voteFor(CLEO, YES)], 'rejected'],
    ['votes for and against', voting, [voteFor(BEN, YES, NO), voteFor(CLEO, YES)], 'rejected'],
    ['closes a vote early', { step: moderated }, [voteFor(CLEO, YES), voteClosing(BEN)], 'too-few-votes'],
    [
      'breaks a tie',
      { step: moderated },
      [voteFor(CLEO, YES), voteFor(BEN, NO), voteClosing(BEN, YES)],
      'person-excluded',
    ],
    ['asks the requester', {}, [question(BEN)], 'open'],
    [
      'asks with no one to answer',
      { record: { ...EDITED_BY_BEN, requester: BEN } },
      [question(BEN)],
      'question-to-self',
    ],
    [
      'rejects his own request',
      { record: { ...EDITED_BY_BEN, requester: BEN, passiveEditors: [] } },
      [decision(BEN, 'reject')],
      'rejected',
    ],
    [
      'rejects a first request of his own',
      { record: { requester: BEN, earlierEditors: [BEN] } },
      [decision(BEN, 'reject')],
      'no-longer-asked',
    ],
    ['rejects where one is enough', { step: { quorum: ANY } }, [decision(BEN, 'reject')], 'no-longer-asked'],
    [
      'rejects where editors are excluded',
      { step: { exclude: ['requester', 'last-editor'] } },
      [decision(BEN, 'reject')],
      'no-longer-asked',
    ],
    [
      'rejects as the excluded reporter',
      { step: { exclude: ['requester', 'reporter'] } },
      [decision(BEN, 'reject')],
      'no-longer-asked',
    ],
  ])('%s', (_, options, commands, result) => {
    const story = openStep(options);

    expect(commands.map((command) => story.play(command)).at(-1)).toBe(result);
  });

  it('decides no escalation, which goes on to the next level', () => {
    const escalations = [
      { at: START + 1, to: BEN },
      { at: START + HOUR_MS, to: OLGA },
    ];
    const story = openStep({ clock: stepClock({ escalations }) });
    story.play(TICK, START + 1);

    expect(story.play(decision(BEN), START + 2)).toBe('open');
    expect(story.play(decision(OLGA), START + 3)).toBe('approved');
  });

  it.each([
    ['approved', 'both were reached', ALL, [BEN, CLEO]],
    ['expired', 'he wasn’t reached', ALL, [CLEO]],
    ['expired', 'only he was reached, and half must approve', { type: 'percent', percent: 50 }, [BEN]],
  ])('is silent, and the step is %s if %s', (status, _, quorum, reached) => {
    const clock = stepClock({ onExpiry: 'approve' });
    const story = openStep({ step: { quorum, deadline: deadline({ onExpiry: 'approve' }) }, clock });

    expect(story.play({ type: 'tick', reached: reachedInTime(reached) }, clock.dueAt)).toBe(status);
  });

  it('puts a question to the other editor if he is the requester', () => {
    const editors = [ADA, BEN].map((id) => ({ id, isMember: true }));
    const story = openStep({ record: { ...EDITED_BY_BEN, requester: BEN, editors } });
    story.play(question(BEN));

    expect(turnsOf(story.approval).filter(({ task }) => task === 'answer')).toMatchObject([{ who: ADA }]);
  });

  it('can be vouched for once the others have abstained', () => {
    const story = openStep({ step: { quorum: { type: 'all', fail: 1 } } });
    expect(mayVouch(story.approval, RITA)).toBe(false);
    story.play(decision(CLEO, 'abstain'));

    expect(mayVouch(story.approval, RITA)).toBe(true);
  });

  it.each([
    ['before his edit', {}, EDITED_BY_BEN, 'approved'],
    ['before he was vouched for', EDITED_BY_BEN, { formerRequesters: [] }, 'stuck'],
  ])('keeps the meaning of an approval from %s', (_, record, change, result) => {
    const story = openStep({ record });
    story.play(decision(BEN));
    story.approval = { ...story.approval, ...change };
    story.lookUp();

    expect(story.play(decision(CLEO, 'abstain'))).toBe(result);
  });

  it('leaves an empty seat when he is deactivated', () => {
    expect(openStep().lookUp([BEN])).toBe('stuck');
  });

  it.each([
    ['approved', []],
    ['stuck', [ADA]],
  ])('gets back the seat that an older record lacks, and no leaver’s: %s', (result, inactive) => {
    const story = openStep({ people: [BEN, CLEO, ADA] });
    const [step] = story.approval.steps;
    const gone = { id: BEN, round: 0, delegates: [], left: { reason: 'no-longer-named', at: START, withSeat: true } };
    story.approval = { ...story.approval, steps: [{ ...step, places: 2, approvers: step.approvers.with(0, gone) }] };
    story.lookUp(inactive);
    for (const colleague of [CLEO, ADA]) story.play(decision(colleague));

    expect(story.play(decision(BEN))).toBe(result);
  });
});
