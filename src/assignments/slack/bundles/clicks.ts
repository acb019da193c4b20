import type { CommandId } from '../../../base/runtime/record';
import type { Receipt } from '../../../base/runtime/submission';
import { isKeyOf, readOrThrow } from '../../../base/shared/parse';
import { err, ok } from '../../../base/shared/result';
import type {
  ClickOutcome,
  RefusedClick,
  SlackClicks,
  SlackRecord,
  UserAction,
} from '../../../messaging/bridge/engine';
import { refusedBy } from '../../../messaging/bridge/words';
import { unknownAccessText, type View } from '../../../site/subjects/core/view';
import { BUNDLE_FORMS, INPUT } from '../../notify/slack/actions';
import { createSubmit } from '../../notify/slack/submissions';
import { createAssignmentQueries } from '../../store/store';
import type { AssignmentClickDeps } from '../engine';
import { ALL_ITEMS, parseQueuedCommand, type QueuedCommand, queuedCommandSchema } from '../queued-commands';
import { loadChosenAccount, samePersonRefusal } from '../submit';
import {
  type Bundle,
  createBundles,
  isForLead,
  type Member,
  membersAt,
  type StoredBundle,
  sequenceListingAll,
} from './bundles';
import { type BundleListDeps, loadMemberViews } from './list';
import { createMemberClicks, MAX_AT_ONCE, type MemberClickDeps, TOO_LATE } from './member-clicks';

/**
 * A bundle is one message about many work items. Its "members" are their assignments, not people. A member is `open`
 * while it waits for the reader's answer, and `held` if it is listed but needs none, as after they accepted it.
 *
 * A click applies only to what the reader was shown. If Ana clicks "Accept all" on five offers while a sixth joins, she
 * accepts five. So messages and forms remember the bundle's sequence number, which grows with each change.
 */

const noneVisible = (views: readonly View<unknown>[]): RefusedClick => ({
  code: 'no-access',
  text: () =>
    views.every(({ access }) => access === 'no')
      ? 'You can’t open these work items. Ask a Jira admin for access.'
      : unknownAccessText({ kind: 'work-item' }),
  forEveryone: false,
});

/** Handles the buttons and forms of a bundle's message. Each member accepts or refuses the command separately. */
export function createBundleClicks(deps: AssignmentClickDeps & BundleListDeps & MemberClickDeps): SlackClicks {
  const { forms, queue, clock } = deps;
  const { records } = createBundles(deps);
  const { submitToMembers } = createMemberClicks(deps);
  // The bundle only passes clicks on. Its members decide whether a click replaces an earlier one, or is refused.
  const submitToBundle = createSubmit({ records, clock }, { replaces: () => false, refusalOf: () => undefined });

  /**
   * Stores the click with each member. If that would take longer than Slack waits, stores it with the bundle, whose
   * relay passes it on. `received` has the click's ID, its time, and where to reply. A refusal hands back the reason
   * that the person had `written`, so that it isn't lost.
   */
  async function storeCommand(
    id: string,
    command: QueuedCommand,
    received: CommandId & Receipt,
    options?: { attempts: number; current: StoredBundle },
  ): Promise<ClickOutcome> {
    const { members = [], other: slackUserToLookUp, by } = command;
    const isQuick = members.length <= MAX_AT_ONCE && slackUserToLookUp === undefined;
    if (isQuick) return submitToMembers(id, command, received);
    const outcome = await submitToBundle(id, { ...received, by, command }, options);
    if (!outcome.ok) return err({ ...outcome.error, written: command.reason });
    return ok({ ...outcome.value, queueCheck: () => queue.push('relay', { id }) });
  }

  /** Only the reader can be known to have all the work items, without loading each of them. */
  async function findChoiceRefusal(bundle: Bundle, command: QueuedCommand): Promise<RefusedClick | undefined> {
    const [first] = command.members ?? [];
    if (first === undefined || isForLead(bundle)) return undefined;
    if ((await loadChosenAccount(deps.people.trust, command)) !== bundle.to) return undefined;
    const [member] = await createAssignmentQueries(deps.store).loadMany([first.id]);
    return member && samePersonRefusal(member.state, { ...command, round: first.round }, bundle.to);
  }

  async function buildForm(stored: StoredBundle, action: string): ReturnType<SlackRecord['buildForm']> {
    if (!isKeyOf(BUNDLE_FORMS, action)) return err(refusedBy('message-unknown'));
    const count = membersFor(stored.state, action).length;
    const views = count === 0 ? [] : await loadMemberViews(deps, stored, 'form');
    if (views.length === 0) return err(TOO_LATE);
    const visible = views.filter(({ access }) => access === 'yes');
    if (visible.length === 0) return err(noneVisible(views));
    return ok(await forms.buildBundleForm(action, visible, count, sequenceListingAll(stored.state)));
  }

  const toRecord = (stored: StoredBundle): SlackRecord => ({
    id: stored.id,
    accountsAsked: () => [stored.state.to],
    commandFor(action) {
      const parsed = parseQueuedCommand(action);
      if (!parsed.ok) return parsed;
      const command = { ...parsed.value, members: [...chosenMembers(stored.state, action)] };
      return ok({
        // This `run` is called while Slack waits. If the click is queued, `what` goes to the `run` below as JSON.
        what: command,
        async run(commandId, attempts, receipt) {
          const refusal = await findChoiceRefusal(stored.state, command);
          if (refusal !== undefined) return err(refusal);
          return storeCommand(stored.id, command, { ...commandId, ...receipt }, { attempts, current: stored });
        },
      });
    },
    buildForm: ({ action }) => buildForm(stored, action),
  });

  return {
    parse: async (stored) => toRecord(records.parse(stored)),
    run: (id, command, commandId, receipt) =>
      storeCommand(id, readOrThrow(queuedCommandSchema, command, 'Slack command'), { ...commandId, ...receipt }),
  };
}

/**
 * The members that an action can apply to, without those that joined after `shownSequence`. Two actions pass on work
 * that the reader has: `reassign` to a person or pool of their choice, and `hand-over` to the pool whose rule matches
 * it now. All others answer an open ask.
 */
function membersFor(bundle: Bundle, action: string, shownSequence?: number): readonly Member[] {
  const passesWorkOn = action === 'reassign' || action === 'hand-over';
  return membersAt(bundle, passesWorkOn ? 'held' : 'open', shownSequence);
}

function chosenMembers(bundle: Bundle, { action, entries, message }: UserAction): readonly Member[] {
  const chosen = entries?.get(INPUT.items)?.chosen;
  // A button, such as "Accept all", applies to the members that its message counted.
  if (chosen === undefined) return membersFor(bundle, action, message?.shown ?? 0);

  // The option "All" applies to the members that its form counted. A lead's form has no such option.
  const allOption = chosen.find((value) => value.startsWith(ALL_ITEMS));
  if (allOption !== undefined && !isForLead(bundle)) {
    const shownSequence = Number(allOption.slice(ALL_ITEMS.length));
    return membersFor(bundle, action, shownSequence);
  }
  return membersFor(bundle, action).filter(({ id }) => chosen.includes(id));
}
