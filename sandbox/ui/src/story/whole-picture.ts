import { FINANCE, STUCK_REQUEST } from '../../../past/company';
import { accountId } from '../../../world/world';
import { resetWorld, travel } from '../api';
import { hrefOf, hrefOfSettings, MY_APPROVALS } from '../places';
import { type Chapter, messagesTo, only, type SandboxView, type Step, visiting } from './progress';

const ALL_APPROVALS = hrefOf(`${MY_APPROVALS}/all`);
const OVERDUE = `${ALL_APPROVALS}/list/${new URLSearchParams({ state: 'overdue', space: `jira:${FINANCE.key}` })}`;
const LENA = hrefOfSettings(`people/${encodeURIComponent(accountId('lena'))}`);
/** A list is sent once no request has joined it for a minute. */
const LIST_MS = 70_000;

/** The three questions of the person who is accountable. They need the company's past. */
export function wholePictureChapter(sandbox: SandboxView): Chapter {
  const hasPast = sandbox.past !== undefined;
  const open = (label: string, href: string) => visiting(sandbox, { label, href, as: 'Ada' });
  const stuck = sandbox.items.find(({ summary }) => summary === STUCK_REQUEST);
  const isTomAsked =
    stuck !== undefined && messagesTo(sandbox, 'Tom', { definition: '', subject: stuck.key }).length > 0;

  async function playPast(): Promise<void> {
    await resetWorld({ past: true });
    sandbox.visit(ALL_APPROVALS, 'Ada');
  }

  const getPast: Step = {
    title: 'Give the company a past',
    hint: 'This starts over with four weeks of work, so what you did in other stories is lost.',
    action: { label: 'Start over with a past', act: playPast },
    done: false,
  };
  const questions: readonly Step[] = [
    {
      title: 'What is overdue in Finance?',
      hint: 'In All approvals, select “Overdue” and the space Finance. “Waiting for” says with whom.',
      ...open('Show the answer', OVERDUE),
    },
    {
      title: 'Which step is slowest?',
      hint: '“Where time goes” compares the steps of all definitions.',
      ...open('Open Where time goes', `${ALL_APPROVALS}/time`),
    },
    {
      title: 'What depends on Lena?',
      hint: 'She has left. Her page under People lists her approvals, definitions, and pools.',
      ...open('Open Lena’s page', LENA),
    },
    {
      title: 'Give everything to Tom',
      hint: 'Press “Replace everywhere with…”, choose Tom, and confirm. A minute later, he gets her requests as one list.',
      action: { label: 'Skip ahead', act: () => travel(LIST_MS) },
      done: isTomAsked,
    },
  ];

  return {
    id: 'whole-picture',
    role: 'Process owner',
    title: 'The whole picture',
    href: hasPast ? ALL_APPROVALS : undefined,
    involves: only('Tom'),
    // Once Tom has taken over, the story is over, however the visitor got there.
    steps: hasPast
      ? questions.map((step) => ({ ...step, done: step.done || isTomAsked }))
      : [getPast, ...questions.map((step) => ({ ...step, done: false }))],
  };
}
