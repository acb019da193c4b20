import * as z from 'zod/mini';
import { anyNumber, anyText, optionalLazy, optionalNumber, optionalText } from '../../base/runtime/schema-parts';

/**
 * An approval quotes its subject. These members let Baton remove the quotes again when a page version is deleted, or a
 * person's data is erased. The start and later reads write them, and none is cleared.
 */
export const quoteSources = {
  /** The page's latest version at the last check for deleted versions, and when it was created. */
  checkedVersion: optionalLazy(() => z.object({ number: anyNumber, at: anyNumber })),
  /** The first sequence whose events may still quote the page. Omitted if no version was deleted. */
  quotesFrom: optionalNumber,
  /** The people whose names the record or its events have quoted. Erasure removes the name. */
  mentions: optionalLazy(() => z.array(z.object({ account: anyText, displayName: optionalText }))),
};
