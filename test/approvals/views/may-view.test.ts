import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { AllowedActionsView } from '../../../src/app/contract';
import type { ApprovalCommand } from '../../../src/approvals/core/command';
import { decide } from '../../../src/approvals/core/decide';
import type { Approval, CommandCaller } from '../../../src/approvals/core/model';
import { allowedActionsOf, allowedActionsWithoutRole } from '../../../src/approvals/views/may-view';
import { type AccountId, type Instant, isExternal, toAccountId, toPersonId } from '../../../src/base/shared/brand';
import {
  BEN,
  CLEO,
  crowd,
  decision,
  definition,
  fingerprint,
  groupStep,
  page,
  RITA,
  step,
  terms,
  userStep,
  vote,
} from '../../support/builders';
import { ADMIN, asker, delegate, staffing, voteFor } from '../../support/commands';
import { START } from '../../support/fake-ports';
import {
  approvalAfter,
  approvalOf,
  closedApproval,
  DEV,
  played,
  replayed,
  startedApproval,
} from '../../support/running-approvals';
import { someCommand, someDefinition, someHistory } from '../core/arbitraries';

const NEW = toAccountId('new-approver');
const OPTIONS = [0];
const sequence = 9_999;

const someAsker = fc.constantFrom(...crowd(7).map(asker), asker(RITA), ADMIN, { ...ADMIN, id: RITA });
const someScene = fc.tuple(someDefinition, someHistory, fc.nat(20 * 86_400_000)).map(([defined, history, after]) => ({
  approval: replayed(startedApproval(defined), history).next,
  at: START + after,
}));

const accepts = (approval: Approval, command: ApprovalCommand, at: Instant) =>
  decide(approval, command, { at, sequence }).ok;

/** The commands for all offered actions. */
function offeredBy(may: AllowedActionsView, by: CommandCaller, approval: Approval): readonly ApprovalCommand[] {
  const shelve = (offered: boolean, as: 'archived' | 'none' | 'deleted'): ApprovalCommand[] =>
    offered ? [{ type: 'shelve', by, as }] : [];
  const { decide: seat, closeVote } = may;
  return [
    ...(seat?.kinds ?? []).map(
      (kind): ApprovalCommand => ({
        type: 'decide',
        by: by.id,
        kind,
        via: 'jira',
        step: seat?.step ?? 0,
        ...(kind === 'vote' ? { options: OPTIONS } : {}),
        ...(seat?.explain.includes(kind) ? { comment: 'Because.' } : {}),
      }),
    ),
    ...(may.ask === undefined ? [] : [{ type: 'ask', by: by.id, step: may.ask.step, comment: 'Why?' } as const]),
    ...(may.withdraw === undefined ? [] : [{ type: 'withdraw', by: by.id, step: may.withdraw.step } as const]),
    ...(may.resubmit === undefined
      ? []
      : [{ type: 'resubmit', by, step: may.resubmit.step, seen: approval.basis } as const]),
    ...(closeVote === undefined
      ? []
      : [
          {
            type: 'close-vote',
            by,
            step: closeVote.step,
            ...(closeVote.tied[0] === undefined ? {} : { option: closeVote.tied[0].option }),
          } as const,
        ]),
    ...may.remind.map((index): ApprovalCommand => ({ type: 'remind', by, step: index })),
    ...may.addTo.map(
      (index): ApprovalCommand => ({
        type: 'add-approver',
        by,
        step: index,
        who: NEW,
        active: true,
        reason: 'Knows it.',
      }),
    ),
    ...may.reassign.map(
      ({ step: index, from }): ApprovalCommand => ({
        type: 'reassign',
        by,
        step: index,
        from: toPersonId(from),
        to: NEW,
        active: true,
        reason: 'Away.',
      }),
    ),
    ...(may.cancel ? [{ type: 'cancel', by } as const] : []),
    ...shelve(may.archive, 'archived'),
    ...shelve(may.unarchive, 'none'),
    ...shelve(may.delete, 'deleted'),
  ];
}

/** The person who sent a command, if there is one. */
function askerOf(command: ApprovalCommand): CommandCaller | undefined {
  switch (command.type) {
    case 'decide':
    case 'ask':
    case 'answer':
    case 'withdraw':
      return isExternal(command.by) ? undefined : asker(command.by);
    case 'cancel':
      return 'id' in command.by ? command.by : undefined;
    case 'replace':
    case 'note-access':
    case 'sync-conditions':
    case 'drop-steps':
    case 'adopt-conditions':
    case 'plan-prompts':
    case 'staff':
    case 'observe':
    case 'note-renewal-attempt':
    case 'end-edit-renewal':
    case 'suspend':
    case 'stop-loop':
    case 'note-closed':
    case 'note-requester':
    case 'sync-subject':
    case 'sync-sharing':
    case 'sync-reporter':
    case 'tick':
      return undefined;
    case 'resubmit':
    case 'reassign':
    case 'add-approver':
    case 'remove-approver':
    case 'move-due-date':
    case 'remind':
    case 'close-vote':
    case 'shelve':
      return command.by;
  }
}

function isOffered(may: AllowedActionsView, command: ApprovalCommand): boolean {
  switch (command.type) {
    case 'decide':
      // A person who is asked in two steps is offered one step at a time.
      return may.decide !== undefined && (command.step === may.decide.step || command.step === undefined)
        ? may.decide.kinds.includes(command.kind)
        : may.decide !== undefined;
    case 'withdraw':
      return may.withdraw !== undefined;
    case 'resubmit':
      return may.resubmit !== undefined;
    case 'close-vote':
      return may.closeVote !== undefined;
    case 'remind':
      return may.remind.includes(command.step);
    case 'add-approver':
      return may.addTo.includes(command.step);
    case 'reassign':
      return may.reassign.some(({ step: index, from }) => index === command.step && from === command.from);
    case 'remove-approver':
      return may.remove?.some(({ from }) => from === command.who) === true;
    case 'move-due-date':
      return may.moveDueDate !== undefined;
    case 'cancel':
      return may.cancel;
    case 'shelve':
      return { archived: may.archive, none: may.unarchive, deleted: may.delete }[command.as];
    case 'answer':
      return may.answer?.includes(command.question) === true;
    case 'ask':
      return may.ask !== undefined;
    case 'replace':
    case 'note-access':
    case 'sync-conditions':
    case 'drop-steps':
    case 'adopt-conditions':
    case 'plan-prompts':
    case 'staff':
    case 'observe':
    case 'note-renewal-attempt':
    case 'end-edit-renewal':
    case 'suspend':
    case 'stop-loop':
    case 'note-closed':
    case 'note-requester':
    case 'sync-subject':
    case 'sync-sharing':
    case 'sync-reporter':
    case 'tick':
      return true;
  }
}

describe('the list of offered actions, after any history and at any time', () => {
  it('contains nothing that the rules refuse', async () => {
    await fc.assert(
      fc.property(someScene, someAsker, ({ approval, at }, by) => {
        const may = allowedActionsOf(approval, by, at);

        const refused = offeredBy(may, by, approval).filter((command) => !accepts(approval, command, at));

        expect(refused).toEqual([]);
      }),
      { numRuns: 400 },
    );
  });

  it('contains everything that the rules accept', async () => {
    await fc.assert(
      fc.property(someScene, fc.array(someCommand, { minLength: 10, maxLength: 30 }), ({ approval, at }, commands) => {
        const accepted = commands.filter((command) => accepts(approval, command, at));

        const missing = accepted.filter((command) => {
          const by = askerOf(command);
          return by !== undefined && !isOffered(allowedActionsOf(approval, by, at), command);
        });

        expect(missing).toEqual([]);
      }),
      { numRuns: 400 },
    );
  });
});

describe('the panel', () => {
  const may = (approval: Approval, id: AccountId, at = START) => allowedActionsOf(approval, asker(id), at);
  const grace = definition({ steps: [userStep([BEN])], terms: terms({ undoMinutes: 10 }) });

  it('offers the decisions that the step allows, and says which ones require a comment', () => {
    const approval = approvalOf({ steps: [step({ asks: { type: 'user', people: [BEN] }, comment: 'on-reject' })] });

    expect(may(approval, BEN).decide).toEqual({
      step: 0,
      kinds: ['approve', 'reject', 'request-changes', 'abstain'],
      explain: ['reject', 'request-changes'],
      content: expect.any(String),
    });
  });

  it('shows a delegate which approver they are deciding for', () => {
    const delegated = approvalAfter([groupStep()], staffing([[BEN, delegate(DEV, START + 1_000)], CLEO]));

    expect(may(delegated, DEV).decide).toMatchObject({ step: 0, inPlaceOf: BEN });
    expect(may(delegated, DEV, START + 1_000).decide).toBeUndefined();
  });

  it('warns a delegate who would be deciding on their own request', () => {
    const delegated = approvalAfter([groupStep()], staffing([[BEN, delegate(DEV), delegate(RITA)], CLEO]));

    expect([RITA, DEV].map((by) => may(delegated, by).decide?.isOwnRequest)).toEqual([true, undefined]);
  });

  it('lets the requester remind, cancel and restart', () => {
    expect(may(approvalOf(), RITA)).toMatchObject({
      remind: [0],
      cancel: true,
      restart: true,
      reassign: [],
      addTo: [],
    });
  });

  it('offers to undo a decision until the undo time ends', () => {
    const { next } = played(grace, decision(BEN));

    expect(may(next, BEN).withdraw).toEqual({ step: 0, until: START + 600_000 });
    expect(may(next, BEN, START + 600_000).withdraw).toBeUndefined();
  });

  it('lets the moderator close a vote and choose between tied options', () => {
    const asks = { type: 'user', people: [BEN, CLEO] } as const;
    const voting = step({ asks, vote: vote({ tie: 'moderator', moderator: DEV }) });

    const one = played([voting], voteFor(BEN, 0)).next;
    const level = played([voting], voteFor(BEN, 0), voteFor(CLEO, 1)).next;

    expect(may(approvalOf({ steps: [voting] }), DEV).closeVote).toBeUndefined();
    expect(may(one, DEV).closeVote).toEqual({ content: expect.any(String), step: 0, tied: [], inPlace: false });
    expect(may(level, DEV).closeVote).toEqual({
      content: expect.any(String),
      step: 0,
      inPlace: false,
      tied: [
        { option: 0, name: 'Yes' },
        { option: 1, name: 'No' },
      ],
    });
    expect(may(level, BEN).closeVote).toBeUndefined();
  });

  it('lets the requester archive a closed approval, but only an administrator delete it', () => {
    const over = closedApproval();
    const away = closedApproval({ shelved: { as: 'archived', at: START } });

    expect(may(over, RITA)).toMatchObject({ archive: true, unarchive: false, delete: false, restart: true });
    expect(allowedActionsOf(over, ADMIN, START)).toMatchObject({ archive: true, delete: true, restart: true });
    expect(may(away, RITA)).toMatchObject({ archive: false, unarchive: true });
  });
});

describe('an administrator', () => {
  it('may do everything except decide', () => {
    const may = allowedActionsOf(approvalOf(), ADMIN, START);

    expect(may).toMatchObject({ remind: [0], addTo: [0], cancel: true, restart: true, delete: false });
    expect(may.reassign.map(({ from }) => from)).toEqual([BEN, CLEO]);
    expect(may).not.toHaveProperty('decide');
  });

  it('gets additional actions, such as cancel and delete', () => {
    expect(allowedActionsOf(approvalOf(), { ...ADMIN, id: BEN }, START)).toMatchObject({ cancel: true });
    expect(allowedActionsOf(closedApproval(), { ...ADMIN, id: RITA }, START)).toMatchObject({ delete: true });
  });

  it('gets no additional actions on a deleted approval', () => {
    const deleted = closedApproval({
      requester: DEV,
      shelved: { as: 'deleted', at: START },
      subject: page(),
      basis: fingerprint(),
    });

    expect(allowedActionsWithoutRole(deleted, DEV, START).dependsOnRole).toBe(false);
  });
});
