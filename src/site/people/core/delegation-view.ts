import type { Instant } from '../../../base/shared/brand';
import { NEVER } from '../../../base/time/instant';
import type { DelegationRule } from './delegation';

export type DelegationView = {
  id: string;
  from: number;
  until: number;
  /** The zone in which its days are shown. */
  timeZone?: string;
  /** Set for an absence with no end date. */
  isOpenEnded?: true;
  /** Set if a lead entered the absence, so it applies only in that lead's pools. */
  isByLead?: true;
  /** The lead or admin who entered it for the person. */
  enteredBy?: string;
  definitions: 'all' | readonly string[];
  to: readonly string[];
  state: 'coming' | 'active';
};

/** The rules that haven't ended, earliest first. */
export const toDelegationViews = (rules: readonly DelegationRule[], at: Instant): readonly DelegationView[] =>
  rules
    .filter(({ until }) => at < until)
    .sort((one, other) => one.from - other.from)
    .map(({ id, person, from, until, timeZone, definitions, to, pools, createdBy }) => ({
      id,
      from,
      until,
      timeZone,
      isOpenEnded: until === NEVER || undefined,
      isByLead: pools && true,
      enteredBy: createdBy === person ? undefined : createdBy,
      definitions,
      to,
      state: at < from ? 'coming' : 'active',
    }));
