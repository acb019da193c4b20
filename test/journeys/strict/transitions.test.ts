import { describe, expect, it } from 'vitest';
import { accepted, PEOPLE, type Story } from '../../support/story';
import { ABANDON, failureNotices, openStrictRequest, SIGNED_OFF, shopItem, TO_DONE } from '../../support/strict-site';

const RESOLVE = { name: 'Resolve', to: 'Done', screen: { resolution: { required: true } } };
const VIA_FINISH = { ...TO_DONE, via: ' finish' };

describe('an action whose status has several ways in', () => {
  it('fails without a name, and lists them', async () => {
    const story = await openStrictRequest([TO_DONE], { jira: { transitions: [ABANDON] } });

    await story.decide('ben', 'approve');
    await story.settle(1);

    expect(shopItem(story)?.status).toBe('In review');
    const [notice] = failureNotices(story, 'cleo');
    expect(notice).toContain('make the change by hand. For later ones, an admin can name the transition');
    expect(notice).toContain('Transitions: “Abandon” and “Finish”.');
  });

  it.each([ABANDON, RESOLVE])('takes the one that it names instead of $name, and History says so', async (other) => {
    const story = await openStrictRequest([VIA_FINISH], { jira: { transitions: [other] } });

    await story.decide('ben', 'approve');

    await story.settle(1);
    expect(await story.search('status = Done AND resolution = Done', PEOPLE.ada.accountId)).toEqual(['10001']);
    const { key } = (await story.history()).find(({ kind }) => kind === 'effect') ?? {};
    expect(JSON.stringify(accepted(await story.admin('notifications/get', { key })))).toContain(
      'Baton took the transition “Finish”.',
    );
  });

  it('keeps its name through an export and an import', async () => {
    const story = await openStrictRequest([{ ...TO_DONE, via: 'Finish' }]);
    const { id } = accepted(await story.admin('definitions/list')).find(({ name }) => name === 'Sign-off') ?? {};

    const { json } = accepted(await story.admin('definitions/export', { id }));
    const definition = json.replaceAll('Sign-off', 'Imported');
    const imported = accepted(await story.admin('definitions/save', { definition, isImport: true }));

    expect(JSON.stringify(imported)).toContain('"via":"Finish"');
  });
});

describe('an action that names no transition', () => {
  const WONT_DO = { ...ABANDON, name: 'Won’t Do' };

  it.each([
    ['is hidden from Baton', { isHiddenFromApp: true }, 'Baton can take “Won’t Do”, but not “Finish”.'],
    ['starts from another status', { from: ['To do'] }, 'Transition: “Won’t Do”.'],
  ])('doesn’t close approved work as Won’t Do if the right way %s', async (_what, finish, choices) => {
    const jira = { transitions: [WONT_DO, { name: 'Finish', ...finish }] };
    const story = await openStrictRequest([TO_DONE], { jira });

    await story.decide('ben', 'approve');
    await story.settle(1);

    expect(shopItem(story)?.status).toBe('In review');
    expect(failureNotices(story, 'cleo')).toEqual([expect.stringContaining(choices)]);
  });

  it('closes rejected work as Won’t Do if that is the only way', async () => {
    const jira = { transitions: [WONT_DO, { name: 'Finish', isRemoved: true }] };
    const story = await openStrictRequest([], { jira, terms: { onRejected: [TO_DONE] } });

    await story.decide('ben', 'reject');

    expect(shopItem(story)?.status).toBe('Done');
  });

  it('doesn’t close rejected work as Done if there is another way', async () => {
    const jira = { transitions: [WONT_DO, { name: 'Done', to: 'Done' }, { name: 'Finish', isRemoved: true }] };
    const story = await openStrictRequest([], { jira, terms: { onRejected: [TO_DONE] } });

    await story.decide('ben', 'reject');
    await story.settle(1);

    expect(shopItem(story)?.status).toBe('In review');
    expect(failureNotices(story, 'cleo')).toEqual([expect.stringContaining('Transitions: “Won’t Do” and “Done”.')]);
  });
});

describe('a rejection that can still be undone', () => {
  const onRejected = [TO_DONE, SIGNED_OFF];

  async function openRejection(): Promise<Story> {
    const story = await openStrictRequest([], { terms: { onRejected, undoMinutes: 10 } });
    accepted(await story.decide('ben', 'reject'));
    return story;
  }

  it.each([
    ['a new request', (story: Story) => story.start('Sign-off', { by: 'cleo' })],
    ['Request again', async (story: Story) => accepted(await story.act('cleo', { type: 'restart' }))],
  ])('skips its actions after %s, and says so', async (_how, askAgain) => {
    const story = await openRejection();

    await askAgain(story);
    await story.settle(20);

    expect(shopItem(story)?.status).toBe('In review');
    expect(shopItem(story)?.labels).not.toContain(SIGNED_OFF.label);
    expect(JSON.stringify(story.comments())).toContain('A newer request has started, so Baton skipped the actions');
    expect(failureNotices(story, 'cleo')).toEqual([]);
  });

  it('runs its actions otherwise', async () => {
    const story = await openRejection();

    await story.settle(20);

    expect(shopItem(story)?.status).toBe('Done');
  });
});

describe('an approved renewal', () => {
  const REOPEN = { type: 'transition', to: 'To do' };

  /** The work is finished after its approval, and the renewal is open. */
  async function openRenewal(): Promise<Story> {
    const terms = {
      validity: { days: 3, renewDaysBefore: 1 },
      changes: { onChange: 'ask-again' },
      onRejected: [REOPEN],
    };
    const story = await openStrictRequest([REOPEN, { ...SIGNED_OFF, label: 'ok' }, { type: 'comment', text: 'Go.' }], {
      terms,
    });
    await story.decide('ben', 'approve');
    for (const status of ['In review', 'Done'])
      await story.sandbox.jira.setStatus('SHOP-1', status, PEOPLE.dev.accountId);
    await story.hours(49);
    expect((await story.panel()).approvals.map(({ state }) => state)).toContain('pending');
    return story;
  }

  it('moves nothing while the earlier approval holds, says so, and runs its other actions', async () => {
    const story = await openRenewal();

    await story.decide('ben', 'approve');

    const comments = story.comments().map(({ body }) => JSON.stringify(body));
    expect([shopItem(story)?.status, comments.filter((text) => text.includes('Go.')).length]).toEqual(['Done', 2]);
    expect(comments.at(-2)).toContain('This renews an approval that still held, so Baton didn’t change the status.');
  });

  it.each<[string, (story: Story) => Promise<unknown>, 'approve' | 'reject']>([
    ['it is rejected', async () => undefined, 'reject'],
    ['the earlier approval has lapsed', (story) => story.hours(24), 'approve'],
    [
      'an edit has outdated the earlier approval',
      (story) => story.editItem('SHOP-1', PEOPLE.dev.accountId, { summary: 'More' }),
      'approve',
    ],
  ])('moves the work item if %s', async (_what, happen, decision) => {
    const story = await openRenewal();
    await happen(story);

    accepted(await story.decide('ben', decision));

    expect(shopItem(story)?.status).toBe('To do');
  });
});
