import * as z from 'zod/mini';
import { type Answer, answered } from '../../base/shared/answer';
import { describeError } from '../../base/shared/errors';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { type CallTable, call } from '../call';
import type { Services } from '../module';

const MAX_CALLS = 30;

const batchedCall = z.object({
  name: z.string().check(
    z.maxLength(100),
    z.refine((name) => name !== 'health/batch', 'must be another call'),
  ),
  input: z.optional(z.unknown()),
});

export const createBatchCall = (services: Services) => ({
  /**
   * Makes several calls of the settings after one check of the admin's rights, because each check costs REST points. A
   * call that fails or is refused yields null, and the page repeats it alone to learn why.
   */
  'health/batch': call({
    access: 'admin',
    input: z.object({ calls: z.array(batchedCall).check(z.maxLength(MAX_CALLS)) }),
    async run({ calls }, admin): Promise<Answer<readonly unknown[]>> {
      const groups: readonly CallTable[] = (
        await Promise.all(services.modules.map((module) => module.calls?.(services) ?? []))
      ).flat();

      async function runCall({ name, input = {} }: z.output<typeof batchedCall>): Promise<unknown> {
        const adminCall = groups
          .map((group) => group[name])
          .find((declared) => declared?.access === 'admin' || declared?.access === 'shared');
        try {
          const answer = await adminCall?.(admin, input);
          return answer?.ok ? answer : null;
        } catch (error) {
          services.log.info('batched-call-failed', { call: name, ...describeError(error) });
          return null;
        }
      }

      return answered(await inParallelUpTo(MANY_AT_ONCE, calls, runCall));
    },
  }),
});
