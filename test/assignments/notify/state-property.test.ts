import { describe, expect, it } from 'vitest';
import { close } from '../../../src/assignments/core/jira/observe';
import { begin } from '../../../src/assignments/core/transition';
import { changesProperty, propertyOf } from '../../../src/assignments/notify/state-property';
import type { Holder } from '../../../src/assignments/schema/assignment-schema';
import { toAccountId } from '../../../src/base/shared/brand';
import { assignment, NOW } from '../core/given-assignment';

const event = { type: 'assignment.escalated', round: 2, to: toAccountId('lea'), because: 'holder-gone' } as const;
const ESCALATED = [{ event, sequence: 2, at: NOW, correlation: 'test' }];

const heldBy = (holder: Pick<Holder, 'how' | 'pool'>) =>
  assignment({ holder: { id: toAccountId('ana'), since: NOW, ...holder } });

describe('the JQL property, when the lead is asked', () => {
  it.each(['jira', 'taken-over', 'chosen'] as const)(
    'names the pool for work that got its holder before routing (%s)',
    (how) => {
      const held = heldBy({ how });

      expect([changesProperty(held, ESCALATED), propertyOf(held).value.pool]).toEqual([true, 'Support']);
    },
  );

  it('is not written again for work that a rule assigned', () => {
    expect(changesProperty(heldBy({ how: 'accepted', pool: 'support' }), ESCALATED)).toBe(false);
  });

  it('is written again after a withdrawn search, which may have left another rule’s pool there', () => {
    const held = heldBy({ how: 'accepted', pool: 'support' });

    expect(changesProperty({ ...held, withdrawn: 'started' }, ESCALATED)).toBe(true);
  });
});

describe('the JQL property, after a hand-over', () => {
  const held = heldBy({ how: 'accepted', pool: 'support' });

  it('names the former pool as soon as the search has ended without a new holder', () => {
    const holder = { ...held.holder, heldUnder: { routing: held.routing } };
    const ended = { ...held, holder, search: undefined, routing: { ...held.routing, poolName: 'Platform' } };

    expect(propertyOf(ended).value.pool).toBe('Support');
  });

  it('names the former pool, as the record does, if the work is closed meanwhile', () => {
    const holder = { ...held.holder, heldUnder: { routing: held.routing } };
    const handingOver = { ...held, holder, routing: { ...held.routing, poolName: 'Platform' } };

    const { next } = close(begin(handingOver, { at: 1, sequence: 9 }), {});

    expect([next.routing?.poolName, propertyOf(next).value.pool]).toEqual(['Support', 'Support']);
  });

  it('is written again when another edit takes the work back to its pool', () => {
    const requested = { ...ESCALATED[0], event: { type: 'assignment.requested', cause: 'changed' } };

    expect(changesProperty(held, [requested])).toBe(true);
  });
});
