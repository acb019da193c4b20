import { TRAVEL_POLICY } from '../../../past/company';
import { travel } from '../api';
import { hrefOfPage } from '../places';
import { openDecisions } from '../slack/elements';
import { approving, editingPage, inJira, inSlack, tab } from './paths';
import {
  type Chapter,
  isApproved,
  isOutdated,
  isStarted,
  messagesTo,
  only,
  outcome,
  pastStep,
  type SandboxView,
  type Step,
} from './progress';

/** Baton waits for 30 minutes without an edit, then for its next sweep, and then a minute for more requests. */
const WAIT_FOR_RENEWAL: Step['action'] = { label: 'Skip ahead', act: () => travel(37 * 60_000) };

/** An approved page changes, and goes back to its approver by itself. The first approval is in the company's past. */
export function policyChapter(sandbox: SandboxView): Chapter | undefined {
  const page = sandbox.pages.find(({ id }) => id === TRAVEL_POLICY.pageId);
  if (page === undefined) return undefined;
  const href = hrefOfPage(page.id);
  const involves = only('Cleo');
  const approval = { definition: TRAVEL_POLICY.definition, subject: page.title };
  const messages = messagesTo(sandbox, 'Cleo', { definition: '', subject: page.id });
  const wasAsked = messages.length > 0;
  const isAsked = messages.some(({ blocks }) =>
    openDecisions(blocks).some(({ action_id }) => action_id.startsWith('approve')),
  );
  const isApprovedAgain = wasAsked && isApproved(sandbox, approval);
  const isReading = sandbox.screens.filter(involves).some(({ views }) => views.length > 0);
  const toPage = [tab('Confluence'), { ...inJira(page.title), kind: '.page nav a' }];

  const waitForRenewal: Step = {
    title: 'The new version isn’t approved.',
    hint: 'Nobody has to ask. About 30 minutes after the last edit, Baton sends the page back to Cleo.',
    action: WAIT_FOR_RENEWAL,
    done: isAsked || isApprovedAgain,
  };
  const askAgain: Step = {
    title: 'Cleo hasn’t approved the new version.',
    hint: 'Open the approvals under the title, and ask her again.',
    path: [
      ...toPage,
      { ...inJira(/./), kind: '.byline > button' },
      inJira('Submit again'),
      inJira('Request again'),
      inJira('Request approval'),
    ],
    done: waitForRenewal.done,
  };
  const steps: readonly Step[] = [
    {
      title: 'Cleo approved this policy, but Ada wants better hotels.',
      hint: 'Select “Edit”, raise the limit, and publish the page.',
      path: [
        ...toPage,
        ...editingPage({ ...inJira(/^150\seuros$/), kind: '[contenteditable]', tip: 'Change 150 to 450' }),
      ],
      done: wasAsked || !isApproved(sandbox, approval),
    },
    wasAsked && !isOutdated(sandbox, approval) ? askAgain : waitForRenewal,
    {
      title: 'Cleo sees what changed since she approved.',
      hint: 'Select “Read changes” in her message.',
      path: [inSlack('Cleo', /^Read /, page.title)],
      done: isReading || isApprovedAgain,
    },
    {
      title: 'She reads each change in context.',
      hint: 'Select “Approve” below the changes.',
      path: [approving('Cleo', page.title), inSlack('Cleo', 'Close')],
      done: isApprovedAgain,
    },
    {
      title: 'Her decision is saved.',
      hint: 'Close the dialog.',
      path: [inSlack('Cleo', 'Close')],
      done: isApprovedAgain && !isReading,
      staysDone: true,
    },
    outcome('Cleo approved exactly what she read.', 'She never had to leave Slack.'),
  ];

  return {
    id: 'policy',
    title: 'A policy page',
    href,
    involves,
    steps: isStarted(sandbox, approval)
      ? steps
      : [pastStep(sandbox, href, 'This chapter needs a policy that Cleo has approved.'), ...steps],
  };
}
