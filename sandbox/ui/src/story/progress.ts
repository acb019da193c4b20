import { OPENINGS } from '../../../past/company';
import {
  type ConfluencePage,
  resetWorld,
  type ShownMail,
  type ShownState,
  type ShownWorkItem,
  type ShownWorld,
  travel,
} from '../api';
import type { TestControl } from '../controls';
import { hrefOf } from '../places';
import type { RingTarget } from '../ring/targets';
import { openDecisions } from '../slack/elements';
import type { Screen, ShownMessage } from '../slack/schema';
import { approving, requesting, tab } from './paths';

export type Step = {
  /** Says how things stand, because the step before is no longer shown. */
  title: string;
  hint: string;
  /** A button beside the step. While it's there, it has the ring. */
  action?: { label: string; act: () => Promise<unknown> };
  /** The controls that the ring leads through. */
  path?: readonly RingTarget[];
  done: boolean;
  /** For a step that only looks at a page, and so is `done` only while that page is open. */
  staysDone?: boolean;
};
/** `involves` selects the Slack windows to show beside the chapter. */
export type Chapter = {
  id: string;
  title: string;
  /** The page on which the chapter begins. Default: the first work item. */
  href?: string;
  /** The first name of the person who opens `href`. Default: Ada. */
  viewer?: string;
  controls?: readonly TestControl[];
  steps: readonly Step[];
  involves: (screen: Screen) => boolean;
};

export const only =
  (...firstNames: readonly string[]): Chapter['involves'] =>
  ({ user }) =>
    firstNames.some((name) => user.name.startsWith(`${name} `));

/** The stories derive their progress from what people see. */
export type SandboxView = Pick<ShownWorld, 'people' | 'projects' | 'workspaces' | 'isReinstalled' | 'past'> & {
  items: readonly ShownWorkItem[];
  pages: readonly ConfluencePage[];
  screens: readonly Screen[];
  faults: ShownState['faults'];
  mails: readonly ShownMail[];
  /** The place that the address names. */
  href: string;
  /** The route of Baton's open page in Jira, however the visitor got there. */
  route: string;
  /** Opens a place as the person with this first name. */
  visit: (href: string, as: string) => void;
};

/** A chapter's last step, in which nothing is left to do. */
export const outcome = (title: string, hint: string, done = true): Step => ({ title, hint, done });

/** A list is sent once no message has joined it for a minute. */
export const SKIP_LIST_WAIT: Step['action'] = { label: 'Skip ahead', act: () => travel(70_000) };

/** The first step of a chapter that needs a past which this database lacks. It leads to `href`. */
export function pastStep({ visit }: SandboxView, href: string, title: string): Step {
  async function act(): Promise<void> {
    await resetWorld({ past: true });
    visit(href, 'Ada');
  }
  return {
    title,
    hint: 'This starts over with four weeks of work, so what you did in other chapters is lost.',
    action: { label: 'Start over with a past', act },
    done: false,
  };
}

/** Leads back to a work item, since only Test controls lists them. */
export const backTo = ({ href, visit }: SandboxView, key: string | undefined): Step['action'] =>
  key === undefined || href === hrefOf(key)
    ? undefined
    : { label: `Open ${key}`, act: async () => visit(hrefOf(key), 'Ada') };

/** The step that starts an approval on a work item. `tip` is for the panel's button. */
export const requestStep = (sandbox: SandboxView, approval: ApprovalRef, title: string, tip?: string): Step => ({
  title,
  hint: `Select “Request approval”, and use the definition “${approval.definition}”.`,
  action: backTo(sandbox, approval.subject),
  path: [tab('Work item'), ...requesting(approval.definition, tip)],
  done: isStarted(sandbox, approval),
});

export const approveStep = (sandbox: SandboxView, approval: ApprovalRef, who: string, title: string): Step => ({
  title,
  hint: `Select “Approve” in ${who}’s message.`,
  path: [approving(who, approval.subject)],
  done: hasDecided(sandbox, who, approval),
});

export const DIRECT_REQUEST = 'Direct request';

/** Identifies an approval by its definition's name and its subject's key or title. */
export type ApprovalRef = { definition: string; subject: string };

/** The approval that the company's past has prepared for a chapter. Undefined without that past. */
export function openingOf({ items }: SandboxView, chapter: keyof typeof OPENINGS): ApprovalRef | undefined {
  const { summary, definition } = OPENINGS[chapter];
  const item = items.find((each) => each.summary === summary);
  return item && { definition, subject: item.key };
}

/** Messages from Baton about an approval, oldest first; `who` is a first name. */
export const messagesTo = ({ screens }: SandboxView, who: string, approval: ApprovalRef): ShownMessage[] =>
  screens
    .filter(({ user }) => user.name.startsWith(`${who} `))
    .flatMap(({ conversations }) => conversations.flatMap(({ messages }) => messages))
    .filter(
      (message) => message.botId !== undefined && message.ephemeralTo === undefined && isAbout(message, approval),
    );

/** Whether this person was asked and has no decision left to make. */
export function hasDecided(sandbox: SandboxView, who: string, approval: ApprovalRef): boolean {
  const messages = messagesTo(sandbox, who, approval);
  return messages.length > 0 && messages.every(({ blocks }) => openDecisions(blocks).length === 0);
}

const PROPERTY = 'baton-approval';

export const isStarted = (sandbox: SandboxView, approval: ApprovalRef): boolean =>
  listIn(sandbox, approval, 'definitions').includes(approval.definition);
export const isApproved = (sandbox: SandboxView, approval: ApprovalRef): boolean =>
  listIn(sandbox, approval, 'approved').includes(approval.definition);

/** Assumes that the subject has only this approval. */
export const isRejected = (sandbox: SandboxView, approval: ApprovalRef): boolean =>
  isStarted(sandbox, approval) && listIn(sandbox, approval, 'states').includes('rejected');

/** Assumes that the subject has only this approval. */
export const isOutdated = (sandbox: SandboxView, approval: ApprovalRef): boolean =>
  listIn(sandbox, approval, 'states').includes('outdated');

/** Whether a comment reports the outcome. */
export const isReported = ({ items }: SandboxView, { definition, subject }: ApprovalRef): boolean =>
  items.some(
    ({ key, comments }) => key === subject && comments.some(({ body }) => JSON.stringify(body).includes(definition)),
  );

/** Reads the property that searches and automation rules use. */
function listIn({ items, pages }: SandboxView, { subject }: ApprovalRef, list: string): readonly unknown[] {
  const { properties } = items.find(({ key }) => key === subject) ?? pages.find(({ title }) => title === subject) ?? {};
  const property = properties?.[PROPERTY];
  const names = typeof property === 'object' && property !== null ? Object.entries(property) : [];
  return names.flatMap(([name, value]) => (name === list && Array.isArray(value) ? value : []));
}

function isAbout({ text, blocks }: ShownMessage, { definition, subject }: ApprovalRef): boolean {
  const words = `${text} ${JSON.stringify(blocks)}`;
  // The messages of a direct request don't name it.
  return (definition === DIRECT_REQUEST || words.includes(definition)) && new RegExp(`\\b${subject}\\b`).test(words);
}
