import { expect, it } from 'vitest';
import { countClicks } from '../../../bench/clicks';

it('acknowledges a click after at most three store reads, and without calling Jira or Confluence', async () => {
  const [acknowledged] = await countClicks();

  expect(acknowledged?.lines.map(({ verdict }) => verdict)).toEqual(['ok', 'ok', 'ok', 'ok']);
});
