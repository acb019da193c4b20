import { z } from 'zod';
import { call, resetWorld } from '../api';
import { hrefOfSettings } from '../places';
import { find, textIn } from '../ring/targets';
import { approving, inJira, sidebarPage, typing } from './paths';
import { type Chapter, hasDecided, messagesTo, outcome, type SandboxView } from './progress';

const GET_STARTED = sidebarPage('Baton’s settings', 'Get started');
const TOKEN = typing(inJira('Configuration token'), 'Paste the token');

/** “Get a token in Slack” leaves the cursor in the field. */
function isAtToken(): boolean {
  const field = find(TOKEN);
  return field === undefined || field === field.ownerDocument.activeElement || textIn(field) !== '';
}

/** From a fresh installation to the first decision in Slack. */
export function setupChapter(sandbox: SandboxView): Chapter {
  const { isReinstalled, workspaces, items } = sandbox;
  const tests = items.map(({ key }) => ({ definition: 'Baton test', subject: key }));
  return {
    id: 'setup',
    title: 'Connect Slack',
    href: isReinstalled ? hrefOfSettings('get-started') : undefined,
    involves: ({ user }) => user.name.startsWith('Ada '),
    steps: [
      {
        title: 'Ada, the admin, installs Baton.',
        hint: 'This starts over with nothing set up, so what you did in other chapters is lost.',
        action: { label: 'Start with a fresh installation', act: () => install(sandbox) },
        done: isReinstalled,
      },
      {
        title: 'Baton creates its own Slack app.',
        hint: 'Get a token in Slack, paste it, and select “Create app”. Then connect a workspace, and select “Allow”.',
        path: [
          ...GET_STARTED,
          { ...inJira('Get a token in Slack'), isDone: isAtToken },
          TOKEN,
          inJira(/^Create app/),
          inJira('Connect a workspace'),
        ],
        done: isReinstalled && workspaces.some(({ authorized }) => authorized),
      },
      {
        title: 'Slack is connected.',
        hint: 'Select “Send test request”.',
        path: [...GET_STARTED, inJira('Send test request')],
        done: tests.some((test) => messagesTo(sandbox, 'Ada', test).length > 0),
      },
      {
        title: 'The test has arrived.',
        hint: 'Select “Approve” in Ada’s Slack, below.',
        path: [approving('Ada')],
        done: tests.some((test) => hasDecided(sandbox, 'Ada', test)),
      },
      outcome('Baton is set up.', 'Anyone can now ask colleagues for approval.'),
    ],
  };
}

async function install({ visit }: SandboxView): Promise<void> {
  await resetWorld();
  await call('/sandbox/reinstall', z.unknown(), {});
  visit(hrefOfSettings('get-started'), 'Ada');
}
