import type { Config } from '../base/config';
import type { Host, ProductApi, RecordEntity, StoreRef } from '../base/ports';
import type { ChangeDescriber, VersionComparer } from '../base/runtime/change-log';
import type { Reads } from '../base/runtime/shared-reads';
import type { TaskHandler } from '../base/runtime/task';
import type { AccountId, Instant, PersonId } from '../base/shared/brand';
import type { Confluence } from '../clients/atlassian/confluence/confluence';
import type { Quota } from '../clients/atlassian/quota';
import type { UsageCause } from '../clients/atlassian/usage';
import type { MailApi } from '../clients/mail/mail-api';
import type { MailSettingsStore } from '../clients/mail/mail-settings';
import type { BlockKitContent } from '../clients/slack/client';
import type { Bridge } from '../messaging/bridge/bridge';
import type { SlackButtons, SlackClicks } from '../messaging/bridge/engine';
import type { WorkspaceMaintenance } from '../messaging/bridge/workspace-maintenance';
import type { InboxEntries } from '../messaging/core/inbox';
import type { Notification } from '../messaging/core/model';
import type { ChannelReaders } from '../messaging/delivery/default-channel/channel-readers';
import type { RecordHistory } from '../messaging/delivery/describe';
import type { PeopleServices } from '../messaging/delivery/people';
import type { DeliveryServices, RecordNotifier } from '../messaging/delivery/services';
import type { NotificationStore } from '../messaging/delivery/store';
import type { OwnSettings } from '../messaging/digest/settings';
import type { Template } from '../messaging/templates/catalog';
import type { ChannelUse } from '../messaging/workspaces/channels-in-use';
import type { SlackClients } from '../messaging/workspaces/clients';
import type { Connection } from '../messaging/workspaces/connections';
import type { Delegations } from '../site/people/delegations';
import type { Grant, OwnerCheck } from '../site/people/former-admins';
import type { ArchivedSpaces } from '../site/subjects/archived-spaces';
import type { SpaceRef } from '../site/subjects/core/archives';
import type { KnownSubjectEvent } from '../site/subjects/core/model';
import type { PinnedJira } from '../site/subjects/reading/language';
import type { SubjectServices } from '../site/subjects/services';
import type { ApprovalFacts, ApprovalListener } from './approval-facts';
import type { CallTable } from './call';

/**
 * Everything that a feature or an engine adds to the app. The file that declares a module is loaded while Slack waits
 * for a response, even on a cold start, so it must import the implementation lazily, inside these functions.
 *
 * List a new feature in `app/modules.ts`. To store its settings, use `defineDocument`, and add the key to
 * `LeaseDocumentName` in `base/ports.ts`.
 */
export type Module = {
  readonly records?: readonly RecordType[];
  /** How the names of its calls begin, so that a call loads only the module that owns it. */
  readonly callPrefixes?: readonly `${string}/${string}`[];
  /** The calls that the module's pages make, in one or more groups. */
  readonly calls?: Lazy<readonly CallTable[]>;
  readonly tasks?: Lazy<readonly TaskHandler[]>;
  readonly jobs?: readonly ScheduledJob[];
  /** The cause that Health shows for REST points used by the module's actions, tasks, events and messages. */
  readonly usageCause?: UsageCause;
  readonly productEvents?: Lazy<ProductListener>;
  /** Supplied by the one module that keeps approvals. Others use it as `services.approvalFacts`. */
  readonly approvalFacts?: Lazy<ApprovalFacts> | null;
  readonly approvalChanges?: Lazy<ApprovalListener> | null;
  /** The texts that admins can edit, grouped by their heading on the "Templates" page. */
  readonly templates?: Lazy<Readonly<Record<string, { readonly templates: readonly Template[] }>>>;
  /** An example of each of the module's Slack views and messages, which the site check has Slack validate. */
  readonly slackExamples?: Lazy<readonly SlackExample[]>;
  /** Describes changes to the module's settings for the audit log. */
  readonly changeWords?: Lazy<readonly ChangeDescriber[]>;
  /** For settings whose versions are kept, so that the audit log needn't store their differences. */
  readonly versionComparer?: Lazy<VersionComparer> | null;
  /** Returns a person's open items, for App Home, `/baton` and the digest. */
  readonly inbox?: (services: Services, account: AccountId) => Promise<InboxEntries>;
  readonly onDelegationsChanged?: (services: Services, whose: PersonId) => Promise<void>;
  /** Called with the rows from which an address was just erased. Work on them should wait `afterSeconds`. */
  readonly onAddressErased?:
    | ((services: Services, rows: readonly ErasedRow[], afterSeconds: number) => Promise<void>)
    | null;
  /** Called after a space was archived or restored, maybe twice. `services.archivedSpaces` says which it is now. */
  readonly onSpaceArchiveChanged?: (services: Services, space: SpaceRef) => Promise<void>;
  /** Returns the channels in a workspace that the module's settings use. */
  readonly channels?: (services: Services, connection: Connection) => Promise<readonly ChannelUse[]>;
  /** The owners of the module's settings. They are alerted to outages unless admins have chosen other contacts. */
  readonly owners?: Lazy<readonly AccountId[]>;
  /** Tokens, webhooks and anything else that acts with an admin's rights and must stop when the admin loses them. */
  readonly grants?: Lazy<readonly Grant[]>;
  /** The module's secrets that contain account IDs. Erasure needs this list because Forge can't enumerate secrets. */
  readonly secrets?: Lazy<readonly Secret[]>;
};

/** `value` is the row as it was before the erasure. */
export type ErasedRow = { readonly entity: string; readonly key: string; readonly value: unknown };

export type SlackExample = { readonly name: string } & BlockKitContent;

export type Lazy<T> = (services: Services) => Promise<T>;

/** A kind of record that notifications are about. Members that don't apply are null, so that none can be forgotten. */
export type RecordType = {
  /** The prefix of the record IDs. It must never change, because IDs are stored and sent to Slack. */
  readonly prefix: string;
  /** Null if records of this type aren't stored. */
  readonly entity: RecordEntity | null;
  /** Only an engine's records can have buttons. */
  readonly slack: { readonly buttons: SlackButtons; readonly clicks: Lazy<SlackClicks> } | null;
  /** Null if this record type handles its own message delivery. */
  readonly notifier: Lazy<RecordNotifier> | null;
  readonly history: Lazy<RecordHistory>;
  /**
   * Returns when a record closed, for retention. Returns `NEVER` while the record is open or has unrelayed events,
   * because relaying them would recreate deleted notifications. Returns 0 if each notification's retention period
   * starts when it is written.
   */
  readonly closedAt: (services: Services, record: string) => Promise<Instant>;
  /** Called for a message that is out of date because Slack couldn't be reached. */
  readonly onStaleMessage: ((services: Services, row: Notification) => Promise<void>) | null;
};

/**
 * An hourly or daily job runs as a queued task, up to 15 minutes after its trigger. It is retried if it fails, and must
 * be safe to run twice, also at the same time. A daily job has ten minutes, and an hourly one 55 seconds.
 */
export type ScheduledJob = {
  /** Unique in the app. It must never change, because queued tasks refer to it. */
  readonly name: string;
  readonly when: 'hourly' | 'daily' | 'uninstall';
  /** Set if people wait for the job's messages. It then runs before the others. */
  readonly isAwaited?: true;
  readonly run: Lazy<void>;
};

/**
 * Most events concern no module, and Jira can send thousands a minute. The `refs` of all modules are therefore read in
 * one call, and `handle` decides from those rows whether there is anything to do.
 */
export type ProductListener = (
  event: KnownSubjectEvent,
  payload: unknown,
) => Promise<{ readonly refs: readonly StoreRef[]; handle(rows: ReadonlyMap<string, unknown>): Promise<void> }>;

/** Erasure rewrites the secret inside `exclusively`, so that it can't undo a concurrent change. */
export type Secret = { readonly key: string; exclusively(work: () => Promise<void>): Promise<void> };

/** The services that every module can use. They live for one invocation, and most load their code on first use. */
export type Services = Host &
  SlackClients &
  SubjectServices &
  Pick<PeopleServices, 'profiles' | 'directory'> & {
    readonly config: Config;
    readonly reads: Reads;
    readonly modules: readonly Module[];
    /** The record types of all modules. */
    readonly recordTypes: readonly RecordType[];
    readonly jira: PinnedJira;
    readonly confluence: Confluence;
    /** What the two clients send their requests through. The site check uses them to see the site's own answers. */
    readonly jiraApi: ProductApi;
    readonly confluenceApi: ProductApi;
    readonly quota: Quota;
    readonly archivedSpaces: ArchivedSpaces;
    readonly mail: MailApi;
    readonly mailSettings: MailSettingsStore;
    readonly people: PeopleServices;
    readonly delegations: Pick<
      Delegations,
      | 'loadRules'
      | 'loadAbsences'
      | 'save'
      | 'remove'
      | 'setAway'
      | 'setBack'
      | 'cancelPlanned'
      | 'claimAddressNotice'
      | 'claimDelegateNotice'
    >;
    readonly approvalFacts: ApprovalFacts;
    readonly ownSettings: OwnSettings;
    readonly notifications: NotificationStore;
    readonly bridge: Pick<Bridge, 'runTask' | 'answers'>;
    readonly workspaceMaintenance: WorkspaceMaintenance;
    /** Tells the open pages that this invocation's writes concern. Never throws. */
    signalChanges(): Promise<void>;
    readonly ownerCheck: OwnerCheck;
    readonly delivery: DeliveryServices;
    readonly channelReaders: ChannelReaders;
    readonly delegationsChanged: (whose: PersonId) => Promise<void>;
    /** Calls `create` at most once in this invocation, so that a module's members can share what it returns. */
    readonly once: <T>(create: (services: Services) => T) => T;
  };

/** Concatenates the lists that `pick` returns for each module. `pick` returns undefined for a module without a list. */
export async function gather<M, T>(
  modules: readonly M[],
  pick: (module: M) => Promise<readonly T[]> | undefined,
): Promise<readonly T[]> {
  return (await Promise.all(modules.map((module) => pick(module) ?? []))).flat();
}

/** The inbox of each module that has one. */
export const inboxesOf = (services: Services) =>
  services.modules.flatMap(({ inbox }) => (inbox ? [{ inbox: (account: AccountId) => inbox(services, account) }] : []));
