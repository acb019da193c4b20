import { describe, expect, it } from 'vitest';
import { isEmptied, isOnlyListed, stateOf } from '../../src/assignments/core/assignment';
import { observe, override } from '../../src/assignments/core/jira/observe';
import { mayHaveWritten } from '../../src/assignments/core/jira/repair';
import {
  assignHolder,
  begin,
  endSearchKeepingHolder,
  escalate,
  set,
  startSearch,
} from '../../src/assignments/core/transition';
import { isPaged, urgentStateOf } from '../../src/assignments/core/urgent/state';
import { dueTimesOf, followUpAt, IMMEDIATELY } from '../../src/assignments/core/waiting/due';
import { isOutsideRules } from '../../src/assignments/core/waiting/outside-rules';
import type { Assignment } from '../../src/assignments/schema/assignment-schema';
import { assignmentCodec } from '../../src/assignments/store/store';
import { upgrade } from '../../src/assignments/store/upgrade';
import { toAccountId } from '../../src/base/shared/brand';
import { NewerFormatError, UnreadableError } from '../../src/base/shared/errors';
import { readLines, type Value } from './fixtures';

/** What the core makes of assignments in earlier formats. Every answer is the one that it gave when they were written. */

const ZOE = toAccountId('zoe');
const NEXT_ROUND = 100;

function rowAt(file: string, line: number): Value {
  const found = readLines(`${file}.jsonl`)[line - 1];
  if (found === undefined || !('entity' in found)) throw new Error(`${file}.jsonl has no row in line ${line}`);
  return found.value;
}

const rawStateOf = (row: Value): Assignment => Object(row.data).assignment;

/** For a state that no stored row is in. */
const changed = (row: Value, change: (raw: Assignment) => object): Value => ({
  ...row,
  data: { ...Object(row.data), assignment: { ...rawStateOf(row), ...change(rawStateOf(row)) } },
});

const withData = (row: Value, data: object): Value => ({ ...row, data: { ...Object(row.data), ...data } });

/** Reads the row, stores it, and reads it again, so that an answer can't depend on the stored format. */
function open(row: Value): Assignment {
  const stored = assignmentCodec.parse(row);
  const rewritten = JSON.parse(JSON.stringify({ ...assignmentCodec.write(stored), version: stored.version }));
  expect(assignmentCodec.parse(rewritten)).toEqual(stored);
  return stored.state;
}

const changeOf = (state: Assignment) => begin(state, { at: state.item.updatedAt + 1, sequence: NEXT_ROUND });

describe('on-call work without a state', () => {
  const offered = rowAt('refusals', 30);
  const waiting = rowAt('routing', 6);
  const withSearch = (row: Value, more: object) => changed(row, ({ search }) => ({ search: { ...search, ...more } }));

  it.each([
    ['is offered, in format 1', rowAt('routing', 3)],
    ['is offered, in format 2', offered],
    ['is offered in a pool that a person chose', rowAt('refusals', 29)],
    ['waits for someone to be on call', waiting],
    ['is offered while others are paged', rowAt('refusals', 27)],
    ['waits while people are paged', rowAt('refusals', 25)],
    ['is handed over while people are paged', withSearch(rowAt('refusals', 27), { cause: 'hand-over' })],
  ])('is paged if it %s', (_, row) => {
    expect([rawStateOf(row).urgent, urgentStateOf(open(row))]).toEqual([undefined, 'unanswered']);
  });

  it.each([
    ['is held', rowAt('routing', 2)],
    ['is handed over', withSearch(offered, { cause: 'hand-over' })],
    ['is offered to a person who was chosen by name', withSearch(offered, { to: ZOE })],
    ['waits in another pool', withSearch(waiting, { pool: 'pool-2' })],
    ['has an ordinary rule', rowAt('upgrade', 17)],
  ])('wakes no one if it %s', (_, row) => {
    expect([urgentStateOf(open(row)), isPaged(open(row))]).toEqual([undefined, false]);
  });

  it('goes on looking for relief for an off-duty holder, without needing a yes', () => {
    const state = open(withSearch(offered, { cause: 'unattended' }));

    expect([urgentStateOf(state), isPaged(state)]).toEqual([undefined, true]);
  });

  it('is paged if its holder leaves before the router has read it', () => {
    const held = open(rowAt('routing', 2));

    const { next } = startSearch(set(changeOf(held), { holder: undefined }), { cause: 'holder-gone' });

    expect([held.routing?.isOnCall, urgentStateOf(next)]).toEqual([true, 'unanswered']);
  });

  it('keeps a state that it has', () => {
    expect(urgentStateOf(open(changed(offered, () => ({ urgent: { state: 'quiet' } }))))).toBe('quiet');
  });
});

describe('a removal of the assignee that doesn’t say where it happened', () => {
  const emptied = rowAt('editing', 23);
  const isQuestionOnlyListed = (state: Assignment): boolean =>
    isOnlyListed(escalate(changeOf(state), { because: 'emptied' }).next, NEXT_ROUND);

  it('is put on the lead’s lists at once, without a message, if Baton wrote nothing', () => {
    const state = open(emptied);

    expect([isEmptied(state), followUpAt(state), isQuestionOnlyListed(state)]).toEqual([true, IMMEDIATELY, true]);
  });

  it.each([
    ['a removal', rowAt('more-records', 62)],
    ['the end of a search', rowAt('titles', 11)],
  ])('stands if it is %s that Baton wrote', (_, row) => {
    expect([isEmptied(open(row)), followUpAt(open(row))]).toEqual([false, undefined]);
  });

  it('is only listed if a search to take it back ends', () => {
    const searching = open(rowAt('members', 40));

    const { next } = set(endSearchKeepingHolder(changeOf(searching)), { released: searching.search?.release });

    expect([isEmptied(next), isQuestionOnlyListed(next)]).toEqual([true, true]);
  });

  it('gives work without a rule none', () => {
    expect(isOutsideRules(open(changed(emptied, () => ({ routing: undefined }))), 0)).toBe(false);
  });

  it('has the work item read once it is assigned again', () => {
    const state = open(emptied);

    expect(override(set(changeOf(state), { item: { ...state.item, assignee: ZOE } })).next.unread).toEqual({});
  });

  it('differs from one that says so, whose lead gets a message after the time to accept', () => {
    const row = rowAt('daily', 9);
    const state = open(row);

    expect([followUpAt(state), isQuestionOnlyListed(state)]).toEqual([rawStateOf(row).released?.escalateAt, false]);
  });
});

describe('an assignment that doesn’t list its writes', () => {
  it.each([
    ['is held', rowAt('routing', 2)],
    ['has a pending write', rowAt('upgrade', 19)],
    ['is still offered', rowAt('refusals', 27)],
  ])('may have written anyone who was asked, and no one else, if it %s', (_, row) => {
    const { asks, targets } = rawStateOf(row);
    const state = open(row);

    expect([targets, asks.length > 0]).toEqual([undefined, true]);
    expect(asks.filter(({ to }) => !mayHaveWritten(state, to))).toEqual([]);
    expect(mayHaveWritten(state, ZOE)).toBe(false);
  });
});

describe('work in progress without a status ID', () => {
  const held = rowAt('routing', 1);
  const read = (state: Assignment) => observe(changeOf(state), { ...state.item, status: '3' });

  it('stays started if someone held it', () => {
    const { next, events } = read(open(held));

    expect([stateOf(open(held)), stateOf(next), events]).toEqual(['in-progress', 'in-progress', []]);
  });

  it('has not started if no one held it', () => {
    const state = open(changed(held, ({ item }) => ({ holder: undefined, item: { ...item, assignee: undefined } })));

    expect(stateOf(assignHolder(read(state), { id: ZOE, how: 'accepted' }).next)).toBe('claimed');
  });
});

it.each([
  ['a request for a pool', { cause: 'asked' }, true],
  ['a request that has fallen back', { cause: 'asked', isFallback: true }, undefined],
  ['a hand-over', { cause: 'hand-over' }, undefined],
])('says whether a person chose the pool of %s before format 5', (_what, more, isPoolChosen) => {
  const row = changed(rowAt('members', 124), ({ search }) => ({
    search: { ...search, ...more, isPoolChosen: undefined },
  }));

  expect(open(withData(row, { v: 4 })).search?.isPoolChosen).toBe(isPoolChosen);
});

// Format 5 stands for a row that was first stored earlier, and then rewritten without the member.
describe.each([2, 5])('an assignment in format %i', (v) => {
  const openChanged = (row: Value, change: (raw: Assignment) => object) => open(withData(changed(row, change), { v }));
  const openWithPhase = (row: Value, more: object) =>
    openChanged(row, ({ search }) => ({ search: { ...search, phase: { ...search?.phase, ...more } } })).search?.phase;

  it.each([
    ['on-call', true],
    ['named', undefined],
  ])('says whether an offer for the reason %s follows the rotation', (why, isByRota) => {
    expect(Object(openWithPhase(rowAt('routing', 3), { why })).isByRota).toBe(isByRota);
  });

  it('counts a suggestion without a time as made before any pause', () => {
    expect(openWithPhase(rowAt('more-records', 70), { at: undefined })).toMatchObject({ type: 'suggested', at: 0 });
  });

  it('counts a page without a time from the last read, and keeps the time of another', () => {
    const row = rowAt('refusals', 25);
    const [first, second] = rawStateOf(row).search?.paging?.pages ?? [];
    const pages = [{ ...first, askedAt: undefined }, second];

    const { search, item } = openChanged(row, (raw) => ({
      search: { ...raw.search, paging: { ...raw.search?.paging, pages } },
    }));

    expect(search?.paging?.pages).toEqual([{ ...first, askedAt: item.updatedAt + 1 }, second]);
  });

  it('counts misplaced work without a time to accept as overdue', () => {
    const state = openChanged(rowAt('more-records', 52), ({ holder }) => ({
      holder: { ...holder, belongsTo: { ...holder?.belongsTo, dueAt: undefined } },
    }));

    expect(state.holder?.belongsTo?.dueAt).toBe(IMMEDIATELY);
    expect(dueTimesOf(state)).toContainEqual({ key: `pool ${IMMEDIATELY}`, at: IMMEDIATELY });
  });

  it('keeps the bundles of a click that waits for its check', () => {
    const row = rowAt('more-records', 53);
    const [click] = Object(row.data).submitted;
    const submitted = [{ ...click, command: { ...click.command, inBundle: 'bdl-1', bundle: 'bdl-2' } }];

    expect(assignmentCodec.parse(withData(row, { v, submitted })).submitted).toEqual([
      { ...click, command: { ...click.command, clickedBundle: 'bdl-1', assigneeBundle: 'bdl-2' } },
    ]);
  });

  it('is refused with the name of a damaged member', () => {
    const parse = () => openChanged(rowAt('routing', 3), () => ({ asks: 'none' }));

    expect(parse).toThrow(UnreadableError);
    expect(parse).toThrow('data.assignment.asks');
  });
});

it('converts nothing in the present format, and refuses a newer one', () => {
  const present = { ...assignmentCodec.write(assignmentCodec.parse(rowAt('routing', 3))), version: 1 };

  expect(upgrade(present)).toBe(present);
  expect(() => assignmentCodec.parse(withData(present, { v: 99 }))).toThrow(NewerFormatError);
});
