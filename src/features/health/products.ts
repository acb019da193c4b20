import { describeError } from '../../base/shared/errors';
import { knownStateOf, productDownIn } from '../../base/shared/known-states';
import { dayAndTime } from '../../base/time/instant';
import type { TimedAlert } from '../../messaging/delivery/failures/alerts';
import { createOutages, LASTING_MS } from '../../messaging/delivery/failures/outages';
import type { Services } from '../module';
import type { DelayedView, ProductHealth } from './contract';
import type { DelayedWork, EngineWithHealthChecks } from './engine';
import type { AlertContacts } from './service-checks';
import { listWaitingMessages, PRODUCTS } from './waiting-messages';

const MAX_PAGES = 10;

type Product = ProductHealth['product'];
/** A message has no `on`. */
type WaitingWork = Pick<DelayedWork, 'kind' | 'since'> & { readonly product: Product; readonly on?: DelayedWork['on'] };
type WorkList<T = WaitingWork> = { readonly work: readonly T[]; readonly isCut: boolean };

/** Says whether Jira and Confluence answer, and counts what waits for them. It names no work item or page. */
export async function checkProducts(
  services: Services,
  engines: readonly EngineWithHealthChecks[],
): Promise<readonly ProductHealth[]> {
  const { work: all, isCut } = await loadWaitingWork(services, engines);

  async function check(product: Product): Promise<ProductHealth> {
    const work = all.filter((item) => item.product === product);
    return { product, state: await probe(services, product, work), delayed: countByKind({ work, isCut }) };
  }

  return Promise.all(PRODUCTS.map(check));
}

/** Alerts the contacts to each product that work has long waited for, and that still doesn't answer. */
export async function alertToProductOutages(
  services: Services,
  engines: readonly EngineWithHealthChecks[],
  alertContacts: AlertContacts,
): Promise<void> {
  const { work: all } = await loadWaitingWork(services, engines);
  for (const product of PRODUCTS) {
    const work = all.filter((item) => item.product === product);
    const since = work[0]?.since;
    if (since === undefined || services.clock.now() - since < LASTING_MS) continue;
    const alertIfDown = async (): Promise<boolean> =>
      (await probe(services, product, work)) === 'down' && alertContacts(productAlert(product, since));
    await createOutages(services, product)
      .alertDaily(alertIfDown)
      .catch((error: unknown) => services.log.warn('alert-not-sent', describeError(error)));
  }
}

function productAlert(product: Product, since: number): TimedAlert {
  const name = product === 'jira' ? 'Jira' : 'Confluence';
  return (timeZone) => ({
    key: `outage-${product}`,
    subject: `Baton: ${name} isn’t responding`,
    text: `${name} isn’t responding, and some of Baton’s work has been waiting since ${dayAndTime(since, timeZone)}. Baton catches up when ${name} is back, and there is nothing you need to do.`,
  });
}

/** Oldest first. */
async function loadWaitingWork(services: Services, engines: readonly EngineWithHealthChecks[]): Promise<WorkList> {
  const [messages, ...lists] = await Promise.all([
    loadFirstPages(listWaitingMessages(services)),
    ...engines.flatMap((engine) => engine.listDelayedWork?.(services).then(loadFirstPages) ?? []),
  ]);
  const delayed = lists.flatMap(({ work }) => work).map((item) => ({ ...item, product: productOf(item) }));
  return {
    work: [...delayed, ...messages.work].sort((one, other) => one.since - other.since),
    isCut: [messages, ...lists].some((list) => list.isCut),
  };
}

const productOf = ({ on }: DelayedWork): Product => (on.kind === 'page' ? 'confluence' : 'jira');

async function loadFirstPages<T>(pages: AsyncIterable<readonly T[]>): Promise<WorkList<T>> {
  const loadedPages: (readonly T[])[] = [];
  for await (const page of pages) {
    loadedPages.push(page);
    if (loadedPages.length === MAX_PAGES) break;
  }
  return { work: loadedPages.flat(), isCut: loadedPages.length === MAX_PAGES };
}

/**
 * Tests a product by reading the subject of some waiting work, or any work item if only messages wait. If nothing waits,
 * Jira counts as working, because it has just confirmed the admin's rights.
 */
async function probe(
  { jira, confluence, subjects }: Services,
  product: Product,
  waiting: readonly WaitingWork[],
): Promise<ProductHealth['state']> {
  try {
    if (product === 'confluence' && !(await confluence.isConnected())) return 'not-set-up';
    const subject = waiting.flatMap(({ on }) => on ?? []).at(-1);
    if (subject !== undefined) await subjects.read(subject);
    else if (product === 'jira' && waiting.length > 0)
      await jira.searchWorkItems({ jql: 'updated >= -365d', fields: ['summary'], limit: 1 });
    return 'working';
  } catch (error) {
    const knownState = knownStateOf(error);
    if (knownState === undefined) throw error;
    return productDownIn(knownState.text) === product ? 'down' : 'unsure';
  }
}

const countByKind = ({ work, isCut }: WorkList): readonly DelayedView[] =>
  (['decision', 'routing', 'message'] as const).flatMap((kind) => {
    const sameKind = work.filter((item) => item.kind === kind);
    const [oldest] = sameKind;
    return oldest === undefined ? [] : [{ kind, count: sameKind.length, since: oldest.since, isCut }];
  });
