import './base.css';
import './top/top.css';
import './windows.css';
import './story/story.css';
import './ring/ring.css';
import './jira/jira.css';
import './confluence/confluence.css';
import './document/document.css';
import './slack/slack.css';
import './backstage/backstage.css';
import { setGlobalTheme } from '@atlaskit/tokens/set-global-theme';
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { useState } from 'react';
import { createRoot } from 'react-dom/client';
import { followChanges, useMail, usePages, useSandboxState, useScreens, useWorkItems, useWorld } from './api';
import { ShownControls, useTestSwitch } from './controls';
import { Flags } from './flags';
import { COLOR_MODE } from './parts';
import { followNavigation, goTo, hrefOf, setChoices, useChoices, usePlace } from './places';
import { forgetRemembered } from './remembered';
import { Stage } from './stage';
import { Story } from './story/story';
import { TopBar } from './top/top-bar';

function App() {
  const world = useWorld();
  const items = useWorkItems();
  const { data: pages = [], isFetched: hasPages } = usePages();
  // Used as a key to remount the frames after a reset. Otherwise they would keep showing the old world.
  const [generation, setGeneration] = useState(1);
  const [firstChapter, setFirstChapter] = useState<string>();
  const { faults = [], now } = useSandboxState().data ?? {};
  const mails = useMail().data ?? [];
  const [isTesting, setTesting] = useTestSwitch();
  const place = usePlace();
  const { route = '' } = useChoices();
  const [visits, setVisits] = useState(0);
  function visit(href: string, as: string): void {
    goTo(href);
    setChoices({ as });
    scrollTo(0, 0);
    setVisits((before) => before + 1);
  }
  const members = (world.data?.workspaces ?? []).flatMap(({ teamId, members: all }) =>
    all.filter(({ bot, deactivated }) => !(bot || deactivated)).map(({ userId }) => ({ team: teamId, user: userId })),
  );
  const screens = useScreens(members);

  // Some chapters need a page, and their tabs must not push the others aside later.
  if (world.data === undefined || items.data === undefined || now === undefined || !hasPages) {
    return <p className="waiting">{world.isError || items.isError ? 'The sandbox does not answer.' : 'Loading…'}</p>;
  }
  const first = items.data[0]?.key ?? '';
  const href = hrefOf(place || first);
  const sandbox = { ...world.data, items: items.data, pages, screens, faults, mails, href, route, visit };
  function reset(chapter?: string): void {
    setFirstChapter(chapter);
    goTo(hrefOf(first));
    setChoices({ chapter, as: '' });
    forgetRemembered();
    setGeneration(generation + 1);
  }
  return (
    <>
      <TopBar isTesting={isTesting} onTesting={setTesting} onReset={reset} />
      <main>
        <Story key={generation} sandbox={sandbox} firstChapter={firstChapter} onReset={reset}>
          {(chapter) => (
            <ShownControls.Provider value={isTesting ? 'all' : (chapter.controls ?? [])}>
              <Stage
                chapter={chapter}
                world={world.data}
                sandbox={sandbox}
                now={now}
                visits={visits}
                hasAllScreens={screens.length === members.length}
              />
            </ShownControls.Provider>
          )}
        </Story>
        <div id="out-of-sight" aria-live="polite" />
      </main>
      <Flags />
    </>
  );
}

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no element with the id root');

await setGlobalTheme({
  colorMode: COLOR_MODE,
  dark: 'dark',
  light: 'light',
  spacing: 'spacing',
  typography: 'typography',
  shape: 'shape',
});

const queries = new QueryClient({ defaultOptions: { queries: { retry: 1, refetchOnWindowFocus: false } } });
followChanges(queries);
followNavigation();

createRoot(root).render(
  <QueryClientProvider client={queries}>
    <App />
  </QueryClientProvider>,
);
