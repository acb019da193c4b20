import type { Approval } from '../../../src/approvals/core/model';
import {
  ADA,
  ANY,
  BEN,
  CLEO,
  changePolicy,
  deadline,
  decision,
  definition,
  fingerprint,
  HOUR_MS,
  OLGA,
  page,
  RITA,
  step,
  terms,
  userStep,
  vote,
} from '../../support/builders';
import { delegate, inactive, observation, question, staffing, stepClock, TICK, voteFor } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { type Dated, later, replayed, startedApproval } from '../../support/running-approvals';

/** Open approvals of a page in each state. Rita has asked Ada and Ben, and Olga owns the definition. */

function after(steps, ...commands: readonly Dated[]): Approval {
  const marksChanges = definition({ steps, terms: terms({ changes: changePolicy({ onChange: 'mark' }) }) });
  const started = startedApproval(marksChanges, { subject: page(), basis: fingerprint({ body: '150' }, 1) });
  const { next, answers } = replayed(started, commands);
  if (answers.some((answer) => answer !== 'accepted')) throw new Error(`refused: ${answers.join()}`);
  return next;
}

const EDIT = observation(fingerprint({ body: '950' }, 2));
const RETURN = decision(ADA, 'request-changes', 'Name the owner.');
const ADA_LEAVES = staffing([BEN], { excluded: [inactive(ADA)] });
const RITA_LEAVES = {
  type: 'note-requester',
  requester: RITA,
  people: [{ id: RITA, obstacle: 'inactive' }, { id: OLGA }],
  standIns: [OLGA],
  away: [],
} as const;

const overdue = (...commands: readonly Dated[]) =>
  after(
    [step({ deadline: deadline({ onExpiry: 'wait' }) })],
    staffing([ADA, BEN], { clock: stepClock({ onExpiry: 'wait' }) }),
    later(5 * HOUR_MS, TICK),
    ...commands,
  );
const unreadable = (approval: Approval) => ({ ...approval, unreadable: { since: START, checkedAt: START } });

/** `toDo` says whose list has which item, apart from the requests to decide. */
export const STATES = [
  { name: 'nothing holds it up', approval: after([step()]), holdUp: 'waiting', people: [ADA, BEN], toDo: {} },
  {
    name: 'one of two is enough, and the other has left',
    approval: after([step({ quorum: ANY })], ADA_LEAVES),
    holdUp: 'waiting',
    people: [BEN],
    toDo: {},
  },
  {
    name: 'all have voted',
    approval: after([step({ vote: vote({ moderator: CLEO }) })], voteFor(ADA, 0), voteFor(BEN, 0)),
    holdUp: 'waiting',
    people: [CLEO],
    toDo: { cleo: ['close-vote'] },
  },
  {
    name: 'the last approver is away',
    approval: {
      ...after([step()], decision(ADA)),
      away: [{ id: BEN, since: START, until: START + 99 * HOUR_MS, toldAt: START }],
    },
    holdUp: 'waiting',
    people: [BEN],
    toDo: { rita: ['cover-absence'] },
  },
  {
    name: 'one of two has a question',
    approval: after([step()], question(BEN)),
    holdUp: 'waiting',
    people: [ADA, BEN],
    toDo: { rita: ['answer'] },
  },
  { name: 'it is overdue', approval: overdue(), holdUp: 'overdue', people: [ADA, BEN], toDo: {} },
  {
    name: 'both have questions',
    approval: after([step()], question(BEN), question(BEN), question(ADA)),
    holdUp: 'question',
    people: [RITA],
    toDo: { rita: ['answer'] },
  },
  {
    name: 'the delegate of the last approver, who is away, has a question',
    approval: {
      ...after([step()], staffing([ADA, [BEN, delegate(CLEO)]]), decision(ADA), question(CLEO)),
      away: [{ id: BEN, since: START, until: START + 9 * HOUR_MS }],
    },
    holdUp: 'question',
    people: [RITA],
    toDo: { rita: ['answer'] },
  },
  {
    name: 'it is overdue, and the last approver has a question',
    approval: overdue(decision(ADA), question(BEN)),
    holdUp: 'question',
    people: [RITA],
    toDo: { rita: ['answer'] },
  },
  {
    name: 'the requester has left without answering',
    approval: after([step()], decision(ADA), question(BEN), { ...RITA_LEAVES, isGone: false }),
    holdUp: 'question',
    people: [OLGA],
    toDo: { rita: ['answer'], olga: ['answer'] },
  },
  {
    name: 'changes were requested',
    approval: after([step()], RETURN),
    holdUp: 'returned',
    people: [RITA],
    toDo: { rita: ['resubmit'] },
  },
  {
    name: 'changes were requested in a parallel step',
    approval: after([userStep([ADA]), { ...userStep([BEN]), name: 'Legal', together: true }], RETURN),
    holdUp: 'returned',
    people: [RITA],
    toDo: { rita: ['resubmit'] },
  },
  {
    name: 'an edit needs a restart',
    approval: after([step()], EDIT),
    holdUp: 'outdated',
    people: [RITA],
    toDo: { rita: ['replace-outdated'] },
  },
  {
    name: 'it is overdue, and an edit needs a restart',
    approval: overdue(EDIT),
    holdUp: 'outdated',
    people: [RITA],
    toDo: { rita: ['replace-outdated'] },
  },
  {
    name: 'it is outdated, and a newer request has replaced it',
    approval: { ...after([step()], EDIT), listing: { replacedBy: 'apr-2' } },
    holdUp: 'outdated',
    people: [RITA],
    toDo: { rita: ['cancel-needless'] },
  },
  {
    name: 'the only approver has edited the page',
    approval: {
      ...after(
        [{ ...userStep([BEN]), exclude: ['requester'] }],
        staffing([], { excluded: [{ id: BEN, because: 'requester' }] }),
      ),
      editors: [{ id: BEN, isMember: true }],
      formerRequesters: [BEN],
      passiveEditors: [{ id: BEN, voucher: RITA }],
    },
    holdUp: 'stuck',
    cause: 'ben edited the page',
    buttons: ['request-again', 'open'],
    people: [RITA],
    toDo: { rita: ['unblock'] },
  },
  {
    name: 'a vote is tied',
    approval: after([step({ vote: vote() })], voteFor(ADA, 0), voteFor(BEN, 1)),
    holdUp: 'stuck',
    cause: 'options with the same number of votes',
    people: [RITA, OLGA],
    toDo: { rita: ['unblock'], olga: ['unblock'] },
  },
  {
    name: 'the moderator has left',
    approval: after(
      [step({ vote: vote({ moderator: CLEO }) })],
      voteFor(ADA, 0),
      voteFor(BEN, 0),
      staffing([ADA, BEN], { excluded: [inactive(CLEO)] }),
    ),
    holdUp: 'stuck',
    cause: 'a moderator without an active account',
    people: [RITA, OLGA],
    toDo: { rita: ['unblock'], olga: ['unblock'] },
  },
  {
    name: 'a needed approver has left',
    approval: after([step()], ADA_LEAVES),
    holdUp: 'stuck',
    cause: 'ada is deactivated',
    people: [RITA, OLGA],
    toDo: { rita: ['unblock'], olga: ['unblock'] },
  },
  {
    name: 'the requester has left without submitting again',
    approval: after([step()], RETURN, { ...RITA_LEAVES, isGone: true }),
    holdUp: 'stuck',
    cause: 'rita is deactivated',
    people: [OLGA],
    toDo: { rita: ['resubmit'], olga: ['resubmit'] },
  },
  {
    name: 'Baton can’t read the page',
    approval: unreadable(after([step()])),
    holdUp: 'on-hold',
    cause: 'Baton can’t open this page',
    people: [RITA, OLGA],
    toDo: { rita: ['lift-hold'], olga: ['lift-hold'] },
  },
  {
    name: 'Baton can’t read the page of a stuck approval',
    approval: unreadable(after([step()], ADA_LEAVES)),
    holdUp: 'on-hold',
    cause: 'Baton can’t open this page',
    people: [RITA, OLGA],
    toDo: { rita: ['lift-hold', 'unblock'], olga: ['lift-hold', 'unblock'] },
  },
];
