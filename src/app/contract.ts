/**
 * Types for the calls from the front end to the resolvers. The resolvers still validate every payload at runtime.
 * Instants are milliseconds since the epoch. A person is either an Atlassian account ID or `mailto:` followed by an
 * address. The front end looks up account names in Jira or Confluence, with the viewer's permissions.
 */

import type { PortalStatus, SubjectView } from '../approvals/views/contract';
import type { InboxEntry } from '../approvals/views/inbox-contract';
import type { AssignmentView, OpenWorkView } from '../assignments/panel/contract';
import type { Answer } from '../base/shared/answer';
import type { Signatures } from '../features/call';
import type { WatchResponse } from '../features/first-views/contract';
import type { Lazy } from '../features/module';
import type { ENGINES } from './engines';
import type { withFeatures } from './modules';

export type * from '../approvals/existing/contract';
export type * from '../approvals/macro/contract';
export type * from '../approvals/overview/all/contract';
export type * from '../approvals/overview/space/contract';
export type * from '../approvals/overview/times/contract';
export type * from '../approvals/views/contract';
export type * from '../approvals/views/editor-contract';
export type * from '../approvals/views/history-contract';
export type * from '../approvals/views/inbox-contract';
export type * from '../assignments/events/reconcile/contract';
export type * from '../assignments/panel/contract';
export type * from '../assignments/settings/contract';
export type * from '../assignments/settings/on-call/contract';
export type * from '../assignments/settings/switches-contract';
export type * from '../base/shared/answer';
export type * from '../features/audit/contract';
export type * from '../features/digest/contract';
export type * from '../features/first-views/contract';
export type * from '../features/get-started/contract';
export type * from '../features/health/contract';
export type * from '../features/history/contract';
export type * from '../features/linked-accounts/contract';
export type * from '../features/mail-setup/contract';
export type * from '../features/person/contract';
export type * from '../features/preferences/contract';
export type * from '../features/privacy/contract';
export type * from '../features/replacement/contract';
export type * from '../features/retention/contract';
export type * from '../features/site-check/contract';
export type * from '../features/site-file/contract';
export type * from '../features/slack-setup/contract';
export type * from '../features/template-editor/contract';
export type * from '../features/web-api/contract';
export type * from '../features/webhooks/contract';

type AnyEngine = (typeof ENGINES)[number];
type AnyModule = ReturnType<typeof withFeatures<AnyEngine>>[number];
type CallsOf<M> = M extends { calls: Lazy<readonly (infer Group)[]> } ? Group : never;
// `extends unknown` applies a type to each member of a union separately.
type NamesIn<Group> = Group extends unknown ? keyof Group : never;
type PrefixOf<M> = M extends { callPrefixes: readonly (infer Prefix extends string)[] } ? Prefix : never;
/** The names of a module's calls that match none of its `callPrefixes`, so that no resolver would find them. */
type UnreachableCalls<M> = M extends unknown ? Exclude<NamesIn<CallsOf<M>>, `${PrefixOf<M>}${string}`> : never;
type MustBeNever<T extends never> = T;

/** If the compiler names a call here, add its prefix to `callPrefixes` in its module. */
type AllCalls = CallsOf<AnyModule> | MustBeNever<UnreachableCalls<AnyModule>>;

export type ApiScope = AnyEngine['webApi']['scopes'][number];

/** Display names by account ID. The page looks up any that are missing. */
export type Names = Readonly<Record<string, string>>;

/** A part is left out if it failed to load. */
export type PanelView = {
  approvals?: Answer<SubjectView>;
  assignment?: Answer<AssignmentView | null>;
  viewer: string;
  names: Names;
};

export type InboxView = OpenWorkView & { approvals: readonly InboxEntry[]; names: Names };

/** These calls merge the views of all engines, so their types can't be inferred from their declarations. */
type FirstViews = {
  'panel/watch': (input: { version?: string; isBrief?: boolean }) => Answer<WatchResponse<PanelView>>;
  'inbox/watch': (input: { version?: string }) => Answer<WatchResponse<InboxView>>;
};

/** The calls for the issue panel, the page byline, "My work" and the space settings. */
export type UserApi = Omit<Signatures<AllCalls, 'user' | 'shared'>, keyof FirstViews> & FirstViews;

/** The calls for the settings page. All of them require a Jira admin. */
export type AdminApi = Signatures<AllCalls, 'admin' | 'shared'>;

/** The settings page calls that anyone may make. */
export type HelpApi = Signatures<AllCalls, 'help'>;

/** The only calls of the portal's resolver. */
export type PortalApi = {
  'portal/status': () => Answer<PortalStatus>;
  'portal/reply': (input: { id: string; text: string; requestId: string }) => Answer<PortalStatus>;
};
