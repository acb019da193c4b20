import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Definition } from '../../../src/approvals/core/definition';
import type { Approval } from '../../../src/approvals/core/model';
import {
  type ApprovalListName,
  approvalCodec,
  createApprovalQueries,
  type StoredApproval,
} from '../../../src/approvals/store/store';
import type { EntityValue } from '../../../src/base/ports';
import { toApprovalId } from '../../../src/base/shared/brand';
import { UnreadableError } from '../../../src/base/shared/errors';
import {
  ADA,
  BEN,
  cancelBy,
  deadline,
  decision,
  definition,
  EVE,
  fingerprint,
  groupStep,
  HOUR_MS,
  page,
  RITA,
  step,
  terms,
  userStep,
} from '../../support/builders';
import {
  ADMIN,
  addition,
  delegate,
  inactive,
  observation,
  reassignment,
  shelving,
  staffing,
  stepClock,
  TICK,
} from '../../support/commands';
import { fakeClock, START } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { type Dated, later, played, replayed, startedApproval } from '../../support/running-approvals';
import { sweptKeys } from '../../support/swept';
import { someDefinition, someHistory } from '../core/arbitraries';
import { eventsOf, lastOf, walk } from '../core/walk';
import { someDraft } from '../definition/drafts';

const NEVER = 8.64e15;

const storedOf = (state: Approval, more: Partial<StoredApproval> = {}): StoredApproval => ({
  id: state.id,
  version: 4,
  sequence: 9,
  state,
  outbox: [],
  commands: ['m-1', 'm-2'],
  ...more,
});

function storedAfter(what: Definition, ...commands: readonly Dated[]): StoredApproval {
  const { next, events } = played(what, ...commands);
  return storedOf(next, { outbox: toOutbox(events) });
}

const toOutbox = (events: readonly StoredApproval['outbox'][number]['event'][], at = START) =>
  events.map((event, n) => ({ sequence: n + 1, at, correlation: 'c-1', event }));
const written = (stored: StoredApproval): EntityValue & Readonly<Record<string, unknown>> => ({
  ...approvalCodec.write(stored),
  version: stored.version,
});
const throughJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

describe('a stored approval', () => {
  it('is read back unchanged after any sequence of commands', async () => {
    await fc.assert(
      fc.property(someDefinition, someHistory, (what, history) => {
        const story = walk(what, history);
        const stored = storedOf(lastOf(story), { outbox: toOutbox(eventsOf(story)) });

        expect(approvalCodec.parse(throughJson(written(stored)))).toStrictEqual(throughJson(stored));
        expect(throughJson(stored)).toEqual(stored);
      }),
      { numRuns: 500 },
    );
  });

  it('is read back unchanged for any definition', async () => {
    await fc.assert(
      fc.property(someDraft, (draft) => {
        const what = { ...definition(), ...draft, id: definition().id };
        fc.pre(what.steps.some(({ when }) => when === undefined));
        const { next, events } = startedApproval(what);
        const stored = storedOf(next, { outbox: toOutbox(events) });

        expect(approvalCodec.parse(throughJson(written(stored)))).toEqual(throughJson(stored));
      }),
      { numRuns: 300 },
    );
  });

  it('is read back with all optional members', () => {
    const full = definition({
      steps: [groupStep({ deadline: deadline({ escalate: [{ afterMinutes: 60, to: ADA }] }) }), step()],
      terms: terms({ undoMinutes: 10, validity: { days: 9, renewDaysBefore: 2 } }),
    });
    const begun = startedApproval(full, { subject: page(), follows: toApprovalId('apr-0'), basis: fingerprint({}, 7) });
    const stored = storedAfter(
      full,
      staffing([[BEN, delegate(EVE)]], {
        excluded: [inactive(ADA)],
        clock: stepClock({ remindAt: [START + 1], escalations: [{ at: START + HOUR_MS, to: ADA }] }),
      }),
      later(1, TICK),
      addition(EVE),
      reassignment(EVE, 'mailto:x@y.example' as typeof EVE),
    );

    const all = [stored, storedOf(begun.next, { outbox: toOutbox(begun.events) })];

    expect(all.map((each) => approvalCodec.parse(throughJson(written(each))))).toEqual(all);
  });

  it('matches the entity in the manifest', async () => {
    const store = createMemoryStore({ clock: fakeClock() });
    const stored = storedAfter(definition());

    expect(await store.createEntity('approval', stored.id, written(stored))).toBe('created');
  });

  const whole = written(storedAfter(definition({ steps: [userStep([ADA])] }), decision(ADA)));
  it.each([
    ['a newer format', 'data.v', 99],
    ['no version', 'version', undefined],
    ['no sequence', 'data.sequence', undefined],
    ['an unknown status', 'data.approval.status', 'archived'],
    ['no closing time', 'data.approval.closedAt', undefined],
    ['an unknown kind of subject', 'data.approval.subject.kind', 'board'],
    ['an unknown step status', 'data.approval.steps[0].status', 'paused'],
    ['an unknown kind of approver', 'data.approval.steps[0].asks.type', 'team'],
    ['an unknown kind of decision', 'data.approval.steps[0].approvers[0].decision.kind', 'maybe'],
    ['an unknown reason for leaving', 'data.approval.steps[0].approvers[0].left', { reason: 'bored', at: 1 }],
    ['an unknown change policy', 'data.approval.terms.changes.onChange', 'panic'],
    ['an unknown event in the outbox', 'data.owed[2].event.type', 'step.forgotten'],
    ['a command ID that is not a string', 'data.commands[1]', 7],
  ])('with %s is refused, naming the field', (_name, field, value) => {
    const mangled = throughJson(whole);
    setAt(mangled, field, value);

    expect(() => approvalCodec.parse(mangled)).toThrow(UnreadableError);
    expect(issuesOf(mangled).some((each) => each.startsWith(field))).toBe(true);
  });

  it.each([undefined, null, 'approval', 3])('is refused if it is %s', (value) => {
    expect(issuesOf(value)).toEqual(['value']);
  });
});

const alone = definition({ steps: [userStep([ADA])] });
const undoable = definition({ ...alone, terms: terms({ undoMinutes: 10 }) });
const watched = definition({ ...alone, terms: { ...terms(), changes: { ...terms().changes, onChange: 'mark' } } });

describe('the index attributes', () => {
  it.each<[string, StoredApproval, ApprovalListName]>([
    ['pending', storedAfter(alone), 'open'],
    ['pending and outdated', storedAfter(watched, observation(fingerprint({ body: 'b' }))), 'open'],
    ['left without approvers', storedAfter(definition({ steps: [groupStep()] }), nobodyFound()), 'stuck'],
    ['approved', storedAfter(alone, decision(ADA)), 'closed'],
    ['approved but not settled', storedAfter(undoable, decision(ADA)), 'closed'],
    ['archived', storedAfter(alone, decision(ADA), shelving(ADMIN)), 'archived'],
    ['restored', storedAfter(alone, decision(ADA), shelving(ADMIN), shelving(ADMIN, 'none')), 'closed'],
    ['deleted', storedAfter(alone, decision(ADA), shelving(ADMIN, 'deleted')), 'deleted'],
  ])('put an approval that is %s in the right list', (_how, stored, list) => {
    expect(written(stored).state).toBe(list);
  });

  it('contain the next due time, or a far-future time if nothing is due', () => {
    expect(written(storedAfter(undoable, decision(ADA))).dueAt).toBe(START + 600_000);
    expect(written(storedAfter(alone, decision(ADA))).dueAt).toBe(NEVER);
  });

  it('contain the time of the oldest outbox entry, or 0', () => {
    const { next, events } = startedApproval(alone);

    expect(written(storedOf(next, { outbox: toOutbox(events, START + 5) })).owedSince).toBe(START + 5);
    expect(written(storedOf(next)).owedSince).toBe(0);
  });
});

describe('approval queries', () => {
  async function given(stored: Readonly<Record<string, StoredApproval>>, lagMs = 0) {
    const clock = fakeClock();
    const store = createMemoryStore({ clock, lagMs });
    for (const [id, each] of Object.entries(stored)) {
      const named = { ...each, id, state: { ...each.state, id: toApprovalId(id) } };
      await store.createEntity('approval', id, written(named));
    }
    return { clock, store, queries: createApprovalQueries(store) };
  }
  const from = (at: number, more: Partial<StoredApproval> = {}) => storedOf(startedApproval(alone, { at }).next, more);
  const idsOf = (found: readonly StoredApproval[]) => found.map(({ id }) => id);

  it('return the approvals in one list, newest first', async () => {
    const { queries } = await given({
      a: from(START),
      b: from(START + 2),
      c: from(START + 1),
      over: storedAfter(alone, decision(ADA)),
    });

    expect(idsOf((await queries.loadListPage('open')).approvals)).toEqual(['b', 'c', 'a']);
    expect(idsOf((await queries.loadListPage('closed')).approvals)).toEqual(['over']);
  });

  it('return a long list in pages', async () => {
    const all = Array.from({ length: 120 }, (_, n) => [`a-${n}`, from(START + n)] as const);
    const { queries } = await given(Object.fromEntries(all));
    const pages = [await queries.loadListPage('open')];
    for (let cursor = pages[0]?.cursor; cursor !== undefined; cursor = pages.at(-1)?.cursor) {
      pages.push(await queries.loadListPage('open', cursor));
    }

    expect(pages.map(({ approvals }) => approvals.length)).toEqual([50, 50, 20]);
    expect(new Set(pages.flatMap(({ approvals }) => idsOf(approvals))).size).toBe(120);
  });

  it('leave out approvals that have left the list', async () => {
    const { clock, store, queries } = await given({ a: from(START) }, 1_500);
    clock.advance(1_500);
    const over = { ...storedAfter(alone, decision(ADA)), id: 'a', version: 5 };
    await store.commit([{ entity: 'approval', key: 'a', value: written(over), ifVersion: 4 }]);

    expect((await queries.loadListPage('open')).approvals).toEqual([]);
  });

  it('return a requester’s open and stuck approvals, even if another requester has many', async () => {
    const others = Array.from({ length: 120 }, (_, n) => [`rita-${n}`, from(START + n)] as const);
    const mine = (at: number, ...commands: readonly Dated[]) =>
      storedOf(replayed(startedApproval([groupStep()], { at, requester: BEN }), commands, at).next);
    const { queries } = await given({
      first: mine(START - 3, staffing([ADA])),
      stuck: mine(START - 2, nobodyFound()),
      over: mine(START - 1, cancelBy(BEN)),
      ...Object.fromEntries(others),
      last: mine(START + 200),
    });

    expect((await queries.listOpenRequests(BEN)).map(({ id }) => id)).toEqual(['last', 'stuck', 'first']);
    expect(await queries.listOpenRequests(RITA)).toHaveLength(120);
  });

  it('read more pages if a lagging index still lists closed approvals', async () => {
    const closing = Array.from({ length: 3 }, (_, n) => `new-${n}`);
    const { clock, store, queries } = await given(
      { old: from(START), ...Object.fromEntries(closing.map((id, n) => [id, from(START + 1 + n)])) },
      1_500,
    );
    clock.advance(1_500);
    for (const id of closing) {
      const { state } = storedAfter(alone, decision(ADA));
      const over = { ...storedOf({ ...state, id: toApprovalId(id) }), id, version: 5 };
      await store.commit([{ entity: 'approval', key: id, value: written(over), ifVersion: 4 }]);
    }

    expect((await queries.listOpenRequests(RITA)).map(({ id }) => id)).toEqual(['old']);
  });

  it('return an approval once if it has just become stuck', async () => {
    const { clock, store, queries } = await given({ a: storedOf(startedApproval([groupStep()]).next) }, 1_500);
    clock.advance(1_500);
    const { state } = storedAfter(definition({ steps: [groupStep()] }), nobodyFound());
    const stuck = { ...storedOf({ ...state, id: toApprovalId('a') }), id: 'a', version: 5 };
    await store.commit([{ entity: 'approval', key: 'a', value: written(stuck), ifVersion: 4 }]);

    expect((await queries.listOpenRequests(RITA)).map(({ id }) => id)).toEqual(['a']);
  });

  it('return approvals in the order of the IDs, without missing ones', async () => {
    const { queries } = await given({ a: from(START), b: from(START) });

    expect(idsOf(await queries.loadMany(['b', 'none', 'a'].map(toApprovalId)))).toEqual(['b', 'a']);
    expect(await queries.loadMany([])).toEqual([]);
  });

  it('return approvals with events in the outbox since before a given time', async () => {
    const { events } = startedApproval(alone);
    const { store } = await given({
      paid: from(START),
      late: from(START, { outbox: toOutbox(events, START + 10) }),
      fresh: from(START, { outbox: toOutbox(events, START + 30) }),
    });

    expect(await sweptKeys(store, 'owed-events', START + 20)).toEqual(['late']);
  });

  it('return approvals with something due by a given time', async () => {
    const { store } = await given({
      due: storedAfter(undoable, decision(ADA)),
      over: storedAfter(alone, decision(ADA)),
    });

    expect(await sweptKeys(store, 'due-approvals', START + 599_999)).toEqual([]);
    expect(await sweptKeys(store, 'due-approvals', START + 600_000)).toEqual(['due']);
  });
});

function nobodyFound(): Dated {
  return staffing([], { problem: 'nobody-to-ask' });
}

function issuesOf(value: unknown): readonly string[] {
  try {
    approvalCodec.parse(value);
    return [];
  } catch (error) {
    if (!(error instanceof UnreadableError)) throw error;
    return error.issues.map(({ field }) => field);
  }
}

/** Sets or removes the value at a path such as `data.owed[2].event`. */
function setAt(root: unknown, path: string, value: unknown) {
  const parts = path.replaceAll('[', '.').replaceAll(']', '').split('.');
  const last = parts.pop() ?? '';
  const parent = parts.reduce<unknown>((at, part) => Reflect.get(Object(at), part), root);
  Reflect.set(Object(parent), last, value);
}
