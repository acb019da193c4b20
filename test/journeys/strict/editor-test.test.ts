import { describe, expect, it } from 'vitest';
import type { Strictness } from '../../../sandbox/jira/strictness';
import { accepted, openStory, PEOPLE, type Place, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';
import { ABANDON, HIGH_PRIORITY, SIGNED_OFF, THANKS, TO_DONE } from '../../support/strict-site';

/** `obstacles.test.ts` sees the test foretell each refusal. These are the cases in which it must not cry wolf. */

async function runTest(story: Story, terms: object, subject: Place = SHOP_1) {
  const definition = { name: 'Sign-off', steps: [step(['ben'])], terms };
  return accepted(await story.admin('definitions/dry-run', { definition, subject })).writes;
}

async function tryOn(jira: Strictness, onApproved: readonly object[]) {
  const story = await openStory();
  story.sandbox.jira.setStrictness('SHOP', jira);
  return runTest(story, { onApproved });
}

const warningsIn = (writes: Awaited<ReturnType<typeof runTest>>) => writes?.lines.filter(({ isWarning }) => isWarning);

describe('the editor’s test', () => {
  it('warns of nothing on a healthy site, names the status and the transition, and changes nothing', async () => {
    const story = await openStory();
    const before = story.sandbox.jira.workItem('SHOP-1');

    const onItem = await runTest(story, { onApproved: [HIGH_PRIORITY, TO_DONE, THANKS], onRejected: [SIGNED_OFF] });
    const onPage = await runTest(story, { onApproved: [SIGNED_OFF, THANKS] }, RETURN_POLICY);

    expect(onItem?.summary).toMatch(/^Baton found nothing in its way\. Tried in the status In review/);
    expect(onItem?.lines.map(({ outcome, what, text }) => [outcome, what, text])).toEqual([
      ['approved', 'set Priority', ''],
      ['approved', 'move to Done', 'Baton would take the transition “Finish”.'],
      ['approved', 'add a comment', expect.stringContaining('couldn’t check what the new status allows')],
      ['rejected', 'add the label “signed-off”', ''],
    ]);
    expect([warningsIn(onItem), warningsIn(onPage), story.sandbox.jira.workItem('SHOP-1')]).toEqual([[], [], before]);
  });

  it('warns if the only way that Baton sees may be the wrong one, until the action names one', async () => {
    const jira = { transitions: [ABANDON, { name: 'Finish', isHiddenFromApp: true }] };

    expect(warningsIn(await tryOn(jira, [TO_DONE]))).toMatchObject([
      {
        text: expect.stringMatching(/doesn’t guess\. Baton can take “Abandon”, but not “Finish”\. In the action, name/),
      },
    ]);
    expect(warningsIn(await tryOn(jira, [{ ...TO_DONE, via: 'Abandon' }]))).toEqual([]);
  });

  it('judges a transition by the outcome that its action follows', async () => {
    const story = await openStory();
    story.sandbox.jira.setStrictness('SHOP', { transitions: [ABANDON, { name: 'Finish', isRemoved: true }] });

    const writes = await runTest(story, { onApproved: [TO_DONE], onRejected: [TO_DONE] });

    expect(writes?.lines).toMatchObject([
      { outcome: 'approved', isWarning: true, text: expect.stringContaining('its name contradicts the outcome') },
      { outcome: 'rejected', isWarning: false, text: 'Baton would take the transition “Abandon”.' },
    ]);
  });

  it('blames a locked status only for the actions before the move', async () => {
    const writes = await tryOn({ statuses: { 'In review': { isEditable: false } } }, [
      SIGNED_OFF,
      TO_DONE,
      HIGH_PRIORITY,
    ]);

    expect(warningsIn(writes)).toMatchObject([
      { what: 'add the label “signed-off”', text: expect.stringContaining('Or put this action after the move.') },
    ]);
  });

  it('still finds a mistyped status, a missing screen, and a missing permission after a move', async () => {
    const jira = { offEditScreen: ['labels'], denied: ['ADD_COMMENTS'] } as const;

    const writes = await tryOn(jira, [TO_DONE, { ...TO_DONE, to: 'Dnoe' }, SIGNED_OFF, THANKS]);

    expect(warningsIn(writes)?.map(({ what }) => what)).toEqual([
      'The outcome wouldn’t get its comment',
      'move to Dnoe',
      'add the label “signed-off”',
      'add a comment',
    ]);
  });

  it('accepts a transition whose required field an earlier action fills', async () => {
    const jira = { transitions: [{ name: 'Finish', screen: { customfield_10103: { required: true } } }] };
    const story = await openStory();
    story.sandbox.jira.setStrictness('SHOP', jira);
    await story.editItem('SHOP-1', PEOPLE.ada.accountId, { customfield_10103: null });
    const fill = { type: 'set-field', field: 'customfield_10103', value: '1' };

    expect(warningsIn(await runTest(story, { onApproved: [TO_DONE] }))).toHaveLength(1);
    expect(warningsIn(await runTest(story, { onApproved: [fill, TO_DONE] }))).toEqual([]);
  });

  it('says that it doesn’t know while Jira fails to answer', async () => {
    const story = await openStory();
    story.sandbox.faults.add([{ at: 'jira:GET /rest/api/3/issue/{id}/transitions', kind: 'server-error', times: 9 }]);

    expect(await runTest(story, { onApproved: [TO_DONE] })).toEqual({
      summary: 'Jira didn’t tell Baton what it may change. Run the test again.',
      lines: [],
    });
  });
});
