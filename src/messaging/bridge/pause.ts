import type { Instant } from '../../base/shared/brand';
import { pausedUntilText, tryAfterPauseText } from '../../base/shared/pause';
import type { Quota } from '../../clients/atlassian/quota';
import { localTime } from '../blocks/click-progress';

const textFor = (until: Instant | undefined, next: string): string | undefined =>
  until === undefined ? undefined : `${pausedUntilText(localTime(until))} ${next}`;

/** Slack texts, in mrkdwn, for when Atlassian's quota is used up. Each is undefined if the pause isn't the cause. */
export function createPauseTexts({ quota }: { quota: Pick<Quota, 'pausedUntil' | 'stoppedUntil'> }) {
  return {
    /** For a request that failed or was refused after the pause blocked one of its calls. */
    async refusal(): Promise<string | undefined> {
      const until = await quota.stoppedUntil();
      return until === undefined ? undefined : tryAfterPauseText(until, localTime);
    },
    /** For a list whose access checks were blocked by the pause. */
    hiddenItems: async () => textFor(await quota.stoppedUntil(), 'Until then, titles and details are hidden.'),
    until: () => quota.pausedUntil(),
  };
}

export type PauseTexts = ReturnType<typeof createPauseTexts>;
