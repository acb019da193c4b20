import { describe, expect, it } from 'vitest';
import type { Definition } from '../../../src/approvals/core/definition';
import { cancelInDeletedProject } from '../../../src/approvals/events/deleted-project';
import { createApprovalQueries } from '../../../src/approvals/store/store';
import { deletedProjectTask } from '../../../src/approvals/store/tasks';
import { TransientError } from '../../../src/base/shared/errors';
import type { KnownSubjectEvent } from '../../../src/site/subjects/core/model';
import {
  ADA,
  BEN,
  cancelBy,
  changePolicy,
  decision,
  definition,
  groupStep,
  RITA,
  step,
  subjectState,
  terms,
  userStep,
  workItem,
} from '../../support/builders';
import { ADMIN, shelving } from '../../support/commands';
import { NO_BASELINES } from '../../support/upkeep';
import { type Engine, givenEngine } from '../given-engine';

const SUBJECT = workItem();
const watching = definition({ terms: terms({ changes: changePolicy({ onChange: 'mark' }) }) });
const edited = (summary: string) => subjectState({ content: { parts: { summary } } });
const automatic = (more: Partial<Definition> = {}) =>
  definition({ startWhen: { op: 'is', fact: 'status', values: ['Review'] }, ...more });

const change = ({ changes }: Engine) => changes().onSubjectChanged({ subject: SUBJECT });

describe('a subject change', () => {
  it('is detected even if it happens before the approval is stored', async () => {
    const engine: Engine = givenEngine({}, async ({ operation, keys }, effect) => {
      if (operation === 'createEntity' && keys[0]?.startsWith('apr-')) {
        engine.world.subject = edited('Close the old bridge');
        await change(engine);
      }
      return effect();
    });
    const id = await engine.start(watching);

    await engine.relay(id);

    expect((await engine.stateOf(id)).changed?.changes.map(({ part }) => part)).toContain('summary');
  });

  it('reaches a newly stored approval without waiting for an index to catch up', async () => {
    const engine = givenEngine();
    const id = await engine.start(watching);
    engine.world.subject = edited('Close the old bridge');

    await change(engine);

    expect((await engine.stateOf(id)).outdatedAt).toBeDefined();
  });

  it('is applied once if its event arrives twice', async () => {
    const engine = givenEngine();
    const id = await engine.start(watching);
    engine.world.subject = edited('Close the old bridge');

    await change(engine);
    const once = await engine.load(id);
    await change(engine);

    expect(await engine.load(id)).toEqual(once);
  });

  it('is compared with the current content if events arrive out of order', async () => {
    const engine = givenEngine();
    const id = await engine.start(watching);
    engine.world.subject = edited('The newest');
    await change(engine);
    const newest = (await engine.stateOf(id)).changed;

    // The event for an earlier edit arrives late.
    await change(engine);

    expect((await engine.stateOf(id)).changed).toEqual(newest);
  });

  it('triggers a new lookup of approvers who depend on the subject', async () => {
    const engine = givenEngine();
    const id = await engine.start(definition({ steps: [groupStep({ exclude: ['assignee'] })] }));
    await engine.relay(id);
    engine.world.subject = subjectState({ involved: { assignee: BEN } });

    await change(engine);

    const [asked] = (await engine.stateOf(id)).steps;
    expect(asked?.approvers.map(({ id: who, left }) => [who, left?.reason])).toEqual([
      [ADA, undefined],
      [BEN, 'no-longer-named'],
    ]);
    expect(asked?.excluded).toEqual([{ id: BEN, because: 'assignee' }]);
  });

  it('marks approved and archived approvals as outdated, but not rejected, canceled or deleted ones', async () => {
    const engine = givenEngine();
    const alone = definition({ ...watching, steps: [userStep([ADA])] });
    const begun = async (n: number) => engine.start(alone, `request-${n}`);
    const [approved, rejected, cancelled] = [await begun(1), await begun(2), await begun(3)];
    const [archived, deleted] = [await begun(4), await begun(5)];
    await engine.do(approved, decision(ADA));
    await engine.do(rejected, decision(ADA, 'reject'));
    await engine.do(cancelled, cancelBy(RITA));
    await engine.do(archived, decision(ADA));
    await engine.do(archived, shelving(ADMIN));
    await engine.do(deleted, decision(ADA));
    await engine.do(deleted, shelving(ADMIN, 'deleted'));
    engine.world.subject = edited('Close the old bridge');

    await change(engine);

    const marked = await Promise.all(
      [approved, archived, rejected, cancelled, deleted].map(
        async (id) => (await engine.stateOf(id)).outdatedAt !== undefined,
      ),
    );
    expect(marked).toEqual([true, true, false, false, false]);
  });

  it('calls no product if no approval or definition is affected', async () => {
    const engine = givenEngine();

    await change(engine);

    expect(engine.calls).toEqual([]);
  });

  it('is ignored if the subject has been deleted', async () => {
    const engine = givenEngine({ subject: undefined, definitions: [automatic()] });

    await change(engine);

    expect(engine.all()).toEqual([]);
  });

  it('fails if the product does not respond, so that the event is retried', async () => {
    const engine = givenEngine({ definitions: [automatic()] });
    engine.world.down = true;

    await expect(change(engine)).rejects.toBeInstanceOf(TransientError);
  });
});

describe('a product event', () => {
  const inPages = automatic({ scope: { type: 'chosen', projects: [], spaces: ['HR'] } });
  const inShop = automatic({ scope: { type: 'chosen', projects: ['SHOP'], spaces: [] } });
  const changed = { type: 'subject-changed', subject: SUBJECT } as const;
  const deleted = { type: 'subject-deleted', subject: SUBJECT, dedupeKey: 'deleted:1' } as const;

  it.each([
    ['is ignored if no definition starts automatically', [definition()], { ...changed, container: 'SHOP' }, false],
    [
      'is ignored if automatic starts are limited to Confluence spaces',
      [inPages],
      { ...changed, container: 'SHOP' },
      false,
    ],
    [
      'is ignored if its project is unknown and automatic starts are limited to Confluence spaces',
      [inPages],
      changed,
      false,
    ],
    [
      'is ignored if automatic starts are limited to another project',
      [inShop],
      { ...changed, container: 'OPS' },
      false,
    ],
    [
      'is handled if a definition starts automatically in its project',
      [inShop],
      { ...changed, container: 'SHOP' },
      true,
    ],
    [
      'is handled if its project is unknown and a definition starts automatically in some project',
      [inShop],
      changed,
      true,
    ],
    [
      'is handled if a definition starts automatically everywhere',
      [automatic()],
      { ...changed, container: 'SHOP' },
      true,
    ],
    [
      'is ignored if it is a deletion, even if a definition starts automatically everywhere',
      [automatic()],
      deleted,
      false,
    ],
  ])('for a subject without approvals %s', async (_what, definitions, event, expected) => {
    const engine = givenEngine({ definitions });

    // The first event stores the summary of the definitions, and the second reads it.
    expect([await isConcerned(engine, event), await isConcerned(engine, event)]).toEqual([expected, expected]);
  });

  it.each([changed, deleted])('is handled if the subject has an approval: $type', async (event) => {
    const engine = givenEngine();
    await engine.start();

    expect(await isConcerned(engine, event)).toBe(true);
  });

  it('is filtered by its fields if an earlier version of Baton listed the definitions', async () => {
    const engine = givenEngine({ definitions: [inShop] });
    const entries = [{ id: inShop.id, scope: inShop.scope }];
    await engine.store.createEntity('subject', 'definitions:automatic', { version: 3, data: { v: 1, entries } });

    expect(await isConcerned(engine, { ...changed, edit: { fields: ['labels'] } })).toBe(false);
    expect(await isConcerned(engine, { ...changed, edit: { fields: ['status'] } })).toBe(true);
  });

  it('is handled if it changes a step’s field, although an earlier version of Baton left that out of the lists', async () => {
    const { id, scope, startWhen } = inShop;
    const engine = givenEngine({
      definitions: [{ ...inShop, steps: [step({ when: { op: 'exists', fact: 'label' } })] }],
    });
    const listed = { v: 1, entries: [{ id, scope, startWhen, fields: ['status'] }] };
    await engine.store.createEntity('subject', 'definitions:automatic', { version: 3, data: listed });
    const summary = { v: 1, scope, fields: ['status'] };
    await engine.store.createEntity('subject', 'definitions:summary', { version: 3, data: summary });

    expect(await isConcerned(engine, { ...changed, edit: { fields: ['labels'] } })).toBe(true);
    expect(await isConcerned(engine, { ...changed, edit: { fields: ['summary'] } })).toBe(false);
  });

  it('is checked for relevance with one store read', async () => {
    const calls: string[] = [];
    const engine = givenEngine({}, async ({ operation }, effect) => {
      calls.push(operation);
      return effect();
    });
    await isConcerned(engine, changed);
    calls.length = 0;

    await isConcerned(engine, changed);

    expect(calls).toEqual(['getMany']);
  });
});

describe('a subject deletion', () => {
  it('cancels all pending approvals once', async () => {
    const engine = givenEngine();
    const ids = [await engine.start(definition(), 'request-1'), await engine.start(definition(), 'request-2')];

    await engine.changes().onSubjectDeleted(SUBJECT, 'deleted:1');
    const once = await Promise.all(ids.map(engine.load));
    await engine.changes().onSubjectDeleted(SUBJECT, 'deleted:1');
    await engine.changes().onSubjectDeleted(SUBJECT, 'deleted:2');

    expect(once.map(({ state }) => state)).toMatchObject(
      ids.map(() => ({ status: 'cancelled', cancelled: 'subject-deleted' })),
    );
    expect(await Promise.all(ids.map(engine.load))).toEqual(once);
  });

  it('cancels the pending approvals of all work items if their project was deleted', async () => {
    const engine = givenEngine();
    const id = await engine.start(definition(), 'request-1');
    const changes = engine.changes();
    const deps = { ...engine, changes, queries: createApprovalQueries(engine.store), baselines: NO_BASELINES };
    async function deleteProject(key: string): Promise<void> {
      await changes.onProjectDeleted(key);
      await cancelInDeletedProject(deps, deletedProjectTask.schema.parse(engine.queue.tasks.at(-1)?.task));
    }

    await deleteProject('OTHER');
    expect((await engine.stateOf(id)).status).toBe('pending');

    await deleteProject(subjectState().subject.container);
    expect(await engine.stateOf(id)).toMatchObject({ status: 'cancelled', cancelled: 'subject-deleted' });
  });

  it('does not change closed approvals', async () => {
    const engine = givenEngine();
    const id = await engine.start(definition({ steps: [userStep([ADA])] }));
    await engine.do(id, decision(ADA));

    await engine.changes().onSubjectDeleted(SUBJECT, 'deleted:1');

    expect((await engine.stateOf(id)).status).toBe('approved');
  });

  it('skips an approval that was never stored', async () => {
    const engine: Engine = givenEngine({}, async ({ operation, keys }, effect) => {
      if (operation === 'createEntity' && keys[0]?.startsWith('apr-') && engine.all().length === 0) {
        throw new TransientError('store: 500');
      }
      return effect();
    });
    await expect(engine.start(definition(), 'request-1')).rejects.toBeInstanceOf(TransientError);

    await expect(engine.changes().onSubjectDeleted(SUBJECT, 'deleted:1')).resolves.toBeUndefined();
  });
});

async function isConcerned({ changes, store }: ReturnType<typeof givenEngine>, event: KnownSubjectEvent) {
  return changes().isConcerned(event, await store.getMany(await changes().listRefs(event)));
}
