import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../sandbox/faults';
import type { ApprovalView } from '../../../src/app/contract';
import { CONNECT_CONFLUENCE } from '../../../src/base/shared/known-states';
import { accepted, openStory, PEOPLE, RETURN_POLICY, type Story, step } from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;

describe.each(['disconnected', 'absent'] as const)('if Confluence is %s', (state) => {
  const definition = { name: 'Policy', steps: [step(['ben'])] };

  it.each([
    ['choices/spaces', { query: '' }],
    ['definitions/dry-run', { definition, subject: RETURN_POLICY }],
    ['notifications/search', { subject: RETURN_POLICY.id }],
    ['audit/trace', { text: RETURN_POLICY.id }],
  ] as const)('%s says how to connect it', async (name, payload) => {
    const story = await openStory();
    story.sandbox.confluence.setConnection(state);

    const answer = await story.admin(name, payload);

    expect(answer).toMatchObject({ ok: false, error: CONNECT_CONFLUENCE });
    expect(answer).not.toHaveProperty('failed');
  });

  it('an automation rule says how to connect it', async () => {
    const story = await openStory();
    await story.define('Policy', definition.steps);
    story.sandbox.confluence.setConnection(state);

    const inputs = { definition: 'Policy', pageId: RETURN_POLICY.id };
    const answer = await story.sandbox.automate({ action: 'start-approval', inputs, accountId: ada.accountId });

    expect(JSON.stringify(answer)).toContain(CONNECT_CONFLUENCE);
  });

  it('lists still load, and a page’s approval resumes once Confluence is reconnected', async () => {
    const story = await openStory();
    await story.define('Policy', definition.steps);
    await story.start('Policy', { place: RETURN_POLICY });

    story.sandbox.confluence.setConnection(state);
    await story.hours(26);
    expect(await story.own('inbox/watch', 'ben')).toMatchObject({ ok: true });
    expect(await story.admin('notifications/list')).toMatchObject({ ok: true });

    story.sandbox.confluence.setConnection('connected');
    expect(await story.decide('ben', 'approve', { place: RETURN_POLICY })).toMatchObject({
      value: { state: 'approved' },
    });
  });
});

describe('a person who has Confluence but no Jira', () => {
  async function givenNoJira(): Promise<Story> {
    const story = await openStory();
    await story.define('Policy', [step(['ben'])]);
    for (const { accountId } of [ben, cleo, dev]) story.sandbox.jira.setLicense(accountId, false);
    return story;
  }
  const find = async (story: Story, text: string) =>
    accepted(await story.at<{ name: string }[]>(RETURN_POLICY, 'people/find', 'cleo', { text })).map(
      ({ name }) => name,
    );

  it('finds the people that Confluence shows, and no others', async () => {
    const story = await givenNoJira();
    story.sandbox.confluence.setLicense(dev.accountId, 'none');

    expect(await story.own('choices/groups', 'cleo', { query: '' })).toMatchObject({ ok: false });
    expect(await find(story, 'cast')).toEqual(['Ben Castle']);
    expect(await find(story, '"Ben\\')).toEqual(['Ben Castle']);
    expect(await find(story, '')).toContain('Ben Castle');
    expect(await find(story, 'Dev')).toEqual([]);
    expect(await find(story, 'Baton')).toEqual([]);
  });

  it('can do everything in the byline', async () => {
    const story = await givenNoJira();
    const place = RETURN_POLICY;
    const definitionId = (await story.look(place, 'cleo')).definitions.find(({ name }) => name === 'Policy')?.id;

    expect(await story.at(place, 'panel/watch', 'cleo')).toMatchObject({
      value: { view: { approvals: { ok: true } } },
    });
    accepted(await story.at(place, 'approvals/preview', 'cleo', { definitionId }));
    const { id: approvalId }: ApprovalView = await story.start('Policy', { by: 'cleo', place });
    accepted(await story.act('cleo', { type: 'remind', step: 0 }, place));
    accepted(await story.act('ben', { type: 'add-approver', step: 0, who: dev.accountId, reason: 'Legal' }, place));
    const reassign = { type: 'reassign', step: 0, from: dev.accountId, to: ada.accountId, reason: 'Away' } as const;
    accepted(await story.act('dev', reassign, place));
    accepted(await story.decide('ben', 'approve', { place }));
    accepted(await story.withdraw('ben', place));
    accepted(await story.at(place, 'approvals/history', 'cleo', { approvalId }));
    accepted(await story.cancel('cleo', place));
    accepted(await story.act('cleo', { type: 'restart' }, place));
  });
});

it.each<[Fault, string, boolean]>([
  [{ at: 'jira:*', kind: 'server-error', status: 503 }, 'Jira isn’t responding. Try again.', true],
  [{ at: 'jira:*', kind: 'timeout', effect: 'before' }, 'Jira isn’t responding. Try again.', true],
  [{ at: 'jira:*', kind: 'rate-limited' }, 'Jira is getting too many requests right now.', true],
  [{ at: 'confluence:*', kind: 'server-error' }, 'Confluence isn’t responding.', true],
  [{ at: 'confluence:*', kind: 'server-error', status: 403 }, 'you or Baton lack a permission', false],
  [{ at: 'kvs:*', kind: 'rate-limited' }, 'Baton has reached Atlassian’s per-minute limit', true],
  [{ at: 'kvs:*', kind: 'server-error' }, 'Atlassian’s app platform isn’t responding.', true],
  [{ at: 'jira:*', kind: 'server-error', status: 400 }, 'Something went wrong.', true],
])('names the cause of %j', async (fault, text, isFailed) => {
  const story = await openStory();
  story.sandbox.faults.add([{ ...fault, times: 20 }]);

  const answer = fault.at.startsWith('confluence')
    ? await story.at(RETURN_POLICY, 'people/find', 'ada', { text: 'Ben' })
    : await story.admin('definitions/list');

  expect(answer).toMatchObject({ ok: false, error: expect.stringContaining(text) });
  expect('failed' in answer).toBe(isFailed);
});

it('finishes the personal data report even if Atlassian returns 400 for a batch', async () => {
  const story = await openStory();
  await story.start('Release approval');
  story.sandbox.faults.add([{ at: 'privacy:report', kind: 'server-error', status: 400, times: 1_000 }]);

  await story.hours(26);

  const { last } = accepted(await story.admin('privacy/report'));
  expect(last?.refused).toBeGreaterThan(1);
  expect(last?.reported).toBe(0);
});
