import { APP_ACCOUNT } from '../../sandbox/atlassian/people';
import { POLICIES } from '../../sandbox/world/pages';
import { defaultWorld } from '../../sandbox/world/world';
import { DEFAULT_SETTINGS } from '../../src/messaging/workspaces/settings';
import { pageIdAt } from './handbook';
import { accepted, openStory, PEOPLE, type PersonName, type Place, step } from './story';

const ADA = PEOPLE.ada.accountId;

export const titlesOf = (count: number): string[] => Array.from({ length: count }, (_, n) => `Order ${n + 1}`);

type Options = { readonly kind?: Place['kind']; readonly settings?: Partial<typeof DEFAULT_SETTINGS> };

/** A site with one of Ada's work items or pages for each title. Its definition Go asks Ben. */
export async function openManyRequests(titles: readonly string[], { kind = 'work-item', settings }: Options = {}) {
  const pages = titles.map((title, n) => ({ id: pageIdAt(n), spaceId: POLICIES, title, author: ADA, text: 'Hello.' }));
  const story = await openStory(kind === 'page' ? { world: { ...defaultWorld, pages } } : {});
  const { sandbox } = story;
  if (settings) accepted(await story.admin('slack/save-settings', { ...DEFAULT_SETTINGS, ...settings }));
  await story.define('Go', [step(['ben'])]);
  const ids: string[] = [];
  for (const [n, summary] of titles.entries())
    ids.push(kind === 'page' ? pageIdAt(n) : await story.createItem(ADA, { summary }));
  const placeOf = (title: string): Place => ({ kind, id: ids[titles.indexOf(title)] ?? 'none' });

  return {
    ...story,
    placeOf,

    /** Asks during Ben's quiet hours, and waits until they end. Others get single messages if these are far enough apart. */
    async askInList(definitionOf: (title: string) => string = () => 'Go', apartMs = 5_000): Promise<void> {
      const [from, to] = [0, 6 * 60_000].map((ms) => new Date(sandbox.clock.now() + ms).toISOString().slice(11, 16));
      accepted(await story.own('quiet-hours/save', 'ben', { from, to, timeZone: 'UTC' }));
      for (const title of titles) {
        await story.start(definitionOf(title), { place: placeOf(title) });
        await sandbox.travel(apartMs);
      }
      await story.settle(10);
    },

    approve: async (title: string, by: PersonName = 'ben', comment?: string) =>
      accepted(await story.decide(by, 'approve', { place: placeOf(title), comment })),

    rename: (title: string, to: string): Promise<void> =>
      kind === 'page'
        ? story.editPage(placeOf(title).id, ADA, { title: to })
        : story.editItem(placeOf(title).id, ADA, { summary: to }),

    /** Only Ada and Baton can still open it. */
    hide(title: string): void {
      const product = kind === 'page' ? sandbox.confluence : sandbox.jira;
      product.restrict(placeOf(title).id, { users: [APP_ACCOUNT.accountId, ADA] }, ADA);
    },
  };
}

export type ManyRequests = Awaited<ReturnType<typeof openManyRequests>>;
