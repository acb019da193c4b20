import * as z from 'zod/mini';
import type { Endpoint } from '../../features/web-api/endpoint';
import { writeShape } from '../../features/web-api/outcome';
import { cursor, PERSON_ERRORS, withDescription, workItemKey } from '../../features/web-api/shapes';
import { approvalAnswer } from './answers';
import { definitionAnswer } from './definitions';
import {
  approvalInput,
  directInput,
  endInput,
  filterInput,
  PAGE_SIZE,
  pageId,
  reassignInput,
  remindInput,
  startInput,
} from './inputs';
import type { ApprovalScope } from './scopes';

const writeAnswer = z.object({ ...writeShape, approval: approvalAnswer });

const CHOSEN_ERRORS = [
  'approvers-missing',
  'step-not-chosen',
  'too-many-people',
  'person-repeated',
  'person-excluded',
  'person-inactive',
];

const REQUESTER_ERRORS = ['requester-unknown', 'requester-without-access'];

const START_ERRORS = [
  'no-step-applies',
  'page-too-large',
  'not-licensed',
  'outside-space',
  'owner-without-access',
  'external-not-allowed',
];
/** `refused` stands for any rarer cause, which the message names. */
const STEP_ERRORS = ['approval-closed', 'step-not-open', 'step-closed', 'step-returned', 'step-expired', 'refused'];

export const approvalEndpoints = {
  startApproval: {
    method: 'POST',
    path: '/v1/approvals',
    summary: 'Start an approval',
    description: 'Answers 202 while Baton looks up the first approvers.',
    scope: 'approvals:write',
    input: z.omit(startInput, { requestId: true }),
    output: writeAnswer,
    errors: {
      400: ['ambiguous', 'out-of-scope', ...REQUESTER_ERRORS, ...PERSON_ERRORS, ...CHOSEN_ERRORS],
      404: ['no-definition', 'no-subject'],
      409: START_ERRORS,
    },
  },
  listApprovals: {
    method: 'GET',
    path: '/v1/approvals',
    summary: 'List the approvals of one work item or page, or across all of them',
    description: `With \`workItem\` or \`page\`, it returns all approvals of that subject, newest first, and takes no other parameter. Without them, it also needs the scope \`approvals:list\`, and returns at most ${PAGE_SIZE} at a time, a few seconds behind. Follow \`cursor\` with the same filters until it is missing, even after an empty page. Each row costs REST points, so use webhooks to follow changes.`,
    scope: 'approvals:read',
    optionalScopes: ['approvals:list', 'approvals:comments'],
    input: z.strictObject({
      workItem: withDescription(z.optional(workItemKey), 'The key or ID of a work item.'),
      page: withDescription(z.optional(pageId), 'The ID of a Confluence page.'),
      ...filterInput.shape,
    }),
    output: z.object({
      approvals: z.array(approvalAnswer),
      cursor: z.optional(z.string()),
      incomplete: withDescription(
        z.optional(z.literal(true)),
        'Approvals may be missing: Baton is still indexing older ones after an update, or couldn’t check the token’s access to some.',
      ),
    }),
    errors: { 400: ['ambiguous', ...PERSON_ERRORS], 404: ['no-subject', 'no-definition'] },
  },
  readApproval: {
    method: 'GET',
    path: '/v1/approvals/{approval}',
    summary: 'Read an approval',
    scope: 'approvals:read',
    optionalScopes: ['approvals:comments'],
    input: approvalInput,
    output: z.object({ approval: approvalAnswer }),
    errors: { 404: ['no-approval'] },
  },
  cancelApproval: {
    method: 'POST',
    path: '/v1/approvals/{approval}/cancel',
    summary: 'Cancel an approval',
    description: 'Cancelling it again succeeds too.',
    scope: 'approvals:write',
    input: endInput,
    output: writeAnswer,
    errors: { 404: ['no-approval'], 409: ['approval-closed'] },
  },
  requestApproval: {
    method: 'POST',
    path: '/v1/direct-requests',
    summary: 'Ask people for approval, without a definition',
    description: 'The result is an approval like any other. Its `definition.id` is `def-direct`.',
    scope: 'approvals:request',
    input: directInput,
    output: writeAnswer,
    errors: {
      400: [...REQUESTER_ERRORS, ...PERSON_ERRORS, ...CHOSEN_ERRORS.filter((code) => code !== 'step-not-chosen')],
      404: ['no-subject'],
      409: ['direct-off', 'not-licensed'],
    },
  },
  remindApprovers: {
    method: 'POST',
    path: '/v1/approvals/{approval}/remind',
    summary: 'Remind the approvers who haven’t decided',
    description: 'A step can be reminded once an hour. Fails only if no step was reminded.',
    scope: 'approvals:manage',
    input: remindInput,
    output: z.object({
      ...writeAnswer.shape,
      reminded: withDescription(z.array(z.number()), 'The positions of the steps that were reminded.'),
    }),
    errors: {
      404: ['no-approval'],
      409: [...STEP_ERRORS, 'outdated', 'reminded-recently', 'nobody-to-remind', 'answer-owed'],
    },
  },
  reassignApproval: {
    method: 'POST',
    path: '/v1/approvals/{approval}/reassign',
    summary: 'Give an approver’s place in an open step to someone else',
    scope: 'approvals:manage',
    input: reassignInput,
    output: writeAnswer,
    errors: {
      400: ['ambiguous', ...PERSON_ERRORS],
      404: ['no-approval'],
      409: [
        ...STEP_ERRORS,
        'not-an-approver',
        'already-decided',
        'already-asked',
        'person-excluded',
        'decided-other-step',
        'person-inactive',
        'person-without-access',
        'too-many-people',
        'token-creator',
      ],
    },
  },
  restartApproval: {
    method: 'POST',
    path: '/v1/approvals/{approval}/restart',
    summary: 'Start an approval over, with today’s definition and content',
    description: 'Cancels it if it is open, and returns the new approval, which has the same requester.',
    scope: 'approvals:manage',
    input: endInput,
    output: writeAnswer,
    errors: {
      400: ['requester-without-access'],
      404: ['no-approval'],
      409: [...START_ERRORS, 'already-restarted', 'cannot-restart', 'refused'],
    },
  },
  listDefinitions: {
    method: 'GET',
    path: '/v1/definitions',
    summary: 'List the active approval definitions',
    description: `At most ${PAGE_SIZE} at a time. Follow \`cursor\` until it is missing.`,
    scope: 'approvals:read',
    input: z.strictObject({ cursor }),
    output: z.object({ definitions: z.array(definitionAnswer), cursor: z.optional(z.string()) }),
    errors: {},
  },
} as const satisfies Record<string, Endpoint & { scope: ApprovalScope; optionalScopes?: readonly ApprovalScope[] }>;
