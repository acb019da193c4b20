import type { DelegationView } from '../../site/people/core/delegation-view';
import type { PersonView } from '../linked-accounts/contract';

/**
 * What the People page and a person's page show to admins. A "place" is anything that depends on a person, such as an
 * open approval, a definition, or a pool.
 */

/**
 * A `customer` uses only the portal. `unknown` means that the account doesn't exist in Jira, or is hidden from Baton.
 */
export type AccountStatus = 'active' | 'deactivated' | 'customer' | 'unknown';

/** `name` is missing for an unknown account. */
export type AccountView = { accountId: string; name?: string; status: AccountStatus };

export type PersonPageView = AccountView & {
  slack: PersonView;
  absences: readonly DelegationView[];
  timeZone?: string;
};

/** The open approvals, definitions and pools that depend on a person. `stuck` is 0 while they are active. */
export type PlaceCounts = { approvals: number; stuck: number; definitions: number; pools: number };

export type PeopleRow = AccountView & PlaceCounts & { slack: PersonView };

export type PeopleFilter = 'deactivated' | 'no-slack';

/** An empty page may still have a cursor. `isCut` means that there are more people or places than Baton has read. */
export type PeoplePage = { rows: readonly PeopleRow[]; cursor?: string; isCut: boolean };

/**
 * The people whom a search text can mean. `addresses` are the email addresses of external approvers. An address that
 * belongs to an account is listed only if it also has a history as an external approver.
 */
export type PeopleMatches = { accounts: readonly AccountView[]; addresses: readonly string[]; isCut: boolean };

/** `stopped` has the IDs of the approvals that are stuck and the definitions that can't start because of the person. */
export type InactivePerson = AccountView & PlaceCounts & { stopped: readonly string[] };

/** The people whom Health warns about. With `isCut`, Baton read only some records, so the counts may be too low. */
export type PeopleAttention = {
  inactive: readonly InactivePerson[];
  withoutSlack: readonly AccountView[];
  /** The people whom Baton didn't look up, because the call's `only` list left them out. The page checks them. */
  unchecked?: readonly string[];
  isCut: boolean;
};

/** If the admin can't open the work item or page, `url` is omitted and the title says that it is hidden. */
export type PlaceSubject = { key: string; title: string; url?: string };

/** `isNeeded` means that the step can't pass unless the person acts, or someone takes their place. */
export type ApprovalPlaceView = {
  approvalId: string;
  subject: PlaceSubject;
  definitionName: string;
  step: number;
  stepName: string;
  /**
   * `again`: the person is needed only if the step starts over. `owner`: the approval comes from a space's definition,
   * which works with this person's access. `told`: the person only hears that it was approved.
   */
  role: 'approver' | 'delegate' | 'later' | 'escalation' | 'moderator' | 'again' | 'owner' | 'requester' | 'told';
  /** `returned`: waiting for the requester; `ahead`: not reached yet; `left-out`: the step's condition isn't met. */
  stage: 'open' | 'returned' | 'ahead' | 'left-out';
  isNeeded: boolean;
  isStuck: boolean;
  dueAt?: number;
  /** `YYYY-MM-DD`. Set if the due date has no time. */
  dueOn?: string;
  canReassign: boolean;
};

export type DefinitionRoleView =
  | { role: 'owner' | 'told'; isNeeded: boolean }
  | { role: 'approver'; isNeeded: boolean; stepName: string; approvers: number }
  /** `rows` counts those of the step's table that name the person, including “Anything else”. */
  | { role: 'row'; isNeeded: boolean; stepName: string; rows: number }
  | { role: 'required' | 'instead' | 'escalation' | 'moderator'; isNeeded: boolean; stepName: string };

export type DefinitionPlaceView = { id: string; name: string; space?: string; roles: readonly DefinitionRoleView[] };

export type PoolPlaceView = {
  id: string;
  name: string;
  roles: readonly ('lead' | 'member' | 'group-member' | 'rotation' | 'shifts')[];
  nextShift?: { from: number; hasBegun: boolean };
};

/** A routing rule whose condition names the person. `space` is a key. */
export type RulePlaceView = { space: string; index: number; name: string };

type WorkPlaceView = { id: string; subject: PlaceSubject; pool?: string; isOffer: boolean };

export type AssignedWorkView = {
  items: readonly WorkPlaceView[];
  /** The number of work items that aren't listed. */
  more: number;
  /** The work that Baton took away because the account was inactive. `at` is when that last happened. */
  moved?: { count: number; at: number };
};

/** Open approvals have a call of their own, because they are searched page by page. */
export type PlacesView = {
  definitions: readonly DefinitionPlaceView[];
  pools: readonly PoolPlaceView[];
  rules: readonly RulePlaceView[];
  work: AssignedWorkView;
};
