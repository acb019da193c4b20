import { Ajv } from 'ajv';
import { z } from 'zod';
import { checkBlocks, checkHome, checkModal } from '../../../sandbox/slack/blocks';
import type { OneOffMessage } from '../../../src/clients/slack/client';
import { readContract } from '../../support/contracts';

const schema = readContract('slack/known-block.schema.json');
const validate = schema === undefined ? undefined : new Ajv({ strict: false }).compile(z.looseObject({}).parse(schema));

const view = z.looseObject({ type: z.enum(['modal', 'home']), blocks: z.array(z.looseObject({ type: z.string() })) });

const ids = () => {
  let next = 0;
  return () => `b${++next}`;
};

/** Finds blocks that Slack's own types do not allow, and text with a lone surrogate. */
function unknownParts(blocks: readonly { readonly type: string }[]): readonly string[] {
  const unknown = blocks.filter((block) => validate?.(block) === false).map(({ type }) => `not a known ${type}`);
  return /\\ud[89a-f]/i.test(JSON.stringify(blocks)) ? [...unknown, 'half a character'] : unknown;
}

/** Checks a view against Block Kit's limits and Slack's own types, and returns the problems. */
export function checkedView(given: unknown): readonly string[] {
  const { data } = view.safeParse(given);
  if (data === undefined) return ['no view'];
  const checked = data.type === 'home' ? checkHome(given, ids()) : checkModal(given, ids());
  return [...(checked.ok ? [] : checked.problems), ...unknownParts(data.blocks)];
}

/** Checks a message's blocks and text length against Slack's limits, and returns the problems. */
export function checkedMessage({ text, blocks }: OneOffMessage): readonly string[] {
  const checked = checkBlocks(blocks, ids());
  const isLong = text === '' || text.length > 4_000 || textsOf(blocks).join('').length >= 10_000;
  return [...(checked.ok ? [] : checked.problems), ...unknownParts(blocks), ...(isLong ? ['text length'] : [])];
}

/** Collects every text in a view or message. */
export function textsOf(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(textsOf);
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) =>
    key === 'text' && typeof each === 'string' ? [each] : textsOf(each),
  );
}
