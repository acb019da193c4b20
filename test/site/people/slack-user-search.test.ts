import { expect, it } from 'vitest';
import { toSlackTeamId } from '../../../src/base/shared/brand';
import { createSlackUserSearch } from '../../../src/site/people/slack-user-search';
import { crowd } from '../../support/builders';
import { fakeClock, fakeLog } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { emailOf, member } from './given-directory';

it('looks up at most ten people in Slack at once', async () => {
  const clock = fakeClock();
  const wanted = crowd(40).map((accountId) => ({ accountId, email: emailOf(accountId) }));
  let [now, most] = [0, 0];
  const workspace = {
    team: toSlackTeamId('T1'),
    waitMs: async () => 0,
    async fetchUserByEmail(email: string) {
      now += 1;
      most = Math.max(most, now);
      await new Promise((soon) => setImmediate(soon));
      now -= 1;
      return member(email);
    },
    fetchUser: async () => undefined,
    listUsers: async () => ({ items: [], cursor: undefined }),
  };

  const links = { loadByUsers: async () => new Map() };
  const { findByEmail } = createSlackUserSearch({ store: createMemoryStore({ clock }), clock, log: fakeLog(), links });
  const found = await findByEmail(workspace, wanted);

  expect([...found.values()].every((reach) => reach?.type === 'user')).toBe(true);
  expect([found.size, most]).toEqual([40, 10]);
});
