/**
 * Returns undefined if the part fails to load. The page then requests it with a separate call, which reports the error.
 */
export async function ifAvailable<T>(part: Promise<T>): Promise<T | undefined> {
  const [result] = await Promise.allSettled([part]);
  return result.status === 'fulfilled' ? result.value : undefined;
}
