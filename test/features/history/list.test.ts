import { describe, expect, it } from 'vitest';
import { InvalidInputError } from '../../../src/base/shared/errors';
import { createHistoryCalls } from '../../../src/features/history/calls';
import type { Notification } from '../../../src/messaging/core/model';
import type { NotificationDetails } from '../../../src/messaging/delivery/describe';
import { notification } from '../../support/builders';
import { ADMIN } from '../../support/callers';

function unused(): never {
  throw new Error('not used by the list');
}

function given(
  rows: readonly Notification[] = [],
  { cursor, about = {} }: { cursor?: string; about?: NotificationDetails } = {},
) {
  const queries: unknown[] = [];
  const calls = createHistoryCalls({
    resolve: async () => undefined,
    notifications: {
      async list(query) {
        queries.push(query);
        return { rows: [...rows], cursor };
      },
    },
    engine: {
      describe: async (described) => new Map(described.map(({ key }) => [key, about])),
      loadTrail: unused,
      productOf: unused,
    },
    names: { fetchVisible: async () => new Map(), find: unused, canSeeAll: unused },
    replay: { check: unused, send: unused, sendToSlack: unused },
    retryAction: unused,
    countMessages: unused,
    listLaterRequests: unused,
    fetchSlackTarget: unused,
    search: unused,
    loadDigestNote: unused,
    words: { reason: (code) => `because of ${code}` },
  });
  return { list: (payload: unknown) => calls['notifications/list'](ADMIN, payload), queries };
}

describe('notifications/list', () => {
  it('requests fifty rows by status and cursor', async () => {
    const { list, queries } = given();

    await list({ status: 'dead', cursor: 'next' });
    await list({});

    expect(queries).toEqual([{ limit: 50, status: 'dead', cursor: 'next' }, { limit: 50 }]);
  });

  it('returns a cursor until the last page', async () => {
    expect(await given([notification()], { cursor: 'next' }).list({})).toMatchObject({
      ok: true,
      value: { rows: [{ subject: 'OPS-1' }], cursor: 'next' },
    });
    expect(await given([notification()]).list({})).toMatchObject({
      ok: true,
      value: expect.not.objectContaining({ cursor: expect.anything() }),
    });
  });

  it('includes the engine’s description of a row', async () => {
    const about = { subject: 'Return policy', definitionName: 'Release', topic: 'transition to Done' };

    expect(await given([notification()], { about }).list({})).toMatchObject({ value: { rows: [about] } });
  });

  it.each([
    [{ status: 'sending' }, 'status'],
    [{ cursor: 1 }, 'cursor'],
    [null, 'value'],
  ])('refuses the payload %j', async (payload, field) => {
    const error: unknown = await given()
      .list(payload)
      .catch((thrown: unknown) => thrown);

    expect(error).toBeInstanceOf(InvalidInputError);
    expect(error).toMatchObject({ issues: [expect.objectContaining({ field })] });
  });
});
