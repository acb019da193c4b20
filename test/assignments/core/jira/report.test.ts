import { describe, expect, it } from 'vitest';
import { noteDisplayEdit } from '../../../../src/assignments/core/jira/display';
import { observe } from '../../../../src/assignments/core/jira/observe';
import { reconcile } from '../../../../src/assignments/core/jira/repair';
import { applyReport } from '../../../../src/assignments/core/jira/report';
import { begin } from '../../../../src/assignments/core/transition';
import { type AccountId, toAccountId } from '../../../../src/base/shared/brand';
import { assignment, item, NOW } from '../given-assignment';

const [ANA, BERT, EVA] = [toAccountId('ana'), toAccountId('bert'), toAccountId('eva')];

/** Reports that Baton replaced `former` with Ana, just after its latest write of Ana became due. */
function afterOwnWrite(former: AccountId | undefined, replaces: (AccountId | null)[]) {
  const held = assignment({
    item: item({ assignee: ANA }),
    holder: { id: ANA, how: 'automatic', since: NOW },
    write: { status: 'done', since: NOW, replaces },
    targets: [ANA],
  });
  const report = { item: item({ assignee: ANA, updatedAt: NOW + 100 }), isOwn: true, replaced: { assignee: former } };
  const t = begin(held, { at: NOW + 300, sequence: 7 });
  return applyReport(t, report) ?? t;
}

describe('the event of a write of Baton’s', () => {
  it.each([
    ['no one', undefined, [ANA]],
    ['a colleague', EVA, [ANA]],
    ['no one, and a write in between was never confirmed', undefined, [ANA, BERT]],
    ['a colleague, and a write in between was never confirmed', EVA, [ANA, BERT]],
  ])('defers to the changelog if the holder was chosen twice and the write replaced %s', (_, former, replaces) => {
    const { next, events } = afterOwnWrite(former, replaces);

    expect([next.holder?.id, next.unread, events]).toEqual([ANA, { overwritten: former ?? null }, []]);
  });

  it('restores a manual assignment that the write overwrote', () => {
    const { next, events } = afterOwnWrite(EVA, [null]);

    expect([next.holder?.id, events.map(({ type }) => type)]).toEqual([EVA, ['assignment.overridden']]);
  });
});

it('keeps an assignee whom an approval sets while they have the offer, because routing has written no one', () => {
  const offered = assignment({
    search: {
      cause: 'created',
      since: NOW,
      phase: { type: 'offered', round: 2, to: ANA, why: 'named', at: NOW, until: NOW + 900 },
    },
    asks: [{ kind: 'offer', round: 2, to: ANA }],
  });
  const read = item({ assignee: ANA, updatedAt: NOW + 100 });
  const changelog = [{ at: NOW + 100, isOwn: true, replaced: {}, isMove: false }];

  const { next } = reconcile(begin(offered, { at: NOW + 300, sequence: 7 }), read, changelog);

  expect([next.holder?.id, next.write]).toEqual([ANA, undefined]);
});

describe('unstarted work that is back in its status in progress when Baton next reads it', () => {
  it.each([
    ['has started if it was sent back to a to-do status in between', 'to-do', NOW + 100, true],
    ['hasn’t started if it only waited for a customer', 'waiting', NOW + 100, false],
    ['hasn’t started if the to-do status came before', 'to-do', NOW - 100, false],
  ] as const)('%s', (_, progress, updatedAt, hasStarted) => {
    const arrived = item({ assignee: ANA, status: '3', progress: 'in-progress' });
    const holder = { id: ANA, how: 'accepted', since: NOW } as const;
    const known = assignment({ item: arrived, holder, unstarted: { status: '3' }, unread: {} });
    const t = begin(known, { at: NOW + 300, sequence: 7 });

    const reported = applyReport(t, { item: { ...arrived, status: '1', progress, updatedAt }, by: EVA }) ?? t;
    const { events } = observe(reported, { ...arrived, updatedAt: NOW + 200 });

    expect(events.some(({ type }) => type === 'assignment.started')).toBe(hasStarted);
  });

  it('has started if the event of the to-do status arrives after that read', () => {
    const read = item({ assignee: ANA, status: '3', progress: 'in-progress', updatedAt: NOW + 200 });
    const holder = { id: ANA, how: 'accepted', since: NOW } as const;
    const t = begin(assignment({ item: read, holder, unstarted: { status: '3' } }), { at: NOW + 300, sequence: 7 });

    const reported = applyReport(t, {
      item: { ...read, status: '1', progress: 'to-do', updatedAt: NOW + 100 },
      by: EVA,
    });

    expect(observe(reported ?? t, read).events.map(({ type }) => type)).toContain('assignment.started');
  });

  it.each([
    ['the person who passed it on', BERT, true, true],
    ['its present holder', ANA, true, false],
    ['a person who was never asked', EVA, true, false],
    ['an earlier nominee, if it was not passed on', BERT, undefined, false],
  ] as const)('judges an event from before the holder’s time that names %s', (_, assignee, isPassedOn, hasStarted) => {
    const read = item({ assignee: ANA, status: '3', progress: 'in-progress', updatedAt: NOW + 200 });
    const holder = { id: ANA, how: 'accepted', since: NOW + 150, isPassedOn } as const;
    const held = assignment({ item: read, holder, asked: [BERT, ANA], unstarted: { status: '3' } });
    const t = begin(held, { at: NOW + 300, sequence: 7 });

    const reported = applyReport(t, {
      item: { ...read, assignee, status: '1', progress: 'to-do', updatedAt: NOW + 100 },
    });

    expect(observe(reported ?? t, read).events.some(({ type }) => type === 'assignment.started')).toBe(hasStarted);
  });
});

it.each([
  ['a new priority', 'priority', NOW + 1, { priority: 'Highest', type: 'Bug', at: NOW + 1 }],
  ['a new work type', 'issuetype', NOW + 1, { priority: 'Low', type: 'Task', at: NOW + 1 }],
  ['nothing from an edit of another field', 'labels', NOW + 1, undefined],
  ['nothing from a late event', 'priority', NOW - 1, undefined],
])('notes %s for templates', (_, field, at, expected) => {
  const known = assignment({ item: item({ display: { priority: 'Low', type: 'Bug', at: NOW } }) });
  const edit = { fields: [field], facts: { priority: ['Highest'], type: ['Task'] } };

  expect(noteDisplayEdit(begin(known, { at: NOW, sequence: 7 }), edit, at)?.next.item.display).toEqual(expected);
});
