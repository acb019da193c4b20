import { showMailbox } from '../backstage/backstage';
import { hrefOf, hrefOfPage } from '../places';
import { amountChapter } from './amount';
import { askAnyoneChapter } from './ask-anyone';
import { bugChapter } from './bug';
import { outageChapter } from './outage';
import {
  type ApprovalRef,
  type Chapter,
  hasDecided,
  isApproved,
  isReported,
  isStarted,
  messagesTo,
  only,
  type SandboxView,
  type Step,
} from './progress';
import { serviceDeskChapters } from './service-desk';
import { faultsChapter, timeoutChapter } from './setbacks';
import { setupChapter } from './setup';
import { wholePictureChapter } from './whole-picture';

const POLICY = { definition: 'Policy page', subject: 'Return policy' };

/** Stories to try, the main ones first, with the progress of each. */
export function chaptersOf(sandbox: SandboxView): readonly Chapter[] {
  const askAnyone = askAnyoneChapter(sandbox) ?? [];
  // The other stories need the definitions and pools that a fresh installation lacks.
  if (sandbox.isReinstalled) return [setupChapter(sandbox), askAnyone].flat();
  const approver: Chapter = {
    id: 'release',
    role: 'Approver',
    title: 'A release',
    steps: release(sandbox),
    involves: only('Ben', 'Cleo'),
  };
  const page = sandbox.pages.find(({ title }) => title === POLICY.subject);
  const involves = only('Ada', 'Ben', 'Cleo');
  const more: readonly Chapter[] = [
    amountChapter(sandbox),
    { id: 'policy', title: 'A policy page', href: page && hrefOfPage(page.id), steps: policy(sandbox), involves },
    { id: 'vote', title: 'A vote', steps: vote(sandbox), involves },
    {
      id: 'supplier',
      title: 'A supplier',
      href: hrefOf('SHOP-2'),
      steps: supplier(sandbox),
      involves: only('Ada', 'Cleo'),
    },
    { id: 'away', title: 'Someone is away', href: hrefOf('SHOP-2'), steps: away(sandbox), involves },
  ];
  const bug = bugChapter(sandbox);
  const setbacks = bug === undefined ? [] : [timeoutChapter(sandbox), faultsChapter(sandbox)];
  const desk = serviceDeskChapters(sandbox);
  // Only the whole company has a past.
  const owner = desk.length === 0 ? [] : wholePictureChapter(sandbox);
  const main = [approver, owner, askAnyone, bug ?? []];
  return [...main, desk, outageChapter(sandbox), setupChapter(sandbox), more, setbacks].flat();
}

function release(sandbox: SandboxView): Step[] {
  const approval = { definition: 'Release approval', subject: 'SHOP-1' };
  return [
    started(sandbox, approval),
    ...['Ben', 'Cleo'].map((name) => decided(sandbox, approval, name, 'Approve')),
    {
      title: 'Read the outcome in Jira',
      hint: 'SHOP-1 gets a comment, and both messages say how it ended.',
      done: isReported(sandbox, approval),
    },
  ];
}

function policy(sandbox: SandboxView): Step[] {
  const approval = POLICY;
  const page = sandbox.pages.find(({ title }) => title === approval.subject);
  const requests = messagesTo(sandbox, 'Ben', approval);
  const isAskedAgain = requests.length > 1;
  return [
    {
      title: 'Start the approval of a page',
      hint: 'In Confluence, open “Return policy”, press “Approvals” under its title, and start “Policy page”.',
      done: isStarted(sandbox, approval),
    },
    {
      title: 'Request changes as Ben',
      hint: 'In Ben’s message, select “Request changes…” and say what is missing.',
      done:
        isAskedAgain || messagesTo(sandbox, 'Ada', approval).some(({ text }) => text.startsWith('Changes requested')),
    },
    {
      title: 'Edit the page',
      hint: 'As Ada in Confluence, press “Edit”, change the text and publish it.',
      done: (page?.version ?? 1) > 1,
    },
    {
      title: 'Submit it again',
      hint: 'Open “Changes requested” under the title, press “Submit again”, and confirm. Ben gets a new message.',
      done: isAskedAgain,
    },
    {
      title: 'Approve as Ben, then as Cleo',
      hint: 'Cleo is asked once Ben has approved.',
      done: isAskedAgain && hasDecided(sandbox, 'Ben', approval) && hasDecided(sandbox, 'Cleo', approval),
    },
    {
      title: 'Find the label on the page',
      hint: 'Cleo can undo for five minutes. Press “+1\u00a0h” at the top, and the page gets its label.',
      done: page?.labels.includes('approved') === true,
    },
  ];
}

function vote(sandbox: SandboxView): Step[] {
  const approval = { definition: 'Release date', subject: 'SHOP-1' };
  return [
    started(sandbox, approval),
    ...['Ada', 'Ben', 'Cleo'].map((name) => decided(sandbox, approval, name, 'Vote')),
    {
      title: 'See which day won',
      hint: 'The panel counts the votes, and SHOP-1 gets a comment.',
      done: isReported(sandbox, approval),
    },
  ];
}

function supplier(sandbox: SandboxView): Step[] {
  const approval = { definition: 'Supplier contract', subject: 'SHOP-2' };
  return [
    started(sandbox, approval),
    decided(sandbox, approval, 'Cleo', 'Approve'),
    {
      title: 'Sign as the supplier',
      hint: 'Open the email to signatory@supplier.example, follow its link, and approve.',
      action: { label: 'Show the mailbox', act: async () => showMailbox() },
      done: isApproved(sandbox, approval),
    },
    {
      title: 'Read the outcome in Jira',
      hint: 'The comment on SHOP-2 names the supplier by their email address.',
      done: isReported(sandbox, approval),
    },
  ];
}

function away(sandbox: SandboxView): Step[] {
  const approval = { definition: 'Release approval', subject: 'SHOP-2' };
  const delegated = messagesTo(sandbox, 'Ada', approval);
  return [
    started(sandbox, approval),
    {
      title: 'Hand over as Ben',
      hint: 'Choose Ben at “You are”. Under “Baton”, select “Set as away” and let Ada decide for you until the end of today.',
      done: delegated.length > 0,
    },
    {
      title: 'Approve as Ada, in Ben’s place',
      hint: 'Ada got a message too, which says that she is Ben’s delegate.',
      done: hasDecided(sandbox, 'Ada', approval),
    },
    decided(sandbox, approval, 'Cleo', 'Approve'),
    {
      title: 'Read who decided for whom',
      hint: 'The panel and the comment on SHOP-2 name both.',
      done: isReported(sandbox, approval),
    },
  ];
}

const started = (sandbox: SandboxView, approval: ApprovalRef): Step => ({
  title: `Start the approval on ${approval.subject}`,
  hint: `In Jira, open ${approval.subject}, press “Request approval”, then “Use a definition”, and choose “${approval.definition}”.`,
  done: isStarted(sandbox, approval),
});

const decided = (sandbox: SandboxView, approval: ApprovalRef, name: string, button: string): Step => ({
  title: `${button} as ${name} in Slack`,
  hint: `Press “${button}” in the message that ${name} got.`,
  done: hasDecided(sandbox, name, approval),
});
