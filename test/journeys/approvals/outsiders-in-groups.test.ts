import { describe, expect, it } from 'vitest';
import { account, SUPPORT_GROUP } from '../../support/help-desk';
import { askOutsider, CONTENT, OUTSIDERS, SUPPORT_ROLE } from '../../support/outsiders';
import { wordsOf } from '../../support/slack-reading';
import { PEOPLE } from '../../support/story';

describe.each([
  { type: 'role', role: SUPPORT_ROLE },
  { type: 'group', groups: [SUPPORT_GROUP] },
])('an outsider in a $type', (asks) => {
  const ask = (step: object = {}) =>
    askOutsider('olga', {
      step: { asks, quorum: { type: 'any' }, ...step },
      before: ({ sandbox }) => sandbox.jira.setMembers(SUPPORT_GROUP.id, [OUTSIDERS.olga.id, account('ana')]),
    });

  it('sees only the watched content, and approves', async () => {
    const { message, everything, click, approval } = await ask();
    expect(wordsOf(message())).toContain(CONTENT);
    expect(await everything()).not.toMatch(/SECRET|424,?242/);

    await click('approve');

    expect((await approval()).state).toBe('approved');
  });

  it('sees neither title nor content if their domain is not allowed', async () => {
    const { everything } = await ask({ outsiders: { domains: ['other.example'] } });

    expect(await everything()).not.toMatch(/A laptop|five years/);
  });

  it('cannot approve six minutes after leaving it', async () => {
    const { sandbox, story, click, approval } = await ask();
    sandbox.jira.setMembers(SUPPORT_GROUP.id, [account('ana')]);
    await story.settle(6);

    await click('approve');

    expect((await approval()).state).toBe('pending');
  });

  it('cannot approve after a move that Jira did not report', async () => {
    const { sandbox, id, click, approval } = await ask();
    sandbox.faults.add([{ at: 'event:*', kind: 'lost' }]);
    await sandbox.jira.move(id, 'SHOP', PEOPLE.ada.accountId);

    await click('approve');

    expect((await approval()).state).toBe('pending');
  });
});
