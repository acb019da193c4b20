import * as z from 'zod/mini';
import type { Endpoint } from '../../features/web-api/endpoint';
import { writeShape } from '../../features/web-api/outcome';
import { cursor, PERSON_ERRORS, person, text, withDescription, workItemKey } from '../../features/web-api/shapes';
import { MAX_REASON_CHARS } from '../core/command';
import { OPEN_LISTS } from '../store/store';
import { assignmentAnswer, poolAnswer } from './answers';
import type { AssignmentScope } from './scopes';

export const PAGE_SIZE = 25;

const assignment = withDescription(workItemKey, 'Its ID, such as asg-10001, or the key of its work item.');
const pool = withDescription(z.optional(text(z.minLength(1), z.maxLength(200))), 'The ID or name of a pool.');
const reason = z.optional(z.string().check(z.trim(), z.maxLength(MAX_REASON_CHARS)));
const answer = {
  assignment,
  person: withDescription(person, 'The person in `offer.to`: an account ID, email address, or Slack ID.'),
  round: withDescription(
    z.optional(z.int().check(z.gte(1))),
    '`offer.round`, so that a late answer never counts for a newer offer.',
  ),
};

const write = { method: 'POST', output: z.object({ ...writeShape, assignment: assignmentAnswer }) } as const;
const ENDED = ['closed', 'not-routed'];
const ANSWER_ERRORS = {
  400: PERSON_ERRORS,
  404: ['no-assignment'],
  409: [...ENDED, 'too-late', 'not-asked', 'inactive', 'access-unknown'],
};

export const assignmentEndpoints = {
  requestAssignment: {
    ...write,
    path: '/v1/assignments',
    summary: 'Route a work item by the rules of its space',
    description: 'Changes nothing if it has an assignee or is being routed, unless `again` is set.',
    scope: 'assignments:write',
    input: z.strictObject({
      workItem: withDescription(workItemKey, 'Its key or ID.'),
      again: withDescription(z.optional(z.boolean()), 'Starts over, like Route again in Jira.'),
    }),
    errors: { 404: ['no-subject'], 409: [...ENDED, 'in-progress'] },
  },
  listAssignments: {
    method: 'GET',
    path: '/v1/assignments',
    summary: 'List assignments',
    description: `At most ${PAGE_SIZE} at a time, and a few seconds behind. Follow \`cursor\` until it is missing, also after an empty page.`,
    scope: 'assignments:read',
    input: z.strictObject({
      list: withDescription(
        z.enum([...OPEN_LISTS, 'closed']),
        '`offered` includes suggestions, and `open` is the rest of what is not closed. `closed` has the newest first.',
      ),
      pool,
      person: withDescription(
        z.optional(person),
        'The person who is asked, or else the assignee: an account ID, or the email address or Slack ID of a member of a pool. Not with `pool`.',
      ),
      cursor,
    }),
    output: z.object({ assignments: z.array(assignmentAnswer), cursor: z.optional(z.string()) }),
    errors: { 400: PERSON_ERRORS, 404: ['no-pool'] },
  },
  readAssignment: {
    method: 'GET',
    path: '/v1/assignments/{assignment}',
    summary: 'Read an assignment',
    scope: 'assignments:read',
    input: z.strictObject({ assignment }),
    output: z.object({ assignment: assignmentAnswer }),
    errors: { 404: ['no-assignment'] },
  },
  acceptAssignment: {
    ...write,
    path: '/v1/assignments/{assignment}/accept',
    summary: 'Accept an offer for the person who was asked',
    scope: 'assignments:answer',
    input: z.strictObject(answer),
    errors: { ...ANSWER_ERRORS, 409: [...ANSWER_ERRORS[409], 'no-access', 'left-pool'] },
  },
  declineAssignment: {
    ...write,
    path: '/v1/assignments/{assignment}/decline',
    summary: 'Decline an offer for the person who was asked',
    scope: 'assignments:answer',
    input: z.strictObject({ ...answer, reason }),
    errors: ANSWER_ERRORS,
  },
  reassignAssignment: {
    ...write,
    path: '/v1/assignments/{assignment}/reassign',
    summary: 'Offer the work to a person, to another pool, or to the next person',
    description: 'Needs a reason if it has an assignee, who keeps it until someone accepts.',
    scope: 'assignments:write',
    input: z.strictObject({
      assignment,
      to: withDescription(z.optional(person), 'An account ID, email address, or Slack ID.'),
      pool,
      reason,
    }),
    errors: {
      400: ['reason-required', ...PERSON_ERRORS],
      404: ['no-assignment', 'no-pool'],
      409: [...ENDED, 'same-person', 'not-assignable', 'pool-off'],
    },
  },
  releaseAssignment: {
    ...write,
    path: '/v1/assignments/{assignment}/release',
    summary: 'Remove the assignee, and stop routing until it is requested again',
    description: 'Work in progress needs a reason.',
    scope: 'assignments:write',
    input: z.strictObject({ assignment, reason }),
    errors: { 400: ['reason-required'], 404: ['no-assignment'], 409: ENDED },
  },
  listPools: {
    method: 'GET',
    path: '/v1/pools',
    summary: 'List pools',
    description: `At most ${PAGE_SIZE} at a time. Follow \`cursor\` until it is missing.`,
    scope: 'assignments:read',
    input: z.strictObject({ cursor }),
    output: z.object({ pools: z.array(poolAnswer), cursor: z.optional(z.string()) }),
    errors: {},
  },
} as const satisfies Record<string, Endpoint & { scope: AssignmentScope }>;
