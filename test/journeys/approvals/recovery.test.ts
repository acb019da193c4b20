import { beforeEach, describe, expect, it } from 'vitest';
import type { Strictness } from '../../../sandbox/jira/strictness';
import { DAY_MS } from '../../../src/base/shared/durations';
import { openHelpDesk } from '../../support/help-desk';
import { wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  type Place,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
} from '../../support/story';

const ADA = PEOPLE.ada.accountId;
const LABEL = { type: 'add-label', label: 'ok' };
const MOVE = { type: 'transition', to: 'Done' };
const NO_EDITS = { denied: ['EDIT_ISSUES'] } as const;

let story: Story;
beforeEach(async () => {
  story = await openStory();
  return () => story.sandbox.close();
});

const item = () => story.sandbox.jira.workItem('SHOP-1');
const configure = (strictness: Strictness) => story.sandbox.jira.setStrictness('SHOP', strictness);
const told = (who: PersonName, words: string) =>
  story
    .messages(who)
    .map(wordsOf)
    .filter((text) => text.includes(words));
const failedKinds = async () => (await story.history('dead')).map(({ kind }) => kind).sort();
const linesInPanel = async () => (await story.approval()).failedActions?.length ?? 0;

async function setStatus(status: string): Promise<void> {
  await story.sandbox.jira.setStatus('SHOP-1', status, ADA);
  await story.sandbox.drain();
}

async function passDays(days: number): Promise<void> {
  story.sandbox.clock.advance(days * DAY_MS);
  await story.sandbox.drain();
  await story.settle(6);
}

/** Ada owns the definition, and Cleo requests the approval. */
async function finish(actions: readonly object[], { place = SHOP_1 as Place, isApproved = true, name = 'Go' } = {}) {
  const terms = { undoMinutes: 0, changes: { onChange: 'mark' }, [isApproved ? 'onApproved' : 'onRejected']: actions };
  await story.define(name, [step(['ben'])], { terms });
  story.sandbox.clock.advance(1_000);
  await story.start(name, { place, by: 'cleo' });
  accepted(await story.decide('ben', isApproved ? 'approve' : 'reject', { place, comment: 'Seen.' }));
}

describe('a mark that Jira refuses', () => {
  it('is written once an action has moved the work item out of the status that denies it', async () => {
    configure({ statuses: { 'In review': NO_EDITS } });

    await finish([LABEL, MOVE]);
    await story.settle(6);

    expect(item()).toMatchObject({ status: 'Done', labels: ['ok'] });
    expect([story.property(), await failedKinds()]).toMatchObject([{ state: 'approved' }, []]);
    expect(told('cleo', 'Action failed')).toEqual([]);
  });

  it('is tried daily and reported once, and is there a day after the permission is granted', async () => {
    configure(NO_EDITS);
    await finish([LABEL, { ...LABEL, label: 'signed' }]);
    await passDays(1);
    expect([told('cleo', 'Action failed').length, await linesInPanel()]).toEqual([1, 2]);

    configure({});
    await story.hours(2);
    expect(item()?.labels).toEqual([]);
    await story.hours(22);

    expect([item()?.labels.toSorted(), story.property()]).toMatchObject([['ok', 'signed'], { state: 'approved' }]);
    expect([told('cleo', 'Action failed'), await linesInPanel(), await failedKinds()]).toEqual([[], 0, []]);
  });

  it('waits while its work item’s space is archived', async () => {
    configure(NO_EDITS);
    await finish([LABEL]);
    const before = await story.history('dead');
    story.sandbox.jira.archiveProject('SHOP', true);
    await passDays(1);
    expect(await story.history('dead')).toEqual(before);

    story.sandbox.jira.archiveProject('SHOP', false);
    configure({});
    await passDays(1);
    expect(item()?.labels).toEqual(['ok']);
  });

  it('isn’t added if a person has changed the label meanwhile', async () => {
    configure(NO_EDITS);
    await finish([LABEL]);
    for (const labels of [['ok'], []]) await story.sandbox.jira.edit('SHOP-1', { fields: { labels } }, ADA);
    configure({});
    await passDays(1);

    expect([item()?.labels, story.property()]).toMatchObject([[], { state: 'approved' }]);
  });

  it('isn’t added while the approval is outdated, but once the edit is undone', async () => {
    const { summary } = item() ?? {};
    configure(NO_EDITS);
    await finish([LABEL]);
    await story.editItem('SHOP-1', ADA, { summary: 'Something else' });
    configure({});
    await passDays(1);
    expect([item()?.labels, await failedKinds()]).toEqual([[], []]);

    await story.editItem('SHOP-1', ADA, { summary });
    expect(item()?.labels).toEqual(['ok']);
  });

  it('is added if Baton couldn’t even read the work item for its action', async () => {
    await story.define('Go', [step(['ben'])], {
      terms: { undoMinutes: 5, changes: { onChange: 'ignore' }, onApproved: [LABEL] },
    });
    await story.start('Go', { by: 'cleo' });
    accepted(await story.decide('ben', 'approve'));
    story.sandbox.jira.restrict('SHOP-1', { users: [ADA] }, ADA);
    await story.settle(20);
    expect(await failedKinds()).toContain('effect');

    story.sandbox.jira.restrict('SHOP-1', undefined, ADA);
    await passDays(1);

    expect([item()?.labels, story.property()]).toMatchObject([['ok'], { state: 'approved' }]);
  });

  it('gets a new cause in its one notice if one obstacle follows another', async () => {
    configure(NO_EDITS);
    await finish([LABEL]);
    configure({ offEditScreen: ['labels'] });
    await passDays(1);

    expect(told('cleo', 'Action failed')).toEqual([expect.stringContaining('edit screen')]);
  });

  it('is written for routing too, once the status changes', async () => {
    const desk = await openHelpDesk({ agents: ['ana'] });
    await desk.rules([{ pool: await desk.pool(), needsAcceptance: false }]);
    const { jira } = desk.sandbox;
    jira.setStrictness('SHOP', NO_EDITS);
    const key = await desk.report();
    await desk.story.startItem(key, ADA);
    await desk.story.settle(6);
    const failed = await desk.story.history('dead');

    jira.setStrictness('SHOP', {});
    await desk.story.closeItem(key, ADA);
    const afterwards = await desk.story.history('dead');
    await desk.sandbox.close();

    expect([failed.map(({ kind }) => kind), afterwards]).toEqual([['state-property'], []]);
  });
});

describe('any other action that Jira refuses', () => {
  const PRIORITY = { type: 'set-field', field: 'priority', value: 'Highest' };

  it.each([
    { action: MOVE, isApproved: true, make: () => setStatus('Done') },
    {
      action: PRIORITY,
      isApproved: true,
      make: () => story.editItem('SHOP-1', ADA, { priority: { name: 'Highest' } }),
    },
    { action: LABEL, isApproved: false, make: () => story.labelItem('SHOP-1', ADA, { add: 'ok' }) },
  ])(
    'isn’t repeated, and ends once a person has made the change: $action.type',
    async ({ action, isApproved, make }) => {
      const changed = () => [item()?.status, item()?.priority, item()?.labels];
      configure({ denied: ['EDIT_ISSUES', 'TRANSITION_ISSUES'] });
      await finish([action], { isApproved });
      configure({});
      for (const status of ['To do', 'In review']) await setStatus(status);
      const before = changed();
      await passDays(1);
      expect([changed(), told('cleo', 'Action failed').length, await linesInPanel()]).toEqual([before, 1, 1]);

      await make();

      expect([told('cleo', 'Action failed'), told('ada', 'Action failed')]).toEqual([[], []]);
      expect([await linesInPanel(), await failedKinds()]).toEqual([0, []]);
    },
  );

  it('ends once another approval’s action has made the move', async () => {
    story.sandbox.faults.add([
      { at: 'jira:POST /rest/api/3/issue/{id}/transitions', kind: 'server-error', status: 400, times: 1 },
    ]);
    await finish([MOVE], { name: 'Legal' });
    await story.settle(1);
    expect(told('cleo', 'Action failed')).toHaveLength(1);

    await finish([MOVE], { name: 'Budget' });

    expect([item()?.status, told('cleo', 'Action failed'), await failedKinds()]).toEqual(['Done', [], []]);
  });

  it('sends no notice that has waited for quiet hours, if the change is there by then', async () => {
    accepted(await story.own('quiet-hours/save', 'cleo', { from: '07:00', to: '10:00', timeZone: 'UTC' }));
    configure({ denied: ['TRANSITION_ISSUES'] });
    await finish([MOVE]);
    await setStatus('Done');
    await passDays(1);

    expect([told('ada', 'No action needed').length, told('cleo', 'No action needed'), told('cleo', 'failed')]).toEqual([
      1,
      [],
      [],
    ]);
  });

  it('adds nothing to the cost of an edit that concerns another field', async () => {
    async function costOfEdit(name: string) {
      const earlier = story.sandbox.invocations().length;
      await story.editItem('SHOP-1', ADA, { priority: { name } });
      return story.sandbox
        .invocations()
        .slice(earlier)
        .map(({ restPoints, kvs }) => [restPoints, kvs.reads]);
    }
    await finish([], { isApproved: false, name: 'Plain' });
    await story.settle(10);
    const withoutFailure = await costOfEdit('Low');
    configure({ denied: ['EDIT_ISSUES', 'TRANSITION_ISSUES'] });
    await finish([MOVE], { isApproved: false });
    await story.settle(10);

    expect(await costOfEdit('Lowest')).toEqual(withoutFailure);
  });
});

describe('a page that Baton may not edit', () => {
  const place = RETURN_POLICY;
  const page = () => story.sandbox.confluence.page(place.id);
  const restrict = (users?: readonly string[]) =>
    story.sandbox.confluence.restrict(place.id, undefined, ADA, users && { users });
  const edit = () => story.editPage(place.id, ADA, { text: 'Nothing can be returned.' });
  const wrongInHealth = async () => (await story.history('dead')).flatMap(({ wrongMark }) => wrongMark ?? []);

  async function approveAgain(): Promise<void> {
    await story.settle(1);
    await story.start('Go', { place, by: 'cleo' });
    accepted(await story.decide('ben', 'approve', { place }));
    await story.settle(20);
  }

  it('has one notice and no warning across its approvals, and gets its marks once Baton is an editor', async () => {
    restrict([ADA]);
    await finish([LABEL], { place });
    await edit();
    await approveAgain();

    expect(told('cleo', 'Add Baton')).toHaveLength(1);
    expect([...told('cleo', 'marked as approved'), ...told('cleo', 'Action failed')]).toEqual([]);
    expect(await wrongInHealth()).toEqual([]);

    restrict();
    await passDays(1);

    expect(page()).toMatchObject({ properties: { baton_approval: { state: 'approved' } } });
    expect(page()?.labels).toContain('ok');
    expect([told('cleo', 'Add Baton'), await failedKinds()]).toEqual([[], []]);
  });

  it('loses its wrong marks and their warning even six weeks later', async () => {
    // Before any message, so that retention begins at once.
    await story.admin('retention/get');
    await finish([LABEL], { place });
    restrict([ADA]);
    await edit();
    for (const days of [31, 11]) await passDays(days);
    expect(told('cleo', 'Still marked')).toEqual([expect.stringContaining('until that is corrected')]);

    restrict();
    await passDays(1);

    expect(page()).toMatchObject({ properties: { baton_approval: { state: 'outdated' } } });
    expect(page()?.labels).not.toContain('ok');
    expect([told('cleo', 'Still marked'), await failedKinds()]).toEqual([[], []]);
  });

  it('keeps its warning past the retention period only for as long as Baton can’t open it', async () => {
    const warnings = () => story.stored('notification').filter((row) => JSON.stringify(row).includes('"wrong-mark"'));
    await story.admin('retention/get');
    await finish([LABEL], { place });
    restrict([ADA]);
    await edit();
    story.sandbox.confluence.restrict(place.id, { users: [ADA, PEOPLE.cleo.accountId] }, ADA);
    for (const days of [31, 2]) await passDays(days);
    expect(told('cleo', 'May still be marked')).toHaveLength(1);

    restrict();
    for (const days of [1, 1]) await passDays(days);

    expect([told('cleo', 'marked as approved'), warnings()]).toEqual([[], []]);
  });

  it('loses its warning once a new approval has made the marks true again', async () => {
    await finish([LABEL], { place });
    restrict([ADA]);
    await edit();
    await approveAgain();

    expect([told('cleo', 'Still marked'), told('ada', 'Still marked'), await wrongInHealth()]).toEqual([[], [], []]);
    expect(told('cleo', 'Add Baton')).toHaveLength(1);
  });
});
