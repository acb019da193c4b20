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

/** Like `lazilyFor`, for many keys at once. `makeAll` gets the keys that are new, and returns a value for each. */
export function lazilyForEach<Key, T>(
  makeAll: (keys: readonly Key[]) => Promise<readonly T[]>,
): (keys: readonly Key[]) => Promise<readonly T[]> {
  const made = new Map<string, Promise<T>>();
  return (keys) => {
    const named = keys.map((key) => [JSON.stringify(key), key] as const);
    const fresh = new Map(named.filter(([name]) => !made.has(name)));
    if (fresh.size > 0) {
      const making = makeAll([...fresh.values()]).catch((error: unknown) => {
        for (const name of fresh.keys()) made.delete(name);
        throw error;
      });
      for (const [index, name] of [...fresh.keys()].entries())
        made.set(
          name,
          making.then((values) => values[index] as T),
        );
    }
    return Promise.all(named.flatMap(([name]) => made.get(name) ?? []));
  };
}

type AsyncFunction = (...args: never[]) => Promise<unknown>;

/** What can stand in for itself before it is loaded: an async function, or an object that has only async methods. */
type AllAsync<T> = T extends (...args: never[]) => unknown ? AsyncFunction : AsyncMethods<T>;
type AsyncMethods<T> = { readonly [Method in keyof T]: AsyncFunction };

/**
 * Returns a proxy that loads the real function or object on the first call. Every call must therefore be async, and
 * spreading it copies nothing.
 */
export function onDemand<T extends AsyncMethods<T>>(load: () => Promise<T>): T {
  const loadOnce = lazily<object>(load);
  const callItself: object = async (...args: never[]) => ((await loadOnce()) as AsyncFunction)(...args);
  const callMethod =
    (name: PropertyKey) =>
    async (...args: readonly unknown[]) =>
      Reflect.apply(Reflect.get(await loadOnce(), name), undefined, args);
  // An object with a `then` method would be mistaken for a promise.
  return new Proxy(callItself as T, { get: (_, name) => (name === 'then' ? undefined : callMethod(name)) });
}

/** A table of services. Each entry imports the factory of one. */
type Loaders = Readonly<Record<string, () => Promise<(services: never) => object>>>;

type Loaded<L extends Loaders> = { readonly [Name in keyof L]: ReturnType<Awaited<ReturnType<L[Name]>>> };

/**
 * Refuses a factory that needs a missing service, or whose service can be called synchronously. Use it in a `satisfies`
 * statement of its own: as a parameter's constraint, one wrong entry causes errors wherever the services are used.
 */
export type LoadersFor<Services> = {
  readonly [Name in keyof Services]?: () => Promise<(services: Services) => AllAsync<Services[Name]>>;
};

/** Returns services that are imported and created on their first call. Each factory then gets `allServices()`. */
export function lazyServices<L extends Loaders>(loaders: L, allServices: () => object): Loaded<L> {
  const entries = Object.entries<Loaders[string]>(loaders).map(([name, importFactory]) => {
    const service = onDemand(async () => {
      const create = await importFactory();
      return create(allServices() as never);
    });
    return [name, service];
  });
  return Object.fromEntries(entries);
}
