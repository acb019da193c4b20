import { DAY_MS } from '../../src/base/shared/durations';
import { fillStore } from './fill-store';
import { accepted, PEOPLE, type Story } from './story';

/** Fills the store with copies of Ben's request, an hour apart and in other approvals. Then lets the hourly count run. */
export async function fillHistory(story: Story, total: number): Promise<void> {
  const { sandbox } = story;
  const [template] = story.stored('notification').filter(({ value }) => value.recipient === PEOPLE.ben.accountId);
  if (template === undefined) throw new Error('nothing was sent to copy');
  const items = Array.from({ length: total - story.stored('notification').length }, (_, n) => ({
    entityName: 'notification',
    key: template.key.replace(':', `${n}:`),
    value: { ...template.value, createdAt: sandbox.clock.now() - (n + 1) * 3_600_000 },
  }));
  await fillStore(sandbox, items);
  await countHistory(story);
}

async function countHistory(story: Story): Promise<void> {
  await story.sandbox.runSchedule('hourly');
  await story.settle(20);
}

/** What an admin can type to find Ben or SHOP-1, and an address that no account has. */
export const HISTORY_SEARCHES = ['Ben', 'ben@lighthouse.example', 'shop-1', 'release checkout', 'pat@supplier.example'];

/** Makes the calls that the page makes for a search, up to the list of messages. Its counts cover a week. */
export async function searchHistory(story: Story, text: string): Promise<void> {
  const subject = accepted(await story.admin('audit/find', { text })).matches[0]?.query;
  const { accounts, addresses } = accepted(await story.admin('people/identify', { text }));
  const person = accounts[0]?.accountId ?? (addresses[0] && `mailto:${addresses[0]}`);
  if ((subject ?? person) === undefined) throw new Error(`nothing matches ${text}`);
  const countsFrom = story.sandbox.clock.now() - 7 * DAY_MS;
  accepted(await story.admin('notifications/view', { subject, person, withoutTitles: true, countsFrom }));
}
