import { AUTHOR, REMOTE_WORK } from '../../../world/author';
import { hrefOfPage, hrefOfWikiApp } from '../places';
import { choosing, editingPage, inJira, tab } from './paths';
import { approveStep, type Chapter, DIRECT_REQUEST, messagesTo, only, outcome, type SandboxView } from './progress';

const APPROVERS = ['Ben', 'Cleo'];
const [VIEWER = ''] = AUTHOR.name.split(' ');

/** An author without Jira asks two colleagues to approve her page. It needs no definition. */
export function askAnyoneChapter(sandbox: SandboxView): Chapter | undefined {
  const page = sandbox.pages.find(({ id }) => id === REMOTE_WORK.id);
  if (page === undefined) return undefined;
  const approval = { definition: DIRECT_REQUEST, subject: page.title };
  const href = hrefOfPage(page.id);
  const spacePage = hrefOfWikiApp({ type: 'spacePage', spaceKey: 'POL' });
  const toSpace = [tab('Confluence'), { ...inJira('Approvals'), kind: `a[href="${spacePage}"]` }];
  const toPage = [tab('Confluence'), { ...inJira(page.title), kind: '.page nav a' }];
  const isInSpace = sandbox.href.startsWith(spacePage);
  const decisions = [
    approveStep(sandbox, approval, 'Ben', 'Baton asks both in Slack.'),
    approveStep(sandbox, approval, 'Cleo', 'The macro on the page follows each decision.'),
  ];
  const needsSlack = sandbox.isReinstalled ? ' Slack must be connected first.' : '';
  const isEdited = page.version > 1;

  return {
    id: 'ask-anyone',
    title: 'Ask anyone',
    href,
    viewer: VIEWER,
    involves: only(...APPROVERS),
    steps: [
      {
        title: `${VIEWER} wrote a policy, and has no Jira.`,
        hint: `Select “Request approval” on her page, and choose Ben and Cleo.${needsSlack}`,
        path: [...toPage, ...APPROVERS.map((name) => choosing(inJira('Approvers'), name)), inJira('Request approval')],
        done: APPROVERS.every((name) => messagesTo(sandbox, name, approval).length > 0),
      },
      ...decisions,
      {
        title: 'The space keeps track of its pages.',
        hint: 'Open “Approvals” under Policies.',
        path: toSpace,
        done: isEdited || (isInSpace && decisions.every(({ done }) => done)),
        staysDone: true,
      },
      {
        title: 'The list links to the approved version.',
        hint: `Go back to “${page.title}”, select “Edit”, change the text, and publish it.`,
        path: [...toPage, ...editingPage()],
        done: isEdited,
      },
      {
        title: 'The new version isn’t approved, and the macro says so.',
        hint: 'Open “Approvals” under Policies again.',
        path: toSpace,
        done: isEdited && isInSpace,
        staysDone: true,
      },
      outcome('No edit goes unnoticed.', 'The list says who made it, and still links to the approved version.'),
    ],
  };
}
