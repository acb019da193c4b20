import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ASSUMPTION_NAMES, type Assumption } from '../../../sandbox/assumptions';
import type { SiteCheckId, SiteCheckView } from '../../../src/app/contract';
import { accepted, PEOPLE, RETURN_POLICY, step, TEAM } from '../../support/story';
import { openWorkStory, type WorkStory } from '../../support/work-story';

const ADA = PEOPLE.ada.accountId;
const FINISH = '21';

let story: WorkStory;
let edits = 0;
beforeEach(async () => {
  story = await openWorkStory();
});
afterEach(() => story.sandbox.close());

const read = async (): Promise<SiteCheckView> => accepted(await story.admin('site-check/get'));
const report = async (): Promise<string> => accepted(await story.admin('site-check/report')).text;
const rowOf = async (id: string) => (await read()).checks.find((each) => each.id === id);
const idsWith = async (status: string) => (await read()).checks.flatMap((row) => (row.status === status ? row.id : []));
const observed = () =>
  story.sandbox.kvs.dump(story.sandbox.world.site.installationId).filter(({ key }) => key.startsWith('observed:'));

async function run(): Promise<void> {
  accepted(await story.admin('site-check/run'));
  await story.sandbox.drain();
}

async function editItem(): Promise<void> {
  story.sandbox.clock.advance(1_000);
  edits += 1;
  await story.editItem('SHOP-1', ADA, { summary: `Edit ${edits}` });
}

async function editPage(): Promise<void> {
  story.sandbox.clock.advance(1_000);
  await story.editPage(RETURN_POLICY.id, ADA, { text: 'Returns are free.' });
}

function addPageInFolder(): void {
  const { confluence, world } = story.sandbox;
  const place = { spaceId: world.spaces[0]?.id ?? '', text: '', by: ADA };
  story.sandbox.clock.advance(1_000);
  const parentId = confluence.create({ ...place, title: 'Drafts', kind: 'folder' });
  confluence.create({ ...place, title: `In folder ${parentId}`, parentId });
}

async function useGate(): Promise<void> {
  const validator = { module: 'approval-gate', configuration: { definitionId: 'def-none' } };
  story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [validator]);
  expect(await story.move('SHOP-1', ADA, FINISH)).toContain('Ask a Jira admin');
}

async function approveInSlack(): Promise<void> {
  edits += 1;
  await story.define(`Launch ${edits}`, [step(['ben'])]);
  await story.start(`Launch ${edits}`);
  await story.press('ben', 'approve');
}

/** Sends the form as a browser would, with the value that the page contains. */
async function useLink(): Promise<Response> {
  const { link } = accepted(await story.admin('site-check/web-test'));
  const page = await (await story.sandbox.webTrigger(link, { method: 'GET' })).text();
  const text = /name="text" value="([^"]*)"/.exec(page)?.[1]?.replaceAll('&quot;', '"').replaceAll('&amp;', '&') ?? '';
  const headers = { 'Content-Type': 'application/x-www-form-urlencoded' };
  return story.sandbox.webTrigger(link, { headers, body: new URLSearchParams({ text }).toString() });
}

async function useCommand(): Promise<Response> {
  const { command } = accepted(await story.admin('site-check/web-test'));
  const [authorization = '', type = '', body, url = ''] = [...command.matchAll(/'([^']*)'/g)].map(([, text]) => text);
  const headers = Object.fromEntries([authorization, type].map((header) => header.split(': ')));
  return story.sandbox.webTrigger(url, { headers, body });
}

/** The real work that gives a check its evidence. The other checks need only a run. */
const WORK: Partial<Record<SiteCheckId, () => unknown>> = {
  'page-access': addPageInFolder,
  'transition-edits': useGate,
  'jira-events': editItem,
  'confluence-events': editPage,
  'optional-calls': () => story.report(),
  router: () => story.report(),
  slack: approveInSlack,
  'slack-events': () => story.sandbox.slack.home({ team: TEAM, user: PEOPLE.ben.slack }),
  links: useLink,
  api: useCommand,
};

async function useEverything(): Promise<void> {
  for (const work of Object.values(WORK)) await work();
  await run();
}

const FAULTS: Record<Assumption, string> = {
  users: 'users-hidden',
  roles: 'roles-hidden',
  addresses: 'addresses-refused',
  names: 'names-differ',
  'app-field': 'field-unlisted',
  'page-access': 'checks-refused',
  folders: 'folders-hidden',
  'transition-edits': 'edits-missing',
  'jira-events': 'jira-events-missing',
  'confluence-events': 'confluence-events-missing',
  index: 'index-slow',
  tasks: 'tasks-lost',
  realtime: 'calls-refused',
  router: 'router-slow',
  slack: 'slack-slow',
  blocks: 'blocks-refused',
  forms: 'form-changed',
  authorization: 'authorization-dropped',
  'raw-bodies': 'body-changed',
};

it.each(ASSUMPTION_NAMES)('fails only the matching check while "%s" is broken, and recovers', async (name) => {
  const { assumptions } = story.sandbox;
  const id = assumptions.all().find((each) => each.name === name)?.check as SiteCheckId;
  async function exercise(): Promise<void> {
    await WORK[id]?.();
    await run();
    await story.settle(4);
  }
  await exercise();
  expect(await rowOf(id)).toMatchObject({ status: 'works' });

  assumptions.set(name, true);
  await exercise();
  expect(await idsWith('failed')).toEqual([id]);
  expect(await report()).toContain(`FAILED (${FAULTS[name]},`);

  assumptions.set(name, false);
  await exercise();
  expect(await rowOf(id)).toMatchObject({ status: 'works' });
  expect(await idsWith('failed')).toEqual([]);
});

describe('Slack', () => {
  const validations = (): number => story.sandbox.slack.counts()['blocks.validate'] ?? 0;

  it('asks for the Home tab until an event has arrived', async () => {
    const { subscriptions } = story.sandbox.slack.app();
    async function openHome(events: typeof subscriptions) {
      story.sandbox.slack.configure({ subscriptions: events });
      WORK['slack-events']?.();
      await story.settle(1);
      return rowOf('slack-events');
    }

    expect(await openHome([])).toMatchObject({ how: expect.stringContaining('Open Baton’s Home tab') });
    expect(await openHome(subscriptions)).toMatchObject({ status: 'works' });
  });

  it('quotes Slack on a refused message, and keeps that result while Slack is down', async () => {
    story.sandbox.assumptions.set('blocks', true);
    await run();
    story.sandbox.faults.add([{ at: 'slack:*', kind: 'server-error' }]);
    await run();

    expect(await rowOf('slack-messages')).toMatchObject({
      effect: expect.stringMatching(/refused “.+”.*\/blocks\/0\/type/),
    });
  });

  it('continues after a rate limit without starting over, and posts nothing', async () => {
    const posts = story.sandbox.slack.messages(TEAM).length;
    await run();
    const calls = validations();
    // Two runs in one minute would also meet the stand-in's own limit.
    story.sandbox.clock.advance(60_000);
    story.sandbox.faults.add([{ at: 'slack:blocks.validate', kind: 'rate-limited', retryAfterSeconds: 30, skip: 5 }]);
    await run();
    expect((await read()).isRunning).toBe(true);
    await story.settle(1);

    expect([validations(), (await read()).isRunning]).toEqual([2 * calls, false]);
    expect(await rowOf('slack-messages')).toMatchObject({ status: 'works' });
    expect(story.sandbox.slack.messages(TEAM)).toHaveLength(posts);
  });
});

describe('results', () => {
  it('reports "works" only for checks that have evidence', async () => {
    await story.sandbox.reinstall();
    expect(await idsWith('works')).toEqual([]);
    expect(accepted(await story.admin('site-check/run')).isRunning).toBe(true);
    await story.settle(4);

    expect((await read()).isRunning).toBe(false);
    expect(await idsWith('works')).toEqual([
      'people',
      'names',
      'state-field',
      'page-access',
      'jira-reads',
      'index',
      'tasks',
      'optional-calls',
    ]);
    expect(await idsWith('failed')).toEqual([]);
    expect(await rowOf('slack')).toMatchObject({ how: expect.stringContaining('Slack isn’t connected') });
    expect(await rowOf('page-access')).toMatchObject({ evidence: { text: 'Tested, but not in a folder' } });
  });

  it('passes every check on a healthy site, and each check that can fail can be broken in the sandbox', async () => {
    await useEverything();

    expect((await idsWith('works')).filter((id) => id !== 'slack-events' && !id.endsWith('-reads'))).toEqual([
      ...new Set(story.sandbox.assumptions.all().map(({ check }) => check)),
    ]);
    expect([await idsWith('failed'), await idsWith('not-checked')]).toEqual([[], ['writes']]);
  });

  it('changes no work item or page', async () => {
    addPageInFolder();
    await story.settle(1);
    const content = () => JSON.stringify([story.sandbox.jira.workItems(), story.sandbox.confluence.pages()]);
    const before = content();
    await run();

    expect(content()).toBe(before);
  });

  it('gives an event three minutes to arrive', async () => {
    await editItem();
    await run();
    story.sandbox.faults.add([{ at: 'event:*', kind: 'delay', delayMs: 170_000 }]);
    await editItem();
    await run();
    await story.settle(2.5);
    expect(await idsWith('failed')).toEqual([]);

    await story.settle(2);
    expect(await idsWith('failed')).toEqual([]);
  });

  it.each(['absent', 'disconnected'] as const)('fails no check while Confluence is %s, or afterward', async (state) => {
    await run();
    story.sandbox.confluence.setConnection(state);
    await run();
    story.sandbox.clock.advance(1_000);
    story.sandbox.confluence.edit(RETURN_POLICY.id, 'Returns are free.', ADA);
    for (const id of ['page-access', 'confluence-events'])
      expect(await rowOf(id)).toMatchObject({ how: expect.stringContaining('Confluence isn’t connected') });

    story.sandbox.confluence.setConnection('connected');
    await story.settle(4);
    await run();
    expect(await idsWith('failed')).toEqual([]);
    expect(await rowOf('page-access')).toMatchObject({ status: 'works' });
  });

  /** Replaces a product's answer to the requests whose URL contains `path`. */
  function answerWith(product: 'jira' | 'confluence', path: string, body: object, status = 200): void {
    const twin = story.sandbox[product];
    const { fetch } = twin;
    twin.fetch = async (request, caller) =>
      request.url.includes(path) ? Response.json(body, { status }) : fetch(request, caller);
  }

  it.each([
    ['groups-hidden', 'jira', '/group/member', {}, 403],
    ['address-missing', 'jira', '/email/bulk', [], 200],
    ['checks-wrong', 'confluence', '/permission/check', { hasPermission: false }, 200],
  ] as const)('reports %s, even after the daily run', async (fault, product, path, body, status) => {
    answerWith(product, path, body, status);
    await run();
    await story.hours(25);

    expect(await report()).toContain(`FAILED (${fault},`);
  });

  it('fails a passed check if the response can’t be parsed', async () => {
    await run();
    answerWith('jira', '/user/bulk', { unexpected: true });
    await run();

    expect(await rowOf('people')).toMatchObject({ status: 'failed' });
  });

  it('fails the check if a task takes more than two minutes to start', async () => {
    story.sandbox.faults.add([{ at: 'queue:deliver:commands', kind: 'delay', delayMs: 150_000 }]);
    await run();
    await story.settle(3);

    expect(await report()).toContain('FAILED (tasks-slow,');
  });

  it('still measures the wait from the first lost task when the check is rerun', async () => {
    story.sandbox.assumptions.set('tasks', true);
    await run();
    await story.settle(1.5);
    await run();
    await story.settle(1);

    expect(await idsWith('failed')).toEqual(['tasks']);
  });

  it('reports that the daily check has stopped running', async () => {
    await run();
    story.sandbox.assumptions.set('tasks', true);
    await story.hours(50);

    expect(await report()).toContain('FAILED (daily-check-missing,');
  });

  it('detects a failure and its recovery in the daily run, and keeps the results that need an admin', async () => {
    story.sandbox.assumptions.set('names', true);
    await run();
    story.sandbox.assumptions.set('names', false);
    story.sandbox.assumptions.set('users', true);
    await story.hours(25);
    expect(await idsWith('failed')).toEqual(['people', 'names']);

    story.sandbox.assumptions.set('users', false);
    await story.hours(24);
    expect(await idsWith('failed')).toEqual(['names']);
    expect(await rowOf('page-access')).toMatchObject({ status: 'works' });
  });
});

describe('outages', () => {
  it.each(['jira:GET /rest/api/3/user/bulk', 'jira:POST *', 'confluence:*', 'kvs:entity/query', 'queue:push'])(
    'keeps the last results while %s fails',
    async (at) => {
      story.sandbox.assumptions.set('names', true);
      await run();
      const statuses = async () => (await read()).checks.map(({ id, status }) => [id, status]);
      const before = await statuses();
      story.sandbox.clock.advance(1_000);
      story.sandbox.faults.add([{ at, kind: 'server-error', status: 503, times: 99 }]);
      await run();

      expect(await statuses()).toEqual(before);
      expect(await report()).toContain('Not finished');
    },
  );

  it('runs the other checks if one has no answer, and reports its status code', async () => {
    await story.sandbox.reinstall();
    story.sandbox.faults.add([{ at: 'jira:GET /rest/api/3/user/bulk', kind: 'server-error', status: 502 }]);
    await run();

    expect(await rowOf('people')).toMatchObject({
      status: 'not-checked',
      how: expect.stringContaining('didn’t answer'),
    });
    expect(await idsWith('works')).toEqual([
      'names',
      'state-field',
      'page-access',
      'jira-reads',
      'index',
      'tasks',
      'optional-calls',
    ]);
    expect(await report()).toContain('Not finished: people (TransientError, 502)');
  });

  it('keeps the last results if the quota is exhausted during the daily run', async () => {
    await run();
    const before = await idsWith('works');
    story.sandbox.quota.configure({ limit: 0 });
    await story.hours(25);
    story.sandbox.quota.configure({ limit: null });
    story.sandbox.clock.advance(3_600_000);

    expect(await idsWith('works')).toEqual(expect.arrayContaining(before));
    expect(await idsWith('failed')).toEqual([]);
  });
});

describe('evidence from real work', () => {
  it.each([editItem, useGate])('is written once for repeated work: %o', async (work) => {
    await work();
    const before = observed();
    story.sandbox.clock.advance(60_000);
    await work();

    expect(before).not.toEqual([]);
    expect(observed()).toEqual(before);
  });

  it('counts a click on an offer, and shows the duration of a test click', async () => {
    await story.report();
    await story.answer('ben', 'accept');
    await run();
    expect(await rowOf('slack')).toMatchObject({ evidence: { type: 'last' } });

    const { check } = accepted(await story.admin('slack/check', { teamId: TEAM }));
    await story.press('ada', 'finish-check');
    await story.admin('slack/check-back', { check });
    expect(await rowOf('slack')).toMatchObject({ evidence: { type: 'duration' } });
  });

  it('doesn’t mistake a late click for a timely one because it was checked later', async () => {
    story.sandbox.assumptions.set('slack', true);
    story.sandbox.faults.add([{ at: 'queue:deliver:commands', kind: 'delay', delayMs: 20_000 }]);
    await approveInSlack();
    await story.settle(1);
    await run();

    expect(await story.approval()).toMatchObject({ state: 'approved' });
    expect(await idsWith('failed')).toEqual(['slack']);
  });

  it('doesn’t block a transition check if the evidence can’t be written', async () => {
    story.sandbox.faults.add([{ at: 'kvs:batch/set', kind: 'server-error', times: 9 }]);
    await useGate();

    expect(await rowOf('transition-edits')).toMatchObject({ status: 'not-checked' });
  });
});

describe('the test link and call', () => {
  it('records nothing for a link that was only opened, a wrong token or an expired one', async () => {
    const { link, command } = accepted(await story.admin('site-check/web-test'));
    const api = command.split("'").at(-2) ?? '';
    const statusOf = async (url: string, method = 'POST') => (await story.sandbox.webTrigger(url, { method })).status;

    expect([await statusOf(link, 'GET'), await statusOf(api, 'GET')]).toEqual([200, 405]);
    expect([await statusOf(`${link}x`), await statusOf(`${api}x`)]).toEqual([404, 404]);
    story.sandbox.clock.advance(3_600_000);
    expect([await statusOf(link), await statusOf(api)]).toEqual([404, 404]);
    expect(await idsWith('not-checked')).toEqual(expect.arrayContaining(['links', 'api']));
  });

  it('keeps its results through later runs', async () => {
    await useLink();
    await useCommand();
    await run();

    expect(await idsWith('works')).toEqual(expect.arrayContaining(['links', 'api']));
  });
});

it('keeps people, content, addresses and secrets out of the report', async () => {
  await useEverything();
  const { link } = accepted(await story.admin('site-check/web-test'));
  story.sandbox.faults.add([{ at: 'confluence:POST /wiki/rest/api/content/*', kind: 'server-error', status: 503 }]);
  await run();
  const { world, jira, confluence, signingSecret } = story.sandbox;
  const text = await report();

  expect(text).toContain('Not finished: page-access (TransientError, 503)');
  expect(text).toContain('transition.modifiedFields');
  const hidden = [
    ...world.people.flatMap(({ accountId, name, email }) => [accountId, name, email ?? name]),
    ...jira.workItems().flatMap(({ id, key, summary }) => [id, key, summary]),
    ...confluence.pages().flatMap(({ id, title }) => [id, title]),
    ...link.split(/[/?=]+/).filter((part) => part.length > 12),
    ...[world.site.url, world.site.cloudId, signingSecret, '://', '@', 'xox'],
  ];
  expect(hidden.filter((each) => text.includes(each))).toEqual([]);
});

it('keeps Slack’s tokens when only Confluence is disconnected', async () => {
  await story.sandbox.preUninstallConfluence();
  await approveInSlack();

  expect(await story.approval()).toMatchObject({ state: 'approved' });
});

it.each([
  [2_900, 'works'],
  [3_400, 'failed'],
])('judges a click that is answered after %i ms: %s', async (ms, status) => {
  const { sandbox } = story;
  await story.define('Launch', [step(['ben'])]);
  await story.start('Launch');
  const { channel, ts } = story.message('ben');
  sandbox.clock.advance(1_300 - (sandbox.clock.now() % 1_000));
  const click = sandbox.slack.requestOfClick({ team: TEAM, channel, ts, user: PEOPLE.ben.slack, actionId: 'approve' });

  sandbox.clock.advance(ms);
  await sandbox.webTrigger(click.url, click);
  await story.settle(1);
  await run();

  expect(await rowOf('slack')).toMatchObject({ status });
});
