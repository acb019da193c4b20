import type { ApprovalList } from '../src/app/contract';
import type { Approval } from '../src/approvals/core/model';
import { PAGE_SIZE } from '../src/approvals/web-api/inputs';
import { openApi } from '../test/support/api-client';
import { hideFromOthers, openFilledSite, subjectAt } from '../test/support/filled-site';
import { accepted, type PersonName, type Story } from '../test/support/story';
import { counted, holds, type Line, type Section } from './budget';
import { measured, type Usage } from './usage';

const [FEW, MANY] = [1_000, 100_000];
const SUBJECTS = 1_000;

type View = { readonly from: 'own' | 'inConfluence'; readonly filter: object; readonly by?: PersonName };

/** Cleo can't open every 25th subject. */
const VIEWS = {
  'open, in a Jira space': { from: 'own', filter: { space: 'jira:WARE' } },
  'closed, in a Jira space': { from: 'own', filter: { space: 'jira:WARE', state: 'closed' } },
  'open, in a Confluence space': { from: 'inConfluence', filter: { space: 'confluence:POL' } },
  'open, in a Jira space, seen from Confluence': { from: 'inConfluence', filter: { space: 'jira:WARE' } },
  'open, with hidden work items': { from: 'own', filter: { space: 'jira:WARE' }, by: 'cleo' },
  'open, with hidden pages': { from: 'own', filter: { space: 'confluence:POL' }, by: 'cleo' },
  'open, in all spaces': { from: 'own', filter: {} },
} as const satisfies Record<string, View>;

const NO_MATCH: View = { from: 'own', filter: { search: 'nothing has this title' } };

/** Half of the approvals are open, and some of those are stuck or outdated. */
function shape(n: number, { pending, approved }: Record<'pending' | 'approved', Approval>): Approval {
  const at = pending.startedAt;
  const rare: readonly Approval[] = [
    { ...pending, unreadable: { since: at, checkedAt: at } },
    { ...pending, outdatedAt: at },
    { ...approved, outdatedAt: at },
  ];
  return rare[n % 37] ?? (n % 4 < 2 ? pending : approved);
}

/** The second of two views, because the first fills the caches. */
async function costOf(story: Story, { from, filter, by = 'ada' }: View): Promise<{ first: Usage; next: Usage }> {
  async function view(): Promise<Usage> {
    story.sandbox.clock.advance(60_000);
    const input = { ...filter, withCounts: !('search' in filter) };
    return (
      await measured(story.sandbox, async () => accepted(await story[from]<ApprovalList>('all/approvals', by, input)))
    ).usage;
  }
  return { first: await view(), next: await view() };
}

/** A page of the web API's list, and the same a minute later, while the checks of access are cached. */
async function costOfApi(story: Story): Promise<{ first: Usage; next: Usage }> {
  const api = await openApi(story);
  async function list(): Promise<Usage> {
    story.sandbox.clock.advance(60_000);
    const { usage } = await measured(story.sandbox, async () => {
      const { approvals, outcome } = await api.get('/v1/approvals?state=open&space=jira:WARE');
      if (approvals?.length !== PAGE_SIZE) throw new Error(`the web API listed no full page: ${outcome}`);
    });
    return usage;
  }
  return { first: await list(), next: await list() };
}

async function costsAt(approvals: number) {
  const story = await openFilledSite({ approvals, subjects: SUBJECTS, shape });
  for (let n = 0; n < SUBJECTS; n += 25) hideFromOthers(story, subjectAt(n));
  const views = [];
  for (const view of Object.values(VIEWS)) views.push(await costOf(story, view));
  const search = (await costOf(story, NO_MATCH)).next;
  const api = await costOfApi(story);
  await story.sandbox.close();
  return { views, search, api };
}

export async function countList(): Promise<readonly Section[]> {
  const [few, many] = [await costsAt(FEW), await costsAt(MANY)];
  const lines = Object.keys(VIEWS).flatMap((what, index): readonly Line[] => {
    const [one, other] = [few.views[index]?.next, many.views[index]];
    if (one === undefined || other === undefined) return [];
    const { reads, readBytes, points } = other.next;
    return [
      holds(`${what}: KVS calls`, `${reads} reads, ${readBytes} bytes`, `${one.reads} reads`, reads <= one.reads),
      counted(`${what}: REST points`, `${points} (${other.first.points} at first)`),
    ];
  });
  const [apiAtFew, { first, next }] = [few.api.next, many.api];
  return [
    {
      title: `A page of All approvals with its counts at ${MANY} approvals, against the same at ${FEW}`,
      lines: [
        ...lines,
        counted('a search that finds nothing: KVS calls', `${many.search.reads} reads, ${many.search.readBytes} bytes`),
      ],
    },
    {
      title: `A page of the web API's list of a Jira space at ${MANY} approvals, against the same at ${FEW}`,
      lines: [
        holds(
          'KVS calls',
          `${next.reads} reads, ${next.readBytes} bytes`,
          `${apiAtFew.reads} reads`,
          next.reads <= apiAtFew.reads,
        ),
        counted('REST points', `${next.points} (${first.points} at first)`),
      ],
    },
  ];
}
