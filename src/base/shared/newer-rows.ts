import { NewerFormatError } from './errors';

/**
 * Lets a list, a count, or a search for work go on without the rows that a newer version of Baton wrote. Never use it
 * for a verdict or a write that depends on all rows: there, a row that is left out would count as missing.
 */

export function withoutNewer<Row, T>(rows: readonly Row[], parse: (row: Row) => T): T[] {
  return rows.flatMap((row) => {
    try {
      return [parse(row)];
    } catch (error) {
      if (error instanceof NewerFormatError) return [];
      throw error;
    }
  });
}

export async function unlessNewer<T>(read: Promise<T>): Promise<T | undefined> {
  try {
    return await read;
  } catch (error) {
    if (error instanceof NewerFormatError) return undefined;
    throw error;
  }
}
