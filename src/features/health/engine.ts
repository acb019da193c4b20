import type { NewWork } from '../../clients/atlassian/share';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { Lazy, Services } from '../module';
import type { DelayedView, UnmatchedNamesView } from './contract';

export type DelayedWork = Pick<DelayedView, 'kind' | 'since'> & { readonly on: SubjectKey };

export type EngineWithHealthChecks = {
  /**
   * For each of the engine's active settings, lists the names that its conditions use but that match nothing in Jira.
   */
  readonly unmatchedNames: Lazy<readonly UnmatchedNamesView[]>;
  /** Lists the stored work that waits after a failed attempt, page by page. Calls neither Jira nor Confluence. */
  readonly listDelayedWork: Lazy<AsyncIterable<readonly DelayedWork[]>>;
  /** Counts the engine's work that waits for the site's share, up to `most`. */
  readonly countWaitingForShare: (services: Services, most: number) => Promise<Partial<Record<NewWork, number>>>;
};
