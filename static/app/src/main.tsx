import { ignoreCompositionKeys } from './ui/page-guards';
import './app.css';
import { QueryClientProvider, useQuery } from '@tanstack/react-query';
import type { ComponentType } from 'react';
import { createRoot } from 'react-dom/client';
import { followTheme, loadContext, type ModuleContext, pause, queries, reload } from './api';
import { watchActivity } from './polling/activity';
import { resumePolling } from './polling/polled';
import { sharedTexts as texts } from './texts/shared';
import { Loading, Problem } from './ui/feedback';
import { ignoreStrayPresses, keepFocus } from './ui/page-guards';
import { Message } from './ui/status';

const UnknownPage = () => (
  <Message tone="warning" title={texts.unknownPage.title}>
    <p>{texts.unknownPage.remedy}</p>
  </Message>
);

const panelPage = async () => (await import('./panel/panel-page')).PanelPage;
const globalPage = async (context: ModuleContext) =>
  (await import('./my-approvals/global-page')).loadGlobalPage(context);
const actionPage = async () => (await import('./action/action-page')).ActionPage;

/**
 * The pages by module type, or by module key if a type has several pages. Each page has its own chunk, so that the
 * panel does not load the settings.
 */
const PAGES: Record<string, ((context: ModuleContext) => Promise<ComponentType>) | undefined> = {
  'jira:issuePanel': panelPage,
  'jira:issueContext': panelPage,
  'confluence:contentBylineItem': panelPage,
  macro: async (context) => (await import('./macro/macro-page')).macroPageOf(context),
  'jira:globalPage': globalPage,
  'confluence:globalPage': globalPage,
  'jira:adminPage': async ({ module }) => (await import('./settings/settings-page')).loadSettings(module),
  'jira:projectSettingsPage': async ({ space = '' }) =>
    (await import('./settings/space-settings')).loadSpaceSettings(space),
  'confluence:spaceSettings': async () =>
    (await import('./settings/definitions/space-definitions')).loadConfluenceSpaceSettings(),
  'confluence:spacePage': async () => (await import('./space/space-approvals')).loadSpaceApprovals(),
  'portal-request': async () => (await import('./portal/portal-page')).PortalPage,
  'start-approval': actionPage,
  'cancel-approval': actionPage,
  'read-approval': actionPage,
  'route-work-item': actionPage,
  'jira:workflowValidator': async () => (await import('./gate/gate-page')).GatePage,
};

async function loadPage(): Promise<{ Page: ComponentType }> {
  try {
    const context = await loadContext();
    const { type, module, colorMode, dialog } = context;
    // The first call of the panel, macro, or portal reveals a pause. Other pages may need only the store.
    if (dialog !== undefined || (PAGES[type] !== panelPage && type !== 'macro' && module !== 'portal-request'))
      void pause.check();
    // If the host can't switch themes, the page keeps the theme from the context.
    await Promise.allSettled([followTheme()]);
    setTheme(colorMode);
    if (dialog !== undefined) return { Page: await (await import('./dialog/dialog-page')).loadDialog(dialog) };
    return { Page: (await (PAGES[module] ?? PAGES[type])?.(context)) ?? UnknownPage };
  } catch (error) {
    // The error message needs a theme too.
    setTheme();
    throw error;
  }
}

function setTheme(colorMode?: string): void {
  const isDark = colorMode === 'dark' || (colorMode !== 'light' && matchMedia('(prefers-color-scheme: dark)').matches);
  Object.assign(document.documentElement.dataset, {
    colorMode: isDark ? 'dark' : 'light',
    theme: 'light:light dark:dark spacing:spacing typography:typography shape:shape motion:motion',
  });
}

function App() {
  const page = useQuery({ queryKey: ['page'], queryFn: loadPage, staleTime: Number.POSITIVE_INFINITY });
  if (page.data !== undefined) return <page.data.Page />;
  // Browsers cache a failed script import, so retrying requires a reload.
  return page.isError ? <Problem what={texts.notLoaded(texts.page)} retry={reload} /> : <Loading what={texts.page} />;
}

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no element with the id root');

ignoreCompositionKeys();
ignoreStrayPresses();
keepFocus();
watchActivity(resumePolling);
createRoot(root).render(
  <QueryClientProvider client={queries}>
    <App />
  </QueryClientProvider>,
);
