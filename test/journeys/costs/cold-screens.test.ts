import { expect, it } from 'vitest';
import { recordCases } from '../../../bench/cold-screens';

it('records the first call of each screen with its answers, so that the benchmark can replay it', async () => {
  const screens = (await recordCases()).filter(({ invocation }) => invocation.handler !== 'productEvents');

  expect(screens).toHaveLength(5);
  for (const { invocation } of screens) {
    expect(invocation.result).toMatchObject({ ok: true });
    expect(invocation.answers.map(({ status }) => status)).toContain(200);
  }
});
