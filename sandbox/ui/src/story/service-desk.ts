import { z } from 'zod';
import { REQUEST_TYPE, REQUEST_TYPES, type RequestType } from '../../../jira/service-desk/catalog';
import {
  CUSTOMER,
  HARDWARE_APPROVAL,
  INCIDENT_TEAM,
  MANAGER,
  MANAGER_EMAIL,
  RAISE_OUTAGES,
  SERVICE_SPACE,
  SHIFT_AGENTS,
  SHIFT_CHANGES,
  SOFTWARE_APPROVAL,
} from '../../../world/service-desk';
import { accountId } from '../../../world/world';
import { call, createWorkItem, type ShownWorkItem, travel } from '../api';
import { hrefOf, hrefOfPortal } from '../places';
import { approving, choosing, inJira, inSlack, tab, typing, viewingAs } from './paths';
import {
  type Chapter,
  hasDecided,
  isApproved,
  isRejected,
  messagesTo,
  only,
  outcome,
  type SandboxView,
  type Step,
} from './progress';
import { firstOf, routingOf } from './routed-work';

/** Each story finds its requests again by their summaries. */
const SUMMARIES = {
  chair: 'Order a massage chair',
  laptop: 'Order a laptop for the new designer',
  outage: 'VPN is down',
  printer: 'The printer on the second floor jams',
};

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
/** Long enough for the router to act, and shorter than the automation rule's delay. */
const ROUTER_MS = 10_000;
/** Shorter than the 30 minutes to accept, so that the offer is still open when the shift ends. */
const BEFORE_SHIFT_END_MS = 10 * MINUTE_MS;

const AGENTS = SHIFT_AGENTS.map(({ name }) => name);
const ON_CALL = INCIDENT_TEAM.map(({ name }) => name);

/** Someone is on shift and someone is on call around the clock, so these stories work at any time. */
export const serviceDeskChapters = (sandbox: SandboxView): readonly Chapter[] =>
  sandbox.projects.some(({ key }) => key === SERVICE_SPACE.key)
    ? [approveChapter(sandbox), latePriorityChapter(sandbox), shiftChapter(sandbox)]
    : [];

/** Follows the customer's latest software request that names her manager. */
export function portalChapter(sandbox: SandboxView): Chapter | undefined {
  if (!sandbox.people.some((each) => each.accountId === CUSTOMER.accountId)) return undefined;
  const request = sandbox.items.findLast(
    ({ reporter, fields }) =>
      reporter === CUSTOMER.accountId &&
      fields[REQUEST_TYPE] === REQUEST_TYPES.software.id &&
      isManager(String(fields[MANAGER_EMAIL.id])),
  );
  const approval = { definition: SOFTWARE_APPROVAL, subject: request?.key ?? '' };
  const wasRejected = isRejected(sandbox, approval);
  const isResubmitted = messagesTo(sandbox, 'Vera', approval).length > 1;
  const { asked, assignee } = routingOf(sandbox, request);
  const agent = assignee ?? asked;

  return {
    id: 'portal',
    title: 'A customer asks',
    href: hrefOfPortal(request?.key),
    viewer: 'Uma',
    involves: only('Vera', ...(agent === undefined ? [] : [firstOf(agent)])),
    steps: [
      {
        title: wasRejected ? 'Vera rejected that one, so Uma tries again.' : 'Uma needs a design tool.',
        hint: `Request new software, and name ${MANAGER.email} as her manager.`,
        path: [
          viewingAs('Uma'),
          tab('Portal'),
          inJira(SERVICE_SPACE.name),
          typing(inJira('Summary'), 'Type what Uma needs'),
          typing(inJira('Description'), 'Type why she needs it'),
          typing(inJira(MANAGER_EMAIL.name), `Type ${MANAGER.email}`, isManager),
          choosing(inJira(/^Request type/), REQUEST_TYPES.software.name),
          inJira('Send'),
        ],
        done: request !== undefined && !wasRejected,
      },
      {
        title: 'Her manager has no Jira license.',
        hint: 'In Vera’s Slack, select “Request changes…”, and say what should change.',
        path: [
          typing(inSlack('Vera', /^What should change/), 'Type what should change'),
          inSlack('Vera', /^Request changes/, request?.key),
        ],
        done: isResubmitted || hasDecided(sandbox, 'Vera', approval),
      },
      {
        title: 'Uma reads that in the portal.',
        hint: 'Write a note, and select “Submit again”.',
        path: [viewingAs('Uma'), tab('Portal'), typing(inJira('Your note'), 'Type a note'), inJira('Submit again')],
        done: isResubmitted || isApproved(sandbox, approval),
      },
      {
        title: 'Vera is asked again, with Uma’s note.',
        hint: 'Select “Approve” in Vera’s Slack.',
        path: [approving('Vera', request?.key)],
        done: isApproved(sandbox, approval),
      },
      {
        ...acceptStep('Now Baton asks the agent on shift.', { asked, assignee }),
        hint: asked === undefined ? 'That takes a few seconds.' : `Select “Accept” in ${firstOf(asked)}’s Slack.`,
      },
      outcome('The portal says Approved.', 'An agent has the request, and neither Uma nor Vera needed a license.'),
    ],
  };
}

const isManager = (address: string): boolean => address.toLowerCase() === MANAGER.email;

function approveChapter(sandbox: SandboxView): Chapter {
  const [chair, laptop] = [latest(sandbox, SUMMARIES.chair), latest(sandbox, SUMMARIES.laptop)];
  const approvalOf = (item: ShownWorkItem | undefined) => ({ definition: HARDWARE_APPROVAL, subject: item?.key ?? '' });
  const isChairApproved = isApproved(sandbox, approvalOf(chair));
  const isLaptopRejected = isRejected(sandbox, approvalOf(laptop));
  const { asked, assignee } = routingOf(sandbox, laptop);
  const request = (summary: string) => () => report(sandbox, summary, REQUEST_TYPES.hardware);

  return {
    id: 'approve-then-assign',
    title: 'Approve, then assign',
    href: hrefOfRequest(laptop ?? chair),
    involves: only('Ben', ...AGENTS.map(firstOf)),
    steps: [
      {
        title: 'Cleo wants a massage chair.',
        hint: isChairApproved
          ? 'Ben approved that one. Request another, to see what a rejection does.'
          : 'Hardware needs Ben’s approval, which starts by itself.',
        action: { label: 'Request the chair', act: request(SUMMARIES.chair) },
        done: chair !== undefined && !isChairApproved,
      },
      {
        title: 'Ben thinks that goes too far.',
        hint: 'Select “Reject” in Ben’s Slack, and confirm. The agents, Nora and Omar, hear nothing.',
        path: [inSlack('Ben', /^Reject/, chair?.key)],
        done: isRejected(sandbox, approvalOf(chair)),
      },
      {
        title: 'Cleo also needs a laptop.',
        hint: isLaptopRejected
          ? 'Ben rejected that one. Request another, to see what an approval does.'
          : 'The rejected chair is offered to no one. This request waits for Ben too.',
        action: { label: 'Request the laptop', act: request(SUMMARIES.laptop) },
        done: laptop !== undefined && !isLaptopRejected,
      },
      {
        title: 'This time, Ben agrees.',
        hint: 'Select “Approve” in Ben’s Slack.',
        path: [approving('Ben', laptop?.key)],
        done: isApproved(sandbox, approvalOf(laptop)),
      },
      acceptStep('Baton asks the agent on shift.', { asked, assignee }),
      outcome('The laptop has an assignee.', 'Only approved requests reach the agents.'),
    ],
  };
}

function latePriorityChapter(sandbox: SandboxView): Chapter {
  const outage = latest(sandbox, SUMMARIES.outage);
  const { asked, assignee, textsTo } = routingOf(sandbox, outage);
  const notified = (names: readonly string[]) => names.filter((name) => textsTo(name).length > 0).map(firstOf);
  const [agent] = notified(AGENTS);
  const [responder, holder] = [asked, assignee].map((name) => ON_CALL.find((each) => each === name));
  const isHeldByAgent = assignee !== undefined && holder === undefined && responder === undefined;
  const accept = acceptStep('Baton asks the person on call.', { asked: responder, assignee: holder });

  return {
    id: 'late-priority',
    title: 'The priority comes late',
    href: hrefOfRequest(outage),
    controls: ['priority'],
    involves: only('Yuki', ...notified([...AGENTS, ...ON_CALL])),
    steps: [
      {
        title: 'Cleo reports an outage.',
        hint: 'It arrives with the priority Medium, so Baton offers it to the agent on shift.',
        action: { label: 'Report it', act: () => report(sandbox, SUMMARIES.outage, REQUEST_TYPES.problem) },
        done: outage !== undefined,
      },
      {
        title: 'Jira is about to raise the priority.',
        hint: `An automation rule sets Highest after ${RAISE_OUTAGES.afterSeconds} seconds. If ${agent ?? 'the agent'} hasn’t accepted by then, the offer moves.`,
        action: { label: 'Skip ahead', act: () => travel(RAISE_OUTAGES.afterSeconds * 1_000) },
        done: outage?.priority === 'Highest',
      },
      isHeldByAgent
        ? {
            ...accept,
            hint: `${firstOf(assignee)} accepted first, and may keep it. Select “Hand over” in their Slack.`,
            path: [inSlack(firstOf(assignee), /^Hand over/)],
          }
        : accept,
      outcome('The right person has the outage.', 'It followed its new priority to the Incidents pool.'),
    ],
  };
}

function shiftChapter(sandbox: SandboxView): Chapter {
  const printer = latest(sandbox, SUMMARIES.printer);
  const { asked, assignee, textsTo } = routingOf(sandbox, printer);
  const hasMoved = AGENTS.every((name) => textsTo(name).length > 0);
  const isTakenEarly = assignee !== undefined && !hasMoved;

  async function reportLate(): Promise<void> {
    await travel(await msUntil(BEFORE_SHIFT_END_MS));
    await report(sandbox, SUMMARIES.printer, REQUEST_TYPES.help);
  }

  return {
    id: 'shift-change',
    title: 'A shift ends',
    href: hrefOfRequest(printer),
    involves: only(...AGENTS.map(firstOf)),
    steps: [
      {
        title: 'Cleo asks for help as a shift ends.',
        hint: isTakenEarly
          ? `${firstOf(assignee)} took that one before the shift ended, and keeps it. Send another.`
          : 'Nora works days, and Omar nights. The clock jumps to 10 minutes before they change over.',
        action: { label: 'Send the request', act: reportLate },
        done: printer !== undefined && !isTakenEarly,
      },
      {
        title: 'Let the shift end.',
        hint: `Don’t accept${asked === undefined || hasMoved ? '' : ` as ${firstOf(asked)}`}. The open offer moves to the next shift, and doesn’t count as missed.`,
        action: { label: 'Wait for the next shift', act: async () => travel((await msUntil(0)) + MINUTE_MS) },
        done: hasMoved,
      },
      acceptStep('Baton asks the next agent.', hasMoved ? { asked, assignee } : {}),
      outcome('The next shift has it.', 'No request waits for someone who went home.'),
    ],
  };
}

function acceptStep(title: string, { asked, assignee }: { asked?: string; assignee?: string }): Step {
  const hint =
    asked === undefined
      ? 'That takes a few seconds.'
      : `Read “Why ${asked}?” on the request, then select “Accept” in ${firstOf(asked)}’s Slack.`;
  const path = asked === undefined ? [] : [inSlack(firstOf(asked), /^Accept/)];
  return { title, hint, path, done: assignee !== undefined };
}

const latest = ({ items }: SandboxView, summary: string): ShownWorkItem | undefined =>
  items.findLast((item) => item.summary === summary);

const hrefOfRequest = (item: ShownWorkItem | undefined): string => hrefOf(item?.key ?? `${SERVICE_SPACE.key}-1`);

async function report({ visit }: SandboxView, summary: string, type: RequestType): Promise<void> {
  const fields = { project: { key: SERVICE_SPACE.key }, issuetype: { name: 'Task' }, summary, [REQUEST_TYPE]: type.id };
  const { key } = await createWorkItem(fields, accountId('cleo'));
  await travel(ROUTER_MS);
  visit(hrefOf(key), 'Ada');
}

/** The time until it's next `leadMs` before a shift change. */
async function msUntil(leadMs: number): Promise<number> {
  const { now } = await call('/sandbox/state', z.object({ now: z.number() }));
  const waits = Object.values(SHIFT_CHANGES).map(
    (hour) => (hour * HOUR_MS - leadMs - (now % DAY_MS) + DAY_MS) % DAY_MS,
  );
  return Math.min(...waits);
}
