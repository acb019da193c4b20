import { type Instant, toApprovalId } from '../base/shared/brand';
import { lazily } from '../base/shared/lazily';
import { NEVER } from '../base/time/instant';
import type { Services } from '../features/module';
import { WEBHOOKS } from '../features/webhooks/store';
import { isEmailSite } from '../messaging/core/mechanism';
import type { Snapshot } from '../messaging/core/notifier';
import { withSlackCopies } from '../messaging/delivery/sending/slack-copies';
import { createSubjectSurface } from '../messaging/delivery/sending/surfaces';
import type { RecordNotifier } from '../messaging/delivery/services';
import { readableFields } from '../site/subjects/reading/field-names';
import type { Approval } from './core/model';
import { createLinks } from './notify/link';
import { forwardingOf } from './notify/planning/forwarding';
import { snapshotOf } from './notify/snapshot';
import { withLabels } from './notify/subject/labels';
import { createTexts } from './notify/texts';
import { unlessOverruled } from './process/overruling';
import { createApprovalRelay } from './relay';
import type { ApprovalServices } from './services';
import type { StoredApproval } from './store/store';

const statesOf = (stored: readonly StoredApproval[]): readonly Approval[] => stored.map(({ state }) => state);

/** Connects approvals to delivery: renders their current messages, and writes to their subjects. */
export async function createApprovalNotifier(given: ApprovalServices, shared: Services): Promise<RecordNotifier> {
  const delivery = await given.delivery();
  const services = { ...given, store: delivery.store };
  const { log, jira, connections, people, directory, subjects } = services;
  const { approvals, storedOn, remarks, linkKey } = services;
  const listeners = await Promise.all(services.modules.flatMap((each) => each.approvalChanges?.(shared) ?? []));

  const textDeps = {
    loadFieldNames: lazily(() => readableFields(jira, log)),
    directory,
    siteTitle: lazily(() => jira.siteTitle()),
    commentsOf: remarks.commentsIn,
    linkFor: createLinks({ key: linkKey.load, pageUrl: () => services.webTriggerUrl('external-approval') }),
    definitions: services.definitions,
  };

  const contacts = lazily(async () => (await services.workspaceMaintenance.contacts()).accounts);

  function snapshot({ state, sequence, submitted }: StoredApproval, read = storedOn): Snapshot {
    const texts = createTexts({ ...textDeps, approvalsOf: async (subject) => statesOf(await read(subject)) })(
      state,
      sequence,
    );
    return {
      ...snapshotOf(state, sequence, texts),
      submitted,
      ...forwardingOf({ profiles: services.profiles, contacts }, state),
      wrongMarkOf: async (failed) =>
        (await import('./notify/subject/wrong-marks')).wrongMarkOf(given, { approval: state, texts }, failed),
      restrictionOn: state.definition.space && ((row) => services.confinement.refusalToDeliver(state, row)),
    };
  }

  const notify = withSlackCopies(delivery.notify, {
    ...services,
    slackUserWith: async (email) =>
      isEmailSite((await connections.all()).mechanism) ? undefined : people.slackUserWith(email),
  });

  const relay = createApprovalRelay(given, { store: delivery.store, listeners, snapshot, notify });

  return {
    async snapshot(record) {
      const stored = await approvals.load(toApprovalId(record));
      return stored && snapshot(stored);
    },
    async relayFor() {
      delivery.expect([WEBHOOKS, ...listeners.flatMap(({ refs }) => refs)]);
      return relay;
    },
    surfaces: unlessOverruled(
      withLabels(createSubjectSurface(subjects), { ...services, ownAccount: jira.ownAccount }),
      given,
    ),
  };
}

export async function closedAt({ approvals }: ApprovalServices, record: string): Promise<Instant> {
  const stored = await approvals.load(toApprovalId(record));
  if (stored === undefined) return 0;
  const { state, owed } = stored;
  return state.status !== 'pending' && state.settled && owed.length === 0 ? state.closedAt : NEVER;
}
