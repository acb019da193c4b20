import * as z from 'zod/mini';
import type { Store } from '../../base/ports';
import type { ChangeLogPorts } from '../../base/runtime/change-log';
import { defineDocument } from '../../base/runtime/define-document';
import type { AccountId } from '../../base/shared/brand';

const schema = z.object({
  v: z.literal(1),
  /** What an admin last selected. The site's mechanism says whether it still applies. */
  isEmailOnly: z._default(z.boolean(), false),
  /** The ID of the latest test approval, which `approvals/settings/trial.ts` starts. */
  trial: z.optional(z.string()),
  /**
   * For each kind of subject, the last test whose writes arrived. It outlasts their notifications. Each start sets it.
   * Only in format 1 and earlier (no longer written), a `trial` comes without it, and its decision alone passes it.
   */
  passedTrials: z.optional(z.partial(z.object({ 'work-item': z.string(), page: z.string() }))),
});
type Progress = z.output<typeof schema>;

/** What admins have done on the "Get started" page. The `lease` entity also holds small documents such as this. */
const progress = defineDocument({ entity: 'lease', key: 'setup', schema, initial: schema.parse({ v: 1 }) });

export const loadProgress = async (store: Store): Promise<Progress> => (await progress.load(store)).data;

export const saveProgress = (ports: ChangeLogPorts, by: AccountId, change: Partial<Progress>): Promise<Progress> =>
  progress.update(ports, by, (current) => ({ ...current, ...change }));
