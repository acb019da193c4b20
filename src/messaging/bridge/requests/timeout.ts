/** Resolves to undefined if the work takes longer. Its result or error is then ignored. */
export const withTimeout = <T>(ms: number, work: Promise<T>): Promise<T | undefined> =>
  new Promise((resolve, reject) => {
    const signal = AbortSignal.timeout(ms);
    signal.onabort = () => resolve(undefined);
    work.then(resolve, reject);
  });
