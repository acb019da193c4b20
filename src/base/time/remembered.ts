/**
 * Keeps the results of a slow function for as long as the process lives, which can span several sites. So `compute` must
 * depend on its arguments alone, and `keyOf` must tell all of them apart. At `maxResults`, it forgets them all.
 */
export function remembered<A extends readonly unknown[], T>(
  compute: (...args: A) => T,
  keyOf: (...args: A) => string,
  maxResults: number,
): (...args: A) => T {
  const results = new Map<string, T>();
  return (...args) => {
    const key = keyOf(...args);
    const known = results.get(key);
    if (known !== undefined) return known;
    if (results.size >= maxResults) results.clear();
    const result = compute(...args);
    results.set(key, result);
    return result;
  };
}
