import { describe, expect, it } from 'vitest';
import { SANDBOX_MAIL_KEY } from '../../../sandbox/mail/api';
import { openApi } from '../../support/api-client';
import { APP_ID } from '../../support/atlassian-twins';
import { clickFor } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  type Place,
  RELEASES,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
  TEAM,
} from '../../support/story';
import { addWebhook, eventsAt } from '../../support/webhooks';
import { openWorkStory } from '../../support/work-story';

/** Ada (requester, admin and lead) and Ben (who is asked) lose access. Cleo keeps it, and writes the secret. */
const READERS = [PEOPLE.ada.accountId, PEOPLE.ben.accountId];
const CLEO = PEOPLE.cleo.accountId;
const INSIDERS = { users: [CLEO, APP_ID] };
const ON_REJECT = { comment: 'on-reject' };
const SECRET = 'Merger';
const [POLICIES, ENGINEERING] = ['40001', '40002'];

type Loss = (story: Story, id: string) => void;
type Surfaces = Record<string, () => unknown>;

const deactivate: Loss = ({ sandbox }) => {
  for (const product of [sandbox.jira, sandbox.confluence]) for (const id of READERS) product.setActive(id, false);
};

const movePage: Loss = ({ sandbox: { confluence } }, id) => {
  confluence.restrictSpace(ENGINEERING, INSIDERS);
  confluence.move(id, ENGINEERING, CLEO);
};

const moveWorkItem: Loss = ({ sandbox: { jira } }, id) => {
  jira.hideProject('WARE', READERS);
  jira.move(id, 'WARE', CLEO);
};

const IN_JIRA: Record<string, Loss> = {
  'the readers are deactivated': deactivate,
  'the project is hidden': ({ sandbox }) => sandbox.jira.hideProject('SHOP', READERS),
  'the work item gets a security level': ({ sandbox }, id) => sandbox.jira.restrict(id, INSIDERS, CLEO),
  'the work item moves to a hidden project': moveWorkItem,
  'the project is hidden, and Jira refuses access checks': ({ sandbox: { jira } }) => {
    jira.hideProject('SHOP', READERS);
    jira.letAppBrowseUsers(false);
  },
};

const IN_CONFLUENCE: Record<string, Loss> = {
  'the readers are deactivated': deactivate,
  'the readers leave the space': ({ sandbox }) => sandbox.confluence.restrictSpace(POLICIES, INSIDERS),
  'the page is restricted': ({ sandbox }, id) => sandbox.confluence.restrict(id, INSIDERS, CLEO),
  'the page moves to a restricted space': movePage,
  'the page moves, and Confluence refuses access checks': (story, id) => {
    story.sandbox.confluence.refusePermissionChecks(true);
    movePage(story, id);
  },
};

const KEEP: Loss = () => {};

async function retitle({ sandbox }: Story, { kind, id }: Place): Promise<void> {
  if (kind === 'page') sandbox.confluence.rename(id, SECRET, CLEO);
  else await sandbox.jira.edit(id, { fields: { summary: SECRET } }, CLEO);
  await sandbox.travel(20_000);
}

/** Returns, for each surface, whether it shows the pattern. Forge itself refuses a deactivated person's calls. */
async function surfacesShowing(pattern: RegExp, surfaces: Surfaces): Promise<Record<string, boolean>> {
  const shown: Record<string, boolean> = {};
  for (const [name, read] of Object.entries(surfaces)) {
    const [result] = await Promise.allSettled([read()]);
    shown[name] = result.status === 'fulfilled' && pattern.test(JSON.stringify(result.value));
  }
  return shown;
}

const where = (shown: Record<string, boolean>, value: boolean): readonly string[] =>
  Object.keys(shown).filter((name) => shown[name] === value);

const listsOf = (story: Story): Surfaces => ({
  'App Home': () => story.openHome('ben'),
  '/baton': () => story.command('ben', 'list'),
  'My work': () => story.own('inbox/watch', 'ben'),
  digest: () => story.messages('ben').filter(({ text }) => text.startsWith('Waiting for you')),
});

async function planDigest({ own, sandbox }: Story): Promise<void> {
  const at = new Date(sandbox.clock.now() + 180_000).toISOString().slice(11, 16);
  accepted(await own('digest/save', 'ben', { at, days: [1], timeZone: 'UTC' }));
}

/** Returns undefined if the message no longer has the button. */
async function formOf(story: Story, who: PersonName, action: string): Promise<unknown> {
  const control = new RegExp(`"(action_id|value)":"${action}[" ]`);
  const message = story.messages(who).findLast((each) => control.test(JSON.stringify(each.blocks)));
  if (message === undefined) return undefined;
  const { channel, ts } = message;
  story.sandbox.clock.advance(1_000);
  await story.sandbox.slack.click({ team: TEAM, channel, ts, user: PEOPLE[who].slack, ...clickFor(message, action) });
  await story.sandbox.drain();
  return story.modal(who);
}

async function readApproval(place: Place, lose: Loss): Promise<Record<string, boolean>> {
  const story = await openStory();
  const { sandbox } = story;
  await story.define('Review', [step(['ben', 'cleo'], ON_REJECT)], { terms: { changes: { onChange: 'tell' } } });
  const { id: approvalId } = await story.start('Review', { place });
  const api = await openApi(story);
  await addWebhook(story);
  await planDigest(story);
  const automate = (action: string) =>
    sandbox.automate({ action, inputs: { approvalId }, accountId: PEOPLE.ada.accountId });

  lose(story, place.id);
  accepted(await story.decide('cleo', 'approve', { place, comment: SECRET }));
  const comments = await surfacesShowing(/Merger/, {
    'View details': () => formOf(story, 'ben', 'view'),
    history: () => story.at(place, 'approvals/history', 'ben', { approvalId }),
  });
  await retitle(story, place);
  await story.settle(11);
  const titles = await surfacesShowing(/Merger/, {
    ...listsOf(story),
    message: () => story.messages('ben')[0],
    dialog: () => formOf(story, 'ben', 'read'),
    'decision form': () => formOf(story, 'ben', 'reject-form'),
    'requester’s App Home': () => story.openHome('ada'),
    'requester’s list': () => story.own('approvals/requested', 'ada'),
    'web API': () => api.get(`/v1/approvals/${approvalId}`),
  });
  const ids = await surfacesShowing(new RegExp(approvalId), {
    webhook: () => eventsAt(sandbox),
    'rule that reads': () => automate('read-approval'),
    'rule that cancels': () => automate('cancel-approval'),
  });
  return { ...comments, ...titles, ...ids };
}

describe.each([
  ['work item', SHOP_1, IN_JIRA],
  ['page', RETURN_POLICY, IN_CONFLUENCE],
])('an approval on a %s', (_kind, place, losses) => {
  it('shows new content on every surface to people with access', async () => {
    expect(where(await readApproval(place, KEEP), false)).toEqual([]);
  });

  it.each(Object.entries(losses))('shows nothing new once %s', async (_loss, lose) => {
    expect(where(await readApproval(place, lose), true)).toEqual([]);
  });

  it('sends no title in reminders and emails to people who lost access', async () => {
    const story = await openStory();
    accepted(
      await story.admin('mail/save', { provider: 'postmark', apiKey: SANDBOX_MAIL_KEY, from: 'baton@example.com' }),
    );
    await story.define('Review', [step(['ben', 'dev'])], { terms: { changes: { onChange: 'tell' } } });
    await story.start('Review', { place, by: 'cleo' });
    story.sandbox[place.kind === 'page' ? 'confluence' : 'jira'].restrict(place.id, INSIDERS, CLEO);
    await retitle(story, place);
    await story.hours(2);
    const before = story.messages('ben').length;

    accepted(await story.act('cleo', { type: 'remind', step: 0 }, place));

    expect(story.messages('ben')).toHaveLength(before + 1);
    expect(JSON.stringify([story.messages('ben'), story.sandbox.mail.all()])).not.toContain(SECRET);
  });

  it('keeps new content out of the channel after a move to a hidden space, and refuses clicks from there', async () => {
    const story = await openStory();
    const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
    await story.define('Review', [step(['ben'], ON_REJECT)], { terms: { delivery, changes: { onChange: 'ignore' } } });
    await story.start('Review', { place });
    (place.kind === 'page' ? movePage : moveWorkItem)(story, place.id);
    await retitle(story, place);
    const form = await formOf(story, 'ben', 'reject-form');

    await story.press('ben', 'approve');

    expect(form).toBeDefined();
    expect(JSON.stringify([form, story.messages('ben'), story.whispers('ben')])).not.toContain(SECRET);
    expect((await story.approval('cleo', place)).state).toBe('pending');
  });
});

describe.each([
  ['one offer', 1],
  ['a bundle of offers', 6],
])('%s', (_what, count) => {
  async function readOffer(lose: Loss): Promise<Record<string, boolean>> {
    const story = await openWorkStory({ members: ['ben'] });
    const api = await openApi(story);
    await story.report(count);
    await planDigest(story);
    const id = story.sandbox.jira.workItem('SHOP-3')?.id ?? '';

    lose(story, id);
    await retitle(story, { kind: 'work-item', id });
    await story.settle(11);
    const form = await formOf(story, 'ben', count === 1 ? 'reassign' : 'choose');
    return surfacesShowing(/Merger|take SHOP-3/, {
      ...listsOf(story),
      messages: () => story.messages('ben'),
      form: () => form,
      'web API': () => api.get(`/v1/assignments/asg-${id}`),
    });
  }

  it('shows a new title on every surface to people with access', async () => {
    expect(where(await readOffer(KEEP), false)).toEqual([]);
  });

  it.each(Object.entries(IN_JIRA))('shows nothing new once %s', async (_loss, lose) => {
    expect(where(await readOffer(lose), true)).toEqual([]);
  });
});
