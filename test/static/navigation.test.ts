import { afterAll, expect, it, vi } from 'vitest';

let report: (location: { pathname: string }) => void;
const history = {
  location: { pathname: '/list' },
  push() {},
  listen(listener: typeof report) {
    report = listener;
  },
};

// Forge's package looks for the bridge when it loads.
vi.stubGlobal('__bridge', { callBridge: async () => ({ ...history }) });
afterAll(() => void vi.unstubAllGlobals());
const { sidebarRoutes } = await import('../../static/app/src/frame/navigation');

it.each([
  { name: 'ignores the echo of an older change', opened: 'a b', reported: 'a b', shown: 'b b' },
  { name: 'ignores the echoes of a change that was undone', opened: 'a b a', reported: 'a b a', shown: 'a a a' },
  { name: 'follows Back and Forward after the echoes', opened: 'a b', reported: 'a b a b', shown: 'b b a b' },
  { name: 'follows Back if only the last change was echoed', opened: 'a b', reported: 'b a', shown: 'b a' },
  { name: 'follows the sidebar while it awaits an echo', opened: 'a', reported: 'c a', shown: 'c a' },
])('$name', async ({ opened, reported, shown }) => {
  const routes = await sidebarRoutes('list');
  for (const route of opened.split(' ')) routes.open(route);

  const seen = reported.split(' ').map((route) => {
    report({ pathname: `/${route}` });
    return routes.current();
  });

  expect(seen.join(' ')).toBe(shown);
});
