import * as z from 'zod/mini';
import { jobTask } from '../../src/app/jobs';
import { fillRequestTask, submitRequestTask } from '../../src/approvals/slack/request/tasks';
import * as ofApprovals from '../../src/approvals/store/tasks';
import * as ofAssignments from '../../src/assignments/store/tasks';
import { checkValuesTask, figuresTask } from '../../src/features/health/tasks';
import * as ofHistory from '../../src/features/history/tasks';
import * as ofPrivacy from '../../src/features/privacy/tasks';
import { replacementTask } from '../../src/features/replacement/tasks';
import * as ofRetention from '../../src/features/retention/tasks';
import * as ofSiteCheck from '../../src/features/site-check/tasks';
import * as ofWebhooks from '../../src/features/webhooks/tasks';
import { slackTask } from '../../src/messaging/bridge/requests/tasks';
import { memberBatchTask } from '../../src/messaging/delivery/default-channel/tasks';
import { listTask } from '../../src/messaging/delivery/lists/tasks';
import * as ofDigests from '../../src/messaging/digest/tasks';
import * as ofPeople from '../../src/site/people/tasks';
import { spaceArchiveTask } from '../../src/site/subjects/archived-spaces';
import { subjectTask } from '../../src/site/subjects/events/product-event';

const FILES = [
  ofApprovals,
  ofAssignments,
  ofHistory,
  ofPrivacy,
  ofRetention,
  ofSiteCheck,
  ofWebhooks,
  ofDigests,
  ofPeople,
];

/** All task definitions. */
export const TASKS = [
  jobTask,
  slackTask,
  subjectTask,
  spaceArchiveTask,
  fillRequestTask,
  submitRequestTask,
  replacementTask,
  listTask,
  memberBatchTask,
  figuresTask,
  checkValuesTask,
  ...FILES.flatMap((each) => Object.values(each)),
];

/** The types that a schema accepts. Those of Slack's tasks are nested. */
export function typesOf(schema: unknown): readonly string[] {
  if (schema instanceof z.core.$ZodUnion) return schema._zod.def.options.flatMap(typesOf);
  if (schema instanceof z.ZodMiniPipe) return typesOf(schema.def.in);
  if (!(schema instanceof z.ZodMiniObject)) throw new Error('unknown kind of task schema');
  const { type, slack, event } = schema.shape;
  const inner = slack ?? event;
  const names: readonly string[] = type.def.values;
  return inner === undefined ? names : typesOf(inner).map((name) => `${names[0]}/${name}`);
}
