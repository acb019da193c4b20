import { describe, expect, it, onTestFinished } from 'vitest';
import { defaultWorld } from '../../../sandbox/world/world';
import { attachedFiles } from '../../../src/site/subjects/content/attached-files';
import { isIntact, markOf } from '../../../src/site/subjects/core/attachments';
import { askOutsider } from '../../support/outsiders';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, RELEASES, SHOP_1, step, TEAM } from '../../support/story';

const ADA = PEOPLE.ada.accountId;
const FINISH = '21';

const textOf = (view: Parameters<typeof wordsOf>[0]): string => wordsOf(view).replace(/<https:[^|]+\|([^>]+)>/g, '$1');

/** Ben and Cleo are asked about SHOP-1, which has these files. */
async function ask(names: readonly string[], changes: object = {}, more: object = {}) {
  const workItems = defaultWorld.workItems.map((item) =>
    item.key === 'SHOP-1' ? { ...item, attachments: names } : item,
  );
  const story = await openStory({ world: { ...defaultWorld, workItems } });
  const { sandbox } = story;
  onTestFinished(() => sandbox.close());
  /** "+name" uploads a file, and "-name" deletes one. Baton reads the work item after the last edit. */
  async function edit(...edits: readonly string[]): Promise<void> {
    sandbox.clock.advance(1_000);
    for (const each of edits) sandbox.jira[each.startsWith('+') ? 'attach' : 'detach']('SHOP-1', each.slice(1), ADA);
    await sandbox.drain();
  }
  const terms = { undoMinutes: 5, changes: { onChange: 'ask-again', files: true, ...changes } };
  const definitionId = await story.define('Order', [step(['ben', 'cleo'], more)], { terms });
  const gate = { module: 'approval-gate', configuration: { definitionId } };
  sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [gate]);
  await story.start('Order');
  return {
    ...story,
    edit,
    request: (to: PersonName = 'cleo') => textOf(story.requests(to).at(-1) ?? { blocks: [] }),
    changes: () => story.audited().filter((each) => JSON.stringify(each).includes('"content.changed"')).length,
    loseEvents: () =>
      sandbox.faults.add(
        ['updated:issue', 'created:attachment', 'deleted:attachment'].map((name) => ({
          at: `event:avi:jira:${name}`,
          kind: 'lost',
          times: 9,
        })),
      ),
    async approveAll() {
      await story.press('ben', 'approve');
      await story.press('cleo', 'approve');
      await story.settle(11);
    },
  };
}

describe('the watched files', () => {
  it.each<[policy: object, edit: string, changes: number]>([
    [{}, '-quote.pdf', 1],
    [{}, '+quote.pdf', 1],
    [{}, '+invoice.pdf', 1],
    [{}, '+logo.png', 0],
    [{ files: undefined }, '+invoice.pdf', 0],
    [{ files: undefined }, '-quote.pdf', 0],
    [{ parts: ['attachment'] }, '+logo.png', 1],
    [{ onChange: 'ignore' }, '-quote.pdf', 0],
  ])('with the policy %j, count %s as %i changes', async (policy, edit, changes) => {
    const story = await ask(['quote.pdf'], policy);
    await story.edit(edit);
    expect(story.changes()).toBe(changes);
  });

  it('include a late picture once someone has approved with it in view', async () => {
    const story = await ask([]);
    await story.edit('+draft.png');
    await story.edit('-draft.png', '+quote.png');
    await story.approveAll();
    expect([story.changes(), (await story.approval()).state]).toEqual([0, 'approved']);

    await story.edit('-quote.png');
    expect(await story.move('SHOP-1', ADA, FINISH)).toContain('is outdated');
  });

  it('include a file that follows an automatic start, once it is approved in the dialog', async () => {
    const story = await ask([]);
    await story.cancel('ada');
    const startWhen = { op: 'is', fact: 'label', values: ['order'] };
    await story.define('Automatic', [step(['ben'])], {
      startWhen,
      terms: { changes: { onChange: 'mark', files: true } },
    });
    await story.settle(1);
    await story.sandbox.jira.edit('SHOP-1', { fields: { labels: ['order'] } }, ADA);
    await story.settle(1);
    await story.edit('+quote.pdf');
    await story.press('ben', 'read');
    expect(textOf(story.modal('ben'))).toContain('Attachments: quote.pdf');
    await story.sandbox.slack.click({ viewId: story.modal('ben').id, user: PEOPLE.ben.slack, actionId: 'approve' });
    await story.settle(1);
    expect([story.changes(), (await story.approval()).state]).toEqual([0, 'approved']);
    await story.edit('+quote.pdf');
    expect(story.changes()).toBe(1);
  });

  it.each(['+quote.pdf', '-quote.pdf'])('notice %s from the event of the file alone', async (edit) => {
    const story = await ask(['quote.pdf']);
    story.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
    await story.edit(edit);
    expect(story.changes()).toBe(1);
  });

  it('include a late picture that a delegate approved', async () => {
    const story = await ask([], {}, step(['dev']));
    const from = story.sandbox.clock.now();
    const rule = { to: [PEOPLE.cleo.accountId], from, until: from + 86_400_000, definitions: 'all' };
    accepted(await story.own('delegations/save', 'dev', rule));
    await story.settle(1);
    await story.edit('+quote.png');
    await story.press('cleo', 'approve');
    await story.edit('-quote.png');
    expect(story.changes()).toBe(1);
  });

  it('leave out a picture that the approved request did not list', async () => {
    const story = await ask(['quote.pdf']);
    await story.press('ben', 'approve');
    story.loseEvents();
    await story.edit('+photo.png');
    await story.press('cleo', 'approve');
    await story.settle(11);
    await story.edit('-photo.png');
    expect(await story.move('SHOP-1', ADA, FINISH)).toBe('Done');
  });

  it.each([
    ['from the start', ['quote.pdf'], []],
    ['that came late', [], ['+quote.pdf']],
  ])('refuse a decision if a listed file %s was swapped without an event', async (_when, names, late) => {
    const story = await ask(names);
    await story.edit(...late);
    story.loseEvents();
    await story.edit('-quote.pdf', '+quote.pdf');
    expect((await story.press('ben', 'approve')).told).toContain('replaced.');
    await story.approveAll();
    expect((await story.approval()).state).toBe('approved');
  });

  it('close the gate while a second upload is there, even without an event', async () => {
    const story = await ask(['quote.pdf']);
    await story.approveAll();
    story.loseEvents();
    await story.edit('+quote.pdf');
    expect(await story.move('SHOP-1', ADA, FINISH)).toContain('is outdated');
  });

  it('include every file once a new round starts', async () => {
    const story = await ask([], {}, { allow: { requestChanges: true } });
    await story.edit('+plan.png');
    await story.sandbox.jira.edit('SHOP-1', { fields: { summary: 'Printers' } }, ADA);
    await story.settle(11);
    await story.edit('-plan.png');
    expect(story.changes()).toBe(2);

    accepted(await story.decide('ben', 'request-changes', 'Attach the quote'));
    await story.edit('+quote.pdf');
    accepted(await story.act('ada', { type: 'resubmit', step: 0 }));
    expect(story.changes()).toBe(2);
    await story.edit('-quote.pdf');
    expect(story.changes()).toBe(3);
  });

  it('include a replacement that was approved while changes are only reported', async () => {
    const story = await ask(['quote.pdf'], { onChange: 'tell' });
    await story.edit('-quote.pdf', '+quote.pdf');
    accepted(await story.decide('ben', 'approve'));
    await story.edit('+screenshot.png');
    expect(story.changes()).toBe(1);
    await story.edit('-quote.pdf', '+quote.pdf');
    expect(story.changes()).toBe(2);
  });

  it.each([
    [[], 'rejected'],
    [['-quote.pdf', '+quote.pdf'], 'accepted'],
  ])('after a rejection and the edits %j, leave a second direct request %s', async (edits, state) => {
    const story = await ask([]);
    await story.cancel('ada');
    const request = async (to: PersonName) => {
      const chosen = [{ step: 0, people: [PEOPLE[to].accountId] }];
      story.sandbox.clock.advance(1_000);
      accepted(
        await story.at(SHOP_1, 'approvals/start', 'ada', {
          definitionId: 'def-direct',
          chosen,
          requestId: `direct-${to}`,
        }),
      );
      await story.sandbox.drain();
    };
    await request('ben');
    await story.edit('+quote.pdf');
    accepted(await story.decide('ben', 'reject', 'Too much'));
    await story.edit(...edits);
    await request('cleo');
    accepted(await story.decide('cleo', 'approve'));
    await story.settle(10);
    expect(story.property()).toMatchObject({ state });
  });

  it('cost no REST point on a work item that nothing concerns', async () => {
    const story = await ask([]);
    const startWhen = { op: 'exists', fact: 'field:attachment' };
    await story.define('Bugs', [step(['ben'])], {
      startWhen: { op: 'all', of: [startWhen, { op: 'is', fact: 'project', values: ['OTHER'] }] },
    });
    await story.sandbox.drain();
    const before = story.sandbox.quota.state();
    story.sandbox.jira.attach('SHOP-2', 'log.txt', ADA);
    await story.sandbox.drain();
    expect(story.sandbox.quota.state()).toEqual(before);
  });
});

describe('a request', () => {
  it('links the files in Slack, App Home, and My work, and adds a late one in place', async () => {
    const story = await ask(['quote.pdf']);
    await story.edit('+plan.png');
    const url = `${story.sandbox.world.site.url}${story.sandbox.jira.workItem('SHOP-1')?.attachments[0]?.path}`;
    expect(story.messages('cleo')).toHaveLength(1);
    for (const view of [story.message('cleo'), await story.openHome('cleo')]) {
      expect(textOf(view)).toContain('Attachments: quote.pdf, plan.png');
      expect(JSON.stringify(view)).toContain(url);
    }
    expect((await story.inbox('cleo'))[0]?.attachments?.links[0]).toEqual({ name: 'quote.pdf', url });
  });

  it('keeps a name as text in Slack and email', async () => {
    const story = await ask([`<!here> <b>[~accountid:${PEOPLE.ben.accountId}]\n.pdf`], {}, step(['cleo', 'dev']));
    expect(story.message('cleo').text).toContain('&lt;!here&gt;');
    expect(story.mailsTo('dev')[0]?.html).toMatch(/secure\/attachment[^>]+>&lt;!here&gt; &lt;b&gt;/);
    await story.edit(`-${story.sandbox.jira.workItem('SHOP-1')?.attachments[0]?.name}`);
    expect(story.request()).not.toContain('Ben');
  });

  it('names the newest five of 300 files, and watches them all in a small record', async () => {
    const story = await ask(Array.from({ length: 300 }, (_, n) => `scan-${n}.pdf`));
    expect(story.request()).toContain('scan-298.pdf, scan-299.pdf, and 295 more');
    await story.edit('-scan-150.pdf');
    expect(story.request()).toMatch(/Attachments · Removed\W+scan-150.pdf/);
    expect(JSON.stringify(story.stored('approval')).length).toBeLessThan(6_000);
  });

  it.each([[['+quote.pdf']], [['-quote.pdf', '+quote.pdf']], [['+quote.pdf', '-quote.pdf']]])(
    'shows %j as a replacement',
    async (edits) => {
      const story = await ask(['quote.pdf', 'plan.png']);
      for (const each of edits) await story.edit(each);
      expect(story.request()).toMatch(/Changed since you were asked\W+Attachments\W+quote.pdf \(replaced\)/);
      expect(story.request()).not.toMatch(/Removed|Added/);
    },
  );

  it('says "Same attachments" only while the earlier approval covered every file', async () => {
    const story = await ask([]);
    await story.edit('+plan.png');
    await story.approveAll();
    await story.start('Order');
    expect(story.request()).toContain('Same summary, description, and attachments as approved');
    await story.edit('+photo.png');
    expect(story.request()).toMatch(/Changed since it was approved.*Attachments · Added\W+photo.png/s);
  });

  it('says so if the earlier approval watched no files', async () => {
    const story = await ask(['quote.pdf'], { files: undefined });
    await story.approveAll();
    await story.start('Order');
    expect(story.request()).toContain('That approval didn’t cover the attachments.');
    expect(story.request()).toContain('Same summary and description as approved');
  });

  it('shows the swap after a restart', async () => {
    const story = await ask(['quote.pdf']);
    await story.approveAll();
    await story.edit('-quote.pdf', '+quote.pdf');
    accepted(await story.act('ada', { type: 'restart' }));
    expect(story.request()).toMatch(/Changed since it was approved.*Attachments\W+quote.pdf \(replaced\)/s);
  });

  it('lists a file that was added before an undo', async () => {
    const story = await ask([], {}, step(['cleo']));
    await story.press('cleo', 'approve');
    await story.edit('+plan.png');
    accepted(await story.withdraw('cleo'));
    expect(story.request()).toContain('Attachments: plan.png');
  });

  it('names no file to a reader who has lost access', async () => {
    const story = await ask([]);
    story.sandbox.jira.hideProject('SHOP', [PEOPLE.cleo.accountId]);
    await story.edit('+salaries.pdf');
    expect(
      JSON.stringify([story.messages('cleo'), await story.openHome('cleo'), await story.inbox('cleo')]),
    ).not.toContain('salaries');
  });

  it('names no file in a channel', async () => {
    const story = await ask(
      ['salaries.pdf', 'salaries.png'],
      {},
      { delivery: { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } } },
    );
    await story.edit('-salaries.png');
    const posts = story.messages('ada').filter(({ channel }) => channel === RELEASES);
    expect(posts).not.toEqual([]);
    expect(JSON.stringify(posts)).not.toContain('salaries');
  });

  it.each([{ files: true }, { onChange: 'tell', parts: ['description', 'attachment'] }])(
    'tells an outsider only the number, with the policy %j',
    async (policy) => {
      const desk = await askOutsider('olga', { terms: { changes: { onChange: 'ask-again', ...policy } } });
      onTestFinished(() => desk.sandbox.close());
      for (const name of ['salaries.pdf', 'salaries.png']) desk.sandbox.jira.attach(desk.id, name, ADA);
      await desk.edit({ description: null });
      await desk.visit();
      desk.sandbox.jira.attach(desk.id, 'salaries.pdf', ADA);
      await desk.story.settle(11);
      expect(desk.direct().map(textOf).join()).toContain('Attachments: 3');
      expect((await desk.visit()).html).toMatch(/files? changed.*Attachments: 3/s);
      expect(await desk.everything()).not.toMatch(/salaries|secure\/attachment/);
    },
  );
});

it('names a later picture in the panel, and leaves the gate open', async () => {
  const story = await ask(['quote.pdf']);
  await story.approveAll();
  await story.edit('+photo.png');
  expect((await story.approval()).attachments).toMatchObject({
    label: 'Added after the approval',
    links: [{ name: 'photo.png' }],
  });
  expect(await story.move('SHOP-1', ADA, FINISH)).toBe('Done');
});

describe('a picture that is attached again', () => {
  const LOGO = 'image001.png';

  it.each([LOGO, 'image001 (0b1c2d3e-1111-2222-3333-444455556666).png'])('is no change as %s', async (name) => {
    const story = await ask([LOGO]);
    const request = story.request();
    await story.edit(`+${name}`);
    expect(story.request()).toBe(request);

    await story.approveAll();
    await story.edit(`+${name}`);
    expect([story.changes(), (await story.approval()).state]).toEqual([0, 'approved']);
    expect(JSON.stringify(await story.approval())).not.toContain('Added after');

    await story.edit('+invoice.pdf');
    await story.start('Order');
    expect(story.request()).not.toMatch(/replaced|Removed/);
  });

  it.each<[string, string, number | undefined, object]>([
    ['has another size', LOGO, 9_000, {}],
    ['isn’t compressed', 'plan.bmp', undefined, {}],
    ['falls under a policy that counts every upload', LOGO, undefined, { parts: ['attachment'] }],
  ])('is a change if it %s', async (_, name, bytes, policy) => {
    const story = await ask([name], policy);
    story.sandbox.jira.attach('SHOP-1', name, ADA, bytes);
    await story.sandbox.drain();
    expect(story.request()).toContain('(replaced)');
  });

  it('is a change once the original is removed', async () => {
    const story = await ask([LOGO]);
    await story.approveAll();
    await story.edit(`+${LOGO}`, `-${LOGO}`);
    expect(await story.move('SHOP-1', ADA, FINISH)).toContain('is outdated');
  });

  it('keeps the mark of an older record intact, which counted it', () => {
    const mark = markOf([1, 2].map((id) => ({ id, name: LOGO })));
    const logos = (...ids: number[]) => attachedFiles(ids.map((id) => ({ id, filename: LOGO, size: 500 })));
    expect([logos(1, 2), logos(1, 2, 3), logos(2, 3)].map((files) => isIntact(mark, files))).toEqual([
      true,
      true,
      false,
    ]);
  });
});
