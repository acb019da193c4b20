import { z } from 'zod';
import { call, resetWorld } from '../api';
import { hrefOfSettings } from '../places';
import { type Chapter, hasDecided, messagesTo, type SandboxView } from './progress';

/** From a fresh installation to the first decision in Slack. */
export function setupChapter(sandbox: SandboxView): Chapter {
  const { isReinstalled, workspaces, items } = sandbox;
  const tests = items.map(({ key }) => ({ definition: 'Baton test', subject: key }));
  return {
    id: 'setup',
    role: 'Admin',
    title: 'Set up Baton',
    href: isReinstalled ? hrefOfSettings('get-started') : undefined,
    involves: ({ user }) => user.name.startsWith('Ada '),
    steps: [
      {
        title: 'Install Baton',
        hint: 'You’re Ada, the admin. This starts over with nothing set up, so what you did in other stories is lost.',
        action: { label: 'Start with a fresh installation', act: () => install(sandbox) },
        done: isReinstalled,
      },
      {
        title: 'Connect Slack',
        hint: 'Below, press “Get a token in Slack”, paste the token, and press “Create app”. Then connect a workspace, and press “Allow”.',
        done: isReinstalled && workspaces.some(({ authorized }) => authorized),
      },
      {
        title: 'Send a test',
        hint: 'Press “Send test request”.',
        done: tests.some((test) => messagesTo(sandbox, 'Ada', test).length > 0),
      },
      {
        title: 'Approve in Slack',
        hint: 'Press “Open Slack”, then “Approve” in Ada’s message. The last step checks itself.',
        done: tests.some((test) => hasDecided(sandbox, 'Ada', test)),
      },
    ],
  };
}

async function install({ visit }: SandboxView): Promise<void> {
  await resetWorld();
  await call('/sandbox/reinstall', z.unknown(), {});
  visit(hrefOfSettings('get-started'), 'Ada');
}
