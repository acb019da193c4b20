import type { Space } from '../world/pages';
import { companyWorld } from '../world/service-desk';
import type { Project, World } from '../world/world';

export const FINANCE: Project = { id: '10030', key: 'FIN', name: 'Finance' };
export const HANDBOOK: Space = { id: '40003', key: 'HAND', name: 'Handbook' };

/** The company with the two spaces that only its past uses. */
export const pastWorld: World = {
  ...companyWorld,
  projects: [...companyWorld.projects, FINANCE],
  spaces: [...companyWorld.spaces, HANDBOOK],
};

/**
 * The people who act in the past. Ben and Cleo are missing on purpose: most stories are theirs, so their Slack must show
 * only what the visitor has caused.
 */
export type Colleague =
  | 'ada'
  | 'dev'
  | 'hana'
  | 'ines'
  | 'lena'
  | 'nora'
  | 'omar'
  | 'priya'
  | 'raj'
  | 'sam'
  | 'tom'
  | 'yuki';

/** A request that is stuck because Lena has left. */
export const STUCK_REQUEST = 'Renew the courier contract';

/** The page that Cleo has approved, and the name of its definition. */
export const TRAVEL_POLICY = { pageId: '50003', definition: 'Policy review' };

/** When the past began and ended. */
export type Period = { from: number; until: number };
