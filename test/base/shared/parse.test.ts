import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { toSentences } from '../../../src/base/shared/answer';
import { InvalidInputError } from '../../../src/base/shared/errors';
import { parseOrThrow } from '../../../src/base/shared/parse';

const schema = z.object({
  name: z.string().min(1, 'must not be empty'),
  quorum: z.enum(['all', 'any']).optional(),
  steps: z.array(z.object({ approvers: z.array(z.string()) })).optional(),
});

const issuesOf = (value: unknown) => {
  try {
    return parseOrThrow(schema, value, 'definition');
  } catch (error) {
    if (error instanceof InvalidInputError) return error.issues;
    throw error;
  }
};

it('returns the parsed value without unknown properties', () => {
  expect(parseOrThrow(schema, { name: 'A', other: 1 }, 'definition')).toEqual({ name: 'A' });
});

describe('a validation problem', () => {
  it.each<[string, unknown, { field: string; problem: string }[]]>([
    ['an invalid field', { name: '' }, [{ field: 'name', problem: 'must not be empty' }]],
    ['a missing field', {}, [{ field: 'name', problem: 'is missing' }]],
    ['an enum field', { name: 'A', quorum: 'most' }, [{ field: 'quorum', problem: 'must be one of all, any' }]],
    [
      'a nested field',
      { name: 'A', steps: [{ approvers: ['a', 7] }] },
      [{ field: 'steps[0].approvers[1]', problem: 'must be text in quotes' }],
    ],
    ['the whole value', 'A', [{ field: 'value', problem: 'must be names and values in { }' }]],
    [
      'each invalid field',
      { quorum: 'most' },
      [
        { field: 'name', problem: 'is missing' },
        { field: 'quorum', problem: 'must be one of all, any' },
      ],
    ],
  ])('includes the path of %s', (_what, value, issues) => {
    expect(issuesOf(value)).toEqual(issues);
  });

  it('never quotes the value', () => {
    expect(
      JSON.stringify(issuesOf({ name: 'A', quorum: 'a secret', steps: [{ approvers: [{ secret: 1 }] }] })),
    ).not.toContain('secret');
  });
});

it.each<[z.ZodType, unknown, string]>([
  [z.string().max(3), 'four', 'must have at most 3 characters'],
  [z.array(z.number()).min(2), [1], 'must have at least 2 entries'],
  [z.number().max(60), 61, 'must be at most 60'],
  [z.int(), 1.5, 'must be a whole number'],
  [z.boolean(), 'yes', 'must be true or false'],
  [z.array(z.string()), 'a', 'must be a list in [ ]'],
  [z.record(z.string(), z.string()), [], 'must be names and values in { }'],
  [z.literal(1), '1', 'must be the number 1'],
  [z.email(), 'ada', 'is not a valid email'],
  [z.string().regex(/^a/), 'b', 'is not valid'],
])('describes the constraint that a value violates (case %#)', (limited, value, problem) => {
  expect(() => parseOrThrow(limited, value, 'value')).toThrow(
    expect.objectContaining({ issues: [{ field: 'value', problem }] }),
  );
});

it.each([
  ['steps[0].approvers', 'must name at least one approver', 'Step 1, approvers must name at least one approver.'],
  ['botToken', 'must be a token', 'Bot token must be a token.'],
  ['value', 'must be names and values in { }', 'Value must be names and values in { }.'],
])('turns a problem in %s into a sentence', (field, problem, sentence) => {
  expect(toSentences([{ field, problem }])).toBe(sentence);
});
