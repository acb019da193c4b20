import type { Adf } from '../atlassian/adf';
import type { Strictness } from '../jira/strictness';
import { defaultPages, defaultSpaces, type Space, type WikiPage } from './pages';
import { defaultWorkspaces, type Workspace } from './workspaces';

export type { Workspace } from './workspaces';

/** The initial data of a sandbox: a site, its people, Jira projects, Confluence spaces, and Slack workspaces. */
export type World = {
  site: { cloudId: string; url: string; installationId: string };
  people: readonly Person[];
  /** The site's groups, shared by Jira and Confluence. */
  groups: readonly Group[];
  /** Jira's roles exist in every project; their members differ. */
  roles: readonly Role[];
  projects: readonly Project[];
  /** More Jira fields. One with the ID of a built-in custom field replaces it; built-in system fields stay. */
  fields?: readonly ListedField[];
  /** The options of select fields, by the field's ID. They replace a built-in field's own. */
  fieldValues?: Readonly<Record<string, readonly { id: string; name: string }[]>>;
  workItems: readonly WorkItem[];
  spaces: readonly Space[];
  pages: readonly WikiPage[];
  workspaces: readonly Workspace[];
  /** Sets up the Checkout pool and SHOP's routing rules. Requires the people in `routingWorld`. */
  routing?: boolean;
  /** Sets up the service desk's pools and HELP's routing rules. Requires the people and projects in `companyWorld`. */
  serviceDesk?: boolean;
};

export type Person = {
  accountId: string;
  name: string;
  /** The email address of the Atlassian account. */
  email: string;
  /** The profile shows the address to anyone. Otherwise only an app with the scope for addresses can read it. */
  showsEmail?: boolean;
  /** A Jira administrator. */
  admin: boolean;
  active: boolean;
  timeZone?: string;
  /** A help desk customer, who has no Atlassian account. */
  type?: 'customer';
  /** False for a person who has only Confluence. */
  hasJira?: boolean;
};

/** `members`: account IDs. */
export type Group = { id: string; name: string; members: readonly string[] };

export type Project = {
  id: string;
  key: string;
  name: string;
  /** A service space has its own workflow and fields. Default: a software project. */
  type?: 'service_desk';
  /** The admins of a team-managed space edit its workflows themselves. */
  isTeamManaged?: boolean;
  automations?: readonly FieldAutomation[];
  strictness?: Strictness;
};

/** An automation rule that edits new work items. `fields` has the format of an edit in Jira's REST API. */
export type FieldAutomation = { afterSeconds: number; summaryContains?: string; fields: Record<string, unknown> };

export type Role = { id: number; name: string; actors: readonly RoleActor[] };
export type RoleActor = { projectId: string } & ({ accountId: string } | { groupId: string });

export type WorkItem = {
  id: string;
  key: string;
  projectId: string;
  type: string;
  status: string;
  summary: string;
  description: string | Adf;
  reporter: string;
  assignee?: string;
  priority?: string;
  labels?: readonly string[];
  /** The names of the files that the reporter has attached. */
  attachments?: readonly string[];
  /** Custom fields by ID: account IDs, group IDs, option IDs, or numbers. Any JSON for the world's `fields`. */
  fields?: Readonly<Record<string, FieldValue>>;
};

export type FieldValue = string | number | boolean | object | null;

/** An entry of Jira's `GET /field`. Only the fields of a team-managed space have a `scope`. */
export type ListedField = {
  id: string;
  name: string;
  schema?: { type: string; items?: string; system?: string; custom?: string; customId?: number };
  scope?: { type: string; project: { id: string } };
};

/**
 * The default world: four people at a fictional shop, one of them without a Slack user.
 *
 * Leave the plain texts of `defaultWorld` as they are, because `test/stored` depends on them.
 */
export const defaultWorld: World = {
  site: {
    cloudId: '6f1c7d0e-9a53-4b8e-8a51-2f4f0c6f7b10',
    url: 'https://lighthouse.atlassian.net',
    installationId: '0d5a1c6e-52a5-4f0b-a0b1-5f6f7f5c2e11',
  },
  people: [
    person('ada', 'Ada Brook', { admin: true }),
    person('ben', 'Ben Castle'),
    person('cleo', 'Cleo Dale'),
    person('dev', 'Dev Ellis'),
  ],
  groups: [
    {
      id: '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01',
      name: 'release-managers',
      members: [accountId('ben'), accountId('cleo')],
    },
    { id: '8d1b4c1e-27b4-4d53-8a5f-5a0be4c9e302', name: 'finance', members: [accountId('ada'), accountId('dev')] },
  ],
  roles: [
    { id: 10002, name: 'Administrators', actors: [{ projectId: '10000', accountId: accountId('ada') }] },
    {
      id: 10101,
      name: 'Approvers',
      actors: [
        { projectId: '10000', groupId: '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01' },
        { projectId: '10000', accountId: accountId('dev') },
      ],
    },
  ],
  projects: [
    { id: '10000', key: 'SHOP', name: 'Lighthouse shop' },
    { id: '10010', key: 'WARE', name: 'Warehouse' },
  ],
  workItems: [
    {
      id: '10001',
      key: 'SHOP-1',
      projectId: '10000',
      type: 'Task',
      status: 'In review',
      summary: 'Release checkout 2.4 on Thursday',
      description: 'New payment page, tested on staging. Rollback plan is attached.',
      reporter: accountId('ada'),
      assignee: accountId('dev'),
    },
    {
      id: '10002',
      key: 'SHOP-2',
      projectId: '10000',
      type: 'Task',
      status: 'To do',
      summary: 'Buy a second label printer <for the warehouse>',
      description: 'The old one jams twice a day.',
      reporter: accountId('dev'),
    },
  ],
  spaces: defaultSpaces,
  pages: defaultPages(accountId),
  workspaces: defaultWorkspaces,
};

export function accountId(handle: string): string {
  return `712020:${handle}-4f0b-4b51-9d2c-7c1e5a6b0000`;
}

export function person(handle: string, name: string, { admin = false } = {}): Person {
  return { accountId: accountId(handle), name, email: `${handle}@lighthouse.example`, admin, active: true };
}

/** The Slack user of a person whom `withColleagues` has added. */
export const slackUserId = (handle: string): string => `${`U0${handle.toUpperCase()}`.padEnd(8, '0')}1`;

/** Adds people to the site and to its first Slack workspace. */
export function withColleagues(world: World, colleagues: readonly { handle: string; name: string }[]): World {
  const slackUsers = colleagues.map(({ handle, name }) => ({
    userId: slackUserId(handle),
    name,
    email: person(handle, name).email,
  }));
  return {
    ...world,
    people: [...world.people, ...colleagues.map(({ handle, name }) => person(handle, name))],
    workspaces: world.workspaces.map((workspace, index) =>
      index === 0 ? { ...workspace, members: [...workspace.members, ...slackUsers] } : workspace,
    ),
  };
}
