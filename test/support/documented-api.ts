import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020';
import addFormats from 'ajv-formats';
import { parse } from 'yaml';
import { remembered } from '../../src/base/time/remembered';
import { parametersIn } from '../../src/features/web-api/endpoint';

type Body = { content: { 'application/json': { schema: object } } };
type Answer = Body & { $ref?: string; description: string };
type Operation = {
  operationId: string;
  security: [{ token: [string] }];
  requestBody?: Body;
  responses: Record<string, Answer>;
};
type OpenApi = { paths: Record<string, Record<string, Operation>>; components: { responses: Record<string, Answer> } };

/** Disallows additional properties on every object, so that an undocumented property fails the check. */
const { paths, components }: OpenApi = parse(readFileSync('docs/openapi.yaml', 'utf8'), (_, value) =>
  Object(value).type === 'object' ? { ...Object(value), additionalProperties: false } : value,
);
const ajv = addFormats(new Ajv2020({ strict: false }));

export const OPERATIONS = Object.entries(paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, operation]) => ({ ...operation, path, method: method.toUpperCase() })),
);

const validatorOf = remembered(
  (schema: object | false) => ajv.compile({ allOf: [schema], components }),
  (schema) => JSON.stringify(schema),
  Number.POSITIVE_INFINITY,
);

function assertFits(schema: object | undefined, value: unknown): void {
  const validate = validatorOf(schema ?? false);
  assert(validate(value), `${JSON.stringify(validate.errors)} in ${JSON.stringify(value)}`);
}

export const assertDocumentedEvent = (event: unknown): void =>
  assertFits({ $ref: '#/components/schemas/WebhookEvent' }, event);

type Exchange = { method: string; path: string; sent: unknown; status: number; body: { error?: { code: string } } };

/** Throws unless the response matches docs/openapi.yaml. If the request succeeded, it must match as well. */
export function assertDocumented({ method, path, sent, status, body }: Exchange): void {
  const operation = OPERATIONS.find((each) => each.method === method && parametersIn(path, each));
  const own = operation?.responses[status];
  const shared = components.responses[own === undefined ? 'Failure' : (own.$ref?.split('/').at(-1) ?? '')];
  assertFits((shared ?? own)?.content['application/json'].schema, body);
  if (body.error !== undefined) {
    const common = shared?.description.split('\n').find((line) => line.startsWith(`- ${status}`));
    assert(
      `${own?.description} ${common}`.includes(`\`${body.error.code}\``),
      `undocumented: ${status} ${body.error.code}`,
    );
  } else if (sent !== undefined) {
    assertFits(operation?.requestBody?.content['application/json'].schema, sent);
  }
}
