import { hrefOfPage } from '../places';
import { openDecisions } from '../slack/elements';
import type { ShownMessage } from '../slack/schema';
import { approving, choosing, editingPage, inJira, inSlack, tab } from './paths';
import { type Chapter, messagesTo, only, outcome, type SandboxView } from './progress';

const PAGE_ID = '50003';

function saysApproved({ blocks }: Pick<ShownMessage, 'blocks'>): boolean {
  const texts = JSON.stringify(blocks).match(/(?<="text":")[^"]*/g) ?? [];
  return texts.join('').includes('You approved');
}

/** An approved page changes, and its approver decides again without leaving Slack. */
export function policyChapter(sandbox: SandboxView): Chapter | undefined {
  const page = sandbox.pages.find(({ id }) => id === PAGE_ID);
  if (page === undefined) return undefined;
  const involves = only('Cleo');
  const messages = messagesTo(sandbox, 'Cleo', { definition: '', subject: page.id });
  const [first, second] = messages.filter(saysApproved);
  const isEdited = first !== undefined && page.history.some(({ at }) => at > first.postedAt);
  // If Cleo decides otherwise, the chapter goes back to asking her.
  const isAsked = messages.some(({ blocks }) =>
    openDecisions(blocks).some(({ action_id }) => action_id.startsWith('approve')),
  );
  const dialogs = sandbox.screens.filter(involves).flatMap(({ views }) => views);

  const toPage = [tab('Confluence'), { ...inJira(page.title), kind: '.page nav a' }];
  const requesting = [
    ...toPage,
    { ...inJira(/./), kind: '.byline > button' },
    inJira('Submit again'),
    inJira('Request again'),
    tab('Ask people'),
    choosing(inJira('Approvers'), 'Cleo'),
    inJira('Request approval'),
  ];
  const approve = approving('Cleo', page.title);

  return {
    id: 'policy',
    title: 'A policy page',
    href: hrefOfPage(page.id),
    involves,
    steps: [
      {
        title: 'The travel policy needs a review.',
        hint: 'Open the approvals under its title, and request approval from Cleo.',
        path: requesting,
        done: isAsked || first !== undefined,
      },
      {
        title: 'Cleo can read the whole page in Slack.',
        hint: 'Select “Approve” in her message.',
        path: [approve],
        done: first !== undefined,
      },
      {
        title: 'Ada wants better hotels.',
        hint: 'Select “Edit”, raise the limit, and publish the page.',
        path: [
          ...toPage,
          ...editingPage({ ...inJira(/^150\seuros$/), kind: '[contenteditable]', tip: 'Change 150 to 450' }),
        ],
        done: isEdited,
      },
      {
        title: 'The new version isn’t approved.',
        hint: 'Open the approvals under the title, and select “Request again”.',
        path: requesting,
        done: isAsked || second !== undefined,
      },
      {
        title: 'Cleo sees what changed since she approved.',
        hint: 'Select “Read changes” in her new message.',
        path: [inSlack('Cleo', 'Close'), inSlack('Cleo', /^Read /, page.title)],
        done: !dialogs.every(saysApproved) || second !== undefined,
      },
      {
        title: 'She reads each change in context.',
        hint: 'Select “Approve” below the changes.',
        path: [approve],
        done: second !== undefined,
      },
      {
        title: 'Her decision is saved.',
        hint: 'Close the dialog.',
        path: [inSlack('Cleo', 'Close')],
        done: second !== undefined && dialogs.length === 0,
        staysDone: true,
      },
      outcome('Cleo approved exactly what she read.', 'She never had to leave Slack.'),
    ],
  };
}
