import { describe, expect, it } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import { DAY_MS } from '../../../src/base/shared/durations';
import { wordsOf } from '../../support/slack-reading';
import { openStory, PEOPLE, step } from '../../support/story';
import { asking, EVERYONE, openApproved, openPolicy, PAGE, type Policy } from './policy';

async function editSixTimes(policy: Policy): Promise<void> {
  for (const limit of [151, 152, 153, 154, 155, 156]) {
    await policy.edit('rita', limit);
    await policy.wait(6);
  }
}

describe('a series of edits', () => {
  it('tells the author of an approved page once, and keeps that message up to date', async () => {
    const policy = await openApproved();
    await editSixTimes(policy);

    expect(policy.labels('rita')).toEqual(['Approval outdated', 'Approval outdated']);
    expect(policy.last('rita')?.words).toMatch(/150.*156/);
  });

  it('updates the request of an approver who has not decided, and tells the requester nothing', async () => {
    const policy = await openPolicy();
    await policy.start();
    await editSixTimes(policy);

    expect([policy.labels('ben'), policy.labels('rita')]).toEqual([['Approval requested'], []]);
    expect(policy.last('ben')?.words).toMatch(/150.*156/);
  });

  it.each([
    ['dev', ['Content changed']],
    ['rita', []],
  ] as const)('by %s asks only the approver again whose decision it cleared', async (editor, toRequester) => {
    const policy = await openPolicy({ step: { asks: asking('ben', 'lea'), quorum: { type: 'all' } } });
    await policy.start();
    await policy.decide('ben');
    for (const limit of [200, 300]) await policy.edit(editor, limit).then(() => policy.wait(6));

    expect(policy.labels('ben')).toEqual(['Replaced', 'Approval requested again']);
    expect([policy.labels('lea'), policy.labels('rita')]).toEqual([['Approval requested'], toRequester]);
  });

  it.each([
    ['approve', asking('ben'), 2],
    ['expire', asking('ben'), 1],
    ['expire', { type: 'external', emails: ['pat@partner.example'] }, 2],
  ])('before a deadline that would %s sends %j this many requests: %i', async (onExpiry, asks, count) => {
    const policy = await openPolicy({ step: { asks, deadline: { dueInMinutes: 600, onExpiry } } });
    await policy.start();
    await policy.edit('rita', 200);
    await policy.wait(7);

    expect(policy.messages('ben').length + policy.sandbox.mail.all().length).toBe(count);
  });

  it('under "tell" reaches the owner of an approved page once, and not for her own edits', async () => {
    const policy = await openApproved({ changes: { onChange: 'tell' }, startsByLabel: true });
    await policy.edit('cleo', 160);
    expect(policy.labels('cleo')).toEqual([]);

    await editSixTimes(policy);
    expect([policy.labels('cleo'), policy.labels('ada')]).toEqual([['Content changed'], ['Approved']]);
  });

  it('under "tell" is news again after a new decision', async () => {
    const policy = await openPolicy({
      changes: { onChange: 'tell' },
      step: { asks: asking('ben', 'lea'), quorum: { type: 'all' } },
    });
    await policy.start();
    for (const limit of [200, 210]) await policy.edit('dev', limit);
    await policy.decide('ben');
    for (const limit of [220, 230]) await policy.edit('dev', limit);

    expect(policy.labels('lea')).toEqual(['Approval requested', 'Content changed', 'Content changed']);
  });

  it('does not repeat that a step is stuck', async () => {
    const policy = await openPolicy({ step: { asks: asking('rita'), exclude: ['requester'] } });
    await policy.start();
    await editSixTimes(policy);

    expect(policy.labels('rita')).toEqual(['Approval stuck']);
  });

  it.each(['mark', 'tell', 'ask-again'])('of an approved work item is one message under "%s"', async (onChange) => {
    const story = await openStory();
    await story.define('Sign-off', [step(['ben'])], { terms: { undoMinutes: 0, changes: { onChange, renew: true } } });
    await story.start('Sign-off');
    await story.decide('ben', 'approve');
    for (const summary of ['One', 'Two', 'Three']) await story.editItem('SHOP-1', PEOPLE.cleo.accountId, { summary });
    await story.settle(40);

    expect([story.messages('ada').length, story.messages('cleo').length, story.messages('ben').length]).toEqual([
      2, 0, 1,
    ]);
    expect(wordsOf(story.message('ada'))).toMatch(/to “Three”/);
    await story.sandbox.close();
  });

  it('leaves replaced approvals alone, unless their text comes back', async () => {
    const policy = await openApproved();
    for (const limit of [200, 300, 400]) {
      await policy.edit('rita', limit);
      await policy.press('rita', 'request-again');
      await policy.decide('ben');
    }
    const records = () =>
      policy.sandbox.kvs
        .dumpEntity(policy.sandbox.world.site.installationId, 'approval')
        .map((each) => JSON.stringify(each));
    const before = records();

    await policy.edit('rita', 500);
    expect(records().filter((each) => !before.includes(each))).toHaveLength(1);
    await policy.edit('rita', 200);
    const shown = await policy.approvals();
    const isOutdated = ({ id }) =>
      records().some((each) => each.includes(`"key":"${id}"`) && each.includes('outdatedAt'));
    expect(shown.map(isOutdated)).toEqual([true, true, false, true]);
    expect(shown.map(({ closed }) => closed?.state)).toEqual(['outdated', 'replaced', 'replaced', 'replaced']);
  });
});

describe('the editor', () => {
  it('is named to the requester of an approved page, above the lines that an approver gets', async () => {
    const policy = await openApproved();
    await policy.edit('dev', 950);
    await policy.edit('eva', 950, { text: 'Hotels may cost 950 euros a night.\nTaxis are fine.' });

    expect(policy.last('rita')?.words).toMatch(/Last edited by Eva Stone, and earlier by Dev Ellis.*950.*Taxis/s);
    expect(policy.last('rita')?.words).not.toContain('among other changes');
  });

  it('is named in an open request, its dialog, and the panel', async () => {
    const policy = await openPolicy();
    await policy.start();
    await policy.edit('dev', 950);
    await policy.press('ben', 'read');

    expect(policy.last('ben')?.words).toContain('Last edited by Dev Ellis');
    expect(JSON.stringify(policy.slackOf('ben').views)).toContain('Dev Ellis');
    expect((await policy.newest()).sections?.[0]?.editedBy).toContainEqual({ person: accountId('dev') });
  });

  it('is not named to a reader who cannot open the page', async () => {
    const policy = await openApproved();
    policy.sandbox.confluence.setLicense(accountId('rita'), 'none');
    await policy.days(1);
    await policy.edit('dev', 950);

    expect(policy.last('rita')?.label).toBe('Approval outdated');
    expect(policy.last('rita')?.words).not.toMatch(/Dev|950|Travel/);
  });

  it('is told along with the owner if a label led to the approval, and requests it in his own name', async () => {
    const policy = await openApproved({ startsByLabel: true });
    await policy.edit('dev', 950);
    expect(['ada', 'cleo', 'dev'].map(policy.labels)).toEqual([
      ['Approval outdated'],
      ['Approval outdated'],
      ['Approval outdated'],
    ]);
    expect(await policy.tasks('dev')).toEqual(['follow-up']);
    expect((await policy.newest('eva')).may.restart).toBe(false);

    await policy.press('dev', 'request-again');
    expect(await policy.newest()).toMatchObject({ state: 'pending', requester: accountId('dev') });
    expect(['cleo', 'dev'].map(policy.labels)).toEqual([['Sent for approval'], ['Sent for approval']]);
    expect(await policy.tasks('cleo')).toEqual([]);
  });

  it('cannot get a colleague’s edit past the exclusions by using the form', async () => {
    const policy = await openApproved({ step: { asks: asking('ben', 'lea'), exclude: ['requester'] } });
    await policy.edit('ben', 950);
    await policy.edit('eva', 951);
    await policy.start('eva');

    expect((await policy.newest()).turns).toMatchObject([{ task: 'decide', who: [accountId('lea')] }]);
  });

  it('is told again when an archived definition is restored', async () => {
    const policy = await openApproved();
    await policy.edit('dev', 950);
    await policy.wait(1);
    for (const archived of [true, false])
      await policy.asAdmin('definitions/archive', { id: policy.definitionId, archived }).then(() => policy.wait(1));

    expect(policy.labels('dev')).toEqual(['No action needed', 'Approval outdated']);
  });

  it.each([
    ['archiving', 'queue:deliver:commands', [true], ['No action needed']],
    ['restoring', 'task:read-subject', [true, false], ['No action needed', 'Approval outdated']],
  ])('is told once, although the task for %s the definition is lost', async (_, at, changes, labels) => {
    const policy = await openApproved();
    await policy.edit('dev', 950);
    await policy.wait(20);
    policy.sandbox.faults.add([{ at, kind: 'lost' }]);
    for (const archived of changes)
      await policy.asAdmin('definitions/archive', { id: policy.definitionId, archived }).then(() => policy.wait(1));
    expect(policy.labels('dev')).not.toEqual(labels);

    await policy.wait(80);

    expect(policy.labels('dev')).toEqual(labels);
  });

  it('gets emails if he has no Slack, and finds his turn in My work after any number of weeks', async () => {
    const story = await openStory();
    await story.define('Sign-off', [step(['ben'])], {
      terms: { undoMinutes: 0, changes: { onChange: 'ask-again', renew: true } },
    });
    await story.start('Sign-off', { place: PAGE });
    await story.decide('ben', 'approve', { place: PAGE });
    await story.editPage(PAGE.id, PEOPLE.dev.accountId, { text: 'No returns.' });
    await story.settle(37);
    await story.decide('ben', 'reject', { place: PAGE });
    story.sandbox.clock.advance(70 * DAY_MS);
    await story.settle(5);

    const mails = story.sandbox.mail.all();
    expect(mails[0]?.text).toMatch(/select Request now.*because you edited the page/s);
    expect(mails.map(({ subject }) => subject)).toEqual([
      'Your edit needs approval: Return policy',
      'Not approved: Return policy',
    ]);
    expect(await story.inbox('dev')).toMatchObject([{ task: { type: 'follow-up' } }]);
    await story.act('dev', { type: 'restart' }, PAGE);
    expect(await story.inbox('dev')).toEqual([]);
    await story.sandbox.close();
  });

  it('starts one approval with the contact person if both ask at once', async () => {
    const policy = await openApproved();
    await policy.edit('dev', 950);
    await Promise.all([policy.press('dev', 'request-again'), policy.press('rita', 'request-again')]);

    expect(await policy.states()).toEqual(['pending', 'approved']);
  });
});

describe('a direct request', () => {
  const DIRECT = { definitionId: 'def-direct', chosen: [{ step: 0, people: [accountId('ben')] }], note: 'For Friday' };
  async function openDirect() {
    const policy = await openPolicy();
    await policy.start('rita', DIRECT);
    await policy.press('ben', 'approve');
    return policy;
  }

  it('reads approved on the page while it can be undone, with the time at which that is final', async () => {
    expect(await (await openDirect()).byline()).toMatch(/^Approved \(direct request\), final at \d+:\d\d/);
  });

  it('stops asking once there is a new one, even while its approver can undo', async () => {
    const policy = await openDirect();
    await policy.edit('dev', 950);
    await policy.start('rita', DIRECT);

    expect(policy.last('rita')).toMatchObject({ label: 'Sent for approval', buttons: ['open', 'view'] });
  });

  it('passes to an editor without its note, again and again', async () => {
    const policy = await openDirect();
    for (const [editor, limit, decision] of [
      ['dev', 950, 'reject'],
      ['eva', 300, 'approve'],
      ['dev', 400, 'approve'],
    ] as const) {
      await policy.wait(10);
      await policy.edit(editor, limit);
      await policy.press(editor, 'request-again');
      const { requester, note } = await policy.decide('ben', decision);
      expect([requester, note]).toEqual([accountId(editor), undefined]);
    }
  });

  it('keeps an approver who has rejected, whatever is edited afterward', async () => {
    const policy = await openDirect();
    await policy.edit('dev', 950);
    await policy.press('dev', 'request-again');
    await policy.decide('ben', 'reject');
    await policy.edit('dev', 949);
    await policy.press('dev', 'request-again');

    expect(await policy.newest('dev')).toMatchObject({ state: 'pending', may: { reassign: [] } });
  });

  it('stays with the requester if its approver has edited the page', async () => {
    const policy = await openDirect();
    await policy.edit('ben', 950);

    expect((await policy.newest('ben')).may.restart).toBe(false);
    expect((await policy.newest()).turns).toMatchObject([{ task: 'replace-outdated', who: [accountId('rita')] }]);
  });
});

describe('an approved page that is hidden from Baton', () => {
  const ways = {
    panel: (policy: Policy) => policy.newest('dev'),
    macro: (policy: Policy) =>
      policy.invoke('sign-offs', 'approvals/sign-offs', 'dev', {}, { content: { id: PAGE.id, type: 'page' } }),
  };

  it.each(Object.entries(ways))(
    'says so once a reader opens the %s, and tells one person once',
    async (_name, open) => {
      const policy = await openApproved({ terms: { onApproved: [{ type: 'add-label', label: 'ok' }] } });
      await policy.restrictTo(...EVERYONE);
      await policy.edit('dev', 950);
      await open(policy);
      await policy.days(9);

      expect(await policy.byline()).toBe('Baton can’t check this page');
      expect(policy.labels('rita')).toEqual(['Approved', 'Baton can’t check this page']);
      expect(policy.last('rita')?.words).toMatch(/the label “ok”.*Restrictions/s);

      await policy.restrictTo();
      await policy.days(1);
      expect(await policy.byline()).toBe('Approval outdated');
      expect(policy.labels('rita')).toEqual(['Approval outdated', 'No action needed', 'Approval outdated']);
    },
  );
});
