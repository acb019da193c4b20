import { type Phrase, phrase } from '../../messaging/templates/phrase';
import type { Person } from '../../site/people/core/model';
import type { Assignment, Demand } from '../schema/assignment-schema';

/**
 * A work item's brief is its priority, type, reporter and SLA. It is stored in the search for an assignee, in
 * `attention` while the lead is asked, or with a holder who got no offer.
 */
export const briefOf = ({ search, escalation, attention, holder }: Assignment): Demand['brief'] =>
  search?.demand?.brief ?? (escalation && attention) ?? holder?.brief;

/**
 * The brief as lines, such as "High priority · Bug · Reported by Ada". `named` lists the reporter, so that their name
 * can be erased from stored messages.
 */
export function briefFacts({ priority, type, reporter, sla }: Demand['brief'] = {}): {
  facts: readonly Phrase[];
  named: readonly Person[];
} {
  const name = reporter?.displayName;
  const line = [priority && `${priority} priority`, type, name && `Reported by ${name}`].filter(Boolean).join(' · ');
  return {
    facts: [...(line === '' ? [] : [[line]]), ...(sla ? [phrase`${sla.name}: due ${{ at: sla.dueAt }}`] : [])],
    named: reporter
      ? [{ accountId: reporter.account, name, slack: { type: 'none', reason: 'person-not-resolved' } }]
      : [],
  };
}
