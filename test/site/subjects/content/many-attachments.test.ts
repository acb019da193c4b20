import { expect, it } from 'vitest';
import { MAX_ATTACHMENTS } from '../../../../src/site/subjects/core/model';
import { withLongLists } from '../../../support/long-lists';
import { digestOf, pageWith } from './given-content';

const BODY = '<ac:image><ri:attachment ri:filename="0" /></ac:image>';
const listOf = (attachments: number) => withLongLists({ attachments }).confluence.fetchPageAttachments('app', '1');

it.each([
  [MAX_ATTACHMENTS, false],
  [MAX_ATTACHMENTS + 1, true],
  [8_000, true],
])('counts a page with %i attachments as too large and changed: %s', async (count, isOver) => {
  const content = pageWith(BODY, await listOf(count));

  expect(content.isTooLarge === true).toBe(isOver);
  expect(digestOf(content) !== digestOf(pageWith(BODY, await listOf(1)))).toBe(isOver);
});

it('notices an upload to a page whose list is cut', async () => {
  const before = await listOf(8_000);
  const after = [{ id: '7000', name: '7000', version: 2 }, ...before.slice(0, -1)];

  expect(digestOf(pageWith(BODY, after))).not.toBe(digestOf(pageWith(BODY, before)));
});
