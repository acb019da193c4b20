import { describe, expect, it } from 'vitest';
import { DAY_MS } from '../../../src/base/shared/durations';
import { openApi } from '../../support/api-client';
import { account, slackUser } from '../../support/help-desk';
import { ADDRESS_FIELD, FROM_FIELD, FROM_PROFILE, OUTSIDERS, openOutsiders } from '../../support/outsiders';
import { choicesOf, wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, type Story, step, TEAM } from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
const [EVA, LEA] = [account('eva'), account('lea')];
const MANAGER = step([], { name: 'Manager', asks: FROM_PROFILE });
const [FINISH, LABEL] = ['21', 'ordered'];

const setReporter = (story: Story, accountId: string) =>
  story.editItem('SHOP-1', ada.accountId, { reporter: { accountId } });
const finish = (story: Story) => story.move('SHOP-1', ada.accountId, FINISH);
const loseEvent = ({ sandbox }: Story) => sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
const isLabeled = ({ sandbox }: Story) => sandbox.jira.workItem('SHOP-1')?.labels.includes(LABEL);

async function awaited(story: Story): Promise<readonly string[]> {
  const people = ['ada', 'ben', 'cleo'] as const;
  const inboxes = await Promise.all(people.map((name) => story.inbox(name)));
  return people.filter((_, n) => inboxes[n]?.some(({ task }) => task.type === 'decide'));
}

async function skipDays(story: Story, days: number): Promise<void> {
  for (let day = 0; day < days; day += 1) {
    story.sandbox.clock.advance(DAY_MS);
    await story.settle(5);
  }
}

/** Ada, an agent, starts an approval of Eva's request. Ben manages Eva and Uma, and Cleo manages Lea and Ada. */
async function request({ steps = [MANAGER] as readonly object[], terms = {}, reporter = EVA as string } = {}) {
  const { story, sandbox } = await openOutsiders();
  for (const [user, manager] of [
    [slackUser('eva'), ben.slack],
    [slackUser('uma'), ben.slack],
    [slackUser('lea'), cleo.slack],
    [ada.slack, cleo.slack],
  ] as const)
    sandbox.slack.setManager({ team: TEAM, user, manager });
  await setReporter(story, reporter);
  const onApproved = [{ type: 'add-label', label: LABEL }];
  const definitionId = await story.define('Order', steps, {
    terms: { portal: true, undoMinutes: 0, changes: { onChange: 'ignore' }, onApproved, ...terms },
  });
  sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [
    { module: 'approval-gate', configuration: { definitionId } },
  ]);
  const { id } = await story.start('Order');
  return { story, id };
}

describe('an approval that an agent starts', () => {
  it('asks the reporter’s manager, and says whose manager they are', async () => {
    const { story } = await request();
    expect(await awaited(story)).toEqual(['ben']);
    expect(wordsOf(story.message('ben'))).toMatch(/asked as Eva.*’s manager/);
  });

  it('asks the same manager again after a rejection', async () => {
    const { story } = await request({ reporter: OUTSIDERS.uma.id });
    accepted(await story.decide('ben', 'reject', 'Too expensive'));
    await story.settle(1);
    await story.start('Order');
    expect(await awaited(story)).toEqual(['ben']);
    expect(await story.decide('cleo', 'approve')).toMatchObject({ ok: false });
  });

  it('asks the agent’s manager if the definition isn’t for the portal', async () => {
    const { story } = await request({ terms: { portal: false } });
    expect(await awaited(story)).toEqual(['cleo']);
  });

  it('excludes whoever is the reporter where it excludes the requester', async () => {
    const steps = [step(['ben', 'cleo'], { quorum: { type: 'any' }, exclude: ['requester'] })];
    const { story } = await request({ steps, reporter: ben.accountId });
    expect(await awaited(story)).toEqual(['cleo']);
    await setReporter(story, cleo.accountId);
    expect(await awaited(story)).toEqual(['ben']);
  });
});

describe('a new reporter', () => {
  it('starts the manager’s step over, although it has passed', async () => {
    const { story } = await request({ steps: [MANAGER, step(['ada'])] });
    await story.press('ben', 'approve');
    await setReporter(story, LEA);
    accepted(await story.decide('ada', 'approve'));
    expect(await awaited(story)).toEqual(['cleo']);

    await story.press('cleo', 'approve');
    expect(await finish(story)).toBe('Done');
  });

  it('gives the manager the full time if the step was stuck', async () => {
    const steps = [{ ...MANAGER, deadline: { dueInMinutes: 180, onExpiry: 'expire' } }];
    const { story } = await request({ steps, reporter: account('ana') });
    expect(await awaited(story)).toEqual([]);
    await story.hours(2);

    await setReporter(story, LEA);
    await story.hours(2);

    expect(await awaited(story)).toEqual(['cleo']);
    expect(story.messages('cleo')).toHaveLength(1);
  });

  it('has the same manager asked again', async () => {
    const { story } = await request({ steps: [MANAGER, step(['ada'])] });
    await story.press('ben', 'approve');
    await setReporter(story, OUTSIDERS.uma.id);
    expect(wordsOf(story.message('ben'))).toMatch(/asked as Uma.*’s manager/);
    expect(choicesOf(story.message('ben'))).toContain('approve');
  });

  it('takes the seat from someone to whom the former manager had handed it', async () => {
    const { story } = await request();
    const to = account('ana');
    accepted(await story.act('ben', { type: 'reassign', step: 0, from: ben.accountId, to, reason: 'Away' }));
    await setReporter(story, LEA);
    expect(accepted(await story.decide('cleo', 'approve')).state).toBe('approved');
  });

  it('is found at the former manager’s click if the event is lost', async () => {
    const { story } = await request();
    loseEvent(story);
    await setReporter(story, LEA);
    await story.press('ben', 'approve');
    expect(await awaited(story)).toEqual(['cleo']);
  });

  it('outdates an approved request until the change is undone', async () => {
    const { story } = await request();
    await story.press('ben', 'approve');
    await setReporter(story, LEA);
    expect(isLabeled(story)).toBe(false);
    expect(wordsOf(story.message('ada'))).toContain('again for the new reporter');
    expect(await finish(story)).toContain('was approved for another reporter');

    await setReporter(story, EVA);
    expect(isLabeled(story)).toBe(true);
    expect(await finish(story)).toBe('Done');
  });

  it.each(['the gate', 'a script', 'the search'])('is found by %s if the event is lost', async (finder) => {
    const { story, id } = await request();
    const api = await openApi(story);
    await story.press('ben', 'approve');
    await story.settle(2);
    loseEvent(story);
    await setReporter(story, LEA);

    if (finder === 'the gate') expect(await finish(story)).toContain('is outdated');
    if (finder === 'a script') expect((await api.get(`/v1/approvals/${id}`)).approval.holds).toBe(false);
    await (finder === 'the search' ? story.hours(3) : story.settle(1));
    expect(isLabeled(story)).toBe(false);
  });

  it('leaves a rejection as it is', async () => {
    const { story } = await request();
    accepted(await story.decide('ben', 'reject', 'Too expensive'));
    await setReporter(story, LEA);
    expect(await awaited(story)).toEqual([]);
    expect(await finish(story)).toContain('was rejected');
  });

  it('keeps a former manager from turning a rejection into consent', async () => {
    const { story } = await request({ terms: { undoMinutes: 10 } });
    accepted(await story.decide('ben', 'reject', 'Too expensive'));
    await setReporter(story, LEA);
    await story.withdraw('ben');
    expect(await story.decide('ben', 'approve')).toMatchObject({ ok: false });
  });

  it('has their manager asked by a restart', async () => {
    const { story } = await request();
    await story.press('ben', 'approve');
    await setReporter(story, LEA);
    accepted(await story.act('ada', { type: 'restart' }));
    expect(await awaited(story)).toEqual(['cleo']);
  });
});

describe('the same reporter', () => {
  it('has their manager asked by a renewal', async () => {
    const { story } = await request({ terms: { validity: { days: 3, renewDaysBefore: 1 } } });
    await story.press('ben', 'approve');
    await skipDays(story, 3);
    expect(await awaited(story)).toEqual(['ben']);
  });

  it('keeps the approval through a move', async () => {
    const { story, id } = await request();
    await story.press('ben', 'approve');
    await story.moveToProject('SHOP-1', ada.accountId, 'HELP');
    expect((await (await openApi(story)).get(`/v1/approvals/${id}`)).approval.holds).toBe(true);
  });

  it('keeps the approval after leaving and being erased', async () => {
    const { story } = await request();
    await story.press('ben', 'approve');
    story.sandbox.closeAccount(EVA);
    await skipDays(story, 9);
    await story.editItem('SHOP-1', ada.accountId, { summary: 'Two laptops' });
    expect(await finish(story)).toBe('Done');
    expect(JSON.stringify(story.stored('approval'))).not.toContain(EVA);
  });
});

describe.each([
  ['a manager', FROM_PROFILE],
  ['a typed address', FROM_FIELD],
])('a step that asks %s', (_, asks) => {
  /** Cleo reports, Ada requests, and Ben is asked. */
  async function askBen(): Promise<Story> {
    const { story, sandbox } = await openOutsiders();
    sandbox.slack.setManager({ team: TEAM, user: ada.slack, manager: ben.slack });
    const email = sandbox.world.people.find(({ accountId }) => accountId === ben.accountId)?.email;
    const fields = { reporter: { accountId: cleo.accountId }, [ADDRESS_FIELD]: email };
    await story.editItem('SHOP-1', ada.accountId, fields);
    await story.define('Order', [step([], { asks })]);
    await story.start('Order');
    return story;
  }

  it.each(['ada', 'cleo'] as const)('takes %s neither as a delegate nor in a reassignment', async (name) => {
    const story = await askBen();
    const [from, to] = [story.sandbox.clock.now(), PEOPLE[name].accountId];
    accepted(await story.own('delegations/save', 'ben', { from, until: from + DAY_MS, definitions: 'all', to: [to] }));
    await story.settle(1);

    expect(await story.decide(name, 'approve')).toMatchObject({ ok: false });
    const handover = { type: 'reassign', step: 0, from: ben.accountId, to, reason: 'Away' } as const;
    expect(await story.act('ben', handover)).toMatchObject({ ok: false });
    expect(await awaited(story)).toEqual(['ben']);
  });
});
