import { expect, it } from 'vitest';
import { isTurnOver } from '../../../../src/approvals/notify/planning/notice-ends';
import { plan } from '../../../../src/approvals/notify/planning/plan';
import {
  ADA,
  ALL,
  BEN,
  CLEO,
  cancelBy,
  changePolicy,
  decision,
  definition,
  fingerprint,
  OLGA,
  RITA,
  step,
  terms,
  vote,
} from '../../../support/builders';
import {
  ADMIN,
  addition,
  asker,
  observation,
  reassignment,
  resubmission,
  staffing,
  voteClosing,
  voteFor,
  withdrawal,
} from '../../../support/commands';
import { DEV, played, type Replay, replayed } from '../../../support/running-approvals';

const ELECTION = definition({
  steps: [
    step({ asks: { type: 'user', people: [ADA, BEN] }, quorum: ALL, vote: vote({ tie: 'moderator', moderator: DEV }) }),
  ],
  terms: terms({ changes: changePolicy({ onChange: 'ask-again' }) }),
});

const COMMANDS = {
  'an admin adds Olga': addition(OLGA, ADMIN),
  'a lookup finds Olga': staffing([ADA, BEN, OLGA]),
  'a lookup finds only Ada': staffing([ADA]),
  'Olga votes': voteFor(OLGA, 1),
  'Olga undoes': withdrawal(OLGA),
  'Olga requests changes': decision(OLGA, 'request-changes', 'Add the costs.'),
  'Ada undoes': withdrawal(ADA),
  'Ben undoes': withdrawal(BEN),
  'Ben votes': voteFor(BEN, 0),
  'Ben hands over': reassignment(BEN, CLEO),
  'Ben is replaced': { type: 'replace', by: ADMIN, from: BEN, to: CLEO, reason: 'Has left.', involved: {} },
  'Dev is replaced': { type: 'replace', by: ADMIN, from: DEV, to: CLEO, reason: 'Has left.', involved: {} },
  'the content changes': observation(fingerprint({ summary: 'Close it' })),
  'Rita submits again': resubmission(asker(RITA), fingerprint()),
  'Dev closes the vote': voteClosing(DEV, 0),
  'Cleo closes the vote': voteClosing(CLEO, 0),
  'Rita cancels': cancelBy(RITA),
} as const;

type Story = { readonly names: readonly string[]; readonly replay: Replay };

/** Every sequence of up to `length` commands that Baton accepts. */
function storiesFrom({ names, replay }: Story, length: number): readonly Story[] {
  if (length === 0) return [];
  return Object.entries(COMMANDS)
    .map(([name, command]) => ({ names: [...names, name], replay: replayed(replay, [command]) }))
    .filter((story) => story.replay.answers[0] === 'accepted')
    .flatMap((story) => [story, ...storiesFrom(story, length - 1)]);
}

const planOf = ({ next, events }: Replay, relayed: number) =>
  plan(next, events.map((event, n) => ({ sequence: n + 1, event })).slice(relayed));

it('updates a moderator’s notice after any four commands that end the turn before the relay runs', () => {
  const waiting = played(ELECTION, voteFor(ADA, 0), voteFor(BEN, 1));
  const notice = planOf(waiting, 0).created.find(({ topic }) => topic === 'vote-turn');
  if (notice === undefined) throw new Error('nobody is told');
  const updatesNotice = ({ replay }: Story) =>
    planOf(replay, waiting.events.length).updated.some((each) => JSON.stringify(each) === JSON.stringify(notice));

  const ended = storiesFrom({ names: [], replay: waiting }, 4).filter(({ replay }) => isTurnOver(replay.next, notice));

  expect(ended.filter((story) => !updatesNotice(story)).map(({ names }) => names.join(', '))).toEqual([]);
  expect(new Set(ended.flatMap(({ names }) => names))).toEqual(new Set(Object.keys(COMMANDS)));
});
