import type {
  ApiView,
  AttentionEntry,
  ChannelUseView,
  MailView,
  NotificationView,
  SlackView,
} from '../../../../../src/app/contract';

/** Where to fix it: a page of the settings, or the work item or page. */
type Link = { route: 'slack' | 'mail' | 'automation' | 'history'; label: string } | { url: string };

/** Something that an administrator should fix. */
export type AttentionItem = {
  id: string;
  title: string;
  context?: string;
  since?: number;
  text: string;
  remedy?: string;
  /** Missing if it is fixed on this page. */
  link?: Link;
};

/** The parts that could be loaded. */
export type Findings = {
  stuck?: readonly AttentionEntry[];
  slack?: Pick<SlackView, 'connections' | 'warnings'>;
  channels?: readonly ChannelUseView[];
  mail?: MailView;
  api?: Pick<ApiView, 'token'>;
  /** Undelivered notifications, newest first; only the first page of them. */
  dead?: readonly NotificationView[];
};

const DAY_MS = 24 * 3_600_000;
const MAX_SECRET_AGE_MS = 90 * DAY_MS;
const RECENT_MS = 7 * DAY_MS;

/** The items with the widest effect come first, single approvals last. */
export const toItems = (
  { stuck = [], slack, channels = [], mail, api, dead = [] }: Findings,
  now: number,
): AttentionItem[] => [
  ...(slack === undefined ? [] : slackItems(slack)),
  ...channels.filter(({ isConfirmed }) => !isConfirmed).map(channelItem),
  ...(mail === undefined ? [] : mailItems(mail, now)),
  ...undeliveredItems(dead, now),
  ...tokenItems(api?.token, now),
  ...stuck.map(stuckItem),
];

function slackItems({ connections, warnings }: NonNullable<Findings['slack']>): AttentionItem[] {
  const link = { route: 'slack', label: 'Open Slack settings' } as const;
  if (connections.length === 0) {
    const text = 'No Slack workspace is connected. People are asked by e-mail, and in Jira and Confluence.';
    return [{ id: 'slack', title: 'Slack', text, remedy: 'Create the Slack app, and connect a workspace.', link }];
  }
  return warnings.map(({ about, ...warning }) => ({
    ...warning,
    id: `slack ${about} ${warning.text}`,
    title: about,
    link,
  }));
}

const channelItem = ({ teamId, id, name, workspace }: ChannelUseView): AttentionItem => ({
  id: `channel ${teamId} ${id}`,
  title: `#${name}`,
  context: workspace,
  text: 'This channel isn’t confirmed, so people get direct messages instead.',
  remedy: 'Confirm it under Slack channels below, or choose another channel.',
});

function mailItems(mail: MailView, now: number): AttentionItem[] {
  const item = { id: 'mail', title: 'Mail service', link: { route: 'mail', label: 'Open mail settings' } } as const;
  if (mail.configured) {
    if (now - mail.changedAt < MAX_SECRET_AGE_MS) return [];
    const remedy = 'Make a new one at the mail service, and enter it here.';
    return [{ ...item, since: mail.changedAt, text: 'Its key is older than 90 days.', remedy }];
  }
  const { neededBy = [] } = mail;
  if (neededBy.length === 0) return [];
  const text = `People without an Atlassian account are asked in ${listNames(neededBy)}, and nothing reaches them.`;
  return [{ ...item, text, remedy: 'Choose a mail service, and enter its key.' }];
}

const MAX_NAMES = 3;

function listNames(names: readonly string[]): string {
  const shown = names.slice(0, MAX_NAMES).map((name) => `“${name}”`);
  return `${shown.join(', ')}${names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : ''}`;
}

function undeliveredItems(dead: readonly NotificationView[], now: number): AttentionItem[] {
  const recent = dead.filter(({ createdAt, recipient }) => recipient !== undefined && now - createdAt < RECENT_MS);
  const [newest] = recent;
  if (newest === undefined) return [];
  const people = new Set(recent.map(({ recipient }) => recipient)).size;
  const messages = recent.length === 1 ? 'One message' : `${recent.length} messages`;
  return [
    {
      id: 'undelivered',
      title: 'People who were not reached',
      since: newest.createdAt,
      text: `${messages} to ${people === 1 ? 'one person' : `${people} people`} could not be delivered in the last seven days.`,
      remedy: 'Look who they are and why, then link these people to Slack, or ask them in person.',
      link: { route: 'history', label: 'Open notification history' },
    },
  ];
}

function tokenItems(token: ApiView['token'], now: number): AttentionItem[] {
  if (token === undefined || now - token.createdAt < MAX_SECRET_AGE_MS) return [];
  return [
    {
      id: 'token',
      title: 'API token',
      since: token.createdAt,
      text: 'It is older than 90 days.',
      remedy: 'Make a new one, and enter it where the old one is used: that one stops working.',
      link: { route: 'automation', label: 'Open automation settings' },
    },
  ];
}

const stuckItem = ({ approvalId, definitionName, subject, step, problem, since }: AttentionEntry): AttentionItem => ({
  id: `${approvalId} ${step}`,
  title: [subject.key, subject.title].filter((part) => part !== '').join(' '),
  context: `${definitionName} · step “${step}”`,
  since,
  text: problem,
  link: { url: subject.url },
});
