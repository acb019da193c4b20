import { CHECKOUT_TEAM, URGENT } from '../../../world/checkout';
import { isRequest } from '../jira/work-item-controls';
import { hrefOf } from '../places';
import { choosing, inJira, inSlack, sidebarPage, tab, typing } from './paths';
import { backTo, type Chapter, outcome, type SandboxView, type Step } from './progress';
import { firstOf, routingOf } from './routed-work';
import { SETBACK_BUGS } from './setbacks';

const isInTeam = (name: string | undefined): boolean => CHECKOUT_TEAM.some((each) => each.name === name);

/** Follows the latest urgent bug. The story involves only people on call, so it works at any time of day. */
export function bugChapter(sandbox: SandboxView): Chapter | undefined {
  const { items, people } = sandbox;
  if (!people.some(({ name }) => isInTeam(name))) return undefined;
  const bug = items
    .filter((item) => !(isRequest(item) || Object.values(SETBACK_BUGS).includes(item.summary)))
    .findLast(({ type, priority }) => type === 'Bug' && URGENT.includes(priority));
  const { state, asked, assignee, textsTo } = routingOf(sandbox, bug);

  return {
    id: 'bug',
    title: 'Route a bug',
    href: bug && hrefOf(bug.key),
    controls: ['report', 'assignee'],
    involves: ({ user }) => ['Sam', 'Priya'].includes(firstOf(user.name)) || textsTo(user.name).length > 0,
    steps: [
      ...stepsOf(sandbox, {
        key: bug?.key,
        asked,
        assignee,
        isPassedOn: state === 'reassigned',
        hasFormerHolder: bug !== undefined && hasSomeoneElseReassigned(sandbox, bug.key, assignee),
        isHandedOver: CHECKOUT_TEAM.some(({ name }) => textsTo(name).some((text) => text.startsWith('Reassigned'))),
      }),
      {
        title: 'Baton follows Jira, and updates its messages.',
        hint: 'Under “Baton”, open “Team load”.',
        path: sidebarPage('Baton', 'Team load'),
        done: bug !== undefined && sandbox.route.startsWith('load'),
        staysDone: true,
      },
      outcome('Ada leads the pool.', 'She sees who has how much, and how fast work is accepted.'),
    ],
  };
}

/** Jira shows the next assignee a moment before Slack does. In between, only Slack's answer to "Reassign…" shows the handover. */
const hasSomeoneElseReassigned = ({ screens }: SandboxView, key: string, assignee: string | undefined): boolean =>
  screens
    .filter(({ user }) => user.name !== assignee)
    .flatMap(({ conversations }) => conversations.flatMap(({ messages }) => messages))
    .some(({ text }) => text.includes(`find someone else for ${key}.`));

type Progress = {
  key?: string;
  asked?: string;
  assignee?: string;
  isPassedOn: boolean;
  hasFormerHolder: boolean;
  isHandedOver: boolean;
};

function stepsOf(sandbox: SandboxView, progress: Progress): Step[] {
  const { key, asked, assignee, isPassedOn, hasFormerHolder, isHandedOver } = progress;
  const [offered, holder] = [asked, assignee].map((name) => name && firstOf(name));
  const accept = offered ? [inSlack(offered, /^Accept/, key)] : [];
  return [
    {
      title: 'The checkout is broken.',
      hint: 'Select “Report a work item”, and create a bug with the priority Highest.',
      path: [
        tab('Work item'),
        inJira('Report a work item'),
        typing(inJira('Summary'), 'Type what is broken'),
        choosing(inJira(/^Priority/), 'Highest'),
        inJira(/^Create in/),
      ],
      done: key !== undefined,
    },
    {
      title: 'Baton asks the person on call.',
      hint: offered
        ? `Read “Why ${asked}?” on the bug, then select “Accept” in ${offered}’s Slack.`
        : 'That takes a few seconds, day or night. If their time has run out, report another bug.',
      path: accept,
      done: holder !== undefined || isHandedOver,
    },
    {
      title: `${holder ?? 'The assignee'} has no time after all.`,
      hint: `Select “Reassign…” in ${holder ? `${holder}’s` : 'the same'} message, and give a reason.`,
      path: holder ? [typing(inSlack(holder, 'Reason'), 'Type a reason'), inSlack(holder, /^Reassign/, key)] : [],
      done: isPassedOn || hasFormerHolder || isHandedOver,
    },
    {
      title: 'Baton asks the next person.',
      hint: isPassedOn
        ? `Select “Accept” in ${offered}’s Slack. Until then, ${holder} stays the assignee.`
        : 'Jira follows, and the first message says who has the bug now.',
      path: accept,
      done: isHandedOver,
    },
    {
      title: 'You can still assign work by hand.',
      hint: 'In Jira, assign the bug to Ben.',
      action: backTo(sandbox, key),
      path: [tab('Work item'), choosing(inJira(/^Assignee/), 'Ben Castle')],
      done: isHandedOver && !isInTeam(assignee),
    },
  ];
}
