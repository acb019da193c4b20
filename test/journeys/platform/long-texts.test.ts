import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { normalizeUnicode } from '../../../src/base/shared/names';
import { openStory, type Story, step } from '../../support/story';
import { DEPLOYS } from '../../support/webhooks';

/** Accents above and then below one letter, which normalization has to sort. */
const ACCENTS = `a${'\u0301'.repeat(100_000)}${'\u0323'.repeat(100_000)}`;

const INPUTS: Record<string, (story: Story, text: string) => Promise<unknown>> = {
  'a note': async ({ onItem, panel }, note) =>
    onItem('approvals/start', 'ada', {
      definitionId: (await panel()).definitions[0]?.id,
      requestId: 'request-1',
      note,
    }),
  'a definition’s name': ({ admin }, name) =>
    admin('definitions/save', { definition: { name, steps: [step(['ben'])] } }),
  'a step’s name': ({ admin }, name) =>
    admin('definitions/save', { definition: { name: 'Go', steps: [{ ...step(['ben']), name }] } }),
  'a webhook’s name': ({ admin }, name) => admin('webhooks/create', { ...DEPLOYS, name, events: ['step.opened'] }),
  'a search': ({ own }, search) => own('all/approvals', 'ada', { search }),
};

it.each(Object.entries(INPUTS))('refuses %s of 200,000 accents like any long text', async (_, send) => {
  const story = await openStory();
  const refusal = await send(story, 'a'.repeat(ACCENTS.length));

  expect(await send(story, ACCENTS)).toEqual(refusal);

  expect(refusal).toMatchObject({ ok: false, error: expect.stringContaining('characters') });
});

it('doesn’t sort hundreds of accents on one letter', () => {
  expect(normalizeUnicode(ACCENTS) === ACCENTS).toBe(true);
});

it('normalizes a long text whose letters have few accents each', () => {
  expect(normalizeUnicode('u\u0308'.repeat(1_000))).toBe('ü'.repeat(1_000));
});

it('calls String.normalize in one place only', () => {
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));

  const calling = files.filter((file) => readFileSync(`src/${file}`, 'utf8').includes('.normalize('));

  expect(calling).toEqual([expect.stringMatching(/shared.names\.ts$/)]);
});
