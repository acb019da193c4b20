import { namedIn } from '../../delivery/core/inbox';
import type { CommandId } from '../../ledger/record';
import type { Clock } from '../../ports';
import { type AccountId, type ApprovalId, isExternal, type PersonId, toApprovalId } from '../../shared/brand';
import { readOrThrow } from '../../shared/parse';
import { err, ok, type Result } from '../../shared/result';
import type { Command, Outcome, Refused, SlackEngine, SlackRecord, UserAction } from '../../slack/engine';
import { decide } from '../core/decide';
import type { Approval } from '../core/model';
import { readersOf } from '../core/steps';
import type { InboxOf } from '../notify/inbox';
import { approvalCodec, type StoredApproval } from '../store';
import { approvalButtons, REASSIGN } from './actions';
import { doneText, PROCESSING, REMINDING, refused } from './answers';
import { commandFor, type SlackCommand, slackCommand } from './commands';
import { type Deps as ReassignDeps, reassign, reassignment, reassignmentIn } from './reassign';

type Deps = ReassignDeps & {
  clock: Clock;
  inboxOf: InboxOf;
  /** Comments of decisions by their sequence. */
  commentsOf: (id: ApprovalId) => Promise<ReadonlyMap<number, string>>;
};

/** The buttons, forms and answers of approvals in Slack. */
export function createApprovalsInSlack(deps: Deps): SlackEngine {
  const { clock, approvals, inboxOf, commentsOf, mayOpen } = deps;

  async function carryOut(
    id: ApprovalId,
    what: SlackCommand,
    command: CommandId,
    options: { attempts?: number; current?: StoredApproval } = {},
  ): Promise<Outcome> {
    const { type, step } = what;
    const by = personOf(what);
    const result = await approvals.handle(id, what, command, options);
    if (result.ok) {
      return ok({ text: doneText(what, { approval: result.value.state, step, by }), isShown: type !== 'remind' });
    }
    // The answer describes the present approval, which may have changed since the click.
    const approval = (await approvals.load(id))?.state;
    const about = approval === undefined ? undefined : { approval, step, by };
    return err(refused(result.error, about, 'comment' in what ? what.comment : undefined));
  }

  /** Tries the command on the record as it was read. */
  function namedAfter({ state, sequence }: StoredApproval, what: SlackCommand): readonly PersonId[] {
    const tried = decide(state, what, { at: clock.now(), sequence: sequence + 1 });
    return tried.ok
      ? [...new Set(namedIn([doneText(what, { approval: tried.value.next, step: what.step, by: personOf(what) })]))]
      : [];
  }

  function reassigning(id: ApprovalId, action: UserAction): Result<Command, Refused> {
    const what = reassignmentIn(action);
    if (!what.ok) return what;
    return ok({
      what: what.value,
      isSlow: true,
      queuedText: () => 'Reassigning… The message will show the result.',
      run: (command) => reassign(deps, id, what.value, command),
    });
  }

  function toRecord(stored: StoredApproval): SlackRecord {
    const { state: approval } = stored;
    return {
      id: approval.id,
      accountsAsked: ({ step }) => accountsIn(approval, step),
      commandFor(action) {
        if (action.action === REASSIGN) return reassigning(approval.id, action);
        const what = commandFor(approval, action);
        if (!what.ok) return what;
        return ok({
          what: what.value,
          named: namedAfter(stored, what.value),
          queuedText: (atHome) => QUEUED[what.value.type] ?? PROCESSING[atHome ? 'home' : 'message'],
          run: (id, attempts) => carryOut(approval.id, what.value, id, { attempts, current: stored }),
        });
      },
      async formFor(action, known) {
        const { formFor } = await import('./forms');
        return formFor(approval, action, { at: clock.now(), known, commentsOf, mayOpen });
      },
    };
  }

  return {
    ...approvalButtons,
    entity: approvalCodec.entity,
    parse: (stored) => toRecord(approvalCodec.parse(stored)),
    run(record, what, id) {
      const { data } = reassignment.safeParse(what);
      if (data !== undefined) return reassign(deps, toApprovalId(record), data, id);
      return carryOut(toApprovalId(record), readOrThrow(slackCommand, what, 'Slack command'), id);
    },
    async inbox(account) {
      const { inboxItems } = await import('./inbox');
      return inboxItems(await inboxOf(account), account);
    },
  };
}

const QUEUED: Partial<Record<SlackCommand['type'], string>> = { remind: REMINDING, answer: 'Sending your answer…' };

const personOf = (what: SlackCommand): PersonId => (what.type === 'remind' ? what.by.id : what.by);

/** The accounts that a channel message asks. */
const accountsIn = ({ steps }: Approval, index: number): readonly AccountId[] =>
  [...readersOf(steps[index] ?? { approvers: [] }).keys()].flatMap((id) => (isExternal(id) ? [] : [id]));
