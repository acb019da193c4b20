import type { CommandId } from '../../../base/ledger/record';
import type { Receipt } from '../../../base/ledger/submission';
import type { Ports } from '../../../base/ports';
import type { AccountId } from '../../../base/shared/brand';
import { inParallel } from '../../../base/shared/parallel';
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
import { nomineeOf } from '../../core/assignment';
import { refusalOf } from '../../core/decide';
import { BUNDLE_FORMS, INPUT } from '../../notify/slack/actions';
import { refused } from '../../notify/slack/answers';
import { createAssignmentQueries, type StoredAssignment } from '../../store/store';
import type { AssignmentClickDeps } from '../engine';
import { ALL_ITEMS, order, parseQueuedCommand, type QueuedCommand, withAccount } from '../queued-commands';
import { createClickSubmit } from '../submit';
import {
  type Bundle,
  completeSince,
  createBundles,
  isForLead,
  type Member,
  membersAt,
  SINGLE_ASKS,
  type StoredBundle,
} from './bundles';
import { type BundleListDeps, listedIn } from './list';

/** Handling more members than this during a click would exceed Slack's response timeout. */
const MAX_AT_ONCE = 8;

/** After this delay, the router has usually written the assignees, or Jira has refused them. */
const WRITTEN_SECONDS = 10;

const TOO_LATE: RefusedClick = {
  code: 'too-late',
  text: () => 'Too late: none of these work items is waiting for you now.',
  forEveryone: true,
};

const noneVisible = (views: readonly View<unknown>[]): RefusedClick => ({
  code: 'no-access',
  text: () =>
    views.every(({ access }) => access === 'no')
      ? 'You can’t open these work items. Ask a Jira admin for access.'
      : unknownAccessText({ kind: 'work-item' }),
  forEveryone: false,
});

/** Handles the buttons and forms of a bundle's message. Each member accepts or refuses the command separately. */
export function createBundleClicks(
  deps: AssignmentClickDeps & BundleListDeps & Pick<Ports, 'correlation' | 'ids' | 'queue'>,
): SlackClicks {
  const { assignments, accountOf, forms, store, ids, queue } = deps;
  const { records, create } = createBundles(deps);
  const submit = createClickSubmit(assignments, deps.clock);

  /**
   * Creates a bundle for each person to whom the lead assigns many work items at once. Returns the bundle ids by
   * assignment.
   */
  async function bundlesFor(
    { type, by, to: chosen }: QueuedCommand,
    all: readonly StoredAssignment[],
  ): Promise<ReadonlyMap<string, string>> {
    const bundleOf = new Map<string, string>();
    const assigneeOf = ({ state }: StoredAssignment): AccountId | undefined => chosen ?? nomineeOf(state);
    for (const to of new Set(type === 'assign' ? all.map(assigneeOf) : [])) {
      const members = all
        .filter((each) => assigneeOf(each) === to)
        .map(({ id, sequence }) => ({ id, round: sequence + 1 }));
      if (to === undefined || to === by || members.length <= SINGLE_ASKS) continue;
      const id = ids.next('bdl');
      await create({ id, kind: 'assigned', to, members });
      await queue.push('relay', { id }, WRITTEN_SECONDS);
      for (const member of members) bundleOf.set(member.id, id);
    }
    return bundleOf;
  }

  /** Stores the click with each member, so that the member can't time out before the click is checked. */
  async function submitAll(
    inBundle: string,
    { members = [], ...given }: QueuedCommand,
    received: CommandId & Receipt,
  ): Promise<ClickOutcome> {
    const rounds = new Map(members.map(({ id, round }) => [id, round]));
    const named = await withAccount(given, accountOf);
    const stored = await createAssignmentQueries(store).byIds([...rounds.keys()]);
    if (!named.ok) return err(refused(named.error, stored[0]?.state, given));
    const bundleOf = await bundlesFor(named.value, stored);
    const commandFor = (id: string) => ({
      ...named.value,
      round: rounds.get(id) ?? given.round,
      inBundle,
      bundle: bundleOf.get(id),
    });
    const leftOut =
      stored.filter(({ id, state }) => refusalOf(state, commandFor(id)) !== undefined).length || undefined;
    const outcomes = await inParallel(MAX_AT_ONCE, stored, (current) =>
      submit(current.id, { ...received, by: given.by, command: { ...commandFor(current.id), leftOut } }, { current }),
    );

    const refusals = outcomes.flatMap((each) => (each.ok ? [] : [each.error]));
    const saved = outcomes.find((each) => each.ok);
    if (saved === undefined) {
      return err({ ...(refusals.find(({ forEveryone }) => !forEveryone) ?? TOO_LATE), written: given.reason });
    }
    const waiting = stored.filter((_, index) => outcomes[index]?.ok).map(({ id }) => id);
    return ok({ ...saved.value, queueCheck: (clicked) => assignments.queueCheck(waiting, clicked) });
  }

  async function formFor(stored: StoredBundle, action: string): ReturnType<SlackRecord['formFor']> {
    if (!isKeyOf(BUNDLE_FORMS, action)) return err(refusedBy('message-unknown'));
    const count = membersFor(stored.state, action).length;
    const views = count === 0 ? [] : await listedIn(deps, stored, 'form');
    const listed = views.filter(({ access }) => access === 'yes');
    return listed.length === 0
      ? err(views.length === 0 ? TOO_LATE : noneVisible(views))
      : ok(await forms.forBundle(action, listed, count, completeSince(stored.state)));
  }

  const toRecord = (stored: StoredBundle): SlackRecord => ({
    id: stored.id,
    accountsAsked: () => [stored.state.to],
    commandFor(action) {
      const given = parseQueuedCommand(action);
      if (!given.ok) return given;
      const members = [...chosenIn(stored.state, action)];
      const what = { ...given.value, members };
      const isSlow = members.length > MAX_AT_ONCE || what.other !== undefined;
      return ok({
        what,
        isSlow,
        run: (commandId, _attempts, receipt) => submitAll(stored.id, what, { ...commandId, ...receipt }),
      });
    },
    formFor: ({ action }) => formFor(stored, action),
  });

  return {
    parse: async (stored) => toRecord(records.parse(stored)),
    run: (id, what, commandId, receipt) =>
      submitAll(id, readOrThrow(order, what, 'Slack command'), { ...commandId, ...receipt }),
  };
}

const membersFor = (bundle: Bundle, action: string, seen?: number): readonly Member[] =>
  membersAt(bundle, action === 'reassign' || action === 'hand-over' ? 'held' : 'open', seen);

/** "All" means the members that the message or form counted. A lead's answer applies only to the listed members. */
function chosenIn(bundle: Bundle, { action, entries, message }: UserAction): readonly Member[] {
  const chosen = entries?.get(INPUT.items)?.chosen;
  if (chosen === undefined) return membersFor(bundle, action, message?.shown ?? 0);
  const all = isForLead(bundle) ? undefined : chosen.find((value) => value.startsWith(ALL_ITEMS));
  return all === undefined
    ? membersFor(bundle, action).filter(({ id }) => chosen.includes(id))
    : membersFor(bundle, action, Number(all.slice(ALL_ITEMS.length)));
}
