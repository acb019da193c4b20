import * as z from 'zod/mini';
import { approvalAnswer } from '../../../src/approvals/web-api/answers';
import { definitionAnswer } from '../../../src/approvals/web-api/definitions';
import { approvalEndpoints } from '../../../src/approvals/web-api/endpoints';
import { assignmentAnswer } from '../../../src/assignments/web-api/answers';
import { assignmentEndpoints } from '../../../src/assignments/web-api/endpoints';
import type { Endpoint } from '../../../src/features/web-api/endpoint';
import { KEY_FORMAT, KEY_HEADER } from '../../../src/features/web-api/idempotency';
import { errorAnswer } from '../../../src/features/web-api/outcome';
import { withDescription } from '../../../src/features/web-api/shapes';
import { webhookEvent } from './webhook-event';

const ENDPOINTS: Readonly<Record<string, Endpoint>> = { ...approvalEndpoints, ...assignmentEndpoints };
const repeated = withDescription(z.optional(z.literal(true)), 'An earlier request had the same idempotency key.');
const written = ({ output }: Endpoint): z.ZodMiniType => z.object({ ok: z.literal(true), ...output.shape, repeated });
const failure = z.object({ ok: z.literal(false), error: errorAnswer, repeated });

const SCHEMAS: Readonly<Record<string, z.ZodMiniType>> = {
  Approval: approvalAnswer,
  Definition: definitionAnswer,
  Assignment: assignmentAnswer,
  ApprovalResult: written(approvalEndpoints.startApproval),
  ReminderResult: written(approvalEndpoints.remindApprovers),
  AssignmentResult: written(assignmentEndpoints.requestAssignment),
  Failure: failure,
  WebhookEvent: webhookEvent,
};

/** The errors that any endpoint can return. */
const COMMON_ERRORS: Endpoint['errors'] = {
  400: ['invalid', 'no-json', 'wrong-tenant'],
  401: ['unauthorized'],
  403: ['missing-scope'],
  404: ['no-path'],
  405: ['method'],
  409: ['still-running'],
  413: ['too-large'],
  422: ['key-reused'],
  500: ['failed'],
  503: ['paused', 'unavailable', 'polling-too-fast'],
};

const ref = (path: string): { $ref: string } => ({ $ref: `#/components/${path}` });
const json = (schema: unknown): object => ({ content: { 'application/json': { schema } } });
/** An answer of Baton. Each one has the header `correlation-id`. */
const answer = (description: string, schema: unknown, headers: object = {}): object => ({
  description,
  headers: { 'correlation-id': ref('headers/CorrelationId'), ...headers },
  ...json(schema),
});
const mapValues = <T, U>(all: Readonly<Record<string, T>>, map: (value: T, key: string) => U): Record<string, U> =>
  Object.fromEntries(Object.entries(all).map(([key, value]) => [key, map(value, key)]));
const listed = (codes: readonly string[]): string => codes.map((code) => `\`${code}\``).join(', ');

/** Converts the schema in input mode, so that responses may gain new members. */
function toSchema(root: z.ZodMiniType): z.core.JSONSchema.JSONSchema {
  const { $schema: _, ...schema } = z.toJSONSchema(root, {
    io: 'input',
    override({ zodSchema, jsonSchema }) {
      if (jsonSchema.format === 'date-time') jsonSchema.pattern = undefined;
      const [name] = Object.entries(SCHEMAS).find(([, each]) => each !== root && Object.is(each, zodSchema)) ?? [];
      if (name === undefined) return;
      for (const key of Object.keys(jsonSchema)) jsonSchema[key] = undefined;
      Object.assign(jsonSchema, ref(`schemas/${name}`));
    },
  });
  return schema;
}

function requestOf({ method, path, input }: Endpoint): object {
  const { properties = {} } = toSchema(input);
  const isRequired = (name: string): boolean => !z.safeParse(input.shape[name] ?? z.never(), undefined).success;
  const inPath = Object.keys(properties).filter((name) => path.includes(`{${name}}`));
  const others = Object.keys(properties).filter((name) => !inPath.includes(name));
  function toParameter(name: string): object {
    const { description, ...schema } = Object(properties[name]);
    return { name, in: inPath.includes(name) ? 'path' : 'query', required: isRequired(name), description, schema };
  }
  if (method === 'GET') return { parameters: [...inPath, ...others].map(toParameter) };

  const required = others.filter(isRequired);
  const members = Object.fromEntries(others.map((name) => [name, properties[name]]));
  const body = json({ type: 'object', properties: members, required, additionalProperties: false });
  return {
    parameters: [...inPath.map(toParameter), ref('parameters/IdempotencyKey')],
    requestBody: others.length === 0 ? undefined : { required: required.length > 0, ...body },
  };
}

function resultNameOf({ shape }: Endpoint['output']): string {
  if ('reminded' in shape) return 'ReminderResult';
  return 'approval' in shape ? 'ApprovalResult' : 'AssignmentResult';
}

function responsesOf({ method, output, errors }: Endpoint): object {
  const result = ref(`responses/${resultNameOf(output)}`);
  const found = answer('Found', toSchema(z.object({ ok: z.literal(true), ...output.shape })));
  return {
    ...(method === 'GET' ? { 200: found } : { 200: result, 202: result }),
    ...mapValues(errors, (codes) => ({ ...ref('responses/Failure'), description: listed(codes) })),
    401: { ...ref('responses/Failure'), description: listed(COMMON_ERRORS[401] ?? []) },
    403: { ...ref('responses/Failure'), description: listed(COMMON_ERRORS[403] ?? []) },
    default: ref('responses/Failure'),
  };
}

function pathsOf(endpoints: typeof ENDPOINTS): object {
  const paths: Record<string, object> = {};
  for (const [operationId, endpoint] of Object.entries(endpoints)) {
    const { method, path, summary, description, scope, optionalScopes = [] } = endpoint;
    const security = [[scope], ...optionalScopes.map((each) => [scope, each])].map((token) => ({ token }));
    const about = { operationId, summary, description, security };
    const operation = { ...about, ...requestOf(endpoint), responses: responsesOf(endpoint) };
    paths[path] = { ...paths[path], [method.toLowerCase()]: operation };
  }
  return paths;
}

const header = (name: string, description: string, pattern?: string): object => ({
  name,
  in: 'header',
  required: true,
  description,
  schema: { type: 'string', pattern },
});
const resultOf = (name: string): object =>
  answer('Completed (200), or accepted for processing (202)', ref(`schemas/${name}`));
const commonErrors = Object.entries(COMMON_ERRORS).map(([status, codes]) => `- ${status}: ${listed(codes)}`);

/** The content of docs/openapi.yaml. */
export const openApiDocument = {
  openapi: '3.1.0',
  info: {
    title: 'Baton',
    version: '1',
    description:
      'Approvals and assignments for Jira and Confluence. Answers may gain members and values; requests with unknown members are refused. Answers name people by Atlassian account ID. Requests may also name them by email address, or by the Slack ID of a person who can act from Slack. If a Slack ID is ambiguous, put the workspace first: `T0123456789:U0123456789`. Send the account ID for a deactivated person, or if Jira hides the address. Every answer has a `correlation-id` header, which names the request in Baton’s history and logs. It also has `Baton-Tenant`, the site’s cloud ID, and `Baton-Environment`. A request may send these two, and gets `wrong-tenant` if one differs.',
    license: { name: 'Apache 2.0', identifier: 'Apache-2.0' },
  },
  servers: [{ url: 'https://baton.invalid', description: 'The address in Baton’s settings, under API and webhooks.' }],
  paths: pathsOf(ENDPOINTS),
  webhooks: {
    event: {
      post: {
        operationId: 'receiveEvent',
        summary: 'An event of an approval or an assignment',
        description: 'Signed as in https://www.standardwebhooks.com. Events can arrive twice and out of order.',
        // The signature takes the place of a token.
        security: [],
        parameters: [
          header('webhook-id', 'The same for every attempt.'),
          header('webhook-timestamp', 'The time of this attempt, in seconds since the epoch.'),
          header('webhook-signature', 'One signature for each valid secret, separated by spaces.'),
          header('Baton-Tenant', 'The cloud ID of the site.'),
          header('Baton-Environment', '`production`, `staging`, or `development`.'),
        ],
        requestBody: { required: true, ...json(ref('schemas/WebhookEvent')) },
        responses: {
          '2XX': { description: 'The event has arrived.' },
          '4XX': { description: 'Baton tries again later, except after 400, 413, and 422.' },
          default: { description: 'Baton tries again later.' },
        },
      },
    },
  },
  components: {
    securitySchemes: {
      token: {
        type: 'http',
        scheme: 'bearer',
        description: 'Each call names the scope that it needs.',
      },
    },
    parameters: {
      IdempotencyKey: header(
        KEY_HEADER,
        'Your own ID for this write. For 7 days, the same token and key get the first answer again, unless that was an error. A different request with that key gets `key-reused`.',
        KEY_FORMAT.source,
      ),
    },
    headers: {
      CorrelationId: {
        description:
          'Names this request. The events and messages that follow from it carry the same ID, in the history, the logs, and `data.correlation` of webhooks. Log it, and quote it when you ask for help.',
        required: true,
        schema: { type: 'string' },
      },
      RetryAfter: {
        description:
          'With `still-running`, `failed`, `paused`, `unavailable`, and `polling-too-fast`: the seconds to wait before sending the request again.',
        schema: { type: 'integer' },
      },
    },
    responses: {
      ApprovalResult: resultOf('ApprovalResult'),
      ReminderResult: resultOf('ReminderResult'),
      AssignmentResult: resultOf('AssignmentResult'),
      Failure: answer(['Codes that all calls share:', ...commonErrors].join('\n'), ref('schemas/Failure'), {
        'retry-after': ref('headers/RetryAfter'),
      }),
    },
    schemas: mapValues(SCHEMAS, toSchema),
  },
};
