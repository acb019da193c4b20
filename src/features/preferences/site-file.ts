import * as z from 'zod/mini';
import { MECHANISMS } from '../../messaging/core/mechanism';
import { type Section, turnsOnIf } from '../site-file/section';
import { settingSection } from '../site-file/setting-section';
import type { MechanismCalls } from './calls';

const MECHANISM_LABELS = { slack: 'in Slack', email: 'by email', both: 'in Slack and by email' };

export const mechanismSection = (calls: MechanismCalls): Section =>
  settingSection({
    kind: 'mechanism',
    name: 'Slack or email',
    schema: z.object({ usual: z.enum(MECHANISMS), allowed: z.array(z.enum(MECHANISMS)) }),
    get: calls['mechanism/get'],
    save: calls['mechanism/save'],
    note: ({ usual }) => `Messages arrive ${MECHANISM_LABELS[usual]}.`,
    turnsOn: (present, { usual }) =>
      turnsOnIf(usual !== present.usual && present.usual !== 'both', `messages ${MECHANISM_LABELS[usual]}`),
  });
