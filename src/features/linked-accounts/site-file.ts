import * as z from 'zod/mini';
import { TRUSTS } from '../../site/people/core/model';
import { type Section, turnsOnIf } from '../site-file/section';
import { settingSection } from '../site-file/setting-section';
import type { PeopleCalls } from './calls';

const TRUST_NOTES = {
  verified: 'Only people who linked themselves can decide from Slack.',
  admin: 'People linked by an admin or themselves can decide from Slack.',
  'email-match': 'Anyone matched, including by email, can decide from Slack.',
};

export const trustSection = (calls: PeopleCalls): Section =>
  settingSection({
    kind: 'people',
    name: 'Who can decide from Slack',
    schema: z.object({ actTrust: z.enum(TRUSTS) }),
    get: calls['people/settings'],
    save: calls['people/save-settings'],
    note: ({ actTrust }) => TRUST_NOTES[actTrust],
    // `TRUSTS` runs from the strictest level to the most open.
    turnsOn: (present, wanted) =>
      turnsOnIf(
        TRUSTS.indexOf(wanted.actTrust) > TRUSTS.indexOf(present.actTrust),
        'deciding from Slack for more people',
      ),
  });
