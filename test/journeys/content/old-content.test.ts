import { describe, expect, it, onTestFinished } from 'vitest';
import { measured } from '../../../bench/usage';
import { richBodyOf } from '../../stored/busy-subjects';
import { openBusySite } from '../../stored/upgraded-site';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, RETURN_POLICY, SHOP_1, step } from '../../support/story';
import { ADA, CANNOT_SHOW, descriptionOf, POLICY, RAISED, requestTo, withPolicy } from '../../support/travel-policy';

const PAGE_READ = 'confluence:GET /wiki/api/v2/pages/{id}';
const fillerOf = (kilobytes: number): string =>
  Array.from({ length: kilobytes }, (_, n) => `\nAnnex ${n}. ${'Some more words. '.repeat(60)}`).join('');

describe('an earlier version of a page', () => {
  const { id } = RETURN_POLICY;
  const { story, write, define, ask, approveOnce, request } = withPolicy(RETURN_POLICY);

  it.each([1, 2])('is never confused with another after version %i was deleted', async (version) => {
    await approveOnce();
    await write(POLICY.replace('150', '440'));
    await write(RAISED);
    story().sandbox.confluence.deleteVersion(id, version);
    await ask();

    expect(request()).toContain('Changed since it was approved');
    expect(request()).toContain(CANNOT_SHOW);
    expect(request()).not.toMatch(/440 →|Compare in Confluence/);
  });

  it('isn’t taken for unchanged when the current version gets its number', async () => {
    await approveOnce();
    await write(RAISED);
    story().sandbox.confluence.deleteVersion(id, 2);
    await ask();
    expect(request()).toContain(CANNOT_SHOW);
    expect(request()).not.toContain('Same ');
  });

  it('isn’t taken for unchanged after a minor edit that the approval ignored', async () => {
    await approveOnce({ ignoreMinorEdits: true });
    await story().editPage(id, ADA, { text: RAISED, minor: true });
    await ask();
    expect(request()).toContain('150 → 450');
  });

  it('isn’t taken for unchanged after a minor edit that the open request ignores', async () => {
    await approveOnce({ ignoreMinorEdits: true });
    await ask();
    await story().editPage(id, ADA, { text: RAISED, minor: true });
    await story().settle(10);
    expect(request()).not.toContain('Same ');

    await story().editPage(id, ADA, { text: POLICY.replace('150', '900'), minor: true });
    expect(request()).toContain('150 → 900');
  });

  it('is still compared after a picture was replaced', async () => {
    const picture = '\n<ac:image><ri:attachment ri:filename="plan.png" /></ac:image>';
    story().sandbox.confluence.attach(id, 'plan.png', ADA);
    await write(POLICY + picture);
    await approveOnce();
    story().sandbox.confluence.attach(id, 'plan.png', ADA);
    await write(RAISED + picture);
    await ask();
    expect(request()).toMatch(/150 → 450.*plan\.png.*\(replaced\)/s);
  });

  it.each([
    { kind: 'server-error' },
    { kind: 'server-error', status: 403 },
    { kind: 'timeout', effect: 'before' },
  ] as const)('delays nothing if its read fails, and is read again for the dialog: %o', async (fault) => {
    await define({ onChange: 'ask-again' });
    await ask();
    story().sandbox.faults.add([{ at: PAGE_READ, skip: 1, ...fault }]);
    await write(RAISED);
    expect(request()).toContain(`Changed since you were asked\nLast edited by Ada Brook\n${CANNOT_SHOW}`);

    await story().press('cleo', 'read');
    expect(wordsOf(story().modal('cleo'))).toContain('150 → 450');
  });

  it.each([
    ['old', POLICY + fillerOf(520), RAISED],
    ['new', POLICY, RAISED + fillerOf(520)],
  ])('isn’t compared if the %s text is over 500 KB', async (_, before, after) => {
    await write(before);
    await approveOnce();
    await write(after);
    await ask();
    expect(request()).toContain(CANNOT_SHOW);
  });

  it('costs one read, and none for a redraw', async () => {
    const readsOf = async (act: () => Promise<unknown>) =>
      (await measured(story().sandbox, act)).invocations
        .flatMap(({ restCalls }) => restCalls)
        .filter(({ label }) => label === PAGE_READ).length;
    const play = async () => {
      const start = await readsOf(ask);
      const redraw = await readsOf(async () => {
        await story().press('ben', 'approve');
        await story().openHome('cleo');
      });
      return { start, redraw };
    };
    await define({}, [step(['ben', 'cleo'])]);
    const first = await play();
    await story().press('cleo', 'approve');
    await story().settle(120);
    await write(RAISED);

    expect(await play()).toEqual({ start: first.start + 1, redraw: first.redraw });
    expect(request()).toContain('150 → 450');
  });
});

describe('the copy of a work item’s text', () => {
  const { story, write, ask, approveOnce, request } = withPolicy(SHOP_1);
  const copies = () =>
    story()
      .sandbox.kvs.dump(story().sandbox.world.site.installationId)
      .filter(({ key }) => key.startsWith(`text:${SHOP_1.id}:`));
  const mention = { type: 'mention', attrs: { id: PEOPLE.dev.accountId, text: '@Dev Ellis' } };
  const writeWithMention = (text: string) =>
    story().editItem('SHOP-1', ADA, {
      description: descriptionOf(text, {
        type: 'paragraph',
        content: [{ type: 'text', text: 'Questions go to ' }, mention],
      }),
    });

  it('names no one, so a kept mention is no change and a removed one reads @someone', async () => {
    await writeWithMention(POLICY);
    await approveOnce();
    await writeWithMention(RAISED);
    await ask();
    expect(request()).not.toContain('Questions go to');
    expect(JSON.stringify(copies())).toContain('Questions go to');
    expect(JSON.stringify(copies())).not.toMatch(new RegExp(`Ellis|${PEOPLE.dev.accountId}`));

    await write(RAISED);
    expect(request()).toContain('Questions go to @someone');
  });

  it.each(['open', 'approved', 'cancelled'])('is deleted with a work item whose approval is %s', async (state) => {
    await approveOnce();
    await write(RAISED);
    if (state !== 'approved') await ask();
    if (state === 'cancelled') accepted(await story().cancel('ada'));
    expect(copies()).not.toEqual([]);

    story().sandbox.jira.delete('SHOP-1', ADA);
    await story().settle(10);
    expect(copies()).toEqual([]);
  });

  it('is found after a move', async () => {
    await approveOnce();
    await story().moveToProject('SHOP-1', ADA, 'WARE');
    await write(RAISED);
    await ask();
    expect(request()).toContain('150 → 450');
  });

  it('is gone after a year, which the request admits', async () => {
    await approveOnce();
    await write(RAISED);
    story().sandbox.clock.advance(370 * 86_400_000);
    await ask();
    expect(request()).toContain(CANNOT_SHOW);
  });
});

describe('an approval from before baselines were stored', () => {
  async function openSite() {
    const site = await openBusySite();
    onTestFinished(site.close);
    await site.settle(60);
    return site;
  }

  it('is a baseline for its page, whose picture is no change', async () => {
    const site = await openSite();
    const place = site.placeOf('Approved page');
    await site.start('Sign-off', { place, id: 'after-upgrade' });
    expect(requestTo(site, 'ben', 'Approved page')).toContain('Same text as approved');

    for (const title of ['Approved page', 'Open page'] as const) {
      await site.editPage(site.placeOf(title).id, ADA, { text: richBodyOf(title).replaceAll('Two', 'Five') });
      await site.settle(10);
      expect(requestTo(site, 'ben', title)).toMatch(/Two.*Five/s);
      expect(requestTo(site, 'ben', title)).not.toMatch(/plan\.png|Same /);
    }
  });

  it('is a baseline for its work item’s fields', async () => {
    const site = await openSite();
    const place = site.placeOf('Approved item');
    await site.editItem(place.id, ADA, { customfield_10103: 90_000 });
    await site.start('Spending', { place, id: 'after-upgrade' });
    expect(requestTo(site, 'ben', 'Approved item')).toMatch(/Changed since it was approved.*50,000.*90,000/s);
  });

  it('copies its work item at the next read', async () => {
    const site = await openSite();
    const place = site.placeOf('Order 1');
    await site.editItem(place.id, ADA, { description: descriptionOf(POLICY) });
    await site.settle(10);
    accepted(await site.decide('ben', 'approve', { place }));
    await site.settle();
    await site.editItem(place.id, ADA, { description: descriptionOf(RAISED) });
    await site.start('Sign-off', { place, id: 'after-upgrade' });
    expect(requestTo(site, 'ben', 'Order 1')).toContain('150 → 450');
  });
});
