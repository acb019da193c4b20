import { describe, expect, it, onTestFinished } from 'vitest';
import { AUTOMATION_ACCOUNT } from '../../../sandbox/atlassian/people';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { defaultWorld } from '../../../sandbox/world/world';
import { restore } from '../../stored/fixtures';
import { askOutsider, FROM_FIELD } from '../../support/outsiders';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, RETURN_POLICY, step, users } from '../../support/story';

const [ADA, BEN, CLEO] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId];
const AUTOMATION = AUTOMATION_ACCOUNT.accountId;
const [START_REVIEW, FINISH, SEND_BACK] = ['11', '21', '31'];
const DEPARTMENT = 'customfield_10104';
const APPROVER = 'customfield_10100';
const [ORDER_NUMBER, POINTS] = ['customfield_10300', 'customfield_10301'];
const ASK_AGAIN = { onChange: 'ask-again', files: true };

const numberField = (id: string, name: string) => ({
  id,
  name,
  schema: { type: 'number', custom: 'com.atlassian.jira.plugin.system.customfieldtypes:float' },
});
const atLeast = (value: number) => ({ op: 'at-least', fact: `field:${AMOUNT}`, value });

type Setup = { changes?: object; details?: readonly string[]; finance?: object };

/** Ben and then Cleo are asked about SHOP-1, which has an amount of 500 and quote.pdf. */
async function ask({ changes, details, finance }: Setup = {}) {
  const fields = [numberField(ORDER_NUMBER, 'Order number'), numberField(POINTS, 'Story Points')];
  const story = await openStory({ world: { ...defaultWorld, fields } });
  const { sandbox } = story;
  onTestFinished(() => sandbox.close());
  async function set(values: Record<string, unknown>, by: string = ADA): Promise<void> {
    sandbox.clock.advance(1_000);
    await story.editItem('SHOP-1', by, values);
  }
  async function attach(name: string, by: string = ADA): Promise<void> {
    sandbox.clock.advance(1_000);
    sandbox.jira.attach('SHOP-1', name, by);
    await sandbox.drain();
  }
  await set({ [AMOUNT]: 500, [POINTS]: 3, [DEPARTMENT]: { value: 'Marketing' }, [APPROVER]: { accountId: CLEO } });
  await attach('quote.pdf');
  const steps = [step(['ben']), step(['cleo'], { name: 'Finance', ...finance })];
  const terms = { undoMinutes: 0, details, changes: { ...ASK_AGAIN, ...changes } };
  const definitionId = await story.define('Order', steps, { terms });
  const gate = { module: 'approval-gate', configuration: { definitionId } };
  sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [gate]);
  await story.start('Order');
  const approve = async (...people: readonly PersonName[]) => {
    for (const person of people) await story.press(person, 'approve');
    await story.settle(1);
  };
  return {
    ...story,
    set,
    attach,
    approve,
    request: (to: PersonName) => wordsOf(story.requests(to).at(-1) ?? { blocks: [] }),
    edits: () => story.audited().filter((each) => JSON.stringify(each).includes('"content.changed"')).length,
    finish: () => story.move('SHOP-1', ADA, FINISH),
    loseEvents: () =>
      sandbox.faults.add(
        ['updated:issue', 'created:attachment'].map((name) => ({
          at: `event:avi:jira:${name}`,
          kind: 'lost',
          times: 9,
        })),
      ),
  };
}

const WAREHOUSE = { [DEPARTMENT]: { value: 'Warehouse' } };
const TESTS_DEPARTMENT = { when: { op: 'exists', fact: `field:${DEPARTMENT}` } };
const ASKS_FIELD = { asks: { type: 'field', field: { id: APPROVER, name: 'Approver' } } };

describe('after the approval', () => {
  it.each<[string, Setup, Record<string, unknown>]>([
    ['a shown field', { details: [DEPARTMENT] }, WAREHOUSE],
    ['a tested field', { finance: TESTS_DEPARTMENT }, WAREHOUSE],
    ['the field that names an approver', { finance: ASKS_FIELD }, { [APPROVER]: { accountId: BEN } }],
    ['a number that the definition doesn’t name', {}, { [AMOUNT]: 50_000 }],
    ['such a number to nothing', {}, { [AMOUNT]: null }],
  ])('a change of %s closes the gate', async (_, setup, values) => {
    const story = await ask(setup);
    await story.approve('ben', 'cleo');
    await story.set(values);
    expect(story.edits()).toBe(1);
    expect(await story.finish()).toContain('is outdated');
  });

  it.each<[string, Setup, Record<string, unknown>]>([
    ['a field that no one relied on', {}, WAREHOUSE],
    ['the assignee, even if it is shown', { details: ['assignee'] }, { assignee: { accountId: BEN } }],
    ['story points', {}, { [POINTS]: 8 }],
    ['a number, if the admin has removed those', { changes: { ignoreNumbers: true } }, { [AMOUNT]: 50_000 }],
  ])('a change of %s leaves it open', async (_, setup, values) => {
    const story = await ask(setup);
    await story.approve('ben', 'cleo');
    await story.set(values);
    expect(await story.finish()).toBe('Done');
  });
});

it('takes an app’s label, such as another approval’s, for no edit of the shown labels, unlike a person’s', async () => {
  const story = await ask({ details: ['labels'] });
  await story.approve('ben');
  await story.labelItem('SHOP-1', AUTOMATION, { add: 'triaged' });
  await story.approve('cleo');
  await story.labelItem('SHOP-1', AUTOMATION, { remove: 'triaged' });
  expect([story.edits(), (await story.approval()).state]).toEqual([0, 'approved']);
  await story.labelItem('SHOP-1', ADA, { add: 'urgent' });
  expect(await story.finish()).toContain('is outdated');
});

describe('another number field', () => {
  it('is shown, and a person’s change of it asks again', async () => {
    const story = await ask();
    expect(story.request('ben')).toMatch(/Amount\W+500/);
    expect(story.request('ben')).not.toMatch(/Story Points|Order number/);
    await story.approve('ben');
    await story.set({ [AMOUNT]: 50_000 });
    await story.settle(6);
    expect(story.request('ben')).toContain('Amount changed from 500 to 50,000');
    await story.approve('ben', 'cleo');
    expect(await story.finish()).toBe('Done');
  });

  it('counts again once it is changed back', async () => {
    const story = await ask();
    await story.approve('ben', 'cleo');
    await story.set({ [AMOUNT]: 50_000 });
    await story.set({ [AMOUNT]: 500 });
    expect(await story.finish()).toBe('Done');
  });

  it('clears nothing with its first value, which later approvers and the requester read', async () => {
    const story = await ask();
    await story.approve('ben');
    await story.set({ [ORDER_NUMBER]: 711 }, CLEO);
    expect(story.request('cleo')).toMatch(/Order number\W+711/);
    await story.approve('cleo');
    expect([story.edits(), (await story.approval()).state]).toEqual([0, 'approved']);
    expect(story.messages('ada').map(wordsOf).join()).toContain('711');

    await story.set({ [ORDER_NUMBER]: 712 });
    expect(await story.finish()).toContain('is outdated');
  });

  it('stays unwatched if its first value follows the approval', async () => {
    const story = await ask();
    await story.approve('ben', 'cleo');
    for (const value of [711, 712]) await story.set({ [ORDER_NUMBER]: value }, CLEO);
    expect(await story.finish()).toBe('Done');
  });

  it('takes on an app’s values, before and after the approval', async () => {
    const story = await ask();
    await story.approve('ben');
    await story.set({ [AMOUNT]: 1_200.5 }, AUTOMATION);
    expect(story.request('cleo')).toContain('1,200.5');
    await story.approve('cleo');
    story.loseEvents();
    for (const value of [600, 700]) await story.set({ [AMOUNT]: value }, AUTOMATION);
    expect([await story.finish(), story.edits()]).toEqual(['Done', 0]);
  });

  it('counts a person’s return to the value before an app’s', async () => {
    const story = await ask();
    await story.set({ [AMOUNT]: 5 }, AUTOMATION);
    await story.approve('ben');
    await story.set({ [AMOUNT]: 500 });
    await story.settle(6);
    expect(story.request('ben')).toContain('Amount changed from 5 to 500');
  });

  it('counts a person’s change that an app has written over, even without events', async () => {
    const story = await ask();
    await story.approve('ben', 'cleo');
    story.loseEvents();
    await story.set({ [AMOUNT]: 50_000 });
    await story.set({ [AMOUNT]: 50_001 }, AUTOMATION);
    expect(await story.finish()).toContain('is outdated');
  });
});

describe('a new file', () => {
  it('outdates the approval until it is deleted', async () => {
    const story = await ask();
    await story.approve('ben', 'cleo');
    await story.attach('quote-final.pdf');
    expect(await story.finish()).toContain('is outdated');
    story.sandbox.jira.detach('SHOP-1', 'quote-final.pdf', ADA);
    expect(await story.finish()).toBe('Done');
  });

  it('asks again, and is then approved along with a picture before it', async () => {
    const story = await ask();
    await story.approve('ben');
    await story.attach('logo.png');
    await story.attach('quote-final.pdf');
    await story.settle(6);
    expect(story.request('ben')).toMatch(/Attachments · Added.*quote-final\.pdf/s);
    await story.approve('ben', 'cleo');
    expect([story.edits(), await story.finish()]).toEqual([1, 'Done']);
  });

  it.each([
    ['a picture', 'logo.png', ADA, 0],
    ['from an app', 'report.pdf', AUTOMATION, 0],
    ['from an approver of the open step', 'notes.pdf', CLEO, 0],
    ['from an approver of a closed step', 'notes.pdf', BEN, 1],
  ])('that is %s (%s, %s) makes %i edits', async (_, name, by, edits) => {
    const story = await ask();
    await story.approve('ben');
    story.loseEvents();
    await story.attach(name, by);
    await story.approve('cleo');
    expect([story.edits(), (await story.finish()) === 'Done']).toEqual([edits, edits === 0]);
  });

  it('is only listed once the approved work item has changed its status', async () => {
    const story = await ask();
    await story.approve('ben', 'cleo');
    for (const transition of [SEND_BACK, START_REVIEW]) await story.move('SHOP-1', ADA, transition);
    await story.attach('invoice.pdf');
    expect((await story.approval()).attachments?.label).toBe('Added after the approval');
    expect([story.edits(), await story.finish()]).toEqual([0, 'Done']);
  });

  it.each([true, false])('still counts after a later change of status (events are lost: %s)', async (areLost) => {
    const story = await ask();
    await story.approve('ben', 'cleo');
    if (areLost) story.loseEvents();
    await story.attach('quote-final.pdf');
    story.sandbox.clock.advance(1_000);
    for (const transition of [SEND_BACK, START_REVIEW]) await story.move('SHOP-1', ADA, transition);
    expect(await story.finish()).toContain('is outdated');
  });
});

describe('the editors', () => {
  const FINANCE = { asks: users('cleo', 'dev'), quorum: { type: 'any' }, exclude: ['requester'] };

  it.each<[string, boolean, (story: Awaited<ReturnType<typeof ask>>) => Promise<unknown>]>([
    ['attaches a file before her step opens', false, ({ attach }) => attach('quote-final.pdf', CLEO)],
    ['changes a number', false, ({ set }) => set({ [AMOUNT]: 9_500 }, CLEO)],
    [
      'enters a first value just before someone else’s edit',
      true,
      async ({ set, loseEvents }) => {
        loseEvents();
        await set({ [ORDER_NUMBER]: 711 }, CLEO);
        await set({ summary: 'Printers' });
      },
    ],
  ])('if Cleo %s, she can pass Finance alone: %s', async (_, passes, change) => {
    const story = await ask({ finance: FINANCE });
    await change(story);
    await story.hours(2);
    await story.approve('ben');
    expect((await story.decide('cleo', 'approve')).ok).toBe(passes);
  });
});

describe('a page with the macro Attachments', () => {
  const setting = (name: string, value: string) => `<ac:parameter ac:name="${name}">${value}</ac:parameter>`;
  const OTHER_PAGE = setting('page', '<ac:link><ri:page ri:content-title="Other" /></ac:link>');

  it.each([
    ['a new version of a listed file', '', 'contract.pdf', 'contract.pdf (version 2)'],
    ['a new file', '', 'annex.docx', 'annex.docx (version 1)'],
    ['a file that its pattern lists', setting('patterns', '.*\\.xlsx, .*pdf'), 'annex.pdf', 'annex.pdf (version 1)'],
    ['any file, if Baton can’t follow its pattern', setting('patterns', '(a+)+'), 'b.txt', 'b.txt (version 1)'],
    ['no file that its pattern leaves out', setting('patterns', '.*pdf'), 'annex.docx', undefined],
    ['no file of its own if it lists another page’s', OTHER_PAGE, 'contract.pdf', undefined],
  ])('is outdated by %s', async (_, settings, upload, change) => {
    const story = await openStory();
    const { sandbox } = story;
    onTestFinished(() => sandbox.close());
    sandbox.confluence.attach(RETURN_POLICY.id, 'contract.pdf', ADA);
    const storage = `<p>See the files.</p><ac:structured-macro ac:name="attachments">${settings}</ac:structured-macro>`;
    await story.editPage(RETURN_POLICY.id, ADA, { storage });
    await story.define('Policy', [step(['ben'])], { terms: { undoMinutes: 0, changes: { onChange: 'mark' } } });
    await story.start('Policy', { place: RETURN_POLICY });
    accepted(await story.decide('ben', 'approve', { place: RETURN_POLICY }));
    sandbox.confluence.attach(RETURN_POLICY.id, upload, ADA);
    await story.settle(1);

    const view = await story.approval('ada', RETURN_POLICY);
    expect([view.state, view.outdated]).toEqual(['approved', change !== undefined]);
    if (change) expect(JSON.stringify(view)).toContain(change);
  });
});

describe('a reader from outside', () => {
  const EXTERNAL = { asks: { type: 'external', emails: ['pat@lighthouse.example'] }, outsiders: undefined };
  const LISTED = ['summary', 'description', AMOUNT];
  const shown = { details: [AMOUNT] };
  const tested = { when: atLeast(1_000) };

  it.each<[string, 'pat' | 'olga', object, object, readonly string[], boolean]>([
    ['an external approver reads no tested field', 'pat', { ...EXTERNAL, ...tested }, {}, [], false],
    ['an external approver reads none that is also listed', 'pat', { ...EXTERNAL, ...tested }, {}, LISTED, false],
    ['an external approver reads no shown field', 'pat', EXTERNAL, shown, [], false],
    ['an external approver reads no other number', 'pat', EXTERNAL, {}, [], false],
    ['an external approver reads a listed field', 'pat', EXTERNAL, {}, LISTED, true],
    ['an outsider reads a tested field', 'olga', { asks: FROM_FIELD, ...tested }, {}, [], true],
    ['an outsider reads a shown field', 'olga', {}, shown, [], true],
    ['an outsider reads no other number', 'olga', {}, {}, [], false],
    ['an outsider without an account reads a tested field', 'pat', tested, {}, [], true],
    ['an outsider without an account reads a shown field', 'pat', {}, shown, [], true],
    ['an outsider without an account reads no other number', 'pat', {}, {}, [], false],
  ])('%s, also after it has changed', async (_, name, asked, terms, parts, isRead) => {
    const changes = { ...ASK_AGAIN, parts };
    const desk = await askOutsider(name, { step: asked, terms: { ...terms, changes } });
    onTestFinished(() => desk.sandbox.close());
    expect((await desk.everything()).includes('424,242')).toBe(isRead);

    await desk.edit({ [AMOUNT]: 87_654 });
    await desk.story.settle(11);
    const everything = await desk.everything();
    expect(everything).toContain('Mine is five years old.');
    expect(/87,?654|424,?242|Amount/.test(everything)).toBe(isRead);
  });

  it('reads no shown field as an outsider while another step has them as an external approver', async () => {
    const later = [{ name: 'Audit', asks: EXTERNAL.asks, quorum: { type: 'all' }, together: true }];
    const desk = await askOutsider('pat', { later, terms: { ...shown, changes: ASK_AGAIN } });
    onTestFinished(() => desk.sandbox.close());

    const everything = await desk.everything();

    expect(everything).toContain('Mine is five years old.');
    expect(everything).not.toContain('424,242');
  });

  it('can’t confirm a guessed amount by the version code, which differs between two sites with the same work item', async () => {
    async function versionCodeWith(key: string): Promise<string | undefined> {
      const secret = { secret: 'links', value: { v: 1, key: key.repeat(32) } };
      const desk = await askOutsider('pat', { step: EXTERNAL, before: ({ sandbox }) => restore(sandbox, [secret]) });
      onTestFinished(() => desk.sandbox.close());
      return /Version (\S+) \(this code/.exec((await desk.visit()).html)?.[1];
    }

    const [first, again, other] = [await versionCodeWith('a'), await versionCodeWith('a'), await versionCodeWith('b')];

    expect([first === again, first === other]).toEqual([true, false]);
  });
});
