import { z } from 'zod';
import { REQUEST_TYPE, REQUEST_TYPES } from '../jira/service-desk/catalog';
import { SERVICE_STATUSES } from '../jira/workflow';
import { withAuthor } from './author';
import { routingWorld } from './checkout';
import { withContent } from './content/content';
import { withMoreFields } from './fields';
import { withPurchaseFields } from './purchases';
import { type SetupTime, weeklyLayer } from './rotation';
import { accountId, type Person, type Project, slackUserId, type World, withColleagues } from './world';

export const SERVICE_SPACE: Project = { id: '10020', key: 'HELP', name: 'IT help', type: 'service_desk' };

/** The hours in UTC at which one shift ends and the other begins, every day of the week. */
export const SHIFT_CHANGES = { morning: 6, evening: 18 };
export const HARDWARE_APPROVAL = 'Hardware request';
export const SOFTWARE_APPROVAL = 'Software order';
export const RAISE_OUTAGES = {
  afterSeconds: 30,
  summaryContains: 'is down',
  fields: { priority: { name: 'Highest' } },
};

export const SHIFT_AGENTS = [
  { handle: 'nora', name: 'Nora Lind', spans: [[SHIFT_CHANGES.morning, SHIFT_CHANGES.evening]] },
  {
    handle: 'omar',
    name: 'Omar Haddad',
    spans: [
      [0, SHIFT_CHANGES.morning],
      [SHIFT_CHANGES.evening, 24],
    ],
  },
] as const;
export const INCIDENT_TEAM = [
  { handle: 'yuki', name: 'Yuki Tanaka' },
  { handle: 'raj', name: 'Raj Mehta' },
] as const;

/** Has an account only for the portal. */
export const CUSTOMER: Person = {
  accountId: 'qm:5d1c0a77-4f0b-4b51-9d2c-7c1e5a6b0000:0b7e41c2-4f0b-4b51-9d2c-7c1e5a6b0000',
  name: 'Uma Vale',
  email: 'uma.vale@lighthouse.example',
  admin: false,
  active: true,
  type: 'customer',
};

export const withCustomer = (world: World): World => ({ ...world, people: [...world.people, CUSTOMER] });

/** The customer's manager has Slack, but no Atlassian account. */
export const MANAGER = { userId: slackUserId('vera'), name: 'Vera Stone', email: 'vera@lighthouse.example' };
export const MANAGER_EMAIL = { id: 'customfield_10106', name: 'Manager email' };

const staffed = withAuthor(withColleagues(routingWorld, [...SHIFT_AGENTS, ...INCIDENT_TEAM]));

/** Everyone else hides their address, as an Atlassian profile does by default. */
const SHOW_EMAIL = ['ada', 'ben', 'dev'].map(accountId);
const people = staffed.people.map((each) =>
  SHOW_EMAIL.includes(each.accountId) ? { ...each, showsEmail: true } : each,
);

const withDesk: World = {
  ...withCustomer({ ...staffed, people }),
  workspaces: staffed.workspaces.map((each, index) =>
    index === 0 ? { ...each, members: [...each.members, MANAGER] } : each,
  ),
  serviceDesk: true,
  projects: [...routingWorld.projects, { ...SERVICE_SPACE, automations: [RAISE_OUTAGES] }],
  workItems: [
    ...routingWorld.workItems,
    // The manual's example of the assignment API routes this request. It is older than the rules, so nothing else does.
    {
      id: '10003',
      key: `${SERVICE_SPACE.key}-1`,
      projectId: SERVICE_SPACE.id,
      type: 'Task',
      status: SERVICE_STATUSES.waitingForSupport.name,
      summary: 'Reset my password',
      description: 'I locked myself out after my vacation.',
      reporter: accountId('cleo'),
      fields: { [REQUEST_TYPE]: REQUEST_TYPES.help.id },
    },
  ],
};

/** The world of `npm start`, without its past: the Checkout team's company, with a service desk and an author without Jira. */
export const companyWorld: World = withContent(withPurchaseFields(withMoreFields(withDesk)));

const TIME_ZONE = 'UTC';
const EVERY_DAY = [1, 2, 3, 4, 5, 6, 7];

const toClock = (hour: number): string => `${String(hour).padStart(2, '0')}:00`;

const DESK = {
  name: 'Service desk',
  lead: accountId('ada'),
  people: SHIFT_AGENTS.map(({ handle, spans }) => ({
    id: accountId(handle),
    hours: {
      timeZone: TIME_ZONE,
      hours: EVERY_DAY.flatMap((day) => spans.map(([from, to]) => ({ day, from: toClock(from), to: toClock(to) }))),
    },
  })),
};
const INCIDENTS = {
  name: 'Incidents',
  lead: accountId('ada'),
  people: INCIDENT_TEAM.map(({ handle }) => ({ id: accountId(handle) })),
};

const IS_HARDWARE = { op: 'is', fact: `field:${REQUEST_TYPE}`, values: [REQUEST_TYPES.hardware.name] };
const HARDWARE = {
  name: HARDWARE_APPROVAL,
  description: 'The budget owner approves new hardware before the service desk orders it.',
  scope: { type: 'chosen', projects: [SERVICE_SPACE.key] },
  startWhen: IS_HARDWARE,
  steps: [{ name: 'Budget owner', asks: { type: 'user', people: [accountId('ben')] }, quorum: { type: 'all' } }],
};

const SOFTWARE = {
  name: SOFTWARE_APPROVAL,
  description: 'The customer’s manager approves new software, and needs no Jira license.',
  scope: HARDWARE.scope,
  startWhen: { ...IS_HARDWARE, values: [REQUEST_TYPES.software.name] },
  steps: [
    {
      name: 'Manager',
      asks: { type: 'field', field: MANAGER_EMAIL },
      quorum: { type: 'all' },
      allow: { requestChanges: true },
      outsiders: { domains: ['lighthouse.example'] },
    },
  ],
  terms: { portal: true },
};

const unapproved = (needsApproval: object, definitionId: string): object => ({
  op: 'all',
  of: [needsApproval, { op: 'not', of: { op: 'is', fact: `approval:${definitionId}`, values: ['approved'] } }],
});

const saved = z.object({ id: z.string() });

/** Saves the two pools, the approvals of hardware and software, and HELP's routing rules. */
export async function setUpServiceDesk(
  call: (name: string, payload: unknown) => Promise<unknown>,
  time: SetupTime,
): Promise<void> {
  const desk = saved.parse(await call('pools/save', { pool: DESK })).id;
  const incidents = saved.parse(await call('pools/save', { pool: INCIDENTS })).id;
  const hardware = saved.parse(await call('definitions/save', { definition: HARDWARE })).id;
  const software = saved.parse(await call('definitions/save', { definition: SOFTWARE })).id;

  // Yuki is on call.
  const people = INCIDENTS.people.map(({ id }) => id);
  const layers = [weeklyLayer(people, 0, time)];
  await call('schedule/save', { poolId: incidents, rotation: { timeZone: TIME_ZONE, layers } });

  const isIncident = { op: 'is', fact: 'priority', values: ['Highest'] };
  const rules = [
    { name: 'Hardware needs approval', when: unapproved(HARDWARE.startWhen, hardware), notYet: true },
    { name: 'Software needs approval', when: unapproved(SOFTWARE.startWhen, software), notYet: true },
    { name: 'Highest priority', when: isIncident, pool: incidents, strategy: 'on-call' },
    { name: 'Other requests', pool: desk, strategy: 'least-loaded' },
  ];
  const statusMap = { [SERVICE_STATUSES.waitingForCustomer.id]: 'waiting' };
  await call('routing/save', { space: SERVICE_SPACE.key, version: 0, table: { rules, statusMap } });
}
