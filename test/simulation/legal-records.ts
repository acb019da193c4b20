import type { Approval } from '../../src/approvals/core/model';
import type { Assignment } from '../../src/assignments/schema/assignment-schema';
import { brokenApprovalRules } from '../legal/approval-rules';
import { brokenAssignmentRules } from '../legal/assignment-rules';

/** Rows aren't parsed, because a schema would drop the members that their status doesn't allow. */
type Write = {
  readonly entityName?: string;
  readonly key: string;
  readonly value?: { readonly data?: { readonly approval?: Approval; readonly assignment?: Assignment } };
};
type Outcome = { readonly broken: readonly string[]; readonly tally: ReadonlyMap<string, number> };

/** The tally notices if the check no longer recognizes the writes. */
export const RECORD_KINDS = [
  ['checked approval', 200],
  ['checked assignment', 200],
] as const;

/** Checks each approval and assignment that a day writes against the rules in `test/legal/`. */
export function createRecordCheck() {
  const broken = new Set<string>();
  const tally = new Map<string, number>();

  function note({ entityName, key }: Write, rules: readonly string[]): void {
    const kind = `checked ${entityName}`;
    tally.set(kind, (tally.get(kind) ?? 0) + 1);
    for (const rule of rules) broken.add(`Legal: ${key} breaks "${rule}"`);
  }

  return {
    /** The request to the store is a single write, or a transaction. */
    async afterWrite(request: unknown): Promise<void> {
      const body = request as Write & { readonly set?: readonly Write[] };
      for (const write of body.set ?? [body]) {
        const { approval, assignment } = write.value?.data ?? {};
        if (write.entityName === 'approval' && approval) note(write, brokenApprovalRules(approval));
        if (write.entityName === 'assignment' && assignment) note(write, brokenAssignmentRules(assignment));
      }
    },
    addTo: (day: Outcome): Outcome => ({
      broken: [...broken, ...day.broken],
      tally: new Map([...day.tally, ...tally]),
    }),
  };
}
