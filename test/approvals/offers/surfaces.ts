import { currentContent } from '../../../src/approvals/core/approval';
import type { ApprovalCommand } from '../../../src/approvals/core/command';
import { possibleDecidersIn } from '../../../src/approvals/core/deadlines/reminding';
import type { Approval, CommandCaller, DecisionKind } from '../../../src/approvals/core/model';
import { readersOf, roundOf } from '../../../src/approvals/core/steps/steps';
import { linkStateOf } from '../../../src/approvals/external/link-state';
import { renderForm, renderUsed } from '../../../src/approvals/external/page';
import { toSignOffs } from '../../../src/approvals/macro/view';
import { createInbox } from '../../../src/approvals/notify/inbox';
import { turnKeyOf } from '../../../src/approvals/notify/keys';
import { turnNoticesOf } from '../../../src/approvals/notify/planning/turn-notices';
import { BUTTONS, type ButtonId } from '../../../src/approvals/notify/slack/actions';
import { offersOf } from '../../../src/approvals/overview/all/offers';
import { inboxItems } from '../../../src/approvals/slack/inbox';
import { onwardButtons } from '../../../src/approvals/slack/reading/onward';
import { toApprovalView } from '../../../src/approvals/views/approval-view';
import type { AllowedActionsView } from '../../../src/approvals/views/contract';
import { allowedActionsOf } from '../../../src/approvals/views/may-view';
import { type AccountId, type Instant, isExternal, type PersonId, toAccountId } from '../../../src/base/shared/brand';
import { NOTHING } from '../../../src/base/shared/html';
import { DEFAULT_BEHAVIOR } from '../../../src/messaging/workspaces/model';
import { inChannel, inMail, inSlack } from '../../support/approval-messages';
import { crowd, notification, RITA } from '../../support/builders';
import {
  ADMIN,
  addition,
  asker,
  question,
  reassignment,
  reminder,
  shelving,
  voteClosing,
} from '../../support/commands';
import { fakeClock } from '../../support/fake-ports';
import { ALL_REQUESTABLE } from '../../support/requestable';
import { storedOf } from '../../support/running-approvals';
import { actionsOf } from '../../support/slack-reading';

/** Reads what each surface offers, as the commands that a person would send by taking the offer. */

/** An offer holds if any of its commands is accepted, and counts for `holder` if it names one. */
export type Offered = {
  readonly name: string;
  readonly commands: readonly ApprovalCommand[];
  readonly holder?: string;
};

/** `drawn` is the approval as delivery passes it to a message at that time. */
export type Moment = { readonly approval: Approval; readonly drawn: Approval; readonly at: Instant };
export type Surface = (moment: Moment) => readonly Offered[] | Promise<readonly Offered[]>;

const PEOPLE = [...crowd(7), RITA];
const CALLERS = [...PEOPLE.map(asker), ADMIN];
const NEWCOMER = toAccountId('newcomer');
const comment = 'See above';

type Click = { readonly by: AccountId; readonly step: number; readonly question?: number };

const deciding =
  (kind: DecisionKind) =>
  ({ by, step }: Click): ApprovalCommand => ({ type: 'decide', by, step, kind, via: 'slack', comment, options: [1] });
const answering = ({ by, question: asked = -1 }: Click): ApprovalCommand => ({
  type: 'answer',
  by,
  question: asked,
  comment,
});

/** A button without a command only shows something, or depends on more than the approval. */
const COMMANDS: Record<ButtonId, ((click: Click) => ApprovalCommand) | undefined> = {
  approve: deciding('approve'),
  reject: deciding('reject'),
  'request-changes': deciding('request-changes'),
  abstain: deciding('abstain'),
  vote: deciding('vote'),
  'approve-form': deciding('approve'),
  'reject-form': deciding('reject'),
  'request-changes-form': deciding('request-changes'),
  'abstain-form': deciding('abstain'),
  'vote-form': deciding('vote'),
  'approve-with-comment': deciding('approve'),
  'reject-with-comment': deciding('reject'),
  'reassign-approval': ({ by, step }) => reassignment(by, NEWCOMER, asker(by), step),
  'ask-question': ({ by, step }) => question(by, step),
  'answer-question': answering,
  withdraw: ({ by, step }) => ({ type: 'withdraw', by, step }),
  remind: ({ by, step }) => reminder(asker(by), step),
  'request-again': ({ by }) => restarting(asker(by)),
  'retry-action': undefined,
  view: undefined,
  'own-decision': undefined,
  read: undefined,
  'next-request': undefined,
  'read-text': undefined,
  'read-changes': undefined,
  'read-previous': undefined,
  'read-next': undefined,
};

/** The part of a restart that the rules decide. */
const restarting = (by: CommandCaller): ApprovalCommand => ({ type: 'cancel', by, reason: 'restarted' });

/** `clicks` are the ways in which the buttons can be used, such as by each approver in a channel. */
export function offeredBy(ids: readonly string[], clicks: readonly Click[]): readonly Offered[] {
  return ids.flatMap((name) => {
    if (!Object.hasOwn(BUTTONS, name)) return [];
    if (!Object.hasOwn(COMMANDS, name)) throw new Error(`Add the button ${name} to COMMANDS`);
    const toCommand = COMMANDS[name as ButtonId];
    return toCommand === undefined ? [] : [{ name, commands: clicks.map(toCommand) }];
  });
}

const idsOf = (elements: readonly unknown[]): readonly string[] =>
  actionsOf({ blocks: [{ type: 'actions', elements: elements.filter(Boolean) }] });

const requestsIn = ({ id: record, steps }: Approval) =>
  steps.flatMap((each, step) =>
    [...readersOf(each)].map(([recipient, round]) =>
      notification({ key: `${record}:${step}`, record, kind: 'request', step, recipient, round }),
    ),
  );

/** The notices of the open turns, and one about a fault, which has Remind too. */
const noticesIn = (approval: Approval) =>
  [
    ...turnNoticesOf(approval).map(({ notice }) => notice),
    ...approval.steps.map(
      (_, step) => ({ kind: 'notice', topic: 'not-delivered', step, recipient: RITA, round: 0 }) as const,
    ),
  ].map((planned) => notification({ ...planned, key: `${approval.id}:0`, record: approval.id }));

const anyQuestionFor = ({ questions = [] }: Approval, click: Click): readonly Click[] => [
  click,
  ...questions.map(({ sequence }) => ({ ...click, question: sequence })),
];

const NO_OUTSIDERS = { fetchAccess: () => Promise.reject(new Error('the walk checks no access')) };

async function homeOf({ approval, at }: Moment, by: AccountId): Promise<readonly Offered[]> {
  const rows = [...requestsIn(approval), ...noticesIn(approval)].filter(({ recipient }) => recipient === by);
  const inbox = await createInbox({
    ...ALL_REQUESTABLE,
    clock: fakeClock(at),
    notifications: { loadOpenRequests: async () => rows },
    queries: {
      loadListed: async () => [storedOf(approval)],
      listOpenRequests: async () => (approval.status === 'pending' && approval.requester === by ? [approval] : []),
    },
    remarks: { loadComments: async () => new Map(), loadChangeRequestComment: async () => undefined },
  })(by);
  const { tasks, requests } = inboxItems(inbox, by, NO_OUTSIDERS, DEFAULT_BEHAVIOR);
  return [
    ...tasks.flatMap(({ shownWith }, n) => {
      const click = { by, step: inbox.waiting[n]?.index ?? -1 };
      return offeredBy(idsOf(shownWith('yes').buttons(DEFAULT_BEHAVIOR)), anyQuestionFor(approval, click));
    }),
    ...requests.flatMap(({ shownWith }) =>
      shownWith('yes')
        .buttons(DEFAULT_BEHAVIOR)
        .flatMap((button) => offeredBy(idsOf([button]), [{ by, step: Number(Object(button).value?.split('#')[1]) }])),
    ),
  ];
}

function commandsInPanel(approval: Approval, by: CommandCaller, may: AllowedActionsView) {
  const { decide, withdraw, resubmit, ask, closeVote } = may;
  const { id } = by;
  const choices = closeVote?.tied.length ? closeVote.tied.map(({ option }) => option) : [undefined];
  return {
    decide: decide?.kinds.map((kind) => deciding(kind)({ by: id, step: decide.step })),
    withdraw: withdraw && [{ type: 'withdraw', by: id, step: withdraw.step }],
    resubmit: resubmit && [{ type: 'resubmit', by, step: resubmit.step, seen: approval.basis }],
    ask: ask && [question(id, ask.step)],
    answer: may.answer?.map((asked) => ({ type: 'answer', by: id, role: by.role, question: asked, comment })),
    closeVote: closeVote && choices.map((option) => ({ type: 'close-vote', by, step: closeVote.step, option })),
    remind: may.remind.map((step) => reminder(by, step)),
    reassign: may.reassign.map(({ step, from }) => reassignment(from as PersonId, NEWCOMER, by, step)),
    addTo: may.addTo.map((step) => addition(NEWCOMER, by, step)),
    remove: may.remove?.map(({ step, from }) => ({ type: 'remove-approver', by, step, who: from, reason: comment })),
    moveDueDate: may.moveDueDate && [{ type: 'move-due-date', by, due: { at: 9e12, timeZone: 'UTC' } }],
    cancel: may.cancel ? [{ type: 'cancel', by }] : [],
    restart: may.restart ? [restarting(by)] : [],
    archive: may.archive ? [shelving(by, 'archived')] : [],
    unarchive: may.unarchive ? [shelving(by, 'none')] : [],
    delete: may.delete ? [shelving(by, 'deleted')] : [],
  } as Record<string, readonly ApprovalCommand[] | undefined>;
}

const decidingIn = ({ steps }: Approval, click: Click): ApprovalCommand =>
  deciding(steps[click.step]?.vote ? 'vote' : 'approve')(click);

const askingViaLink = ({ by, step }: Click): ApprovalCommand => ({ type: 'ask', by, step, comment, viaLink: true });

/** The buttons on the page behind an external approver's link. */
function externalPageOf({ approval, at }: Moment, { by, step }: Click, round: number): readonly Offered[] {
  const link = { approval: approval.id, step, round, person: by, expiresAt: Number.MAX_SAFE_INTEGER };
  const state = linkStateOf(approval, link, { markOf: String, at });
  if (state.type !== 'open' && state.type !== 'used') return [];
  const context = {
    approval,
    sequence: 1,
    company: { name: 'Lighthouse', host: 'lighthouse.example' },
    nameOf: String,
    comments: new Map(),
    content: { markup: NOTHING, title: '', digest: currentContent(approval).digest, isWhole: true },
  };
  const { body } = state.type === 'open' ? renderForm(state, context, {}) : renderUsed(state, context, {});
  return [...body.matchAll(/<button name="decision" value="([^"]+)"/g)].flatMap(([, name = '']) => {
    if (name === 'ask') return [{ name, commands: [askingViaLink({ by, step })] }];
    if (!Object.hasOwn(BUTTONS, name)) throw new Error(`The page has the unknown button ${name}`);
    return offeredBy([name], [{ by, step }]);
  });
}

/** An email has only a link, so its offers are the words that promise an action. */
const EMAIL_PROMISES: Record<string, readonly [RegExp, (click: Click, approval: Approval) => ApprovalCommand]> = {
  decide: [/Decide in (Jira|Confluence)|Review and decide/, (click, approval) => decidingIn(approval, click)],
  ask: [/use the approval’s menu/, ({ by, step }) => question(by, step)],
  'ask via link': [/ask a question before you decide|To ask a question, select/, askingViaLink],
  'request-again': [/You can select Request (again|now)/, ({ by }) => restarting(asker(by))],
};

async function emailOf(approval: Approval, row: ReturnType<typeof notification>): Promise<readonly Offered[]> {
  const { text } = await inMail(approval, row);
  const click = { by: row.recipient as AccountId, step: row.step };
  return Object.entries(EMAIL_PROMISES).flatMap(([name, [words, toCommand]]) =>
    words.test(text) ? [{ name, commands: [toCommand(click, approval)] }] : [],
  );
}

/** The macro's `decide` opens the byline, where a moderator also closes a vote. `request` starts a new approval. */
function macroOf({ approval, at }: Moment, by: AccountId): readonly Offered[] {
  const { digest, version = 1 } = currentContent(approval);
  const signOffs = toSignOffs([{ approval, digest, version }], [approval], { at, viewer: by });
  return signOffs.flatMap(({ action: name, returned }): readonly Offered[] => {
    if (name === undefined || name === 'request') return [];
    if (name === 'resubmit')
      return [{ name, commands: [{ type: name, by: asker(by), step: returned?.step ?? -1, seen: approval.basis }] }];
    const commands = approval.steps.flatMap(({ vote }, step) => [
      decidingIn(approval, { by, step }),
      ...[undefined, ...(vote?.options.keys() ?? [])].map((option) => voteClosing(by, option, step)),
    ]);
    return [{ name, commands }];
  });
}

export const SURFACES = {
  'external page': (moment) =>
    requestsIn(moment.approval).flatMap(({ recipient, step, round }) =>
      recipient && isExternal(recipient)
        ? externalPageOf(moment, { by: recipient as PersonId as AccountId, step }, round)
        : [],
    ),

  email: async ({ drawn }) =>
    (await Promise.all([...requestsIn(drawn), ...noticesIn(drawn)].map((row) => emailOf(drawn, row)))).flat(),

  macro: (moment) => PEOPLE.flatMap((by) => macroOf(moment, by)),

  request: ({ drawn }) =>
    requestsIn(drawn).flatMap((row) =>
      offeredBy(actionsOf(inSlack(drawn, row)), [{ by: row.recipient as AccountId, step: row.step }]),
    ),

  channel: ({ drawn }) =>
    drawn.steps.flatMap((each, step) =>
      offeredBy(
        actionsOf(inChannel(drawn, { step, round: roundOf(each) })),
        possibleDecidersIn(drawn, step).map((by) => ({ by: by as AccountId, step })),
      ),
    ),

  notice: ({ drawn }) =>
    noticesIn(drawn).flatMap((row) => {
      const click = { by: row.recipient as AccountId, step: row.step };
      const clicks = row.topic === 'question' ? [{ ...click, question: turnKeyOf(row) }] : anyQuestionFor(drawn, click);
      return offeredBy(actionsOf(inSlack(drawn, row)), clicks);
    }),

  dialog: ({ approval, at }) =>
    requestsIn(approval).flatMap((message) => {
      const click = { by: message.recipient as AccountId, step: message.step };
      const { undo, again } = onwardButtons(approval, { ...click, message }, at);
      const kind = approval.steps[click.step]?.vote ? 'vote' : 'approve';
      return offeredBy([...idsOf([undo]), ...(again ? [kind] : [])], [click]);
    }),

  home: async (moment) => (await Promise.all(PEOPLE.map((by) => homeOf(moment, by)))).flat(),

  panel: ({ approval, at }) =>
    CALLERS.flatMap((by) =>
      Object.entries(commandsInPanel(approval, by, allowedActionsOf(approval, by, at))).flatMap(([name, all = []]) =>
        all.map((command) => ({ name, commands: [command] })),
      ),
    ),

  'approver row'({ approval, at }) {
    const context = {
      at,
      may: allowedActionsOf(approval, asker(RITA), at),
      words: { reason: String },
      noticeOf: () => undefined,
      commentOf: () => undefined,
    };
    return toApprovalView(approval, context).steps.flatMap(({ approvers, vote }, step) =>
      approvers.flatMap(({ id: holder, delegates }) =>
        delegates.map(({ id }) => {
          const command = deciding(vote ? 'vote' : 'approve')({ by: id as AccountId, step });
          return { name: 'can decide too', holder, commands: [{ ...command, verified: [holder as PersonId] }] };
        }),
      ),
    );
  },

  'all approvals'({ approval, at }) {
    const { remind, reassign } = offersOf(approval, RITA, at);
    const inAnyStep = (needsAdmin: boolean, toCommand: (by: CommandCaller, step: number) => ApprovalCommand) =>
      approval.steps.map((_, step) => toCommand({ id: RITA, role: needsAdmin ? ADMIN.role : undefined }, step));
    return [
      ...(remind ? [{ name: 'remind', commands: inAnyStep(remind.needsAdmin, reminder) }] : []),
      ...reassign.map(({ from, needsAdmin }) => ({
        name: 'reassign',
        commands: inAnyStep(needsAdmin, (by, step) => reassignment(from as PersonId, NEWCOMER, by, step)),
      })),
    ];
  },
} satisfies Record<string, Surface>;
