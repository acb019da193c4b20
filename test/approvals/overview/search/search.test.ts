import { describe, expect, it } from 'vitest';
import type { Approval } from '../../../../src/approvals/core/model';
import {
  type ListFilter,
  matchesRecord,
  parseSpaceRef,
  STATE_STAGES,
} from '../../../../src/approvals/overview/search/filter';
import { findListed, findListedWithoutGaps } from '../../../../src/approvals/overview/search/search';
import { createApprovalQueries } from '../../../../src/approvals/store/store';
import type { Store } from '../../../../src/base/ports';
import { ADA, BEN, CLEO, decision, definition, page, RITA, userStep } from '../../../support/builders';
import { START } from '../../../support/fake-ports';
import { played } from '../../../support/running-approvals';
import { APPROVED, givenLists, numbered, PENDING } from './given-lists';

const OPEN: ListFilter = { stages: STATE_STAGES.open, order: 'oldest' };
const STUCK: Approval = { ...PENDING, unreadable: { since: START, checkedAt: START } };
const upTo = (count: number) => Array.from({ length: count }, (_, n) => n);
const numberOf = ({ subject }: Approval) => Number(subject.id);

/** Every third approval is stuck, so that the open ones are in two stages. */
async function given(count: number, like = (n: number): Approval => (n % 3 === 0 ? STUCK : PENDING)) {
  const lists = givenLists();
  for (const n of upTo(count)) await lists.save(numbered(n, like(n), `${n}`));
  const asked: number[] = [];

  async function find(
    filter: ListFilter,
    more: { after?: string; isShown?: (n: number) => boolean; store?: Store } = {},
  ) {
    const { after, isShown = () => true, store = lists.store } = more;
    async function open(approvals: readonly Approval[]) {
      asked.push(...approvals.map(numberOf));
      return approvals.map((each) => (isShown(numberOf(each)) ? page({ title: `Now ${numberOf(each)}.` }) : undefined));
    }
    const deps = { store, queries: createApprovalQueries(lists.store) };
    const { found, ...rest } = await findListed(deps, filter, { limit: 25, after, open });
    return { numbers: found.map(({ approval }) => numberOf(approval)), ...rest };
  }

  async function findAll(filter: ListFilter, more: Parameters<typeof find>[1] = {}): Promise<readonly number[]> {
    const { numbers, after } = await find(filter, more);
    return after === undefined ? numbers : [...numbers, ...(await findAll(filter, { ...more, after }))];
  }
  return { ...lists, asked, find, findAll };
}

it.each([
  ['oldest', 50, findListed, 0],
  ['oldest', 50, findListedWithoutGaps, 1],
  ['newest', 10, findListedWithoutGaps, 1],
] as const)(
  'reads the %s first while approval %i moves to a stage that was read (%#)',
  async (order, moved, find, times) => {
    const { store, save } = await given(60, () => PENDING);
    const query: Store['query'] = async (wanted) => {
      const rows = await store.query(wanted);
      // The last stage's first query has been answered, and the waiting ones need a second.
      if (wanted.partition?.[0] === OPEN.stages.at(-1)) await save(numbered(moved, STUCK, `${moved}`));
      return rows;
    };
    const open = async (approvals: readonly Approval[]) => approvals.map(({ subject }) => subject);
    const deps = { store: { query }, queries: createApprovalQueries(store) };

    const { found } = await find(deps, { ...OPEN, order }, { limit: 55, open });

    const numbers = found.map(({ approval }) => numberOf(approval));
    expect(numbers.filter((n) => n === moved)).toHaveLength(times);
    expect(new Set(numbers).size).toBe(numbers.length);
  },
);

describe('findListed', () => {
  it('merges the stages in either sort order, and resumes exactly where each page ended', async () => {
    const { findAll } = await given(110);

    expect(await findAll(OPEN)).toEqual(upTo(110));
    expect(await findAll({ ...OPEN, order: 'newest' })).toEqual(upTo(110).reverse());
    expect(await findAll({ ...OPEN, from: START + 40, to: START + 70 })).toEqual(upTo(71).slice(40));
  });

  it('checks access to one subject beyond the page, and to only a few more if a subject is hidden', async () => {
    const { find, asked } = await given(60);

    await find(OPEN, { isShown: (n) => n !== 3 });

    expect(asked).toHaveLength(28);
  });

  it('offers no further page if only hidden approvals follow', async () => {
    const { find } = await given(60);

    expect(await find(OPEN, { isShown: (n) => n < 25 })).toEqual({ numbers: upTo(25), isCut: false });
  });

  it('reports that it stopped at its limit, and finds the match when resumed', async () => {
    const { find, findAll } = await given(140);
    const isShown = (n: number) => n === 135;

    expect(await find(OPEN, { isShown })).toMatchObject({ numbers: [], isCut: true });
    expect(await findAll(OPEN, { isShown })).toEqual([135]);
  });

  it('keeps the order if queries return short or empty pages, and bounds their number', async () => {
    const { store, find, findAll } = await given(40);
    let queries = 0;
    const short: Store = {
      ...store,
      async query(query) {
        queries += 1;
        const isEmpty = query.cursor === undefined && query.partition?.[0] === 'stuck';
        return isEmpty ? { rows: [], cursor: 'empty' } : store.query({ ...query, limit: 4, cursor: undefined });
      },
    };

    expect(await find({ ...OPEN, requester: BEN }, { store: short })).toMatchObject({ numbers: [], isCut: true });
    expect(queries).toBeLessThanOrEqual(OPEN.stages.length + 8);
    expect(await findAll(OPEN, { store: short })).toEqual(upTo(40));
  });

  it('lists an overdue approval as overdue, even if it is also stuck or outdated', async () => {
    const clock = { dueAt: START, remindAt: [], reminded: 0, escalations: [], escalated: 0, onExpiry: 'wait' } as const;
    const steps = PENDING.steps.map((step) => ({ ...step, clock: { ...clock, overdue: { reminded: 0 } } }));
    const overdue: Approval = { ...PENDING, steps };
    const kinds = [STUCK, overdue, { ...STUCK, steps }, { ...overdue, outdatedAt: START }];
    const { findAll } = await given(5, (n) => kinds[n] ?? PENDING);
    const states = ['open', 'overdue', 'stuck', 'outdated'] as const;

    const lists = await Promise.all(states.map((state) => findAll({ ...OPEN, stages: STATE_STAGES[state] })));

    expect(lists).toEqual([upTo(5), [1, 2, 3], [0, 2], [3]]);
  });

  it('drops an approval that has closed since the index listed it', async () => {
    const [{ store }, { find }] = [await given(3), await given(3, (n) => (n === 1 ? APPROVED : PENDING))];

    expect((await find(OPEN, { store })).numbers).toEqual([0, 2]);
  });

  it('finds a rejected approval by its subject’s current title', async () => {
    const rejected = played(definition({ steps: [userStep([ADA])] }), decision(ADA, 'reject', 'No.')).next;
    const { find } = await given(3, () => rejected);

    expect((await find({ stages: STATE_STAGES.closed, order: 'newest', text: 'NÓW 1.' })).numbers).toEqual([1]);
  });
});

describe('matchesRecord', () => {
  const steps = [userStep([ADA, BEN]), userStep([CLEO])];
  const running = played(steps, decision(ADA)).next;
  const rejected = played(steps, decision(ADA, 'reject', 'No.')).next;
  const replaced = { ...running, formerRequesters: [ADA], requesterSince: START };

  it.each<[string, Approval, Partial<ListFilter>, boolean]>([
    ['an approver who has yet to decide', running, { approver: BEN }, true],
    ['an approver who has decided', running, { approver: ADA }, false],
    ['the approver of a later step', running, { approver: CLEO }, false],
    ['the requester of an outdated approval as approver', { ...running, outdatedAt: START }, { approver: RITA }, false],
    ['the person who rejected', rejected, { approver: ADA }, true],
    ['the running step', running, { step: 0 }, true],
    ['the running step and its name', running, { step: 0, stepName: running.steps[0]?.name }, true],
    ['the name that the step has in another version', running, { step: 0, stepName: 'Renamed' }, false],
    ['a later step', running, { step: 1 }, false],
    ['a step that never ran', rejected, { step: 1 }, false],
    ['its requester', running, { requester: RITA }, true],
    ['another requester', running, { requester: ADA }, false],
    ['the requester who was replaced', replaced, { requester: ADA }, true],
    ['the requester who took over', replaced, { requester: RITA }, true],
    [
      'an editor who only counts as a requester',
      { ...replaced, passiveEditors: [{ id: ADA }] },
      { requester: ADA },
      false,
    ],
    ['the requester of an earlier request', { ...running, formerRequesters: [ADA] }, { requester: ADA }, false],
    ['the same key in the other product', running, { space: { ...running.subject, kind: 'page' } }, false],
  ])('evaluates a filter for %s', (_, approval, filter, expected) => {
    const stages = [...STATE_STAGES.open, ...STATE_STAGES.closed];

    expect(matchesRecord({ ...OPEN, stages, ...filter }, approval)).toBe(expected);
  });
});

it.each([
  ['jira:fin', { kind: 'work-item', container: 'FIN' }],
  ['confluence:~712020:ab-1', { kind: 'page', container: '~712020:ab-1' }],
  ['FIN', undefined],
  ['jira:', undefined],
  ['jira:A" OR id > 0', undefined],
])('parses or rejects the space reference %s', (ref, space) => {
  expect(parseSpaceRef(ref)).toEqual(space);
});
