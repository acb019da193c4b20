import { addFaults, clearFaults, SLACK_IS_DOWN, travel } from '../api';
import { hrefOf, hrefOfSettings } from '../places';
import { sidebarPage } from './paths';
import { type Chapter, only, openingOf, outcome, requestStep, type SandboxView } from './progress';

const WITHOUT_PAST = { definition: 'Purchase', subject: 'SHOP-2' };

/** Shows that no request is lost during a Slack outage. */
export function outageChapter(sandbox: SandboxView): Chapter {
  const opening = openingOf(sandbox, 'outage');
  const approval = opening ?? WITHOUT_PAST;
  // Ben takes the day off in the chapter before, so this one follows Cleo if she is asked too.
  const who = opening === undefined ? 'Ben' : 'Cleo';
  const isDown = sandbox.faults.some(({ at }) => at === SLACK_IS_DOWN.at);
  const isEmailed = sandbox.mails.some(
    ({ to, subject }) => to.name?.startsWith(`${who} `) && subject.includes(approval.subject),
  );
  return {
    id: 'outage',
    title: 'Email fallback',
    href: hrefOf(approval.subject),
    controls: ['mailbox'],
    involves: only(who),
    steps: [
      {
        title: 'What if Slack fails?',
        hint: 'Make every call from Baton to Slack fail.',
        action: { label: 'Take Slack down', act: () => addFaults([SLACK_IS_DOWN]) },
        done: isDown || isEmailed,
      },
      requestStep(sandbox, approval, `Ada asks ${who} anyway.`),
      {
        title: `${who}’s Slack stays silent.`,
        hint: 'Baton keeps trying for a while.',
        action: { label: 'Wait 15 minutes', act: () => travel(15 * 60_000) },
        done: isEmailed,
      },
      {
        title: `${who} got an email instead.`,
        hint: 'It’s in the mailbox below. In Baton’s settings, open “Health”.',
        path: sidebarPage('Baton’s settings', 'Health'),
        done: isEmailed && sandbox.route.startsWith('health'),
        staysDone: true,
      },
      {
        title: 'Admins see what is down, and since when.',
        hint: `Open “History” to find out what ${who} got.`,
        path: sidebarPage('Baton’s settings', 'History and audit'),
        done: isEmailed && sandbox.route.startsWith('history'),
        staysDone: true,
      },
      {
        title: `${who}’s row says “Emailed instead”.`,
        hint: 'Now end the outage.',
        action: { label: 'Bring Slack back', act: () => endOutage(sandbox) },
        done: isEmailed && !isDown,
      },
      outcome('No request was lost.', `New ones go to Slack again, and ${who} isn’t asked twice.`),
    ],
  };
}

/** Opening the settings two minutes after the last failure makes Baton test Slack, which ends its warning. */
async function endOutage({ visit }: SandboxView): Promise<void> {
  await clearFaults();
  await travel(2 * 60_000);
  visit(hrefOfSettings('history'), 'Ada');
}
