import type { NewWork } from '../../clients/atlassian/share';
import type { Lazy, Services } from '../module';
import type { UnmatchedNamesView } from './contract';

export type EngineWithHealthChecks = {
  /**
   * For each of the engine's active settings, lists the names that its conditions use but that match nothing in Jira.
   */
  readonly unmatchedNames: Lazy<readonly UnmatchedNamesView[]>;
  /** Counts the engine's work that waits for the site's share, up to `most`. */
  readonly waitingForShare: (services: Services, most: number) => Promise<Partial<Record<NewWork, number>>>;
};
