import { describe, expect, it } from 'vitest';
import { TransientError } from '../../../../src/base/shared/errors';
import { fingerprintOf, fingerprintWithSameScheme } from '../../../../src/site/subjects/content/fingerprint';
import { changeText } from '../../../../src/site/subjects/core/change-text';
import { changesBetween } from '../../../../src/site/subjects/core/changes';
import { plainPassage } from '../../../../src/site/subjects/core/comparison/changed-lines';
import { storeCopies } from '../../../../src/site/subjects/earlier/copies';
import { compareWithEarlier } from '../../../../src/site/subjects/earlier/earlier-content';
import { doc, fieldWith, node, pageWith, policyOf, rawPage, text } from '../content/given-content';

const policy = policyOf();
const log = { warn() {} };

async function compared(deps, kind, from, content) {
  const changes = changesBetween(from, fingerprintWithSameScheme(from, content, policy));
  const state = { subject: { kind, id: '1' }, content };
  const { texts, isVerified } = await compareWithEarlier({ log, ...deps }, state, { from, policy, changes });
  const [{ change, lines, gap }] = texts;
  return { sentence: changeText(change), lines: lines.map(plainPassage), gap, isVerified };
}

function comparePage(before, after, { was = [], now = was, scheme = 'tree-2', served = () => rawPage(before) } = {}) {
  const confluence = { fetchPageAtVersion: async () => served(), fetchPageAttachments: async () => now };
  const from = fingerprintWithSameScheme({ scheme }, pageWith(before, was), policy);
  return compared({ confluence }, 'page', from, pageWith(after, now));
}

describe('an earlier version of a page', () => {
  it.each([
    ['changed from “B” to “X”.', '<p>A</p><p>B</p><p>C</p>', '<p>A</p><p>X</p><p>C</p>'],
    ['changed from “Pay 5.” to “Pay 9.”', 'Pay 5.', 'Pay 9.'],
    ['changed: “Ask first.” was removed.', 'Go by train. Ask first. Keep it.', 'Go by train. Keep it.'],
    ['changed from “Pay 5.” to “Pay 9.”, among other changes.', 'Go by trian. Ask. Pay 5.', 'Go by train. Ask. Pay 9.'],
    ['changed, but reads the same. Check its layout, links, and embedded items.', '<h1>A</h1>', '<h2>A</h2>'],
    ['changed from “Pay 6.” to “Pay 9.”', `${'Ask. '.repeat(2_000)}Pay 6.`, `${'Ask. '.repeat(2_000)}Pay 9.`],
  ])('is quoted as: The text of the page %s', async (expected, before, after) => {
    expect((await comparePage(before, after)).sentence).toBe(`The text of the page ${expected}`);
  });

  const picture = (name) => `<ac:image><ri:attachment ri:filename="${name}" ri:version-at-save="1" /></ac:image>`;
  const [plan, map] = ['plan.png', 'map.png'].map((name) => ({ id: `att-${name[0]}`, name, version: 1 }));
  const page = (limit) => `<p>Pay ${limit} euros.</p>${picture('plan.png')}<p>Then go.</p>${picture('map.png')}`;
  const LIMIT = 'Pay [removed: 5] → [added: 9] euros.';

  it.each(['tree-2', 'tree-1', 'formatted-text'])('leaves out unchanged pictures in the scheme %s', async (scheme) => {
    expect(await comparePage(page(5), page(9), { was: [plan, map], scheme })).toMatchObject({
      lines: [LIMIT],
      isVerified: true,
    });
  });

  it('names only the picture that was replaced', async () => {
    const { lines } = await comparePage(page(5), page(9), { was: [plan, map], now: [plan, { ...map, version: 2 }] });

    expect(lines).toEqual([LIMIT, expect.stringMatching(/map\.png.*\(replaced\)/)]);
  });

  it.each([
    ['has other words', () => rawPage(page(7))],
    ['has another picture', () => rawPage(page(5).replace('map.png', 'other.png'))],
    ['is gone', () => undefined],
    ['can’t be read', () => Promise.reject(new TransientError('502'))],
  ])('is not compared if it %s', async (_, served) => {
    expect(await comparePage(page(5), page(9), { was: [plan, map], served })).toMatchObject({
      lines: [],
      gap: 'unknown',
      isVerified: false,
    });
  });
});

describe('a copy of a work item', () => {
  async function compareField(before, after) {
    const copies = new Map();
    const store = {
      setMany: async (entries) => entries.map(({ key, value }) => copies.set(key, value)),
      getMany: async () => copies,
    };
    const content = fieldWith(before, 'Notes');
    const fingerprint = fingerprintOf(content, policy);
    await storeCopies(store, '1', { content, fingerprint });
    return {
      stored: [...copies.values()].join(),
      ...(await compared({ store }, 'work-item', fingerprint, fieldWith(after, 'Notes'))),
    };
  }
  const account = (n) => `5b10ac8d82e05b22cc7d4ef${n}`;
  const mention = (n) => ({ type: 'mention', attrs: { id: account(n), text: '@Ben Castle' } });
  const says = (...parts) => doc(node('paragraph', ...parts));

  it('holds no person, and names only those who are still mentioned', async () => {
    const kept = [mention(1), text(' pays the bill with ')];
    const { stored, lines } = await compareField(says(...kept, mention(2)), says(...kept, text('cash')));

    expect(stored).not.toMatch(/5b10|Ben/);
    expect(lines).toEqual([`Notes: [~accountid:${account(1)}] pays the bill with [removed: @someone] → [added: cash]`]);
  });

  it('stores no account ID of a long list of people', async () => {
    const people = [1, 2, 3, 4, 5, 6, 7, 8].map((n) => ({ accountId: account(n) }));
    const { stored, lines } = await compareField(people, people.slice(0, -1));

    expect(stored).not.toContain('5b10');
    expect(lines).toEqual(['Notes · Removed: @someone']);
  });

  it('shows a change at the end of a long line of text', async () => {
    const { lines } = await compareField(`${'word '.repeat(45)}150`, `${'word '.repeat(45)}450`);

    expect(lines).toEqual([expect.stringContaining('[removed: 150] → [added: 450]')]);
  });

  it('is not stored above 200 KB', async () => {
    expect(await compareField(says(text('日'.repeat(70_000))), says(text('Short')))).toMatchObject({
      stored: '',
      gap: 'unknown',
      sentence: expect.stringMatching(/^Notes changed from “日+…” to “Short”, among other changes.$/),
    });
  });
});
