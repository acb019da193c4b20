import { addFaults, clearFaults, SLACK_IS_DOWN } from '../api';
import { hrefOfSettings } from '../places';
import { type Chapter, isStarted, only, type SandboxView, visiting } from './progress';

const APPROVAL = { definition: 'Purchase', subject: 'SHOP-2' };

/** Shows that no request is lost during a Slack outage. */
export function outageChapter(sandbox: SandboxView): Chapter {
  const isDown = sandbox.faults.some(({ at }) => at === SLACK_IS_DOWN.at);
  const health = visiting(sandbox, {
    label: 'Open Health 15 minutes later',
    href: hrefOfSettings('health'),
    as: 'Ada',
    afterMs: 15 * 60_000,
  });
  return {
    id: 'outage',
    role: 'Outage',
    title: 'Slack is down',
    involves: only('Ben'),
    steps: [
      {
        title: 'Break Slack',
        hint: 'Every call that Baton makes to Slack fails from then on.',
        action: { label: 'Take Slack down', act: () => addFaults([SLACK_IS_DOWN]) },
        done: isDown || health.done,
      },
      {
        title: 'Ask Ben anyway',
        hint: 'In Jira, open SHOP-2, press “Request approval”, then “Use a definition”, and choose “Purchase”. Ben’s Slack stays silent.',
        done: isStarted(sandbox, APPROVAL),
      },
      { title: 'See the outage', hint: 'Health tells admins what is down, and since when.', ...health },
      {
        title: 'Find out what Ben got',
        hint: 'His row says “Emailed instead”, and why. The email is in the mailbox at the bottom.',
        ...visiting(sandbox, { label: 'Open the history', href: hrefOfSettings('history'), as: 'Ada' }),
      },
      {
        title: 'Repair Slack',
        hint: 'New requests go to Slack again. Ben isn’t asked twice.',
        action: { label: 'Bring Slack back', act: clearFaults },
        done: health.done && !isDown,
      },
    ],
  };
}
