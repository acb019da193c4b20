import type { Audit } from '../../../base/ledger/audit';
import type { Clock } from '../../../base/ports';
import type { Confluence } from '../../../clients/atlassian/confluence';
import type { Jira } from '../../../clients/atlassian/jira';
import type { ReasonTexts } from '../../../features/history/view';
import type { NotificationStore } from '../../../messaging/delivery/store';
import type { Connections } from '../../../messaging/workspaces/connections';
import type { ResolvePerson } from '../../../site/people/account-search';
import type { Delegations } from '../../../site/people/delegations';
import type { Subject, SubjectKey } from '../../../site/subjects/core/model';
import type { PolledAccess } from '../../../site/subjects/polled-access';
import type { Subjects } from '../../../site/subjects/subjects';
import type { ViewerNames } from '../../../site/subjects/viewer-names';
import type { Approvals } from '../../approvals';
import type { Definitions } from '../../definition/definitions';
import type { DelegationChange } from '../../delegation-change';
import type { RunDry } from '../../dry-run';
import type { InboxOf } from '../../notify/inbox';
import type { StoredApproval } from '../../store';
import type { Upkeep } from '../../upkeep';
import type { PreviewDelivery } from '../views/delivery-preview';

/** Dependencies shared by the calls for the issue panel, the page byline and "My work". */
export type Deps = {
  clock: Clock;
  correlation: string;
  words: ReasonTexts;
  approvals: Pick<Approvals, 'load' | 'begin' | 'noteRefused'>;
  storedOn: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
  definitions: Pick<Definitions, 'load' | 'list' | 'forSubject'>;
  dryRun: RunDry;
  inboxOf: InboxOf;
  names: Pick<ViewerNames, 'of'>;
  polledAccess: PolledAccess;
  subjects: Pick<Subjects, 'load' | 'read' | 'readIfVisible'>;
  /** Calls Jira or Confluence as the viewer. */
  isAdminOf: (subject: Subject) => Promise<boolean>;
  people: { resolvePerson: ResolvePerson };
  delegations: Pick<Delegations, 'rulesOf' | 'save' | 'remove'>;
  delegationsChanged: DelegationChange;
  upkeep: Pick<Upkeep, 'handle' | 'visit'>;
  rows: Pick<NotificationStore, 'requestsOf'>;
  audit: Pick<Audit, 'read'>;
  jira: Pick<Jira, 'findPeople'>;
  confluence: Pick<Confluence, 'findPeople'>;
  connections: Pick<Connections, 'current'>;
  previewDelivery: PreviewDelivery;
};
