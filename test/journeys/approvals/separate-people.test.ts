import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { keyPart } from '../../../src/base/runtime/document';
import { DAY_MS } from '../../support/builders';
import { choicesOf, wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RETURN_POLICY as place,
  type Story,
  step,
} from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;
const ADDRESS = 'ben@private.example';

function forADay({ sandbox }: Story, to: string) {
  const from = sandbox.clock.now();
  return { from, until: from + DAY_MS, definitions: 'all', to: [to] };
}

const delegate = (story: Story, by: PersonName, to: string) => story.own('delegations/save', by, forADay(story, to));

const revokeBensAccess = ({ sandbox }: Story) =>
  sandbox.confluence.restrict(
    place.id,
    { users: [ada.accountId, cleo.accountId, APP_ACCOUNT.accountId] },
    ada.accountId,
  );

it('still requires two of three directors after one of them adds a colleague', async () => {
  const story = await openStory();
  await story.define('Directors', [step(['ada', 'ben', 'cleo'], { quorum: { type: 'number', pass: 2 } })]);
  await story.start('Directors');
  accepted(await story.act('ben', { type: 'add-approver', step: 0, who: dev.accountId, reason: 'Knows it.' }));
  await story.decide('ben', 'approve');
  await story.decide('dev', 'approve');

  expect((await story.approval()).steps).toMatchObject([
    { state: 'open', approved: 2, needed: 3, quorum: '2 of 3 must approve; 1 added approver is needed too' },
  ]);
  expect(wordsOf(story.message('cleo'))).toContain('2 of 3 approvals');
  expect(accepted(await story.decide('cleo', 'approve')).state).toBe('approved');
});

it('lets an admin who is also an approver add a replacement for an excluded approver', async () => {
  const story = await openStory();
  await story.define('Pair', [step(['ada', 'ben'], { quorum: { type: 'number', pass: 2 }, exclude: ['requester'] })]);
  await story.start('Pair', { by: 'ben' });
  accepted(await story.act('ada', { type: 'add-approver', step: 0, who: cleo.accountId, reason: 'For Ben.' }));
  await story.decide('ada', 'approve');

  expect(accepted(await story.decide('cleo', 'approve')).state).toBe('approved');
});

it.each([
  ['as a delegate', step(['cleo'], { name: 'Second' })],
  [
    'in a step that excludes earlier deciders',
    step(['ben', 'cleo'], { name: 'Second', exclude: ['earlier-deciders'] }),
  ],
])('doesn’t ask the first step’s approver again %s', async (_name, second) => {
  const story = await openStory();
  await story.define('Two steps', [step(['ben']), second]);
  accepted(await delegate(story, 'cleo', ben.accountId));
  await story.start('Two steps');
  await story.press('ben', 'approve');
  await story.settle(1);

  expect(story.messages('ben')).toHaveLength(1);
  expect(await story.inbox('ben')).toEqual([]);
  expect(await story.decide('ben', 'approve', { step: 1 })).toMatchObject({ ok: false });
  expect(accepted(await story.decide('cleo', 'approve')).state).toBe('approved');
});

it('excludes a person who decided a later step from an earlier step that is added afterward', async () => {
  const story = await openStory();
  const when = { op: 'is', fact: 'label', values: ['costly'] };
  await story.define('Late', [
    step(['ben', 'dev'], { when, quorum: { type: 'any' } }),
    step(['ben', 'cleo'], { name: 'Second', exclude: ['earlier-deciders'] }),
  ]);
  await story.start('Late');
  accepted(await story.decide('ben', 'approve'));
  await story.labelItem('SHOP-1', ada.accountId, { add: 'costly' });

  expect(await story.decide('ben', 'approve', { step: 0 })).toMatchObject({ ok: false });
  accepted(await story.decide('dev', 'approve'));
  expect(accepted(await story.decide('cleo', 'approve')).state).toBe('approved');
});

it('shows a delegate no more than the approver may see', async () => {
  const story = await openStory();
  await story.define('Ben alone', [step(['ben'])]);
  accepted(await delegate(story, 'ben', cleo.accountId));
  revokeBensAccess(story);
  await story.start('Ben alone', { place });

  expect(wordsOf(story.message('cleo'))).toContain('you both need access');
  expect(wordsOf(story.message('cleo'))).not.toContain('Return policy');
  expect(choicesOf(story.message('cleo'))).not.toContain('approve');
  expect(await story.decide('cleo', 'approve', { place })).toMatchObject({ ok: false });
});

describe('a delegation to an email address', () => {
  const mails = ({ sandbox }: Story) => sandbox.mail.all().filter(({ to }) => to.address === ADDRESS);

  /** Stores the delegation in the format of earlier versions. */
  async function withStoredDelegation(): Promise<Story> {
    const story = await openStory();
    const { kvs, world } = story.sandbox;
    const person = ben.accountId;
    const rule = { ...forADay(story, `mailto:${ADDRESS}`), id: 'dlg-1', person, createdAt: 0, createdBy: person };
    const value = { version: 1, data: { v: 1, person, rules: [rule] } };
    await kvs.handle(world.site.installationId, '/api/v1/entity/set', {
      entityName: 'delegation',
      key: keyPart(person),
      value,
    });
    await story.define('Ben alone', [step(['ben'])]);
    await story.define('Named', [
      step(['ben']),
      step([], { name: 'Outside', asks: { type: 'external', emails: [ADDRESS] } }),
    ]);
    return story;
  }

  it.each([ADDRESS, `mailto:${ADDRESS}`, ADDRESS.toUpperCase()])('can’t be saved as %s', async (address) => {
    expect(await delegate(await openStory(), 'ben', address)).toMatchObject({ ok: false });
  });

  it('stays stored but sends no email, and its owner is notified once', async () => {
    const story = await withStoredDelegation();
    await story.start('Ben alone');
    await story.start('Ben alone', { place });
    await story.settle(1);

    expect(mails(story)).toEqual([]);
    expect(story.headlines('ben').filter((line) => line?.includes('Delegate not asked'))).toHaveLength(1);
    expect(accepted(await story.own('delegations/list', 'ben'))).toHaveLength(1);
  });

  it('works if an admin has named the address in the definition, until the delegating approver loses access', async () => {
    const story = await withStoredDelegation();
    await story.start('Named', { place });
    const [link = ''] = /https:\S+\/public\/\S+/.exec(mails(story)[0]?.text ?? '') ?? [];
    const visit = async () => (await story.sandbox.webTrigger(link, { method: 'GET' })).text();
    expect(await visit()).toContain('Customers may return');

    revokeBensAccess(story);

    expect(await visit()).not.toMatch(/Customers may return|Return policy/);
  });

  it('shows the delegate no text that was removed before they read it', async () => {
    const story = await withStoredDelegation();
    await story.start('Named', { place });
    await story.editPage(place.id, PEOPLE.ada.accountId, { text: 'No returns.' });
    const [link = ''] = /https:\S+\/public\/\S+/.exec(mails(story)[0]?.text ?? '') ?? [];

    const page = await (await story.sandbox.webTrigger(link, { method: 'GET' })).text();

    expect(page).toContain('No returns.');
    expect(page + JSON.stringify(mails(story))).not.toContain('Customers');
  });

  it('sends no email about a page that the delegating approver can’t open', async () => {
    const story = await withStoredDelegation();
    revokeBensAccess(story);
    await story.start('Named', { place });

    expect(mails(story)).toEqual([]);
  });
});
