import { travel } from '../api';
import { hrefOf, hrefOfPage } from '../places';
import { amountChapter } from './amount';
import { askAnyoneChapter } from './ask-anyone';
import { bugChapter } from './bug';
import { handbookChapter } from './handbook';
import { outageChapter } from './outage';
import { choosing, editingPage, inJira, inSlack, requesting, tab, typing, viewingAs } from './paths';
import {
  approveStep,
  type Chapter,
  hasDecided,
  isApproved,
  isReported,
  isStarted,
  messagesTo,
  only,
  outcome,
  requestStep,
  type SandboxView,
  type Step,
} from './progress';
import { serviceDeskChapters } from './service-desk';
import { faultsChapter, timeoutChapter } from './setbacks';
import { setupChapter } from './setup';
import { wholePictureChapter } from './whole-picture';

const POLICY = { definition: 'Policy page', subject: 'Return policy' };
const HOUR_MS = 3_600_000;

/** Stories to try, the main ones first, with the progress of each. */
export function chaptersOf(sandbox: SandboxView): readonly Chapter[] {
  const askAnyone = askAnyoneChapter(sandbox) ?? [];
  // The other stories need the definitions and pools that a fresh installation lacks.
  if (sandbox.isReinstalled) return [setupChapter(sandbox), askAnyone].flat();
  const approver: Chapter = {
    id: 'release',
    title: 'Approve a release',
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
      controls: ['mailbox'],
      steps: supplier(sandbox),
      involves: only('Cleo'),
    },
    { id: 'away', title: 'Someone is away', href: hrefOf('SHOP-2'), steps: away(sandbox), involves },
  ];
  const bug = bugChapter(sandbox);
  const setbacks = bug === undefined ? [] : [timeoutChapter(sandbox), faultsChapter(sandbox)];
  const desk = serviceDeskChapters(sandbox);
  // Only the whole company has a past.
  const owner = desk.length === 0 ? [] : wholePictureChapter(sandbox);
  const main = [approver, setupChapter(sandbox), bug ?? [], askAnyone, owner];
  return [...main, desk, outageChapter(sandbox), more, handbookChapter(sandbox) ?? [], setbacks].flat();
}

function release(sandbox: SandboxView): Step[] {
  const approval = { definition: 'Release approval', subject: 'SHOP-1' };
  return [
    requestStep(sandbox, approval, 'Ada needs a release approved.', 'Start here'),
    approveStep(sandbox, approval, 'Ben', 'Baton asks Ben and Cleo in Slack.'),
    approveStep(sandbox, approval, 'Cleo', 'Ben has decided, and Cleo’s message says so.'),
    outcome(
      'Everyone knows the outcome.',
      'It’s in the panel, in a comment, and in both messages.',
      isReported(sandbox, approval),
    ),
  ];
}

function policy(sandbox: SandboxView): Step[] {
  const approval = POLICY;
  const page = sandbox.pages.find(({ title }) => title === approval.subject);
  const requests = messagesTo(sandbox, 'Ben', approval);
  const isAskedAgain = requests.length > 1;
  const toPage = [tab('Confluence'), inJira(approval.subject)];
  const toByline = [...toPage, { ...inJira(/./), kind: '.byline > button' }];
  return [
    {
      title: 'The return policy needs a review.',
      hint: 'Select “Approvals” under its title, and request approval with the definition “Policy page”.',
      path: [...toByline, ...requesting(approval.definition)],
      done: isStarted(sandbox, approval),
    },
    {
      title: 'Ben isn’t happy with it yet.',
      hint: 'Select “Request changes…” in his Slack, and say what is missing.',
      path: [
        { ...typing(inSlack('Ben', /./), 'Type what is missing'), kind: 'textarea' },
        inSlack('Ben', /^Request changes/),
      ],
      done:
        isAskedAgain || messagesTo(sandbox, 'Ada', approval).some(({ text }) => text.startsWith('Changes requested')),
    },
    {
      title: 'Ada hears what is missing.',
      hint: 'Select “Edit”, change the text, and publish it.',
      path: [...toPage, ...editingPage(page?.text)],
      done: isAskedAgain || (page?.version ?? 1) > 1,
    },
    {
      title: 'The new version is ready.',
      hint: 'Open “Changes requested” under the title, and select “Submit again”.',
      path: [...toByline, inJira(/^Submit again/)],
      done: isAskedAgain,
    },
    approveStep(sandbox, approval, 'Ben', 'Ben gets a new message.'),
    approveStep(sandbox, approval, 'Cleo', 'Now it’s Cleo’s turn.'),
    {
      title: 'Cleo can undo for five minutes.',
      hint: 'After that, the approval is final.',
      action: { label: 'Wait an hour', act: () => travel(HOUR_MS) },
      done: page?.labels.includes('approved') === true,
    },
    outcome('The policy is approved.', 'Baton gave the page a label and a comment.'),
  ];
}

function vote(sandbox: SandboxView): Step[] {
  const approval = { definition: 'Release date', subject: 'SHOP-1' };
  return [
    requestStep(sandbox, approval, 'The team has to pick a day.'),
    ...['Ada', 'Ben', 'Cleo'].map((name) => ({
      title: `${name} has a vote.`,
      hint: `Choose a day in ${name}’s Slack.`,
      path: [inSlack(name, /^Thursday/, approval.definition), inSlack(name, /^Vote/, approval.definition)],
      done: hasDecided(sandbox, name, approval),
    })),
    outcome('The votes are in.', 'The panel counts them, and a comment has the result.', isReported(sandbox, approval)),
  ];
}

function supplier(sandbox: SandboxView): Step[] {
  const approval = { definition: 'Supplier contract', subject: 'SHOP-2' };
  return [
    requestStep(sandbox, approval, 'A contract needs the supplier’s signature.'),
    approveStep(sandbox, approval, 'Cleo', 'Cleo checks it for Legal.'),
    {
      title: 'The supplier needs no account.',
      hint: 'In the mailbox below, open the email to signatory@supplier.example, follow its link, and approve.',
      path: [
        { within: '.mails', name: /signatory@/ },
        { within: '.mails', name: /./, kind: 'iframe', tip: 'Follow the link' },
      ],
      done: isApproved(sandbox, approval),
    },
    outcome(
      'Both have signed.',
      'The comment names the supplier by their email address.',
      isReported(sandbox, approval),
    ),
  ];
}

function away(sandbox: SandboxView): Step[] {
  const approval = { definition: 'Release approval', subject: 'SHOP-2' };
  const delegated = messagesTo(sandbox, 'Ada', approval);
  return [
    requestStep(sandbox, approval, 'Ada needs Ben’s and Cleo’s approval.'),
    {
      title: 'Ben takes the day off.',
      hint: 'Choose Ben at “You are”. Under “Baton”, select “Set as away”, and make Ada his delegate for today.',
      path: [
        viewingAs('Ben'),
        tab('Baton'),
        inJira('Set as away'),
        inJira('End of today'),
        choosing(inJira(/^Delegate for/), 'Ada Brook'),
        inJira('Save'),
      ],
      done: delegated.length > 0,
    },
    approveStep(sandbox, approval, 'Ada', 'Baton asks Ada, as Ben’s delegate.'),
    approveStep(sandbox, approval, 'Cleo', 'Only Cleo’s decision is missing.'),
    outcome('Nothing waited for Ben.', 'The work item says who decided for whom.', isReported(sandbox, approval)),
  ];
}
