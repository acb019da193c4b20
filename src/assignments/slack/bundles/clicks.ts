import type { CommandId } from '../../../base/ledger/record';
import type { Receipt } from '../../../base/ledger/submission';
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
import type { AssignmentClickDeps } from '../engine';
import { ALL_ITEMS, parseQueuedCommand, type QueuedCommand, queuedCommandSchema } from '../queued-commands';
import {
  type Bundle,
  completeSince,
  createBundles,
  isForLead,
  type Member,
  membersAt,
  type StoredBundle,
} from './bundles';
import { type BundleListDeps, loadMemberViews } from './list';
import { createMemberClicks, MAX_AT_ONCE, type MemberClickDeps, TOO_LATE } from './member-clicks';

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
  const { submitAll } = createMemberClicks(deps);
  const submit = createSubmit({ records, clock }, { replaces: () => false, refusalOf: () => undefined });

  /** A click that would take longer than Slack waits is stored with the bundle, whose relay passes it on. */
  async function store(
    id: string,
    what: QueuedCommand,
    received: CommandId & Receipt,
    options?: { attempts: number; current: StoredBundle },
  ): Promise<ClickOutcome> {
    const { members = [], other, by } = what;
    if (members.length <= MAX_AT_ONCE && other === undefined) return submitAll(id, what, received);
    const outcome = await submit(id, { ...received, by, command: what }, options);
    if (!outcome.ok) return err({ ...outcome.error, written: what.reason });
    return ok({ ...outcome.value, queueCheck: () => queue.push('relay', { id }) });
  }

  async function buildForm(stored: StoredBundle, action: string): ReturnType<SlackRecord['buildForm']> {
    if (!isKeyOf(BUNDLE_FORMS, action)) return err(refusedBy('message-unknown'));
    const count = membersFor(stored.state, action).length;
    const views = count === 0 ? [] : await loadMemberViews(deps, stored, 'form');
    const listed = views.filter(({ access }) => access === 'yes');
    return listed.length === 0
      ? err(views.length === 0 ? TOO_LATE : noneVisible(views))
      : ok(await forms.buildBundleForm(action, listed, count, completeSince(stored.state)));
  }

  const toRecord = (stored: StoredBundle): SlackRecord => ({
    id: stored.id,
    accountsAsked: () => [stored.state.to],
    commandFor(action) {
      const given = parseQueuedCommand(action);
      if (!given.ok) return given;
      const what = { ...given.value, members: [...chosenIn(stored.state, action)] };
      return ok({
        what,
        run: (commandId, attempts, receipt) =>
          store(stored.id, what, { ...commandId, ...receipt }, { attempts, current: stored }),
      });
    },
    buildForm: ({ action }) => buildForm(stored, action),
  });

  return {
    parse: async (stored) => toRecord(records.parse(stored)),
    run: (id, what, commandId, receipt) =>
      store(id, readOrThrow(queuedCommandSchema, what, 'Slack command'), { ...commandId, ...receipt }),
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
