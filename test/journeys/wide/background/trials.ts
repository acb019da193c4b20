import type { Trial } from '../trial';
import { APPROVAL_TASK_TRIALS } from './approvals';
import { ROUTING_TASK_TRIALS } from './routing';
import { SLACK_TRIALS } from './slack';
import { WEB_API_TRIALS } from './web-api';

/** Jobs, tasks, events, and the routes of the web API. */
export const BACKGROUND_TRIALS: readonly Trial[] = [
  ...APPROVAL_TASK_TRIALS,
  ...ROUTING_TASK_TRIALS,
  ...SLACK_TRIALS,
  ...WEB_API_TRIALS,
];

/** The other tasks and routes. Each concerns one record or person, or takes a fixed portion and queues the rest. */
export const SMALL_BACKGROUND_WORK: readonly string[] = [
  ...['subject-deleted', 'project-deleted', 'read-subject', 'submit-request', 'relinked', 'space-archive'],
  ...['approval-backfill', 'count-messages', 'metrics', 'retention', 'site-check', 'validate-blocks', 'webhooks'],
  'sync-subject',
  'count-history',
  'GET /v1/assignments/{id}',
  ...['accept', 'decline', 'reassign', 'release'].map((action) => `POST /v1/assignments/{id}/${action}`),
];
