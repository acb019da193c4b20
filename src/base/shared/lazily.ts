/** Creates a value on first use and caches it. If creation fails, the next use tries again. */
export function lazily<T>(make: () => Promise<T>): () => Promise<T> {
  const made = lazilyFor<[], T>(make);
  return () => made();
}

/** Like `lazily`, with one value per key. */
export function lazilyFor<A extends readonly unknown[], T>(
  make: (...args: A) => Promise<T>,
  keyOf: (...args: A) => string = (...args) => JSON.stringify(args),
): (...args: A) => Promise<T> {
  const made = new Map<string, Promise<T>>();
  return (...args) => {
    const key = keyOf(...args);
    const known = made.get(key);
    if (known !== undefined) return known;

    const making = make(...args).catch((error: unknown) => {
      made.delete(key);
      throw error;
    });
    made.set(key, making);
    return making;
  };
}

/**
 * Returns a proxy that loads the real object on the first call. All of its methods must therefore be async, and
 * spreading it copies nothing.
 */
export function onDemand<T extends { readonly [K in keyof T]: (...args: never[]) => Promise<unknown> }>(
  load: () => Promise<T>,
): T {
  const part = lazily(load);
  const call =
    (name: PropertyKey) =>
    async (...args: readonly unknown[]) =>
      Reflect.apply(Reflect.get(await part(), name), undefined, args);
  // An object with a `then` method would be mistaken for a promise.
  return new Proxy({} as T, { get: (_, name) => (name === 'then' ? undefined : call(name)) });
}
