import * as z from 'zod/mini';
import type { Host } from '../../base/ports';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { call } from '../call';
import { type Section, turnsOnIf } from '../site-file/section';
import { settingSection } from '../site-file/setting-section';
import type { RetentionView } from './contract';
import { RETENTION_DAYS } from './period';
import { hasBacklog, loadPolicy, savePolicy } from './policy';

const { min, max } = RETENTION_DAYS;
const retentionInput = z.object({ days: z.int().check(z.gte(min), z.lte(max)) });

export function createRetentionCalls(host: Host) {
  async function buildView({ days, startsAt }: { days: number; startsAt: number }): Promise<Answer<RetentionView>> {
    const isInGracePeriod = startsAt > host.clock.now();
    if (!isInGracePeriod) return answered({ days });
    return answered({ days, startsAt, hasBacklog: await hasBacklog(host, startsAt) });
  }

  return {
    'retention/get': call({
      access: 'admin',
      run: async () => buildView((await loadPolicy(host)).data),
    }),
    'retention/save': call({
      access: 'admin',
      input: retentionInput,
      ifInvalid: refused(`Enter a whole number from ${min} to ${max}.`, 'days'),
      run: async ({ days }, { accountId }) => buildView(await savePolicy(host, days, accountId)),
    }),
  };
}

/** The retention period's part in the file that exports and imports a site's settings. */
export const retentionSection = (calls: ReturnType<typeof createRetentionCalls>): Section =>
  settingSection({
    kind: 'retention',
    name: 'Retention',
    schema: retentionInput,
    get: calls['retention/get'],
    save: calls['retention/save'],
    note: ({ days }) => `Notifications are deleted after ${days} days.`,
    turnsOn: (present, { days }) => turnsOnIf(days < present.days, `deleting notifications after ${days} days`),
  });
