import { isDeepStrictEqual } from 'node:util';
import type { EntityWrite, Ports } from '../../base/ports';
import { toAuditWrite } from '../../base/runtime/audit';
import type { Instant, PersonId } from '../../base/shared/brand';
import type { DelegationRule } from './core/delegation';

/** One person's rules before and after a change. */
type RulesChange = {
  readonly before: readonly DelegationRule[];
  readonly after: readonly DelegationRule[];
  readonly by: PersonId;
  readonly at: Instant;
  /** Whether absences without a delegate get an entry too. */
  readonly includesAbsences?: boolean;
};

/** One audit entry for each rule that the change begins, alters, or ends. */
export function delegationAuditWrites(
  { ids, correlation }: Pick<Ports, 'ids' | 'correlation'>,
  { by, at, includesAbsences, ...rules }: RulesChange,
): readonly EntityWrite[] {
  const accountByRule = new Map([...rules.before, ...rules.after].map(({ id, person }) => [id, person]));
  return [...accountByRule].flatMap(([id, account]) => {
    const [before, after] = [rules.before, rules.after].map((all) => {
      const rule = all.find((each) => each.id === id && each.until > at);
      return rule && { from: rule.from, until: rule.until, definitions: rule.definitions, delegates: rule.to };
    });
    const hasDelegate = [before, after].some((terms) => terms?.delegates.length);
    if (isDeepStrictEqual(before, after) || !(hasDelegate || includesAbsences)) return [];
    const event = { type: 'absence.changed', account, before, after };
    // A change of settings belongs to no record, so its entry gets a record ID of its own.
    return [
      toAuditWrite({ record: ids.next('set'), sequence: 1, at, actor: by, list: 'settings', correlation, event }),
    ];
  });
}
