import type { AccountId } from '../../base/shared/brand';
import type { NewWork } from '../../clients/atlassian/share';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { UnmatchedName } from '../../site/subjects/core/naming';
import type { Lazy, Services } from '../module';
import type { DelayedView, UnmatchedNamesView } from './contract';

export type DelayedWork = Pick<DelayedView, 'kind' | 'since'> & { readonly on: SubjectKey };

/** A definition or a routing rule. `label` begins a sentence about it. */
export type SettingWithNames = {
  readonly id: string;
  readonly label: string;
  readonly responsible: AccountId;
  readonly unmatched: readonly UnmatchedName[];
  /** The IDs of deleted fields that its start condition or rule tests. No work item shows that something was missed. */
  readonly deletedFields: readonly string[];
};

/** The daily check of one definition, or of one space's rules. A rule's ID is this `id`, a colon, and its name. */
export type NameRefresh = { readonly id: string; run(): Promise<readonly SettingWithNames[]> };

export type EngineWithHealthChecks = {
  /**
   * For each of the engine's active settings, lists the names that its conditions use but that match nothing in Jira.
   */
  readonly unmatchedNames?: Lazy<readonly UnmatchedNamesView[]>;
  /** Each finds the IDs of the values that some settings name, follows renames, and lists what matches nothing. */
  readonly listNameRefreshes?: Lazy<readonly NameRefresh[]>;
  /** Lists the stored work that waits after a failed attempt, page by page. Calls neither Jira nor Confluence. */
  readonly listDelayedWork?: Lazy<AsyncIterable<readonly DelayedWork[]>>;
  /** Counts the engine's work that waits for the site's share, up to `most`. */
  readonly countWaitingForShare?: (services: Services, most: number) => Promise<Partial<Record<NewWork, number>>>;
};
