import { expect, it } from 'vitest';
import { wordsOf } from '../../support/slack-reading';
import { RETURN_POLICY, step } from '../../support/story';
import { POLICY, withPolicy } from '../../support/travel-policy';

const { story, write, ask, define, approveOnce, request } = withPolicy(RETURN_POLICY);

/** Adds a long paragraph below each of the policy's first lines. */
const withRules = (...topics: readonly string[]) =>
  POLICY.split('\n')
    .map((line, n) => (topics[n] ? `${line}\nAbout ${topics[n]}: ${'ask the desk first, '.repeat(60)}always.` : line))
    .join('\n');

it('shows a change once if its two baselines have cut it to different lengths', async () => {
  await approveOnce();
  await write(withRules('taxis', 'visas', 'gifts'));
  await ask();
  await write(withRules('taxis', 'visas', 'gifts', 'tolls'));

  expect(
    request()
      .match(/(?<=Shown in part\nAbout )\w+/g)
      ?.sort(),
  ).toEqual(['gifts', 'taxis', 'tolls', 'visas']);
  expect(request()).not.toContain('more change');
  expect(request().length).toBeLessThan(3_000);
});

it('fits the longest changes of many requests into App Home', async () => {
  const names = Array.from({ length: 13 }, (_, n) => `Check ${n}`);
  for (const name of names) {
    await define({}, [step(['cleo'])], name);
    await ask(name);
  }
  await write(withRules('taxis', 'visas', 'gifts', 'tolls', 'tips', 'phones'));

  const home = await story().openHome('cleo');
  expect(wordsOf(home).match(/and 1 more change/g)).toHaveLength(names.length);
  expect(Buffer.byteLength(JSON.stringify(home))).toBeLessThan(100_000);
});
