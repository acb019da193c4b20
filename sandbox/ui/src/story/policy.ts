import { TRAVEL_POLICY } from '../../../past/company';
import { travel } from '../api';
import { hrefOfPage } from '../places';
import { openDecisions } from '../slack/elements';
import { approving, editingPage, inJira, inSlack, tab, typing } from './paths';
import {
  type Chapter,
  isApproved,
  isOutdated,
  isStarted,
  messagesTo,
  only,
  openingOf,
  outcome,
  pastStep,
  type SandboxView,
  SKIP_LIST_WAIT,
  type Step,
} from './progress';

/** Baton waits for 30 minutes without an edit, then for its next sweep, and then a minute for more requests. */
const WAIT_FOR_RENEWAL: Step['action'] = { label: 'Skip ahead', act: () => travel(37 * 60_000) };

/** An approved page changes, and goes back to its approver by itself. The first approval is in the company's past. */
export function policyChapter(sandbox: SandboxView): Chapter | undefined {
  const page = sandbox.pages.find(({ id }) => id === TRAVEL_POLICY.pageId);
  if (page === undefined) return undefined;
  const href = hrefOfPage(page.id);
  const approval = { definition: TRAVEL_POLICY.definition, subject: page.title };
  const aboutPage = (who: string) => messagesTo(sandbox, who, { definition: '', subject: page.id });
  const hasHeard = (who: string, heading: RegExp): boolean => aboutPage(who).some(({ text }) => heading.test(text));
  const messages = aboutPage('Cleo');
  const wasAsked = messages.length > 0;
  const isAsked = messages.some(({ blocks }) =>
    openDecisions(blocks).some(({ action_id }) => action_id.startsWith('approve')),
  );
  const isApprovedAgain = wasAsked && isApproved(sandbox, approval);
  const isReading = sandbox.screens.filter(only('Cleo')).some(({ views }) => views.length > 0);
  const isAnswered = hasHeard('Cleo', /^Question answered/);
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
      title: 'Cleo sees what changed since she approved, and wonders why.',
      hint: 'In her message, select “⋯”, and then “Ask a question…”.',
      path: [
        typing(inSlack('Cleo', /^Your question/), 'Type her question'),
        inSlack('Cleo', 'Send question'),
        inSlack('Cleo', 'More actions', page.title),
        inSlack('Cleo', 'Ask a question…', page.title),
      ],
      done: hasHeard('Ada', /^Question/) || isAnswered || isApprovedAgain,
    },
    {
      title: 'The question goes to Ada, and the approval goes on.',
      hint: 'Select “Answer…” in Ada’s Slack.',
      path: [
        typing(inSlack('Ada', /^Your answer/), 'Type her answer'),
        inSlack('Ada', 'Send answer'),
        inSlack('Ada', /^Answer/, page.title),
      ],
      done: isAnswered || isApprovedAgain,
    },
    {
      title: 'Cleo has her answer.',
      hint: 'Select “Read changes” in her request.',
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
    ...endingOf(sandbox, hasHeard('Ben', /^Approved/)),
  ];

  return {
    id: 'policy',
    title: 'A policy page',
    href,
    involves: only('Cleo', ...['Ada', 'Ben'].filter((who) => aboutPage(who).length > 0)),
    steps: isStarted(sandbox, approval)
      ? steps
      : [pastStep(sandbox, href, 'This chapter needs a policy that Cleo has approved.'), ...steps],
  };
}

function endingOf(sandbox: SandboxView, hasNews: boolean): readonly Step[] {
  const title = 'Cleo approved exactly what she read.';
  // If the site's past has no openings, its definition tells no one.
  if (openingOf(sandbox, 'vote') === undefined) return [outcome(title, 'She never had to leave Slack.')];
  return [
    {
      title,
      hint: 'The definition also tells Ben, who books the hotels. News waits a minute, in case more follows.',
      action: SKIP_LIST_WAIT,
      done: hasNews,
    },
    outcome('Ben has the news in his Slack.', 'It says who approved which version.'),
  ];
}
