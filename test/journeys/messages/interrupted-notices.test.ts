import { beforeEach, describe, expect, it, vi } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { accepted, openStory, PEOPLE, type PersonName, type Story, step } from '../../support/story';

let story: Story;
beforeEach(async () => {
  story = await openStory();
  return () => story.sandbox.close();
});

const titles = (to: PersonName) => story.headlines(to).map((each) => each?.split(':')[0]);

/** Fails the first such call after Ada has got a message. */
function failAfterNotice(call: string): void {
  const { faults } = story.sandbox;
  const { take } = faults;
  const spy = vi.spyOn(faults, 'take').mockImplementation((at, kinds) => {
    if (at !== call || titles('ada').length === 0) return take(at, kinds);
    spy.mockRestore();
    return { at, kind: 'server-error' };
  });
}

describe('a notice after whose post the store fails', () => {
  it('is still resolved', async () => {
    const { accountId } = PEOPLE.ada;
    await story.define('Go', [step(['ben'])]);
    story.sandbox.jira.restrict('SHOP-1', { users: [accountId, APP_ACCOUNT.accountId], groups: [] }, accountId);
    failAfterNotice('kvs:batch/set');
    await story.start('Go');
    await story.settle(5);
    expect(titles('ada')).toEqual(['Access needed']);

    story.sandbox.jira.restrict('SHOP-1', undefined, accountId);
    accepted(await story.decide('ben', 'approve'));
    await story.settle(5);

    expect(titles('ada')[0]).toBe('No action needed');
  });
});
