import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import type { Answer, ProductHealth } from '../../../../../src/app/contract';
import { ask } from '../../api';
import { polled } from '../../polling/polled';
import { pauseMs } from '../../retries';
import { askBatched, isJiraDown } from './batched';

/** Null if Jira doesn't even answer whether the viewer is an admin. */
type Products = Answer<readonly ProductHealth[]> | null;
export type ProductsQuery = UseQueryResult<Products>;

const POLL_MS = 60_000;

function nullIfJiraIsDown(error: unknown): null {
  if (isJiraDown(error)) return null;
  throw error;
}

/** Asks twice, because one failed request isn't an outage. */
async function loadProducts(): Promise<Products> {
  const first = await askBatched('health/products').catch(nullIfJiraIsDown);
  if (!isOutage(first)) return first;
  await new Promise((resolve) => setTimeout(resolve, pauseMs(0)));
  return ask('health/products').catch(nullIfJiraIsDown);
}

const isOutage = (products: Products | undefined): boolean =>
  products === null || (products?.ok === true && products.value.some(({ state }) => state === 'down'));

/** Keeps asking while Jira answers nothing. In any other outage, the overview is shown, and refreshes this. */
export const useProducts = (): ProductsQuery =>
  useQuery({
    queryKey: ['health/products'],
    queryFn: loadProducts,
    ...polled<Products>(({ data }) => data === null && POLL_MS),
  });
