import { knownStateOf, productDownIn } from '../../base/shared/known-states';
import type { Services } from '../module';
import type { DelayedView, ProductHealth } from './contract';
import type { DelayedWork, EngineWithHealthChecks } from './engine';

const MAX_PAGES = 10;

type Found = { readonly work: readonly DelayedWork[]; readonly isCut: boolean };

/** Says whether Jira and Confluence answer, and counts what waits for them. It names no work item or page. */
export async function checkProducts(
  services: Services,
  engines: readonly EngineWithHealthChecks[],
): Promise<readonly ProductHealth[]> {
  const found = await Promise.all(engines.map(async (each) => loadFirstPages(await each.listDelayedWork(services))));
  const oldestFirst = found.flatMap(({ work }) => work).sort((one, other) => one.since - other.since);
  const isCut = found.some((each) => each.isCut);

  async function check(product: ProductHealth['product']): Promise<ProductHealth> {
    const work = oldestFirst.filter(({ on }) => (on.kind === 'page') === (product === 'confluence'));
    return { product, state: await probe(services, product, work.at(-1)), delayed: countByKind({ work, isCut }) };
  }

  return Promise.all([check('jira'), check('confluence')]);
}

async function loadFirstPages(pages: AsyncIterable<readonly DelayedWork[]>): Promise<Found> {
  const read: (readonly DelayedWork[])[] = [];
  for await (const page of pages) if (read.push(page) === MAX_PAGES) break;
  return { work: read.flat(), isCut: read.length === MAX_PAGES };
}

/** Jira has just confirmed the admin's rights, so it is asked again only if work is waiting. */
async function probe(
  { confluence, subjects }: Services,
  product: ProductHealth['product'],
  waiting: DelayedWork | undefined,
): Promise<ProductHealth['state']> {
  try {
    if (product === 'confluence' && !(await confluence.isConnected())) return 'not-set-up';
    if (waiting !== undefined) await subjects.read(waiting.on);
    return 'working';
  } catch (error) {
    const known = knownStateOf(error);
    if (known === undefined) throw error;
    return productDownIn(known.text) === product ? 'down' : 'unsure';
  }
}

const countByKind = ({ work, isCut }: Found): readonly DelayedView[] =>
  (['decision', 'routing'] as const).flatMap((kind) => {
    const own = work.filter((each) => each.kind === kind);
    return own[0] === undefined ? [] : [{ kind, count: own.length, since: own[0].since, isCut }];
  });
