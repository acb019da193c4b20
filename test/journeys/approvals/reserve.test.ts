import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { DAY_MS } from '../../support/builders';
import { choicesOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  type Place,
  RETURN_POLICY,
  type Story,
  step,
} from '../../support/story';

const { ada, ben, cleo } = PEOPLE;

const anyOf = (people: readonly PersonName[], more = {}) =>
  step(people, { quorum: { type: 'any' }, exclude: ['requester'], ...more });
const TERMS = { terms: { changes: { onChange: 'ask-again' }, undoMinutes: 5 } };

/** Ada requests approval for a work item that Ben has created. */
async function requestBensLaptop(approvers: readonly PersonName[] = ['ben', 'cleo']) {
  const story = await openStory();
  const id = await story.createItem(ben.accountId, { summary: 'A laptop for Ben' });
  const place: Place = { kind: 'work-item', id };
  await story.define('Order', [anyOf(approvers)], TERMS);
  await story.start('Order', { place });
  return { story, place };
}

/** What the panel says about a person whom the step doesn't ask. */
async function noteOnBen(story: Story, place?: Place, index = 0) {
  const { steps } = await story.approval('ada', place);
  return steps[index]?.approvers.find(({ id }) => id === ben.accountId)?.left;
}

describe('an author', () => {
  it('can’t approve the work item that he created, and the panel says why', async () => {
    const { story, place } = await requestBensLaptop();

    expect(story.messages('ben')).toEqual([]);
    expect(await noteOnBen(story, place)).toBe('Not asked: this person reported the work item.');
    expect(await story.decide('ben', 'approve', { place })).toMatchObject({ ok: false });
    expect(accepted(await story.decide('cleo', 'approve', { place })).state).toBe('approved');
  });

  it('stays out after making his colleague the reporter', async () => {
    const { story, place } = await requestBensLaptop();
    await story.editItem(place.id, ben.accountId, { reporter: { accountId: cleo.accountId } });

    expect(await story.decide('ben', 'approve', { place })).toMatchObject({ ok: false });
    expect(accepted(await story.decide('cleo', 'approve', { place })).state).toBe('approved');
  });

  it('loses the request once she is named as the reporter', async () => {
    const { story, place } = await requestBensLaptop(['cleo', 'dev']);
    await story.editItem(place.id, ada.accountId, { reporter: { accountId: cleo.accountId } });

    expect(await story.inbox('cleo')).toEqual([]);
    expect(accepted(await story.decide('dev', 'approve', { place })).state).toBe('approved');
  });

  it('decides in a team of two, where the other has requested', async () => {
    const { story, place } = await requestBensLaptop(['ada', 'ben']);

    expect(accepted(await story.decide('ben', 'approve', { place })).state).toBe('approved');
  });

  it('is asked as soon as his colleague is away', async () => {
    const { story, place } = await requestBensLaptop();
    const from = story.sandbox.clock.now();
    accepted(await story.own('delegations/save', 'cleo', { from, until: from + DAY_MS, definitions: 'all', to: [] }));
    await story.settle(1);

    expect(story.requests('ben')).toHaveLength(1);
    expect(accepted(await story.decide('ben', 'approve', { place })).state).toBe('approved');
  });

  it('is asked after his colleague has left', async () => {
    const { story, place } = await requestBensLaptop();
    for (const product of [story.sandbox.jira, story.sandbox.confluence]) product.setActive(cleo.accountId, false);
    await story.hours(25);

    expect(story.requests('ben')).toHaveLength(1);
    expect(accepted(await story.decide('ben', 'approve', { place })).state).toBe('approved');
  });

  it('can’t approve a page that she created, or one whose version he wrote', async () => {
    const story = await openStory();
    const place = RETURN_POLICY;
    await story.editPage(place.id, ben.accountId, { text: 'Returns are free.' });
    await story.define('Review', [anyOf(['ada', 'ben', 'cleo'])], TERMS);
    await story.start('Review', { place, by: 'dev' });

    expect(await noteOnBen(story, place)).toContain('created or edited the page');
    expect(await story.decide('ada', 'approve', { place })).toMatchObject({ ok: false });
    expect(await story.decide('ben', 'approve', { place })).toMatchObject({ ok: false });
    expect(accepted(await story.decide('cleo', 'approve', { place })).state).toBe('approved');
  });

  it('is asked if his colleague can’t open the page', async () => {
    const story = await openStory();
    const place = RETURN_POLICY;
    await story.editPage(place.id, ben.accountId, { text: 'Returns are free.' });
    const users = [ada.accountId, ben.accountId, APP_ACCOUNT.accountId];
    story.sandbox.confluence.restrict(place.id, { users }, ada.accountId);
    await story.define('Review', [anyOf(['ben', 'cleo'])], TERMS);
    await story.start('Review', { place });

    expect(accepted(await story.decide('ben', 'approve', { place })).state).toBe('approved');
  });
});

describe('the budget’s owner, who is also in Finance', () => {
  async function approveBudget(finance = {}) {
    const story = await openStory();
    const steps = [anyOf(['ben', 'dev'], { name: 'Budget' }), anyOf(['ben', 'cleo'], { name: 'Finance', ...finance })];
    await story.define('Order', steps, TERMS);
    await story.start('Order');
    accepted(await story.decide('ben', 'approve', { step: 0 }));
    return story;
  }

  it('leaves Finance to his colleague', async () => {
    const story = await approveBudget();

    expect(story.messages('ben')).toHaveLength(1);
    expect(await noteOnBen(story, undefined, 1)).toBe('Not asked: this person decided another step.');
    expect(await story.decide('ben', 'approve', { step: 1 })).toMatchObject({ ok: false });
    expect(accepted(await story.decide('cleo', 'approve')).state).toBe('approved');
  });

  it('loses his request for Finance if the steps run at the same time', async () => {
    const story = await approveBudget({ together: true });

    expect(await story.inbox('ben')).toEqual([]);
    expect(story.messages('ben').flatMap(choicesOf)).not.toContain('approve');
    expect(accepted(await story.decide('cleo', 'approve')).state).toBe('approved');
  });

  it('decides for Finance after he has undone his approval, and a colleague has passed the budget', async () => {
    const story = await approveBudget();
    accepted(await story.withdraw('ben'));
    expect(await noteOnBen(story, undefined, 1)).toBeUndefined();

    accepted(await story.decide('dev', 'approve'));
    expect(accepted(await story.decide('ben', 'approve')).state).toBe('approved');
  });
});
