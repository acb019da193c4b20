import type { Store } from '../../../base/ports';
import { auditKey, parseEntry } from '../../../base/runtime/audit';
import { withoutNewer } from '../../../base/shared/newer-rows';
import type { TextWithPeople } from '../../../base/shared/text/with-people';
import { valuesWhenApproved } from '../../core/content/outcome-changes';
import { closingVersionOf } from '../../core/content/page-versions';
import type { Approval } from '../../core/model';
import { valueLines } from '../../store/approved';
import { toRulesView } from '../../views/rules-view';
import type { RowEvidence } from './contract';

/** What an auditor asks about a row. Only for a viewer who can open its subject. */

/** An export's call returns hundreds of rows, and an answer is limited to 5 MB. */
const MAX_VALUE_CHARS = 4_000;

/** `requesters` comes from `loadFirstRequesters`. */
export function toRowEvidence(approval: Approval, requesters: ReadonlyMap<string, string>): RowEvidence {
  const isDecided = approval.status === 'approved' || approval.status === 'rejected';
  return {
    definitionVersion: toRulesView(approval)?.version,
    originalRequester: mayHaveNewRequester(approval) ? requesters.get(approval.id) : approval.requester,
    pageVersion: isDecided && approval.subject.kind === 'page' ? closingVersionOf(approval) : undefined,
    shownValues: approval.status === 'pending' ? [] : closingValuesOf(approval),
  };
}

const mayHaveNewRequester = ({ formerRequesters }: Approval): boolean => formerRequesters !== undefined;

/** A record mixes its former requesters with editors, so only its first audit entry says who asked. */
export async function loadFirstRequesters(
  store: Pick<Store, 'getMany'>,
  approvals: readonly Approval[],
): Promise<ReadonlyMap<string, string>> {
  const keys = approvals.filter(mayHaveNewRequester).map(({ id }) => auditKey(id, 1));
  const rows = await store.getMany(keys.map((key) => ({ entity: 'audit', key })));
  return new Map(withoutNewer([...rows.values()], parseEntry).map(({ record, actor }) => [record, actor]));
}

function closingValuesOf(approval: Approval): readonly TextWithPeople[] {
  if (!wereFieldsReadInTime(approval)) return [];
  const all = valuesWhenApproved(approval);
  const charsUpTo = (index: number): number => all.slice(0, index + 1).reduce((sum, { text }) => sum + text.length, 0);
  const values = all.filter((_, index) => charsUpTo(index) <= MAX_VALUE_CHARS);
  return valueLines({ values, omitted: all.length - values.length || undefined });
}

/** An approval that began without fields can have read them after its outcome. No one was shown those values. */
function wereFieldsReadInTime({ fields, steps }: Approval): boolean {
  const shownFrom = fields?.shownFrom;
  if (shownFrom === undefined) return true;
  return steps.some(({ approvers }) => approvers.some(({ decision }) => decision && decision.sequence >= shownFrom));
}
