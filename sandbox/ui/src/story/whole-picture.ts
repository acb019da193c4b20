import { FINANCE, STUCK_REQUEST } from '../../../past/company';
import { accountId } from '../../../world/world';
import { hrefOf, MY_APPROVALS } from '../places';
import { choosing, inJira, sidebarPage, tab } from './paths';
import {
  type Chapter,
  messagesTo,
  only,
  outcome,
  pastStep,
  type SandboxView,
  SKIP_LIST_WAIT,
  type Step,
} from './progress';

const ALL_APPROVALS = hrefOf(`${MY_APPROVALS}/all`);
const TO_ALL = sidebarPage('Baton', 'All approvals');
const TO_LENA = [...sidebarPage('Baton’s settings', 'People'), inJira(/^Lena Vogt/)];

/** The three questions of the person who is accountable. They need the company's past. */
export function wholePictureChapter(sandbox: SandboxView): Chapter {
  const hasPast = sandbox.past !== undefined;
  const shows = (...parts: readonly string[]): boolean => parts.every((part) => sandbox.route.includes(part));
  const stuck = sandbox.items.find(({ summary }) => summary === STUCK_REQUEST);
  const isTomAsked =
    stuck !== undefined && messagesTo(sandbox, 'Tom', { definition: '', subject: stuck.key }).length > 0;
  const isReplaced = isTomAsked || JSON.stringify(stuck?.properties ?? {}).includes(accountId('tom'));

  const getPast = pastStep(sandbox, ALL_APPROVALS, 'Give the company a past.');
  const questions: readonly Step[] = [
    {
      title: 'What is overdue in Finance?',
      hint: 'In All approvals, select “Overdue” and the space Finance.',
      path: [
        ...TO_ALL,
        { ...inJira(/Overdue$/), kind: '[type="radio"]' },
        { ...inJira(/^Space(:|$)/), kind: '[aria-haspopup]', choice: 'Finance' },
      ],
      done: isReplaced || shows('state=overdue', encodeURIComponent(`jira:${FINANCE.key}`)),
      staysDone: true,
    },
    {
      title: 'Which step is slowest?',
      hint: '“Waiting for” says who has these requests. Open “Where time goes” to compare the steps.',
      path: [...TO_ALL, tab('Where time goes')],
      done: isReplaced || shows('all/time'),
      staysDone: true,
    },
    {
      title: 'Lena has left. What depends on her?',
      hint: 'In Baton’s settings, open her page under “People”.',
      path: TO_LENA,
      done: isReplaced || shows(`people/${encodeURIComponent(accountId('lena'))}`),
      staysDone: true,
    },
    {
      title: 'Approvals, definitions, and pools still name Lena.',
      hint: 'Select “Replace everywhere with…”, choose Tom, and confirm.',
      path: [
        ...TO_LENA,
        inJira('Replace everywhere with…'),
        choosing(inJira('Replace with'), 'Tom Okafor'),
        inJira(/^Replace in/),
      ],
      done: isReplaced,
    },
    {
      title: 'Tom takes over.',
      hint: 'Baton collects his new requests for a minute.',
      action: SKIP_LIST_WAIT,
      done: isTomAsked,
    },
    outcome('Nothing waits for Lena anymore.', 'Tom has her requests in his Slack, below.'),
  ];

  return {
    id: 'whole-picture',
    title: 'See the whole picture',
    href: hasPast ? ALL_APPROVALS : undefined,
    involves: only('Tom'),
    steps: hasPast ? questions : [getPast, ...questions],
  };
}
