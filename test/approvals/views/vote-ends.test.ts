import { expect, it } from 'vitest';
import type { Vote } from '../../../src/approvals/core/definition';
import type { Approval } from '../../../src/approvals/core/model';
import { decidedText } from '../../../src/approvals/core/words';
import { toApprovalRow } from '../../../src/approvals/overview/all/row-view';
import { matchesRecord, STATE_STAGES } from '../../../src/approvals/overview/search/filter';
import { historyText } from '../../../src/approvals/views/history-text';
import type { PersonId } from '../../../src/base/shared/brand';
import type { TextWithPeople } from '../../../src/base/shared/text/with-people';
import { ADA, ALL, BEN, CLEO, decision, RITA, step, userStep, vote, workItem } from '../../support/builders';
import { ADMIN, voteClosing, voteFor } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { type Dated, DEV, played } from '../../support/running-approvals';

const options = ['Lisbon', 'Oslo', 'Rome'].map((name) => ({ name, rejects: false }));
const asks = { type: 'user', people: [ADA, BEN] } as const;
const tied = (more: Partial<Vote>, ...commands: readonly Dated[]) =>
  played(
    [step({ name: 'Venue', asks, quorum: ALL, vote: vote({ options, ...more }) })],
    voteFor(ADA, 0),
    voteFor(BEN, 1),
    ...commands,
  );
const BROKEN = tied({ tie: 'moderator', moderator: DEV }, voteClosing(DEV, 1));

const plain = (text: TextWithPeople): string =>
  text.map((part) => (typeof part === 'string' ? part : part.person)).join('');
const rowOf = (approval: Approval) => toApprovalRow(approval, { subject: workItem(), viewer: RITA, at: START });

it.each<[string, ReturnType<typeof played>]>([
  ['dev broke the tie between “Lisbon” and “Oslo” in “Venue”, and chose “Oslo”', BROKEN],
  [
    'dev closed the vote in “Venue”. “Lisbon” won the vote as the first of the tied options',
    tied({ tie: 'first', moderator: DEV }, voteClosing(DEV)),
  ],
  [
    'dev closed the vote in “Venue”. The vote was tied, which counts as a rejection',
    tied({ tie: 'reject', moderator: DEV }, voteClosing(DEV)),
  ],
  ['“Lisbon” won the vote in “Venue” as the first of the tied options', tied({ tie: 'first' })],
  ['The vote in “Venue” was tied, which counts as a rejection', tied({ tie: 'reject' })],
])('says in the history and in All approvals: %s', (expected, { next, events }) => {
  const closings = events.filter(({ type }) => type === 'step.closed');

  expect(closings.map((event) => plain(historyText(next, event)))).toEqual([expected]);
  expect(rowOf(next)?.closed?.votes?.map(plain)).toEqual([expected.replace(' in “Venue”', '')]);
});

it('names in the history an admin who broke a tie, and not the moderator', () => {
  const { next, events } = tied({ tie: 'moderator', moderator: DEV }, voteClosing(ADMIN, 0));

  expect(events.map((event) => plain(historyText(next, event)))).toContain(
    `${ADMIN.id} broke the tie between “Lisbon” and “Oslo” in “Venue”, and chose “Lisbon”`,
  );
  expect(rowOf(next)?.closed).toMatchObject({ by: [ADA, BEN], votes: [['An admin', expect.any(String)]] });
});

it('lists a moderator who broke a tie among those who decided', () => {
  expect(rowOf(BROKEN.next)?.closed?.by).toEqual([ADA, BEN, DEV]);
});

it.each<[string, Approval, PersonId]>([
  ['has closed its vote', BROKEN.next, DEV],
  ['has requested changes', played([userStep([BEN, CLEO])], decision(BEN, 'request-changes', 'More.')).next, BEN],
])('finds a request by the person who %s', (_what, approval, approver) => {
  const stages = [...STATE_STAGES.open, ...STATE_STAGES.closed];

  expect(matchesRecord({ stages, order: 'newest', approver }, approval)).toBe(true);
});

it('lists three chosen options with commas', () => {
  expect(decidedText(vote({ options }), { kind: 'vote', options: [0, 1, 2] })).toBe(
    'voted for “Lisbon”, “Oslo”, and “Rome”',
  );
});
