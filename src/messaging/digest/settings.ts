import type { Clock, Host } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import type { WallClock } from '../../base/time/wall-clock';
import { loadWallClock } from '../../base/time/wall-clock';
import type { DigestPlan } from '../core/digest/digest';
import { applyDigestPlan } from '../core/digest/plan';
import type { Mechanism } from '../core/mechanism';
import type { Preferences, QuietHours } from '../core/quiet';
import type { PreferenceStore } from '../delivery/preferences';
import { createPreferences } from '../delivery/preferences';

type Deps = {
  clock: Clock;
  preferences: Pick<PreferenceStore, 'load' | 'change'>;
  loadWallClock: () => Promise<WallClock>;
};

/** People's own settings, which they change in Slack or in Jira. A new time zone also moves the next digest. */
export function createOwnSettings({ clock, preferences, loadWallClock }: Deps) {
  /** Keeps the stored time zone if the new one is unknown. */
  async function setQuietHours(
    account: AccountId,
    chosen: { timeZone: string; quietHours: QuietHours | undefined },
  ): Promise<Preferences> {
    const wallClock = await loadWallClock();
    const at = clock.now();
    return preferences.change(account, (present) => {
      const timeZone = wallClock.isTimeZone(chosen.timeZone) ? chosen.timeZone : (present?.timeZone ?? 'UTC');
      const plan = planOf(present);
      const replanned = plan && applyDigestPlan(present, { timeZone, plan }, { at, wallClock });
      const digest = replanned ?? present?.digest;
      return { ...present, timeZone, quietHours: chosen.quietHours, digest };
    });
  }

  /** Saving a plan also resumes a suspended digest. */
  async function setDigest(
    account: AccountId,
    { timeZone, plan }: { timeZone: string; plan: DigestPlan | undefined },
  ): Promise<Result<Preferences, 'unknown-time-zone'>> {
    const wallClock = await loadWallClock();
    if (!wallClock.isTimeZone(timeZone)) return err('unknown-time-zone');
    const at = clock.now();
    const saved = await preferences.change(account, (present) => {
      const digest = applyDigestPlan(present, { timeZone, plan }, { at, wallClock });
      return { ...present, timeZone, ...(digest === undefined ? {} : { digest }) };
    });
    return ok(saved);
  }

  /** The time zone is stored only if the person has none yet, so that their emails can show local times. */
  async function setMechanism(
    account: AccountId,
    chosen: { timeZone: string; mechanism: Mechanism | undefined },
  ): Promise<Preferences> {
    const timeZone = (await loadWallClock()).isTimeZone(chosen.timeZone) ? chosen.timeZone : 'UTC';
    return preferences.change(account, (present) => ({ timeZone, ...present, mechanism: chosen.mechanism }));
  }

  return { load: preferences.load, setMechanism, setQuietHours, setDigest };
}

export type OwnSettings = ReturnType<typeof createOwnSettings>;

/** Changing quiet hours does not resume a suspended digest. */
const planOf = (present: Preferences | undefined): DigestPlan | undefined =>
  present?.digest?.status === 'planned' ? present.digest.plan : undefined;

export const openOwnSettings = (host: Host): OwnSettings =>
  createOwnSettings({ clock: host.clock, preferences: createPreferences(host), loadWallClock });
