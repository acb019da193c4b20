import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { companyWorld } from '../../../sandbox/world/service-desk';
import { openStory, step } from '../../support/story';

const examples = readFileSync('docs/reference/definitions.md', 'utf8').match(/(?<=```json)[^`]+/g) ?? [];
const [definition, condition, ...untested] = examples.map((example) => JSON.parse(example));

it('accepts the manual’s definition and condition in the company of `npm start`', async () => {
  const story = await openStory({ world: companyWorld });

  await story.define('With a condition', [step(['ben'], { when: condition })]);
  await story.define(definition.name, definition.steps, definition);
  await story.start(definition.name);

  expect(await story.approval()).toMatchObject({ state: 'pending' });
  expect(untested).toEqual([]);
});
