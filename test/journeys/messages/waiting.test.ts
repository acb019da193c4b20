import { describe, expect, it } from 'vitest';
import type { Fault, FaultKind } from '../../../sandbox/faults';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';

const FAILURES: readonly FaultKind[] = [{ kind: 'server-error' }, { kind: 'timeout', effect: 'before' }];
const ADDRESSES = 'jira:GET /rest/api/3/user/email*';

const takeDown = ({ sandbox }: Story, fault: Fault): void => sandbox.faults.add([{ ...fault, times: 1_000_000 }]);

const readByBen = (story: Story): readonly string[] => story.messages('ben').map((message) => wordsOf(message));

/** Starts an approval, and leaves its messages in the queue. */
async function ask(story: Story, who: 'ben' | 'dev', { name = 'Review', place = SHOP_1 } = {}): Promise<void> {
  const definitionId = await story.define(name, [step([who])]);
  accepted(await story.at(place, 'approvals/start', 'ada', { definitionId, requestId: `request-${name}` }));
}

async function expectWaitThenRecover(story: Story, service: string): Promise<void> {
  await story.settle(45);
  // History opens only if Jira confirms the admin.
  story.sandbox.faults.clear();
  const waiting = await story.history('pending');
  expect(waiting).not.toEqual([]);
  for (const row of waiting)
    expect(row).toMatchObject({ attempts: 0, reason: expect.stringContaining(`${service} isn’t responding`) });

  await story.settle(16);
  expect([...(await story.history('pending')), ...(await story.history('dead'))]).toEqual([]);
}

describe.each(FAILURES)('after a long outage with a $kind', (failure) => {
  it.each([
    ['access to a work item', 'jira:*', 'Jira', SHOP_1],
    ['access to a page', 'confluence:*', 'Confluence', RETURN_POLICY],
    ['its reader’s account', 'jira:GET /rest/api/3/user/bulk', 'Jira', RETURN_POLICY],
    ['its reader’s address', ADDRESSES, 'Jira', SHOP_1],
  ])('posts a request that waited for %s', async (_, at, service, place) => {
    const story = await openStory();
    await ask(story, 'ben', { place });
    takeDown(story, { at, ...failure });

    await expectWaitThenRecover(story, service);

    expect(readByBen(story)).toEqual([expect.stringContaining('Approval requested')]);
    expect(story.mailsTo('ben')).toEqual([]);
  });

  it('sends Jira’s email', async () => {
    const story = await openStory();
    await ask(story, 'dev');
    takeDown(story, { at: 'jira:*', ...failure });

    await expectWaitThenRecover(story, 'Jira');

    expect(story.mailsTo('dev')).toHaveLength(1);
  });

  it.each(['jira:*', ADDRESSES])('keeps a list together that waited for %s', async (at) => {
    const story = await openStory();
    for (const name of 'ABCDEFGH') await ask(story, 'ben', { name });
    // Timeouts from the start would space the requests too far apart for a list.
    takeDown(story, { at, kind: 'server-error' });
    await story.sandbox.drain();
    story.sandbox.faults.clear();
    takeDown(story, { at, ...failure });

    await expectWaitThenRecover(story, 'Jira');

    expect(readByBen(story)).toHaveLength(4);
    expect(readByBen(story).join()).toContain('5 approvals need your decision');
  });

  it('posts the digest', async () => {
    const story = await openStory();
    await story.start('Release approval');
    accepted(await story.own('digest/save', 'ben', { at: '08:03', days: [1], timeZone: 'UTC' }));
    takeDown(story, { at: 'jira:*', ...failure });
    await story.settle(60);
    expect(readByBen(story)).toHaveLength(1);

    story.sandbox.faults.clear();
    const search = { person: PEOPLE.ben.accountId, type: 'digest' };
    expect(accepted(await story.admin('notifications/search', search)).notes?.join()).toContain(
      'Jira isn’t responding',
    );
    await story.settle(21);

    expect(accepted(await story.admin('notifications/search', search)).rows).toMatchObject([{ status: 'sent' }]);
    expect(readByBen(story)).toHaveLength(2);
  });
});

it('doesn’t repeat a comment that Jira stored just as it went down', async () => {
  const story = await openStory();
  await ask(story, 'ben');
  story.sandbox.faults.add([{ at: 'jira:POST /rest/api/3/issue/{id}/comment', kind: 'timeout', effect: 'after' }]);
  takeDown(story, { at: 'jira:GET /rest/api/3/issue/{id}/comment', kind: 'server-error' });
  await story.decide('ben', 'approve');

  await expectWaitThenRecover(story, 'Jira');

  expect(story.comments()).toHaveLength(1);
});
