import type { AccountId } from '../../../base/shared/brand';
import { PermanentError } from '../../../base/shared/errors';
import { inParallelUpTo } from '../../../base/shared/parallel';
import type { Services } from '../../module';
import type { CallKey } from '../core/call-words';
import { isCutShort, settledCalls } from '../core/merge-calls';
import { type CallOutcome, checkState } from '../state';
import { type Recorder, untriedAfter } from './recorder';
import { NoSampleError, type Samples } from './samples';
import { READS, type SiteRead } from './table';

export type ReadDeps = Pick<Services, 'store' | 'clock' | 'realtime'> & { recorder: Recorder; samples: Samples };

const MAX_CONCURRENT = 12;
const CHANNEL = 'site-check';

/** Makes each read once, and leaves its outcome with the recorder. */
export async function tryReads(deps: ReadDeps, admin: AccountId): Promise<void> {
  const { store, clock, recorder, samples } = deps;
  const settled = settledCalls((await checkState.load(store)).data, clock.now());

  async function tryRead([call, read]: [CallKey, SiteRead]): Promise<void> {
    if (settled.includes(call)) return;
    try {
      await recorder.record((clients) => read({ ...clients, ...samples, admin }));
    } catch (error) {
      const outcome: CallOutcome =
        error instanceof NoSampleError ? { type: 'untried', gap: error.gap } : untriedAfter(error);
      // A read of several requests has to be repeated if a later one didn't fit.
      if (isCutShort(outcome) && recorder.outcomes.get(call)?.type === 'answered') recorder.outcomes.delete(call);
      recorder.note(call, outcome);
    }
  }

  const reads = Object.entries(READS) as [CallKey, SiteRead][];
  const [realtime] = await Promise.all([tryRealtime(deps), inParallelUpTo(MAX_CONCURRENT, reads, tryRead)]);
  recorder.note('realtime', realtime);
}

async function tryRealtime({ realtime, clock }: ReadDeps): Promise<CallOutcome> {
  try {
    await realtime.allowListening(CHANNEL);
    await realtime.signal(CHANNEL);
    return { type: 'answered', at: clock.now() };
  } catch (error) {
    return error instanceof PermanentError
      ? { type: 'refused', at: clock.now() }
      : { type: 'untried', gap: 'no-answer' };
  }
}
