type State = {
  /** The end of the pause, while Atlassian's hourly quota is used up. */
  readonly until?: number;
  /** Whether the app has accepted a call of this page. On a settings page, that confirms the viewer's rights. */
  readonly wasAdmitted?: boolean;
};

type Deps = {
  /** Asks the app for the end of the pause. Rejects if there is no answer. */
  read: () => Promise<number | undefined>;
  onEnd: () => void;
};

/** Calls that are answered from the store don't reveal a pause, so a page that is in use asks this often. */
const CHECK_MS = 60_000;
const PAUSED_CHECK_MS = 30_000;
/** Keeps a browser whose clock is ahead from asking without a break. */
const SHORTEST_WAIT_MS = 2_000;
/** Every open page of every site resumes at the same moment, so they spread their reloads. */
const SPREAD_MS = 5_000;

/** Tracks whether Baton is paused. Only the app ends a pause, because the browser's clock may be wrong. */
export function createPause({ read, onEnd }: Deps) {
  const listeners = new Set<() => void>();
  const refusedCalls = new Set<string>();
  let state: State = {};
  let checkedAt = performance.now();
  let timer: ReturnType<typeof setTimeout> | undefined;

  function set(change: State): void {
    state = { ...state, ...change };
    for (const listener of listeners) listener();
    clearTimeout(timer);
    if (state.until === undefined) return;
    const leftMs = Math.max(state.until - Date.now(), SHORTEST_WAIT_MS);
    timer = setTimeout(check, Math.min(leftMs + Math.random() * SPREAD_MS, PAUSED_CHECK_MS));
  }

  async function check(): Promise<void> {
    const before = state.until;
    checkedAt = performance.now();
    const until = await read().catch(() => before);
    // A refusal that arrived in the meantime is newer than this answer.
    if (state.until !== before) return;
    set({ until });
    if (before === undefined || until !== undefined) return;
    refusedCalls.clear();
    onEnd();
  }

  return {
    check,
    current: (): State => state,
    subscribe(listener: () => void): () => void {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },

    /** Returns the end of the pause if it has already stopped this call, so that the page doesn't repeat the call. */
    blocks: (call: string): number | undefined =>
      refusedCalls.has(call) && Date.now() < (state.until ?? 0) ? state.until : undefined,

    note(call: string, answer: { ok: boolean; pausedUntil?: number }): void {
      if (answer.pausedUntil !== undefined) {
        refusedCalls.add(call);
        set({ until: answer.pausedUntil });
        return;
      }
      if (answer.ok && !state.wasAdmitted) set({ wasAdmitted: true });
      if (performance.now() - checkedAt >= CHECK_MS) void check();
    },
  };
}
