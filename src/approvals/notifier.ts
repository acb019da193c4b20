import { type Instant, type PersonId, toApprovalId } from '../base/shared/brand';
import { TransientError } from '../base/shared/errors';
import { lazily } from '../base/shared/lazily';
import { NEVER } from '../base/time/instant';
import type { Services } from '../features/module';
import { isEmailSite } from '../messaging/core/mechanism';
import type { Notification } from '../messaging/core/model';
import type { Snapshot } from '../messaging/core/notifier';
import { withSlackCopies } from '../messaging/delivery/sending/slack-copies';
import { createSubjectSurface } from '../messaging/delivery/sending/surfaces';
import type { RecordNotifier } from '../messaging/delivery/services';
import { SITE_ROWS } from '../site/subjects/products';
import { fetchReadableFields } from '../site/subjects/reading/field-names';
import type { Approval } from './core/model';
import { hasOutsideSeat } from './core/steps/outsiders';
import { withDelegationsAt } from './core/steps/seat';
import { undecidedIn } from './core/steps/waiting';
import { APPROVER_TOPICS } from './notify/hidden';
import { createLinks } from './notify/link';
import { forwardingOf } from './notify/planning/forwarding';
import { snapshotOf } from './notify/snapshot';
import { withLabels } from './notify/subject/labels';
import { createTexts, type Quote } from './notify/texts';
import { unlessOverruled } from './process/overruling';
import { createApprovalRelay } from './relay';
import type { ApprovalServices } from './services';
import type { StoredApproval } from './store/store';

const statesOf = (stored: readonly StoredApproval[]): readonly Approval[] => stored.map(({ state }) => state);

/** Connects approvals to delivery: renders their current messages, and writes to their subjects. */
export async function createApprovalNotifier(services: ApprovalServices, shared: Services): Promise<RecordNotifier> {
  const { delivery } = services;
  const { clock, jira, connections, people, directory, subjects } = services;
  const { approvals, loadApprovals, remarks, linkKey } = services;
  const listeners = await Promise.all(services.modules.flatMap((each) => each.approvalChanges?.(shared) ?? []));

  const textDeps = {
    loadFieldNames: lazily(() => fetchReadableFields(services)),
    directory,
    fetchSiteTitle: lazily(() => jira.fetchSiteTitle()),
    loadComments: remarks.loadComments,
    loadPortalReply: remarks.loadPortalReply,
    buildDecisionLink: createLinks({ key: linkKey.load, pageUrl: () => services.webTriggerUrl('external-approval') }),
    definitions: services.definitions,
    async isTrusted({ recipient, slack }: Notification): Promise<boolean> {
      if (recipient === undefined || slack?.user === undefined) return false;
      const { trust, mayAct } = await people.trust.checkTrust(recipient, slack.team, slack.user);
      return trust !== undefined && mayAct.includes(trust);
    },
  };

  const contacts = lazily(async () => (await services.workspaceMaintenance.contacts()).accounts);

  function snapshot({ state: stored, sequence, submitted }: StoredApproval, read = loadApprovals): Snapshot {
    // A message that was held up can go out after a delegation has ended, and before the lookup that notices it.
    const state = withDelegationsAt(stored, clock.now());
    const fetchOutsiderQuote = async (approval: Approval, reader: PersonId): Promise<Quote | undefined> =>
      (await import('./external/quote')).readQuote(services, approval, reader).catch((error: unknown) => {
        // A message has to say that its click is delayed while Jira is down.
        if (error instanceof TransientError && submitted?.length) return undefined;
        throw error;
      });
    const texts = createTexts({
      ...textDeps,
      fetchOutsiderQuote,
      approvalsOf: async (subject) => statesOf(await read(subject)),
    })(state, sequence);
    return {
      ...snapshotOf(state, sequence, texts),
      submitted,
      ...forwardingOf({ profiles: services.profiles, contacts }, state),
      findRestOfDayWait: async (row) =>
        (await import('./notify/planning/rest-of-day')).findRestOfDayWait(services, state, row),
      describeWrongMark: async (failed) =>
        (await import('./notify/subject/wrong-marks')).describeWrongMark(services, { approval: state, texts }, failed),
      outsiderCheckOf({ kind, topic = '', step, recipient }) {
        // A notice about a change asks for a decision, so the step that waits for the reader counts.
        const isAwaited = recipient !== undefined && undecidedIn(state).includes(recipient);
        const steps = state.steps.filter(
          ({ status }) => topic !== 'content-changed' || status === 'open' || !isAwaited,
        );
        const isAsked =
          kind === 'notice'
            ? APPROVER_TOPICS.includes(topic) && hasOutsideSeat({ steps }, recipient)
            : hasOutsideSeat(state, recipient, step);
        return recipient && isAsked ? () => services.outsiders.fetchAccess(state, recipient) : undefined;
      },
      findRestriction: state.definition.space && ((row) => services.confinement.findDeliveryRefusal(state, row)),
    };
  }

  const notify = withSlackCopies(delivery.notify, {
    ...services,
    findSlackUserByEmail: async (...wanted) =>
      isEmailSite((await connections.all()).mechanism) ? undefined : people.findSlackUserByEmail(...wanted),
  });

  const relay = createApprovalRelay(services, { listeners, snapshot, notify });

  return {
    async snapshot(record) {
      const stored = await approvals.load(toApprovalId(record));
      return stored && snapshot(stored);
    },
    async prepareRelay() {
      services.reads.expect(SITE_ROWS);
      return relay;
    },
    surfaces: unlessOverruled(
      withLabels(createSubjectSurface(subjects), { ...services, fetchOwnAccount: jira.fetchOwnAccount }),
      services,
    ),
  };
}

export async function loadClosingTime({ approvals }: ApprovalServices, record: string): Promise<Instant> {
  const stored = await approvals.load(toApprovalId(record));
  if (stored === undefined) return 0;
  const { state, outbox } = stored;
  return state.status !== 'pending' && state.settled && outbox.length === 0 ? state.closedAt : NEVER;
}
