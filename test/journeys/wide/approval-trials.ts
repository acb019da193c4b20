import { DAILY_TRIALS } from './approvals/daily';
import { DEFINITION_TRIALS } from './approvals/definitions';
import { HEALTH_TRIALS } from './approvals/health';
import { LIST_TRIALS } from './approvals/lists';
import { PANEL_TRIALS } from './approvals/panel';
import { PASTED_NAMES_TRIAL } from './approvals/pasted-names';
import type { Trial } from './trial';

/** The calls of the pages about approvals and their definitions, and the daily jobs for definitions. */
export const APPROVAL_TRIALS: readonly Trial[] = [
  ...DEFINITION_TRIALS,
  PASTED_NAMES_TRIAL,
  ...LIST_TRIALS,
  ...PANEL_TRIALS,
  ...HEALTH_TRIALS,
  ...DAILY_TRIALS,
];

/** The other calls of those pages. Each makes the same few calls on any site, whatever its input. */
export const SMALL_APPROVAL_CALLS: readonly string[] = [
  'all/spaces',
  'approvals/confirm-deletion',
  'approvals/corrected',
  'approvals/retry-action',
  'audit/find',
  'choices/groups',
  'choices/profile-fields',
  'choices/projects',
  'choices/roles',
  'definitions/gallery',
  'delegations/list',
  'delegations/remove',
  'direct/get',
  'direct/save',
  'existing/progress',
  'existing/stop',
  'health/dismiss-refusal',
  'health/license',
  'health/permissions',
  'notifications/get',
  'notifications/resolve',
  'notifications/retry-action',
  'people/find',
  'settings/history',
  'site/pause',
  'site/usage',
  'space-definitions/channels',
  'space-definitions/gallery',
  'space-definitions/groups',
  'space-definitions/roles',
  'space-definitions/space',
  'space-policy/get',
  'space-policy/save',
  'space/backfill',
  'trial/get',
  'trial/start',
  'trial/suggest',
];
