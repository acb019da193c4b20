import { expect, it } from 'vitest';
import { givenApp } from '../support/given-app';
import { TASKS, typesOf } from '../support/tasks';

type Recovery =
  /** It is queued with `queueKeptTask`. */
  | 'kept'
  /** A stored row is due, or becomes due, and the sweep finds it. */
  | 'sweep'
  /** This scheduled job continues the work from its stored position, or begins it again. */
  | { job: string }
  /** Why nothing has to queue it again. */
  | { needless: string };

const ASKS_AGAIN = { needless: 'It answers a person, who sees that no answer came, and can ask again.' };

/** What makes up for a lost task. A chain also needs a row in `journeys/platform/lost-tasks.test.ts`. */
const RECOVERIES: Record<string, Recovery | readonly Recovery[]> = {
  job: { needless: 'The next trigger queues the job again.' },

  'subject-changed': { job: 'missed-events' },
  'subject-deleted': { job: 'missed-events' },
  'project-deleted': { needless: 'Only earlier versions queue it.' },
  'space-archive': 'kept',
  'event-backlog': { job: 'missed-events' },
  'waiting-starts': { job: 'missed-events' },
  'urgent-starts': { needless: 'The starts stay in their waiting rows, and take their ordinary turn.' },
  'search-events': [{ job: 'missed-events' }, { job: 'missed-page-events' }, { job: 'missed-copies' }],
  'existing-pages': { job: 'missed-page-events' },
  'approval-backfill': { job: 'approval-backfill' },
  'definition-archived': 'kept',
  'sync-archived-space': 'kept',
  'cancel-in-project': 'kept',
  'read-subject': ['kept', { needless: 'If a view queued it, the next view finds the same difference.' }],
  'sync-subject': 'kept',
  upkeep: 'sweep',
  approvers: 'sweep',
  'check-approver-access': ['kept', { needless: 'The next daily lookup queues a check for regained access again.' }],
  'fill-request': ASKS_AGAIN,
  'submit-request': ASKS_AGAIN,

  route: 'sweep',
  'review-routing': ['kept', { job: 'reconcile-routing' }],
  'review-assignments': [{ job: 'find-missed-work' }, { job: 'reconcile-routing' }],
  'review-lane': { job: 'find-missed-work' },
  'search-space': ['kept', { job: 'find-missed-work' }, { job: 'reconcile-routing' }],
  'search-moved': { job: 'find-missed-work' },
  'route-batch': { job: 'find-missed-work' },
  reconcile: { job: 'reconcile-routing' },
  'refresh-routing': { job: 'reconcile-routing' },
  'refresh-schedules': { job: 'reconcile-routing' },
  metrics: { job: 'routing-metrics' },

  'message-list': 'sweep',
  digests: 'sweep',
  'check-channel-members': { job: 'check-channel-members' },
  webhooks: 'sweep',
  relinked: 'kept',
  replacement: { job: 'replacements' },
  retention: { job: 'retention' },
  'personal-data': { job: 'personal-data' },
  'count-messages': { job: 'delivery-figures' },
  'count-history': { job: 'history-counts' },
  'check-values': { job: 'check-values' },
  'site-check': { job: 'site-check' },
  'validate-blocks': { job: 'site-check' },

  'slack/command': ['sweep', { needless: 'A click that couldn’t be stored leaves its request open.' }],
  'slack/answer': ASKS_AGAIN,
  'slack/refusal': ASKS_AGAIN,
  'slack/fill': ASKS_AGAIN,
  'slack/home': ASKS_AGAIN,
  'slack/list': ASKS_AGAIN,
  'slack/answer-refused': { needless: 'If Slack keeps refusing answers, the next one tells Health.' },
  'slack/stranded-progress': { needless: 'Its response URL expires before a job could repeat it.' },
  'slack/delegations': 'kept',
  'slack/connection/app-uninstalled': 'kept',
  'slack/connection/tokens-revoked': 'kept',
  'slack/connection/channel-moved': 'kept',
  'slack/connection/channel-shared': 'kept',
  'slack/connection/workspace-gone': 'kept',
  'slack/connection/updates-late': { job: 'repair-messages' },
  'slack/connection/search-late-updates': { job: 'repair-messages' },
};

it('says for every type of task what happens if it is lost', () => {
  expect(new Set(Object.keys(RECOVERIES))).toEqual(new Set(TASKS.flatMap(({ schema }) => typesOf(schema))));
});

it('relies only on jobs that exist', () => {
  const existing = givenApp().app.services.modules.flatMap(({ jobs = [] }) => jobs.map(({ name }) => name));
  const named = Object.values(RECOVERIES)
    .flat()
    .flatMap((each) => (typeof each === 'object' && 'job' in each ? [each.job] : []));

  expect(named.filter((name) => !existing.includes(name))).toEqual([]);
});
