import type * as z from 'zod/mini';
import { parseDraft } from '../../src/approvals/schema/definition-draft';
import { approvalEndpoints } from '../../src/approvals/web-api/endpoints';
import { poolDraft } from '../../src/assignments/schema/pool-schema';
import { rotationDraft } from '../../src/assignments/schema/schedule-schema';
import { tableDraft } from '../../src/assignments/schema/table-schema';
import { assignmentEndpoints } from '../../src/assignments/web-api/endpoints';
import { InvalidInputError } from '../../src/base/shared/errors';
import { asRecord, parseOrThrow } from '../../src/base/shared/parse';
import { throwIfOversized } from '../../src/base/shared/size';
import { givenApp } from '../support/given-app';

type Schema = z.ZodMiniType | undefined;

export const ROUTE_SCHEMAS = Object.values({ ...approvalEndpoints, ...assignmentEndpoints }).map(
  ({ method, path, input }) => [`${method} ${path}`, input] as const,
);

/** These calls hand their input to another. */
const HANDED_ON: Readonly<Record<string, string>> = {
  'pools/channels': 'slack/channels',
  'pools/confirm-channel': 'slack/confirm-channel',
};

/** Members that a call parses only after it has checked the caller's rights. */
const PARSED_LATER = { table: tableDraft, pool: poolDraft, rotation: rotationDraft };

/** Today's input schema of every call and route, by name. A name can be declared once for each resolver. */
export async function loadSchemas(): Promise<readonly (readonly [name: string, schema: Schema])[]> {
  const services = givenApp().app.services;
  const groups = await Promise.all(services.modules.map(async (each) => (await each.calls?.(services)) ?? []));
  const calls = groups.flat().flatMap((group) => Object.entries(group));
  const schemaOf = (name: string) => calls.find(([each]) => each === name)?.[1].input as Schema;
  return [
    ...calls.map(
      ([name, { input }]) => [name, name in HANDED_ON ? schemaOf(HANDED_ON[name] ?? '') : (input as Schema)] as const,
    ),
    ...ROUTE_SCHEMAS,
  ];
}

/** Why the schema refuses a payload, with the path of each member. */
export function faultsIn(schema: Schema, payload: unknown): readonly string[] {
  if (schema === undefined) return [];
  const given = asRecord(payload);
  const isObject = (member: string) => typeof given[member] === 'object' && given[member] !== null;
  const definition = isObject('definition') ? parseDraft(given.definition) : undefined;
  return [
    ...faultsOf('', () => {
      throwIfOversized(payload, 'input');
      const { parse } = asRecord(parseOrThrow(schema, payload, 'input'));
      // The calls of a schedule defer all but the pool's ID.
      if (typeof parse === 'function') parse();
    }),
    ...Object.entries(PARSED_LATER).flatMap(([member, later]) =>
      isObject(member) ? faultsOf(`${member}.`, () => parseOrThrow(later, given[member], member)) : [],
    ),
    ...(definition?.ok === false ? definition.error.map(({ field, problem }) => `definition.${field} ${problem}`) : []),
  ];
}

function faultsOf(path: string, parse: () => unknown): readonly string[] {
  try {
    parse();
    return [];
  } catch (error) {
    if (!(error instanceof InvalidInputError)) throw error;
    return error.issues.map(({ field, problem }) => `${path}${field} ${problem}`);
  }
}
