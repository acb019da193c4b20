import { isTrial } from '../core/approval';
import { isDirect } from '../core/direct';
import type { Approval } from '../core/model';
import type { RulesView } from './history-contract';

/** The version of its definition that an approval started with. A direct request and a test request have none. */
export function toRulesView(approval: Approval): RulesView | undefined {
  const { id, name, version } = approval.definition;
  return isDirect({ id }) || isTrial(approval) ? undefined : { id, name, version };
}
