import type { Figures } from './figures';
import type { Services } from './services';
import * as z from 'zod/mini';
import { RETENTION_DAYS } from '../delivery/retention/period';
import { loadPolicy, savePolicy } from '../delivery/retention/policy';
import type { Ports } from '../ports';
import type { Administrator } from '../settings/administrator';
import { type Answer, answered, refused, type Served } from '../shared/answer';
import type { HealthApi, RetentionView } from './contract';

const { min, max } = RETENTION_DAYS;
const retentionInput = z.object({ days: z.int().check(z.gte(min), z.lte(max)) });

export function createHealthCalls(ports: Ports, health: Services & Figures): Served<HealthApi, Administrator> {
  const toView = ({ days, startsAt }: Required<RetentionView>): Answer<RetentionView> =>
    answered({ days, startsAt: startsAt > ports.clock.now() ? startsAt : undefined });

  return {
'health/services': async () => answered(await health.check()),
'health/figures': async () => answered(await health.view()),
    'retention/get': async () => toView((await loadPolicy(ports)).data),
    async 'retention/save'({ accountId }, payload) {
      const { data } = retentionInput.safeParse(payload);
      if (data === undefined) return refused(`Enter a whole number from ${min} to ${max}.`, 'days');
      return toView((await savePolicy(ports, data.days, accountId)).data);
    },
  };
}
