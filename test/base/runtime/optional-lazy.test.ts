import { expect, it, vi } from 'vitest';
import * as z from 'zod/mini';
import { optionalLazy } from '../../../src/base/runtime/schema-parts';

it('builds the schema only once a value is present', () => {
  const build = vi.fn(() => z.object({ days: z.number() }));
  const terms = z.object({ validity: optionalLazy(build) });

  expect(terms.parse({})).toStrictEqual({});
  expect(build).not.toHaveBeenCalled();

  expect(terms.parse({ validity: { days: 3 } })).toEqual({ validity: { days: 3 } });
  expect(terms.safeParse({ validity: { days: 'three' } }).error?.issues[0]?.path).toEqual(['validity', 'days']);
  expect(build).toHaveBeenCalledOnce();
});
