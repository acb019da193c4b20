import type { Clock } from '../../base/ports';
import type { Audit } from '../../base/runtime/audit';
import type { AccountId } from '../../base/shared/brand';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { ReasonTexts } from '../../features/history/view';
import type { RetryOutcome } from '../../messaging/delivery/describe';
import type { ReaderZoneDeps } from '../../messaging/delivery/reader-zone';
import type { NotificationStore } from '../../messaging/delivery/store';
import type { Connections } from '../../messaging/workspaces/connections';
import type { ResolvePerson } from '../../site/people/account-search';
import type { Delegations } from '../../site/people/delegations';
import type { MissingSubjectAccessCheck } from '../../site/subjects/access/jira-from-confluence';
import type { PolledAccess } from '../../site/subjects/access/polled-access';
import type { ViewerNames } from '../../site/subjects/access/viewer-names';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { Subjects } from '../../site/subjects/subjects';
import type { Approval } from '../core/model';
import type { Definitions } from '../definition/definitions';
import type { Confinement } from '../definition/space/confinement';
import type { MessageHistoryLoader } from '../history/messages';
import type { ApprovalInboxLoader } from '../notify/inbox';
import type { DelegationChange } from '../process/delegation-change';
import type { DryRunner } from '../process/dry-run';
import type { EditorPreviewDeps } from '../process/editors/starting-editors';
import type { RequestDeps } from '../process/request';
import type { Roles } from '../process/roles';
import type { ApprovalUpkeep } from '../process/upkeep';
import type { VisitCheck } from '../process/version-check';
import type { Approvals } from '../store/approvals';
import type { StoredApproval } from '../store/store';
import type { PreviewDelivery } from '../views/delivery-preview';
import type { HiddenSubjectDeps } from './hidden-subject';

/** Dependencies shared by the calls for the issue panel, the page byline and "My work". */
export type PanelDeps = RequestDeps &
  ReaderZoneDeps &
  EditorPreviewDeps &
  HiddenSubjectDeps & {
    clock: Clock;
    correlation: string;
    words: ReasonTexts;
    approvals: Pick<Approvals, 'load' | 'begin' | 'addImpliedWatch' | 'findStartRefusal' | 'noteRefused'>;
    loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
    definitions: Pick<Definitions, 'find' | 'load' | 'list' | 'listOffered'>;
    dryRun: DryRunner;
    loadInbox: ApprovalInboxLoader;
    names: Pick<ViewerNames, 'fetchVisible'>;
    accessToUnread: MissingSubjectAccessCheck;
    polledAccess: PolledAccess;
    subjects: Pick<Subjects, 'readAsViewer' | 'read' | 'readIfVisible'>;
    confinement: Pick<Confinement, 'bansExternal'>;
    roles: Roles;
    people: { resolvePerson: ResolvePerson };
    delegations: Pick<Delegations, 'loadRules' | 'save' | 'remove'>;
    delegationsChanged: DelegationChange;
    checkVersions: VisitCheck;
    upkeep: Pick<ApprovalUpkeep, 'handle' | 'visit' | 'recheckStart'>;
    notifications: Pick<NotificationStore, 'loadRequests' | 'loadAll'>;
    retryAction: (approval: Approval, retry: { by: AccountId; index: number }) => Promise<RetryOutcome>;
    audit: Pick<Audit, 'read'>;
    messagesOf: MessageHistoryLoader;
    jira: Pick<Jira, 'findPeople'>;
    confluence: Pick<Confluence, 'findPeople'>;
    connections: Pick<Connections, 'loadDefault'>;
    previewDelivery: PreviewDelivery;
  };
