import { hasSubmissions } from '../../../base/runtime/stored-clicks';
import { accountsAmong } from '../../../base/shared/brand';
import { officeHoursIn } from '../../../base/time/office-hours';
import { CLOSING_EMAIL, type Notification } from '../../../messaging/core/model';
import type { Notifier, Notify, Snapshot } from '../../../messaging/core/notifier';
import { withCause } from '../../../messaging/core/trace';
import type { Directory } from '../../../site/people/directory';
import { ASK_WAITS_FOR_WORKING_HOURS } from '../../notify/ask-rules';
import { isExpiredOffer, waitForRouter } from '../../notify/expired-offer';
import { bundleMessageKey } from '../../notify/keys';
import { notReached } from '../../notify/messages/notice';
import { planFailureNotices } from '../../notify/planning/failure-notices';
import { BUNDLE_BUTTONS } from '../../notify/slack/actions';
import { textsOf } from '../../notify/texts';
import { workItems } from '../../notify/words';
import { createAssignmentQueries, type StoredAssignment } from '../../store/store';
import { createBundles, currentMembers, isAboutHeldWork, membersAt, type StoredBundle } from './bundles';
import { bundleClosing, bundleContent } from './content';
import { type BundleListDeps, loadMemberViews, loadUntilListIsFull } from './list';
import type { MemberClicks } from './member-clicks';

type Deps = BundleListDeps & {
  correlation: string;
  notify: Notify;
  directory: Pick<Directory, 'find'>;
  memberClicks: Pick<MemberClicks, 'forwardClicks'>;
};

export type BundleNotifier = Notifier & {
  /** Updates the bundle and its message from these assignments, which need not all be members. */
  syncMembers(id: string, assignments: readonly StoredAssignment[]): Promise<void>;
};

/** Posts a bundle's message and keeps it up to date. Audit entries are written for the members, not the bundle. */
export function createBundleNotifier(deps: Deps): BundleNotifier {
  const { store, notify, directory } = deps;
  const { records, updateStages } = createBundles(deps);
  const { loadMany } = createAssignmentQueries(store);

  /**
   * What delivery needs to know about a bundle. Its members (the assignments that it lists) are `open` while they wait
   * for an answer, and `held` if they need none. A closing email is needed only if none is open any more, and one of
   * the asks ended without the reader's answer (`hasLapsed`).
   */
  function snapshotOf(stored: StoredBundle): Snapshot {
    const { id, sequence, state } = stored;
    const isOpen = membersAt(state, 'open').length > 0;
    const isWorthSending = isOpen || (isAboutHeldWork(state) && membersAt(state, 'held').length > 0);
    const hasEndedUnanswered = !isOpen && state.hasLapsed === true;
    return {
      record: id,
      sequence,
      groupOf: () => undefined,
      workingHoursFor: () => (ASK_WAITS_FOR_WORKING_HOURS[state.kind] ? officeHoursIn('UTC') : undefined),
      obsoleteReason({ topic }) {
        const isNeeded = topic === CLOSING_EMAIL ? hasEndedUnanswered : isWorthSending;
        return isNeeded ? undefined : 'settled-before-sent';
      },
      async findReasonToWithhold({ kind }) {
        if (kind !== 'notice' && (await hasExpiredOffer(stored))) waitForRouter();
        return undefined;
      },
      isOverFor: () => hasEndedUnanswered,
      isAwaited: ({ kind }) => isOpen && kind !== 'notice',
      async planFailureNotices(failed) {
        const members = await loadMany(currentMembers(state).map((member) => member.id));
        return planFailureNotices(
          members.map((member) => member.state.routing),
          failed,
        );
      },
      isUrgent: () => state.isUrgent === true,
      respondBy: () => state.respondBy,
      accountsIn: (rows) => [...new Set([state.to, ...accountsAmong(rows.map(({ recipient }) => recipient))])],
      texts: textsOf(directory, BUNDLE_BUTTONS, (row) => buildContent(stored, row)),
    };
  }

  async function hasExpiredOffer({ id, state }: StoredBundle): Promise<boolean> {
    const at = deps.clock.now();
    if (state.respondBy === undefined || at < state.respondBy) return false;
    const members = await loadUntilListIsFull(store, state);
    return members.some(({ state: member }) =>
      member.asks.some(({ bundle, round }) => bundle === id && isExpiredOffer(member, round, at)),
    );
  }

  async function buildContent(stored: StoredBundle, row: Notification): Promise<ReturnType<typeof bundleContent>> {
    const { state } = stored;
    if (row.topic === CLOSING_EMAIL)
      return bundleClosing(state, await loadMemberViews(deps, stored, 'new', membersAt(state, 'ended')));
    // The only other notice tells a lead that the bundle didn't reach its reader.
    if (row.kind === 'notice') return { ...notReached(row), about: workItems(currentMembers(state).length) };
    const use = row.claim?.doing === 'update' ? 'update' : 'new';
    return bundleContent(state, await loadMemberViews(deps, stored, use));
  }

  async function updateNewMembers(stored: StoredBundle): Promise<StoredBundle> {
    return updateStages(stored, await loadMany(membersAt(stored.state, 'new').map(({ id }) => id)));
  }

  /**
   * Updates the stages of the members that the message is about to list. In a bulk change, their own relays lag far
   * behind the router, so each update would otherwise list work that has moved on, and check access to all of it.
   */
  async function updateListedMembers(stored: StoredBundle): Promise<StoredBundle> {
    return updateStages(stored, await loadUntilListIsFull(store, stored.state));
  }

  /** Posts or updates the message, and empties the outbox. Members in the stage `new` aren't shown yet. */
  async function announceChanges(stored: StoredBundle): Promise<void> {
    const { state, outbox } = stored;
    if (outbox.length === 0) return;
    const hasMembersToShow = membersAt(state, 'new').length < state.members.length;
    if (hasMembersToShow)
      await notify(withCause(outbox, snapshotOf(stored)), { created: [bundleMessageKey(state)], updated: [] });
    await records.markRelayed(stored, new Set(outbox.map(({ sequence }) => sequence)), []);
  }

  /** Passes on stored clicks first, then takes in new members, and ends by bringing the message up to date. */
  async function relay(id: string): Promise<void> {
    const stored = await records.load(id);
    if (stored === undefined) return;
    if (hasSubmissions(stored)) await deps.memberClicks.forwardClicks(stored);
    else if (hasUnrelayedMembers(stored)) await announceChanges(await updateNewMembers(stored));
    else return announceChanges(stored);
    // Members that changed in the meantime rely on this relay to update the message.
    await relay(id);
  }

  return {
    prepareRelay: async () => relay,
    async snapshot(id) {
      const stored = await records.load(id);
      if (stored === undefined) return undefined;
      // A click on a bundle is stored with the members.
      const members = await loadUntilListIsFull(store, stored.state);
      return { ...snapshotOf(stored), submitted: members.flatMap(({ submitted = [] }) => submitted) };
    },
    async syncMembers(id, assignments) {
      const stored = await records.load(id);
      if (stored === undefined) return;
      const updated = await updateStages(stored, assignments);
      const hasLostMembers = membersAt(updated.state, 'ended').length > membersAt(stored.state, 'ended').length;
      const current = hasLostMembers ? await updateListedMembers(updated) : updated;
      if (!hasUnrelayedMembers(current)) await announceChanges(current);
    },
  };
}

/** New members wait for the bundle's own relay, which counts all of them at once. */
const hasUnrelayedMembers = ({ outbox }: StoredBundle): boolean =>
  outbox.some(({ event }) => event.type !== 'bundle.changed');
