import { type Answer, answered } from '../../base/shared/answer';
import { DAY_MS } from '../../base/shared/durations';
import { call } from '../../features/call';
import { VERDICT_PASSES } from '../events/backfill/passes';
import type { ApprovalServices } from '../services';

const SHOWN_MS = 30 * DAY_MS;

export const createCorrectedCalls = ({ clock, backfill }: Pick<ApprovalServices, 'clock' | 'backfill'>) => ({
  /**
   * The backfill's passes work out the stored verdicts again. Returns how many subjects show a different state as a
   * result. A pass counts until a month after its end.
   */
  'approvals/corrected': call({
    access: 'admin',
    async run(): Promise<Answer<{ subjects: number; isRunning: boolean }>> {
      const reports = await Promise.all(VERDICT_PASSES.map((pass) => backfill.loadReport(pass)));
      const recent = reports.filter(
        ({ completeAt }) => completeAt === undefined || clock.now() <= completeAt + SHOWN_MS,
      );
      return answered({
        subjects: recent.reduce((sum, { changed }) => sum + changed, 0),
        isRunning: reports.some(({ completeAt }) => completeAt === undefined),
      });
    },
  }),
});
