/** The CQL for a space's pages that have no approval. One that is outdated or no longer valid may have an open request. */
export const pagesWithoutApproval = (spaceKey: string): string =>
  `type = page AND space = ${JSON.stringify(spaceKey)} AND NOT batonPageState in (pending, approved, accepted, rejected, outdated, lapsed)`;
