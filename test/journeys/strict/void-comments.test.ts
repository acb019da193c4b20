import { describe, expect, it } from 'vitest';
import type { Adf } from '../../../sandbox/atlassian/adf';
import { adfToText } from '../../../sandbox/atlassian/adf-text';
import type { VoidReason } from '../../../src/base/shared/text/closed-states';
import { accepted, PEOPLE, type Place, RETURN_POLICY, SHOP_1, type Story } from '../../support/story';
import { HIGH_PRIORITY, openStrictRequest, SIGNED_OFF, shopItem, TO_DONE } from '../../support/strict-site';

const DEV = PEOPLE.dev.accountId;
const GO = { type: 'comment', text: 'The release may go out.' } as const;
const TERMS = { changes: { onChange: 'ask-again' }, validity: { days: 2 } };
const NOTE = /^This approval no longer counts\./;

type Setting = Parameters<typeof openStrictRequest>[1];

async function openApproved(actions: readonly object[], setting: Setting = {}): Promise<Story> {
  const story = await openStrictRequest(actions, { ...setting, terms: { ...TERMS, ...setting.terms } });
  accepted(await story.decide('ben', 'approve', { place: setting.place }));
  await story.settle(1);
  return story;
}

function commentsOn(story: Story, { kind, id }: Place = SHOP_1): readonly string[] {
  if (kind === 'page') return story.sandbox.confluence.page(id)?.comments.map(({ text }) => text) ?? [];
  return story.comments().map(({ body }) => adfToText(body as Adf, () => undefined));
}

async function retitle(story: Story, summary: string | undefined): Promise<void> {
  await story.editItem('SHOP-1', DEV, { summary });
  await story.settle(2);
}

const CAUSES: Record<VoidReason, { readonly words: string; happen(story: Story): Promise<unknown> }> = {
  outdated: { words: 'The work item has changed since.', happen: (story) => retitle(story, 'Drop the table') },
  lapsed: { words: 'Its validity has ended.', happen: (story) => story.hours(73) },
  overruled: {
    words: 'Another request was rejected.',
    async happen(story) {
      await story.start('Sign-off', { by: 'cleo' });
      await story.decide('ben', 'reject');
      await story.settle(1);
    },
  },
};

describe.each(Object.entries(CAUSES))('an approval that is %s', (_reason, { words, happen }) => {
  it('says so in its comment, and names the actions that stay in one internal comment', async () => {
    const story = await openApproved([SIGNED_OFF, HIGH_PRIORITY, GO, TO_DONE]);

    await happen(story);
    await retitle(story, 'Another title');
    await retitle(story, 'A third title');

    const comments = commentsOn(story);
    const added = comments.filter((text) => text.startsWith('The approval “Sign-off”'));
    expect(comments[0]).toContain(`This approval no longer counts. ${words}`);
    expect(comments[0]).toContain('Sign-off: approved');
    expect(added).toEqual([
      `The approval “Sign-off” no longer counts. ${words} Baton hasn’t undone these actions: the value of Priority, the comment after the outcome, and the move to Done.`,
    ]);
    expect(JSON.stringify(story.comments()[comments.indexOf(added[0] ?? '')]?.properties)).toContain('"internal":true');
    expect(await story.history('dead')).toEqual([]);
  });

  it('gets no new comment if Baton has taken back all that it did', async () => {
    const story = await openApproved([SIGNED_OFF]);

    await happen(story);

    expect(commentsOn(story).filter((text) => text.includes('no longer counts'))).toEqual([
      expect.stringMatching(NOTE),
    ]);
  });
});

describe('the comments of an outdated approval', () => {
  it('are true again after the edit is undone, and after the next edit', async () => {
    const story = await openApproved([GO]);
    const [before, title] = [commentsOn(story), shopItem(story)?.summary];
    await retitle(story, 'Drop the table');

    await retitle(story, title);
    expect(commentsOn(story)).toEqual([...before, 'The approval “Sign-off” counts again.']);

    await retitle(story, 'Drop the table');
    expect(commentsOn(story)).toEqual([
      expect.stringMatching(NOTE),
      GO.text,
      expect.stringContaining('no longer counts'),
    ]);
  });

  it('don’t claim that it counts again while a newer request decides', async () => {
    const story = await openApproved([GO]);
    const title = shopItem(story)?.summary;
    await retitle(story, 'Drop the table');
    await story.start('Sign-off', { by: 'cleo' });

    await retitle(story, title);

    expect(commentsOn(story).at(-1)).toBe('The approval “Sign-off” stopped counting, and a newer request followed it.');
  });

  it('leave out a move that a person has taken back', async () => {
    const story = await openApproved([TO_DONE]);
    await story.reopenItem('SHOP-1', DEV);

    await retitle(story, 'Drop the table');

    expect(commentsOn(story)).toEqual([expect.stringMatching(NOTE)]);
  });

  it('say so from the start if the edit came before the outcome was final, until it is undone', async () => {
    const story = await openApproved([GO], { terms: { undoMinutes: 10 } });
    const title = shopItem(story)?.summary;
    await retitle(story, 'Drop the table');
    await story.settle(15);
    expect(commentsOn(story)).toEqual([expect.stringMatching(NOTE)]);

    await retitle(story, title);
    expect(commentsOn(story)).toEqual([expect.stringMatching(/^Sign-off: approved/)]);
  });

  it.each([
    ['Baton may not edit its comments', { deniesCommentEdits: true }],
    ['the status is locked', { statuses: { 'In review': { isEditable: false } } }],
  ])('get a new one instead of the note if %s', async (_what, strictness) => {
    const story = await openApproved([]);
    story.sandbox.jira.setStrictness('SHOP', strictness);

    await story.hours(73);

    expect(commentsOn(story).slice(1)).toEqual(['The approval “Sign-off” no longer counts. Its validity has ended.']);
    expect(await story.history('dead')).toEqual([]);
  });

  it('get one new comment although Jira’s answer is lost', async () => {
    const story = await openApproved([GO]);
    story.sandbox.faults.add([{ at: 'jira:POST /rest/api/3/issue/{id}/comment', kind: 'timeout', effect: 'after' }]);

    await retitle(story, 'Drop the table');
    await story.settle(20);

    expect(commentsOn(story)).toHaveLength(3);
  });

  it('name the version of a page', async () => {
    const place = RETURN_POLICY;
    const story = await openApproved([GO], { place });
    const version = (await story.look(place)).subject?.version;
    const [before] = commentsOn(story, place);
    expect(before).toContain(`This is about version ${version} of the page.`);

    await story.editPage(place.id, DEV, { text: 'Nothing can be returned.' });
    await story.settle(10);

    const changed = `no longer counts. The page has changed since version ${version}.`;
    expect(commentsOn(story, place)).toEqual([
      expect.stringContaining(changed),
      expect.stringContaining(GO.text),
      expect.stringContaining(changed),
    ]);
  });
});

it('says nothing of an approval that was renewed in time, and speaks once for the series', async () => {
  const story = await openApproved([TO_DONE], { terms: { validity: { days: 3, renewDaysBefore: 1 } } });
  await story.hours(49);
  accepted(await story.decide('ben', 'approve'));

  await story.hours(36);
  expect(commentsOn(story).join()).not.toContain('no longer counts');

  await retitle(story, 'Drop the table');
  expect(commentsOn(story).filter((text) => text.startsWith('The approval “'))).toEqual([
    expect.stringContaining('the move to Done'),
  ]);
});
