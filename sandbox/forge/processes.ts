/** The globals that the app has set in one of Forge's processes. */
export type ProcessMemory = Map<symbol, unknown>;

/** Gives each function `count` processes, which take turns. With `Infinity`, no process is used twice. */
export function createProcesses(count = 1): (functionKey: string) => ProcessMemory {
  const pools = new Map<string, ProcessMemory[]>();
  return (functionKey) => {
    if (count === Number.POSITIVE_INFINITY) return new Map();
    const [next = new Map(), ...others] = pools.get(functionKey) ?? Array.from({ length: count }, () => new Map());
    pools.set(functionKey, [...others, next]);
    return next;
  };
}
