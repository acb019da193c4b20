import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { createSandbox } from '../../../sandbox/sandbox';
import { defaultWorld } from '../../../sandbox/world/world';
import type { SiteCheckRow } from '../../../src/app/contract';
import type { ProductRequest } from '../../../src/base/ports';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { OPERATIONS, operationOf, type ProductOperation } from '../../../src/clients/atlassian/operations';
import { LOSSES, wordsOfCall } from '../../../src/features/site-check/core/call-words';
import { accepted, PEOPLE, RETURN_POLICY, type Story, storyOf } from '../../support/story';
import { openWorkStory } from '../../support/work-story';

const ADA = PEOPLE.ada.accountId;

const BY_TEST_REQUEST: readonly ProductOperation[] = [
  'add-comment',
  'set-property',
  'add-page-comment',
  'add-page-property',
  'edit-page-property',
];
const REASONS: Partial<Record<ProductOperation, string>> = {
  page: 'The same REST operation as page-text, which asks for more',
  assign: 'Would change who has real work',
  transition: 'Would move real work',
  edit: 'Would change a field or label of real work',
  notify: 'Would send an email',
  'set-app-field': 'Would show a state on real work, and set off automation rules',
  'set-app-property': 'Would change what the portal shows',
  'edit-comment': 'Needs an earlier comment of Baton’s',
  'edit-page-comment': 'Needs an earlier comment of Baton’s',
  'add-page-label': 'Would label a real page',
  'remove-page-label': 'Would take a label from a real page',
};
const ONLY_AS_USER = [
  'admin-check',
  'page-search',
  'space-pages',
  'space-admin-check',
  'confluence-people-search',
  'confluence-admin-check',
];
const ALSO_AS_USER = [
  ...['work-item', 'work-items', 'search', 'count', 'query-check', 'fields', 'projects', 'roles', 'own-account'],
  ...['people-search', 'groups', 'pages', 'page-text', 'page-attachments', 'page-labels', 'spaces', 'space'],
];
const WITH_ROLES = ['space-roles', 'space-role-members'];
const WITH_FALLBACK = ['priorities', 'permission-scheme', 'space-role-mode'];
const NOT_AS_APP = [...BY_TEST_REQUEST, ...Object.keys(REASONS), ...ONLY_AS_USER];
const BY_SITE_CHECK = [
  ...Object.keys(OPERATIONS).filter((name) => !NOT_AS_APP.includes(name)),
  ...[...ONLY_AS_USER, ...ALSO_AS_USER].map((name) => `${name}:user`),
];

let story: Story;
let made: string[] = [];
let answer: (call: string) => Response | Promise<Response> | undefined;

/** Notes each call to the two products, and lets `answer` replace its response. */
function watch(opened: Story): void {
  story = opened;
  answer = () => undefined;
  for (const product of ['jira', 'confluence'] as const) {
    const twin = story.sandbox[product];
    const { fetch } = twin;
    twin.fetch = async (request, caller) => {
      const { pathname, searchParams } = new URL(request.url);
      const method = request.method as ProductRequest['method'];
      const body = await request.clone().text();
      const operation = operationOf(product, {
        method,
        path: pathname.split('/').slice(1),
        query: [...searchParams],
        body,
      });
      const call = caller.type === 'app' ? `${operation}` : `${operation}:user`;
      made.push(call);
      return answer(call) ?? fetch(request, caller);
    };
  }
}

async function openSite(): Promise<void> {
  watch(storyOf(await createSandbox({ log: () => undefined })));
  story.sandbox.clock.advance(1_000);
  await story.editPage(RETURN_POLICY.id, ADA, { text: 'Returns are free.' });
}

function refuse(refused: string, status: number, body: object = {}): void {
  answer = (call) => (call === refused ? Response.json(body, { status }) : undefined);
}

async function check(): Promise<readonly SiteCheckRow[]> {
  story.sandbox.clock.advance(1_000);
  made = [];
  return accepted(await story.admin('site-check/run')).checks;
}

const CALL_ROWS = ['people', 'page-access', 'jira-reads', 'confluence-reads', 'optional-calls'];
const notWorking = (rows: readonly SiteCheckRow[]) =>
  rows.filter(({ id, status }) => CALL_ROWS.includes(id) && status !== 'works');
const complaintIn = (rows: readonly SiteCheckRow[]): string =>
  notWorking(rows)
    .flatMap((row) => (row.status === 'failed' ? `${row.effect} ${row.remedy}` : []))
    .join('\n');
const gapsIn = (rows: readonly SiteCheckRow[]): string =>
  notWorking(rows)
    .flatMap((row) => (row.status === 'not-checked' ? row.how : []))
    .join('\n');

describe('each call in turn', () => {
  beforeAll(openSite);
  beforeEach(() => {
    answer = () => undefined;
    story.sandbox.confluence.setRoles(false);
    story.sandbox.clock.advance(HOUR_MS);
  });
  afterAll(() => story.sandbox.close());

  it('is tried by the site check or the test request, or has a reason', async () => {
    expect(notWorking(await check())).toEqual([]);

    // Every call of the settings begins by checking the admin's own permissions.
    const expected = [...BY_SITE_CHECK.filter((call) => !WITH_ROLES.includes(call)), 'own-permissions:user'];
    expect(made.toSorted()).toEqual(expected.toSorted());
  });

  const statuses = [401, 403, 404];
  const refusals = BY_SITE_CHECK.filter((call) => !WITH_FALLBACK.includes(call)).map(
    (call, index) => [call, call === 'property' ? 403 : (statuses[index % statuses.length] ?? 0)] as const,
  );

  it.each([
    ...refusals,
    ['pages', 404],
    ['page-state-search', 400],
    ['permission-scheme', 400],
    ['priorities', 401],
    ['space-role-mode', 401],
  ] as const)('names %s and a remedy when the site answers %i', async (call, status) => {
    story.sandbox.confluence.setRoles(WITH_ROLES.includes(call));
    refuse(call, status);
    const complaint = complaintIn(await check());

    expect(complaint).toContain(`doesn’t let Baton ${wordsOfCall(call)?.action}`);
    expect(complaint).toMatch(/Accept any pending update|Give /);
    expect(complaint.split('\n')).toHaveLength(1);
  });

  it.each(WITH_FALLBACK)('mentions a refusal of %s without failing', async (call) => {
    refuse(call, 403);
    const rows = await check();

    expect(notWorking(rows)).toEqual([]);
    expect(JSON.stringify(rows)).toContain(`may not ${wordsOfCall(call)?.action}, and works around that`);
  });

  it.each(['page-text', 'space', 'work-item:user', 'group-members', 'page-restrictions'])(
    'fails an unreadable answer to %s',
    async (call) => {
      refuse(call, 200, { unexpected: true });

      expect(complaintIn(await check())).toContain(`answer when it tries to ${wordsOfCall(call)?.action}`);
    },
  );

  it('fails a search that Jira answers with nothing because it doesn’t know batonState', async () => {
    refuse('query-check', 200, { queries: [{ errors: ['Unknown field'] }] });

    expect(complaintIn(await check())).toContain(`search by batonState. ${LOSSES.missedEdits}`);
  });

  it.each(['realtime:sign', 'realtime:publish'])('fails at once if %s is refused', async (at) => {
    story.sandbox.faults.add([{ at, kind: 'server-error', status: 403 }]);

    expect(complaintIn(await check())).toContain('send live updates');
  });

  it('fails nothing for an admin without access to Confluence', async () => {
    answer = (call) =>
      call.endsWith(':user') && wordsOfCall(call)?.service === 'Confluence'
        ? Response.json({}, { status: 403 })
        : undefined;
    const rows = await check();

    expect([complaintIn(rows), gapsIn(rows)]).toEqual(['', expect.stringContaining('Ask an admin who can use it')]);
  });
});

describe('on a new site', () => {
  afterEach(() => story.sandbox.close());

  it('says what it couldn’t try without work items and pages', async () => {
    watch(storyOf(await createSandbox({ world: { ...defaultWorld, workItems: [], pages: [] }, log: () => undefined })));
    const rows = await check();

    expect(complaintIn(rows)).toBe('');
    expect(gapsIn(rows)).toMatch(
      /read a work item.*Create a work item.*\n.*read a page’s text.*Edit a Confluence page/,
    );
  });

  it('answers in time if one call hangs and another has an outage', async () => {
    await openSite();
    story.sandbox.faults.add([{ at: 'jira:GET /rest/api/3/field', kind: 'timeout', effect: 'before', times: 99 }]);
    answer = (call) => (call === 'page-text' ? Response.json({}, { status: 503 }) : undefined);

    expect(gapsIn(await check())).toMatch(/list fields. Atlassian didn’t answer.*\n.*page’s text. Atlassian didn’t/);
  });

  it('stops in time on a slow site, and tries the rest in the next check', async () => {
    await openSite();
    answer = () => void story.sandbox.clock.advance(300);

    expect(gapsIn(await check())).toContain('to try the rest');
    expect(notWorking(await check())).toEqual([]);
  });

  it('tries every read of a large site in one check', async () => {
    const extras = Array.from({ length: 480 }, (_, n) => ({
      accountId: `712020:p${n}`,
      name: `Person ${n}`,
      email: `p${n}@lighthouse.example`,
      admin: false,
      active: true,
    }));
    const members = extras.map(({ accountId }) => accountId);
    const groups = defaultWorld.groups.map((group) => ({ ...group, members: [...group.members, ...members] }));
    const world = { ...defaultWorld, people: [...defaultWorld.people, ...extras], groups };
    watch(storyOf(await createSandbox({ world, log: () => undefined })));
    story.sandbox.clock.advance(1_000);
    await story.editPage(RETURN_POLICY.id, ADA, { text: 'Returns are free.' });
    story.sandbox.confluence.setRoles(true);
    refuse(
      'memberships',
      200,
      members.slice(0, 25).map((groupId) => ({ groupId })),
    );

    expect(notWorking(await check())).toEqual([]);
  });

  it('leaves the reads and their results alone in the daily run', async () => {
    await openSite();
    refuse('page-text', 403);
    await check();
    made = [];
    await story.hours(25);

    expect(made).toContain('group-members');
    expect(made).not.toContain('page-text');
    expect(notWorking(accepted(await story.admin('site-check/get')).checks)).toMatchObject([
      { id: 'confluence-reads', status: 'failed' },
    ]);
  });

  it('follows a write from unused, through refused, to accepted', async () => {
    const work = await openWorkStory();
    watch(work);
    const row = async () => accepted(await story.admin('site-check/get')).checks.find(({ id }) => id === 'writes');
    expect(await row()).toMatchObject({ status: 'not-checked' });

    story.sandbox.clock.advance(HOUR_MS);
    refuse('set-property', 403);
    for (let count = 0; count < 3; count += 1) await work.report();
    expect(await row()).toMatchObject({ effect: expect.stringContaining('set a work item’s property') });

    answer = () => undefined;
    await work.report();
    expect(await row()).toMatchObject({
      how: expect.not.stringContaining('work item’s property'),
      status: 'not-checked',
    });
  });
});
