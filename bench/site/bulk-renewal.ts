import { HOUR_MS } from '../../src/base/shared/durations';
import { watchHours } from '../../test/support/bulk-change';
import { pageIdAt, worldWithHandbook } from '../../test/support/handbook';
import { accepted, openStory, PEOPLE, type Story, step } from '../../test/support/story';
import { atMost, counted, holds, type Section } from '../budget';

const PAGES = 500;
const SHARE = 3_000;
const FIRST_FIFTY = 50 * 14;
const MAX_HOURS = 24;

export async function countBulkRenewal(): Promise<readonly Section[]> {
  const story = await openStory({ world: worldWithHandbook(PAGES), env: { BATON_SITE_POINTS: `${SHARE}` } });
  const { sandbox } = story;
  const ids = Array.from({ length: PAGES }, (_, n) => pageIdAt(n));
  await approvePages(story, ids);
  await sandbox.travel(2 * HOUR_MS - (sandbox.clock.now() % HOUR_MS));
  const [from, hours] = [sandbox.clock.now(), watchHours(sandbox)];

  for (const id of ids) sandbox.confluence.edit(id, 'How we work now.', PEOPLE.cleo.accountId);
  const countRenewals = () => story.stored('approval').length - PAGES;
  while (countRenewals() < PAGES && sandbox.clock.now() < from + MAX_HOURS * HOUR_MS) await story.settle(5).then(hours);
  await story.settle(10);

  const [first = 0, ...later] = hours();
  const newMessages = (who: 'ben' | 'cleo') => story.messages(who).filter(({ postedAt }) => postedAt >= from).length;
  const lines = [
    holds('renewals that started', countRenewals(), `${PAGES}`, countRenewals() === PAGES),
    counted('hours until the last one', Math.ceil((sandbox.clock.now() - from) / HOUR_MS)),
    counted('REST points in the first hour, in which the approvals are outdated', first),
    atMost('REST points in the busiest later hour', Math.max(...later), SHARE + FIRST_FIFTY),
    atMost('messages to the editor', newMessages('cleo'), 20),
    atMost('messages to the approver', newMessages('ben'), 20),
  ];
  await sandbox.close();
  return [{ title: `${PAGES} approved pages are edited at once`, lines }];
}

async function approvePages(story: Story, ids: readonly string[]): Promise<void> {
  const terms = { undoMinutes: 0, changes: { onChange: 'ask-again', renew: true } };
  const definitionId = await story.define('Handbook', [step(['ben'])], { terms });
  for (const id of ids) {
    const call = async (name: string, input: object) =>
      accepted(
        await story.at<{ id: string }>({ kind: 'page', id }, `approvals/${name}`, 'ben', {
          ...input,
          requestId: name + id,
        }),
      );
    await call('decide', { approvalId: (await call('start', { definitionId })).id, decision: 'approve' });
    await story.sandbox.travel(5_000);
  }
}
