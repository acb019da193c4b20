import type { ReactNode } from 'react';
import type { ConfluencePage, WorkItem, World } from '../api';
import { openDecisions } from '../slack/elements';
import type { Screen, SlackMessage } from '../slack/schema';

export type Step = { title: string; hint: string; action?: ReactNode; done: boolean };
/** `involves` chooses the Slack windows that are shown beside it. */
export type Chapter = { id: string; title: string; steps: readonly Step[]; involves: (screen: Screen) => boolean };

/** The stories derive their progress from what people see. */
export type SandboxView = Pick<World, 'people' | 'workspaces' | 'isReinstalled'> & {
  items: readonly WorkItem[];
  pages: readonly ConfluencePage[];
  screens: readonly Screen[];
};

/** Identifies an approval by the name of its definition, and by the key or title of its subject. */
export type ApprovalRef = { definition: string; subject: string };

/** Messages from Baton about an approval, oldest first; `who` is a first name. */
export const messagesTo = ({ screens }: SandboxView, who: string, approval: ApprovalRef): SlackMessage[] =>
  screens
    .filter(({ user }) => user.name.startsWith(`${who} `))
    .flatMap(({ conversations }) => conversations.flatMap(({ messages }) => messages))
    .filter(
      (message) => message.botId !== undefined && message.ephemeralTo === undefined && isAbout(message, approval),
    );

/** Whether Baton has asked this person and no decision is open. */
export function hasDecided(sandbox: SandboxView, who: string, approval: ApprovalRef): boolean {
  const messages = messagesTo(sandbox, who, approval);
  return messages.length > 0 && messages.every(({ blocks }) => openDecisions(blocks).length === 0);
}

const PROPERTY = 'baton-approval';

export const isStarted = (sandbox: SandboxView, approval: ApprovalRef): boolean =>
  isListed(sandbox, approval, 'definitions');
export const isApproved = (sandbox: SandboxView, approval: ApprovalRef): boolean =>
  isListed(sandbox, approval, 'approved');

/** Whether a comment reports the outcome. */
export const isReported = ({ items }: SandboxView, { definition, subject }: ApprovalRef): boolean =>
  items.some(
    ({ key, comments }) => key === subject && comments.some(({ body }) => JSON.stringify(body).includes(definition)),
  );

/** Reads the property that searches and automation rules use. */
function isListed({ items, pages }: SandboxView, { definition, subject }: ApprovalRef, list: string): boolean {
  const { properties } = items.find(({ key }) => key === subject) ?? pages.find(({ title }) => title === subject) ?? {};
  const property = properties?.[PROPERTY];
  const names = typeof property === 'object' && property !== null ? Object.entries(property) : [];
  return names.some(([name, value]) => name === list && Array.isArray(value) && value.includes(definition));
}

function isAbout({ text, blocks }: SlackMessage, { definition, subject }: ApprovalRef): boolean {
  const words = `${text} ${JSON.stringify(blocks)}`;
  return words.includes(definition) && new RegExp(`\\b${subject}\\b`).test(words);
}
