import { type Phrase, phrase } from '../../messaging/templates/phrase';
import type { Person } from '../../site/people/core/model';
import type { Assignment, Demand } from '../schema/assignment-schema';

/** The priority, type, reporter and SLA, during a search or a question to the lead, or for a holder who got no offer. */
export const briefOf = ({ search, escalation, attention, holder }: Assignment): Demand['brief'] =>
  search?.demand?.brief ?? (escalation && attention) ?? holder?.brief;

/** The fact lines, if any, and the person named in them. */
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
