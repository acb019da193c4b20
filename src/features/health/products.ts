import { knownStateOf, productDownIn } from '../../base/shared/known-states';
import type { Services } from '../module';
import type { DelayedView, ProductHealth } from './contract';
import type { DelayedWork, EngineWithHealthChecks } from './engine';

const MAX_PAGES = 10;

type DelayedWorkList = { readonly work: readonly DelayedWork[]; readonly isCut: boolean };

/** Says whether Jira and Confluence answer, and counts what waits for them. It names no work item or page. */
export async function checkProducts(
  services: Services,
  engines: readonly EngineWithHealthChecks[],
): Promise<readonly ProductHealth[]> {
  const lists = await Promise.all(
    engines.map(async (engine) => loadFirstPages(await engine.listDelayedWork(services))),
  );
  const oldestFirst = lists.flatMap(({ work }) => work).sort((one, other) => one.since - other.since);
  const isCut = lists.some((list) => list.isCut);

  async function check(product: ProductHealth['product']): Promise<ProductHealth> {
    const work = oldestFirst.filter((item) => productOf(item) === product);
    return { product, state: await probe(services, product, work.at(-1)), delayed: countByKind({ work, isCut }) };
  }

  return Promise.all([check('jira'), check('confluence')]);
}

const productOf = ({ on }: DelayedWork): ProductHealth['product'] => (on.kind === 'page' ? 'confluence' : 'jira');

async function loadFirstPages(pages: AsyncIterable<readonly DelayedWork[]>): Promise<DelayedWorkList> {
  const loadedPages: (readonly DelayedWork[])[] = [];
  for await (const page of pages) {
    loadedPages.push(page);
    if (loadedPages.length === MAX_PAGES) break;
  }
  return { work: loadedPages.flat(), isCut: loadedPages.length === MAX_PAGES };
}

/**
 * Tests a product by reading the subject of some waiting work. Without any, Jira counts as working, because it has just
 * confirmed the admin's rights.
 */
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
    const knownState = knownStateOf(error);
    if (knownState === undefined) throw error;
    return productDownIn(knownState.text) === product ? 'down' : 'unsure';
  }
}

const countByKind = ({ work, isCut }: DelayedWorkList): readonly DelayedView[] =>
  (['decision', 'routing'] as const).flatMap((kind) => {
    const sameKind = work.filter((item) => item.kind === kind);
    const [oldest] = sameKind;
    return oldest === undefined ? [] : [{ kind, count: sameKind.length, since: oldest.since, isCut }];
  });
