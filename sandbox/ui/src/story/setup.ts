import type { ReactElement } from 'react';
import { z } from 'zod';
import { call, resetWorld, useAction } from '../api';
import { Failure } from '../parts';
import { hrefOfSettings } from '../places';
import { type Chapter, hasDecided, messagesTo, type SandboxView } from './progress';

/** From a fresh installation to the first decision in Slack. */
export function setupChapter(sandbox: SandboxView): Chapter {
  const { isReinstalled, workspaces, items } = sandbox;
  const tests = items.map(({ key }) => ({ definition: 'Baton test', subject: key }));
  return {
    id: 'setup',
    title: 'Set up Baton',
    involves: ({ user }) => user.name.startsWith('Ada '),
    steps: [
      {
        title: 'Install Baton',
        hint: 'You’re Ada, the admin. This starts over with nothing set up, so what you did in other stories is lost.',
        action: <Install />,
        done: isReinstalled,
      },
      {
        title: 'Connect Slack',
        hint: 'Below, press “Create Slack app” and copy its three values. Then connect a workspace, and press “Allow”.',
        done: isReinstalled && workspaces.some(({ authorized }) => authorized),
      },
      {
        title: 'Create an approval, and send a test',
        hint: 'Keep direct messages, use “Simple approval” with Ben as its approver, and press “Send test request”.',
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

function Install(): ReactElement {
  const install = useAction<void, void>(async () => {
    await resetWorld();
    await call('/sandbox/reinstall', z.unknown(), {});
    location.hash = hrefOfSettings('get-started');
  });
  return (
    <>
      <button type="button" disabled={install.isPending} onClick={() => install.mutate()}>
        {install.isPending ? 'Installing…' : 'Start with a fresh installation'}
      </button>
      <Failure errors={[install.error]} />
    </>
  );
}
