import { seenOf } from '../../src/approvals/core/content/seen';
import type { Approval } from '../../src/approvals/core/model';
import { renderMessage } from '../../src/approvals/notify/slack/message';
import { createTexts, messageOf } from '../../src/approvals/notify/texts';
import type { AdfDocument } from '../../src/clients/atlassian/adf';
import type { Mail } from '../../src/clients/mail/mail-api';
import type { Message } from '../../src/clients/slack/client';
import type { SlackBehavior } from '../../src/messaging/core/delivery';
import type { Notification } from '../../src/messaging/core/model';
import type { RenderContext, Texts } from '../../src/messaging/core/notifier';
import { renderComment } from '../../src/messaging/templates/comment';
import { DEFAULT_BEHAVIOR } from '../../src/messaging/workspaces/model';
import type { People } from '../../src/site/people/core/model';
import { ADA, BEN, CLEO, RITA } from './builders';
import { START } from './fake-ports';
import { DEV, inFull, peopleOf } from './running-approvals';

/** The message to render, by default the first request to Ben. `comment` is added to every decision. */
export type Shown = Partial<Notification> & {
  people?: People;
  behavior?: SlackBehavior;
  sequence?: number;
  comment?: string;
};

export const DECISION_PAGE = 'https://hook.example/x1/1?t=a.b';

const EVERYONE = peopleOf([RITA, ADA, BEN, CLEO, DEV], {
  [RITA]: 'Rita',
  [ADA]: 'Ada',
  [BEN]: 'Ben',
  [CLEO]: 'Cleo',
  [DEV]: 'Dev',
});

const renderContextOf = ({ id }: Approval, { people = EVERYONE, ...row }: Shown): RenderContext => ({
  people,
  row: {
    kind: 'request',
    step: 0,
    round: 0,
    recipient: BEN,
    key: 'apr-1:token',
    version: 1,
    record: id,
    subjectKey: '',
    asks: true,
    createdAt: START,
    progress: { status: 'pending' },
    attempts: 0,
    retryAt: 0,
    shown: 0,
    wanted: 2,
    ...row,
  },
});

const commentsOf = ({ steps }: Approval, { comment }: Shown): ReadonlyMap<number, string> =>
  new Map(
    steps.flatMap(({ approvers }) =>
      approvers.flatMap(({ decision }) => (decision && comment ? [[decision.sequence, comment] as const] : [])),
    ),
  );

export function inSlack(approval: Approval, shown: Shown = {}): Message {
  const { behavior = DEFAULT_BEHAVIOR, sequence = 2 } = shown;
  const told = renderContextOf(approval, shown);
  const message = messageOf({ approval: inFull(approval), row: told.row, comments: commentsOf(approval, shown) });
  return renderMessage(message, told, { subject: approval.subject, sequence, seen: seenOf(approval), behavior });
}

export const inChannel = (approval: Approval, shown: Shown = {}): Message =>
  inSlack(approval, {
    kind: 'channel-request',
    recipient: undefined,
    audience: { members: [...(shown.people ?? EVERYONE).keys()], others: [] },
    ...shown,
  });

export const inThread = (approval: Approval, shown: Shown = {}): Message =>
  inSlack(approval, { kind: 'channel-outcome', recipient: undefined, ...shown });

export const noticeTo = (topic: string, more: Shown = {}): Shown => ({
  kind: 'notice',
  recipient: RITA,
  topic,
  ...more,
});

export function inComment(approval: Approval, people: People = EVERYONE): AdfDocument {
  const told = renderContextOf(approval, { kind: 'outcome-comment', recipient: undefined, people });
  return renderComment(messageOf({ approval: inFull(approval), row: told.row }), told);
}

const textsOf = (approval: Approval, shown: Shown): Texts =>
  createTexts({
    loadUnreached: async () => [],
    fetchSiteTitle: async () => undefined,
    loadFieldNames: async () => ({}),
    directory: { find: async () => new Map() },
    definitions: { find: async () => undefined },
    loadAddedLabels: async () => [],
    loadPortalReply: async () => undefined,
    loadUndone: async () => [],
    loadComments: async () => commentsOf(approval, shown),
    buildDecisionLink: async () => ({ url: DECISION_PAGE, until: START }),
    approvalsOf: async () => [],
  })(approval, 2);

export const inMail = (approval: Approval, shown: Shown = {}): Promise<Mail> =>
  textsOf(approval, shown).email(renderContextOf(approval, shown));

export const inMention = (approval: Approval, shown: Shown = {}): string | undefined =>
  textsOf(approval, shown).mention?.(renderContextOf(approval, shown));
