import { describe, expect, it } from 'vitest';
import { restore } from '../../stored/fixtures';
import { handlers } from '../../support/handlers';
import { bodyOf } from '../../support/kvs';
import { accepted, openStory, PEOPLE, type Story } from '../../support/story';
import { addWebhook, DEPLOYS } from '../../support/webhooks';

const { id, url } = DEPLOYS;
const DRAFT = { ...DEPLOYS, events: ['approval.started'] };
const NEW_URL = 'https://deploys.example/other?key=s3cret-2';

/** Any call of a user's page runs the uninstall hook, and leaves the store in place, as Forge does for some weeks. */
const app = {
  ...handlers,
  userResolver: () => handlers.preUninstall({}, { installContext: 'ari:cloud:jira::site/1' }),
};

const rowsOf = ({ sandbox }: Story) => sandbox.kvs.dump(sandbox.world.site.installationId);
const hasPlainUrl = (story: Story): boolean => JSON.stringify(rowsOf(story)).includes('s3cret');
const changesOf = async (story: Story): Promise<string> =>
  JSON.stringify(accepted(await story.admin('settings/history')).rows);

async function secretUrls(story: Story): Promise<readonly string[]> {
  const { kvs, world } = story.sandbox;
  const keys = rowsOf(story).filter(({ key }) => key.startsWith('webhook-url'));
  const read = keys.map(({ key }) => kvs.handle(world.site.installationId, '/api/v1/secret/get', { key }));
  return (await Promise.all(read)).flatMap((answer) => bodyOf(answer).value.url ?? []);
}

async function expectInUse(story: Story, expected: string): Promise<void> {
  expect(accepted(await story.admin('webhooks/list')).webhooks).toMatchObject([{ url: expected }]);
  accepted(await story.admin('webhooks/test', { id }));
  expect(story.sandbox.receiver.all().at(-1)?.url).toBe(expected);
}

async function givenWebhook(): Promise<Story> {
  const story = await openStory({ app });
  await addWebhook(story, DRAFT);
  return story;
}

async function givenPlainUrl(): Promise<Story> {
  const story = await openStory({ app });
  const all = [{ ...DRAFT, isPaused: false, owner: PEOPLE.ada.accountId }];
  await restore(story.sandbox, [
    { entity: 'lease', key: 'webhooks', value: { version: 1, data: { v: 1, all } } },
    { secret: id, value: { v: 1, current: `whsec_${btoa('made-up')}` } },
  ]);
  story.sandbox.egress.allow(id, new URL(url).origin);
  return story;
}

it('keeps the URL only in the secret store', async () => {
  const story = await givenWebhook();

  expect([hasPlainUrl(story), await secretUrls(story)]).toEqual([false, [url]]);
  await expectInUse(story, url);
});

it('keeps nothing of a URL that was refused', async () => {
  const story = await givenWebhook();

  expect(await story.admin('webhooks/create', { ...DRAFT, url: NEW_URL })).toMatchObject({ ok: false });

  expect(await secretUrls(story)).toEqual([url]);
  await expectInUse(story, url);
});

describe.each([
  ['a secret URL', givenWebhook],
  ['a plain URL of an earlier version', givenPlainUrl],
])('a webhook with %s', (_, given) => {
  it('erases the URL when it is replaced, and logs only a real change', async () => {
    const story = await given();
    accepted(await story.admin('webhooks/update', DRAFT));
    expect(await changesOf(story)).not.toContain(': path');

    accepted(await story.admin('webhooks/update', { ...DRAFT, url: NEW_URL }));

    expect(await changesOf(story)).toContain(': path');
    expect([hasPlainUrl(story), await secretUrls(story)]).toEqual([false, [NEW_URL]]);
    await expectInUse(story, NEW_URL);
  });

  it.each(['kvs:secret/set', 'kvs:transaction'])('keeps its URL if a save fails at %s', async (at) => {
    const story = await given();
    story.sandbox.faults.add([{ at, kind: 'server-error' }]);

    expect(await story.admin('webhooks/update', { ...DRAFT, url: NEW_URL })).toMatchObject({ ok: false });

    await expectInUse(story, url);
  });

  it.each([
    ['it is deleted', (story: Story) => story.admin('webhooks/delete', { id })],
    ['Baton is uninstalled', (story: Story) => story.own('uninstall', 'ada')],
  ])('erases the URL when %s', async (_, end) => {
    const story = await given();

    await end(story);

    expect([hasPlainUrl(story), await secretUrls(story)]).toEqual([false, []]);
  });
});

describe('the move of a plain URL', () => {
  it('happens once, without an audit entry', async () => {
    const story = await givenPlainUrl();
    await expectInUse(story, url);

    await story.hours(49);

    expect([hasPlainUrl(story), await secretUrls(story)]).toEqual([false, [url]]);
    expect(await changesOf(story)).not.toContain('Deploys');
    await expectInUse(story, url);
  });

  it.each(['before', 'after'] as const)('is repeated after a timeout %s the secret is written', async (effect) => {
    const story = await givenPlainUrl();
    story.sandbox.faults.add([{ at: 'kvs:secret/set', kind: 'timeout', effect }]);

    await story.hours(26);

    expect(hasPlainUrl(story)).toBe(false);
    await expectInUse(story, url);
  });

  it('keeps a URL that an admin saves at the same time', async () => {
    const story = await givenPlainUrl();
    const { kvs } = story.sandbox;
    const { handle } = kvs;
    kvs.handle = async (installation, path, body) => {
      if (path.endsWith('secret/set') && Object(body).value.url === url)
        accepted(await story.admin('webhooks/update', { ...DRAFT, url: NEW_URL }));
      return handle(installation, path, body);
    };

    await story.hours(25);

    expect(await secretUrls(story)).toEqual([NEW_URL]);
    await expectInUse(story, NEW_URL);
  });
});
