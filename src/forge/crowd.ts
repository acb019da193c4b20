import type { SubjectKey } from '../site/subjects/core/model';
import { countInMinute } from './process-counts';

const MAX_VIEWS_PER_MINUTE = 30;

/**
 * Counts a view, and says whether it may read the store. All of a site's work shares the store's limit per minute, so a
 * crowd on one subject would otherwise block every decision. Forge forbids caching the rows in memory instead. The
 * count is per process, so the more processes Forge starts, the more views get through.
 */
export const admitView = (surface: 'status' | 'macro', { kind, id }: SubjectKey): boolean =>
  countInMinute(`${surface} ${kind} ${id}`) <= MAX_VIEWS_PER_MINUTE;
