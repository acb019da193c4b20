import { expect, it, vi } from 'vitest';
import { TransientError } from '../../src/base/shared/errors';
import { webhooksTask } from '../../src/features/webhooks/tasks';
import { host } from '../../src/forge/platform';
import { handlers } from '../support/handlers';
import { openStory } from '../support/story';

it.each([
  ['accepts only in part', 202, 'queue: PARTLY_ACCEPTED'],
  ['refuses at the limit of a chain', 405, 'queue: CHAIN_LIMIT_REACHED'],
  ['refuses at the rate limit', 429, 'queue: RATE_LIMIT_EXCEEDED'],
  ['fails', 503, 'queue: SERVER_ERROR'],
])('reports a push that Forge %s as a transient fault', async (_, status, message) => {
  const errors: unknown[] = [];
  const userResolver = () =>
    host.push('commands', webhooksTask.of({ type: 'webhooks' })).catch((error) => errors.push(error));
  const story = await openStory({ app: { ...handlers, userResolver } });
  const failedEvents = [{ index: 0, errorMessage: 'Not accepted' }];
  vi.stubGlobal('__forge_fetch__', async () => Response.json({ failedEvents }, { status }));

  await story.own('any', 'ada').finally(vi.unstubAllGlobals);

  expect(errors).toEqual([expect.any(TransientError)]);
  expect(errors).toMatchObject([{ message }]);
});
