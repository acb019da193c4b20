import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { companyWorld } from '../../../sandbox/world/service-desk';
import { accepted, openStory, PEOPLE, step } from '../../support/story';

const examples = readFileSync('docs/reference/definitions.md', 'utf8').match(/(?<=```json)[^`]+/g) ?? [];
const [definition, condition, withTable, ...untested] = examples.map((example) => JSON.parse(example));

it('accepts the manual’s definition and condition in the company of `npm start`', async () => {
  const story = await openStory({ world: companyWorld });

  await story.define('With a condition', [step(['ben'], { when: condition })]);
  await story.define(definition.name, definition.steps, definition);
  await story.start(definition.name);

  expect(await story.approval()).toMatchObject({ state: 'pending' });
  expect(untested).toEqual([]);
});

it('imports the manual’s table and rule in that company, with nothing to warn of', async () => {
  const story = await openStory({ world: companyWorld });
  onTestFinished(() => story.sandbox.close());

  const checked = accepted(await story.admin('definitions/check', { definition: JSON.stringify(withTable) }));

  expect(checked).toEqual({ faults: [], file: { form: expect.anything(), missing: [], notes: [] } });
});

it('keeps the requester out of the manual’s definition, and outdates its approval after a rewrite', async () => {
  const story = await openStory({ world: companyWorld });
  onTestFinished(() => story.sandbox.close());
  accepted(await story.admin('definitions/save', { definition: JSON.stringify(definition), isImport: true }));
  await story.start(definition.name, { by: 'dev' });

  expect(await story.decide('dev', 'approve')).toMatchObject({ ok: false });
  for (const approver of ['ben', 'cleo'] as const) accepted(await story.decide(approver, 'approve'));
  await story.settle(6);
  expect(await story.approval()).toMatchObject({ state: 'approved', outdated: false });

  await story.editItem('SHOP-1', PEOPLE.dev.accountId, { summary: 'Drop the table of orders' });
  expect(await story.approval()).toMatchObject({ state: 'approved', outdated: true });
});
