import type { Story } from '../test/support/story';

export const minuteOf = (at: number): number => Math.floor(at / 60_000);

/** Whether a colleague can start and decide an approval right now. */
export async function isServed(story: Story): Promise<boolean> {
  try {
    await story.start('Release approval');
    const { told } = await story.press('ben', 'approve');
    return told?.startsWith('You approved') === true;
  } catch {
    return false;
  }
}

/** The units that were read and written in one minute of the clock. */
export type StoreMinute = { reads: number; writes: number };

/** Observes all further calls to the store. */
export function watchStore({ sandbox }: Story) {
  const seen = { refused: 0, busiest: 0, readUnits: 0, minutes: new Map<number, StoreMinute>() };
  const { handle } = sandbox.kvs;
  sandbox.kvs.handle = async (installation, path, body) => {
    const answer = await handle(installation, path, body);
    const at = minuteOf(sandbox.clock.now());
    const minute = seen.minutes.get(at) ?? { reads: 0, writes: 0 };
    seen.minutes.set(at, minute);
    if (answer.usage.reads > 0) {
      minute.reads += answer.units;
      seen.readUnits += answer.units;
    }
    if (answer.usage.writes > 0) minute.writes += answer.units;
    seen.busiest = Math.max(seen.busiest, minute.reads, minute.writes);
    if (answer.status === 429) seen.refused += 1;
    return answer;
  };
  return seen;
}
