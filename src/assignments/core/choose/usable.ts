/** A space can use the site's pools and its own. `space` is an ID. */
export const isUsableIn = (pool: { readonly space?: string }, space: string | undefined): boolean =>
  pool.space === undefined || pool.space === space;
