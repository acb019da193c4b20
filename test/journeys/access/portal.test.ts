import { describe, expect, it, onTestFinished } from 'vitest';
import { measured } from '../../../bench/usage';
import { CUSTOMER } from '../../../sandbox/world/service-desk';
import { openApi } from '../../support/api-client';
import { hasPortalSection, raiseInPortal } from '../../support/portal';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';

const UMA = CUSTOMER.accountId;
const [ADA, CLEO, DEV] = [PEOPLE.ada.accountId, PEOPLE.cleo.accountId, PEOPLE.dev.accountId];
const shown = (...states: string[]) => ({
  ok: true,
  value: { approvals: states.map((state) => ({ name: 'Hardware', state })) },
});
const asStandIn = (story: Story) =>
  story.messages('ada').filter((each) => JSON.stringify(each).includes('You stand in for'));

describe('the portal', () => {
  it('shows the verdict to the reporter, and to no one else', async () => {
    const { story, place, status } = await raiseInPortal();
    await story.start('Release approval', { place });
    expect(await status()).toEqual(shown('pending'));

    for (const other of [{ accountId: ADA }, { accountId: CLEO }, { request: 'SHOP-1' }, { request: 'SHOP-99' }])
      expect(await status(other)).toEqual(shown());
    expect(await status({ accountId: 'unidentified' })).toMatchObject({ ok: false });
    await expect(status({ functionKey: 'approvals/list' })).rejects.toThrow('no definition');
  });

  it('shows a rejection only once it can’t be undone', async () => {
    const { story, place, status } = await raiseInPortal({ terms: { undoMinutes: 10 } });

    accepted(await story.decide('ben', 'reject', { place }));
    expect(await status()).toEqual(shown('pending'));
    await story.settle(20);

    expect(await status()).toEqual(shown('rejected'));
  });

  it('waits for nothing while the request is resolved', async () => {
    const { story, sandbox, key, place, entry } = await raiseInPortal();

    for (const status of ['In review', 'Done']) await sandbox.jira.setStatus(key, status, ADA);
    expect(await entry()).toEqual({ name: 'Hardware', state: 'pending', isRequestClosed: true });
    accepted(await story.decide('ben', 'approve', { place }));
    await story.settle(20);

    expect(await entry()).toEqual({ name: 'Hardware', state: 'approved' });
  });

  it.each([
    [true, 2],
    [false, 0],
  ])('with portal: %s, costs %i REST points', async (portal, points) => {
    const { sandbox, status } = await raiseInPortal({ terms: { portal } });

    expect((await measured(sandbox, status)).usage.points).toBe(points);
  });

  it('has a section only while a definition is shown there', async () => {
    const { story, sandbox, definitionId: id } = await raiseInPortal({ terms: { portal: false } });
    await story.hours(2);
    expect(hasPortalSection(sandbox)).toBe(false);

    for (const portal of [true, false]) {
      const definition = { name: 'Hardware', steps: [step(['ben'])], terms: { portal } };
      accepted(await story.admin('definitions/save', { id, definition }));
      expect(hasPortalSection(sandbox)).toBe(portal);
    }
  });

  it('keeps showing an approval whose definition is archived', async () => {
    const { story, sandbox, definitionId: id, place, status } = await raiseInPortal();

    accepted(await story.admin('definitions/archive', { id, archived: true }));
    expect(await status()).toEqual(shown('pending'));
    await story.decide('ben', 'approve', { place });
    await story.hours(2);

    expect([hasPortalSection(sandbox), await status()]).toEqual([true, shown('approved')]);
  });

  it.each(['a lost write', 'an upgrade'])('gets its section within an hour of %s', async (cause) => {
    const { sandbox, define, hours } = await openStory();
    sandbox.faults.add([{ at: 'jira:PUT /rest/forge/*', kind: 'server-error', times: 9 }]);
    await define('Hardware', [step(['ben'])], { terms: { portal: true } });
    sandbox.faults.clear();
    if (cause === 'an upgrade') {
      const row = { entityName: 'subject', key: 'definitions:portal' };
      expect((await sandbox.kvs.handle(sandbox.world.site.installationId, '/api/v1/entity/delete', row)).status).toBe(
        204,
      );
    }
    expect(hasPortalSection(sandbox)).toBe(false);

    await hours(1);

    expect(hasPortalSection(sandbox)).toBe(true);
  });

  it('is refused in a definition that is only for pages', async () => {
    const { story } = await raiseInPortal();

    await expect(
      story.define('Pages', [step(['ben'])], { scope: { type: 'chosen', spaces: ['POL'] }, terms: { portal: true } }),
    ).rejects.toThrow('no Jira space');
  });
});

describe.each([
  ['a customer', UMA],
  ['a colleague without Jira', CLEO],
])('%s as the requester', (_who, by) => {
  it('is sent nothing, while the owner submits again', async () => {
    const { story, sandbox, place, status } = await raiseInPortal({ by });
    expect(await story.approval('ada', place)).toMatchObject({ requester: by, standIn: ADA });

    await story.decide('ben', 'request-changes', { place, comment: 'A cheaper one.' });
    expect(asStandIn(story)).toHaveLength(1);
    expect(await story.inbox('ada')).toMatchObject([{ task: { type: 'resubmit' } }]);
    expect(JSON.stringify([await story.approval('ada', place), await story.admin('approvals/stuck')])).not.toContain(
      'deactivated',
    );
    expect(
      JSON.stringify([await story.openHome('cleo'), await story.inConfluence('approvals/requested', 'cleo')]),
    ).not.toContain('Hardware');

    sandbox.jira.setAdmin(ADA, false);
    accepted(await story.act('ada', { type: 'resubmit', step: 0 }, place));
    sandbox.jira.setAdmin(ADA, true);
    await story.decide('ben', 'approve', { place });
    await story.settle();

    expect(await status()).toEqual(shown('approved'));
    expect([...story.messages('cleo'), ...sandbox.mail.all().filter(({ to }) => to.accountId === by)]).toEqual([]);
    expect(await story.inConfluence('approvals/done', 'cleo')).toMatchObject({ value: { rows: [] } });
    expect(await story.history('dead')).toEqual([]);
  });

  it('stays the requester of a restart and a renewal', async () => {
    const { story, place } = await raiseInPortal({ by, terms: { validity: { days: 1, renewDaysBefore: 0 } } });

    accepted(await story.act('ada', { type: 'restart' }, place));
    await story.decide('ben', 'approve', { place });
    await story.hours(25);

    expect((await story.look(place)).approvals.map(({ requester }) => requester)).toEqual([by, by, by]);
    expect(story.messages('cleo')).toEqual([]);
  });

  it('stays the requester of a restart through the web API', async () => {
    const { story, place } = await raiseInPortal({ by });
    const { id } = await story.approval('ada', place);

    const { outcome } = await (await openApi(story)).post(`/v1/approvals/${id}/restart`);

    expect(outcome).toMatch(/^20/);
    expect((await story.look(place)).approvals).toHaveLength(2);
    expect(await story.approval('ada', place)).toMatchObject({ requester: by, standIn: ADA });
  });

  it('stays the requester when the owner is replaced everywhere', async () => {
    const { story, place } = await raiseInPortal({ by });
    const { id } = accepted(await story.decide('ben', 'request-changes', { place, comment: 'A cheaper one.' }));
    expect(JSON.stringify(await story.admin('replacement/find', { person: ADA }))).toContain(id);

    const places = [{ kind: 'approval', id }];
    accepted(
      await story.admin('replacement/start', {
        person: ADA,
        to: DEV,
        reason: 'Leaves',
        places,
        requestId: 'replace-1',
      }),
    );
    await story.settle(2);

    expect(await story.approval('dev', place)).toMatchObject({ requester: by, standIn: DEV });
    expect(JSON.stringify(story.mailsTo('dev'))).toContain('You stand in for');
    accepted(await story.act('dev', { type: 'resubmit', step: 0 }, place));
  });

  it('leaves a stuck step to the owner, who is told once', async () => {
    const asks = { type: 'field', field: { id: 'assignee', name: 'Assignee' } };
    const { story } = await raiseInPortal({ by, steps: [step([], { asks })] });

    expect([story.messages('ada').length, story.messages('cleo').length]).toEqual([1, 0]);
  });
});

it('asks a reporter with access to act, and the owner once that access is lost', async () => {
  const { story, sandbox, place } = await raiseInPortal({ by: DEV });
  await story.decide('ben', 'request-changes', { place, comment: 'A cheaper one.' });
  expect([story.mailsTo('dev').length, asStandIn(story).length]).toEqual([1, 0]);

  sandbox.jira.setLicense(DEV, false);
  await story.hours(26);

  expect(story.mailsTo('dev')).toHaveLength(1);
  expect(asStandIn(story)).not.toEqual([]);
  expect(await story.inbox('ada')).toMatchObject([{ task: { type: 'resubmit' } }]);
});

it('tells the owner once about an outdated approval whose requester lost access after it closed', async () => {
  const { story, sandbox, key, place, status } = await raiseInPortal({
    by: DEV,
    terms: { changes: { onChange: 'mark' } },
  });
  await story.decide('ben', 'approve', { place });
  sandbox.jira.setLicense(DEV, false);

  await sandbox.jira.edit(key, { fields: { summary: 'Two laptops' } }, ADA);
  await story.settle();

  expect(story.mailsTo('dev')).toHaveLength(1);
  expect(story.headlines('ada')).toEqual([expect.stringContaining('Approval outdated')]);
  expect(accepted(await status()).approvals).toEqual([{ name: 'Hardware', state: 'outdated', isStuck: true }]);
});

it('sends nothing to a requester without access who is an approver too, and tells the owner', async () => {
  const { story } = await raiseInPortal({ by: CLEO, steps: [step(['cleo', 'ben'])] });

  expect([story.headlines('cleo'), story.headlines('ada')]).toEqual([[], [expect.stringContaining('Access needed')]]);
});

it('asks a requester who has gained access', async () => {
  const { story, sandbox, place } = await raiseInPortal({ by: CLEO });
  sandbox.jira.setLicense(CLEO, true);

  await story.decide('ben', 'request-changes', { place, comment: 'A cheaper one.' });

  expect([story.messages('cleo').length, asStandIn(story).length]).toEqual([1, 0]);
});

it('is stuck while it waits for an owner who is deactivated', async () => {
  const { story, sandbox, place } = await raiseInPortal();
  sandbox.jira.setActive(ADA, false);

  await story.decide('ben', 'request-changes', { place, comment: 'A cheaper one.' });

  expect(JSON.stringify(await story.approval('ben', place))).toContain('owner, who is deactivated');
});

it('is hosted with the portal’s context, and opens nothing else to a customer', async () => {
  const { sandbox, key } = await raiseInPortal({ port: 0 });
  onTestFinished(() => sandbox.close());
  async function ask(module: string, accountId: string, cmd = 'getContext'): Promise<string> {
    const url = `${sandbox.url}/apps/${module}/__bridge?accountId=${accountId}&issueKey=${key}`;
    const headers = { 'content-type': 'application/json' };
    return (await fetch(url, { method: 'POST', headers, body: JSON.stringify({ cmd }) })).text();
  }

  expect(await ask('portal-request', UMA)).toContain('"accountType":"customer"');
  expect(await ask('portal-request', CLEO)).toContain('"accountType":"unlicensed"');
  expect(await ask('portal-request', UMA, 'fetchProduct')).toContain('can’t call Jira');
  expect(await ask('portal-request', 'unidentified')).toContain('isn’t open to you');
  expect(await ask('my-approvals', UMA)).toContain('isn’t open to you');
});
