import type { ChangeLine } from '../../base/ledger/change-log';
import { describeError, TransientError } from '../../base/shared/errors';
import { plural } from '../../base/shared/format';
import { type Alert, createAlertSenders } from '../../messaging/delivery/failures/alerts';
import { createOutages } from '../../messaging/delivery/failures/outages';
import type { ApprovalServices } from '../services';
import { type ExistingRun, isUnderWay, progressOf } from './stored-run';

type Names = { readonly space: string; readonly definition: string };

export const namesOf = async (
  { spaces, definitions }: ApprovalServices,
  id: string,
  { definitionId }: ExistingRun,
): Promise<Names> => ({
  space: (await spaces.byId({ product: 'confluence', id }))?.name ?? `the space ${id}`,
  definition: (await definitions.find(definitionId))?.definition.name ?? definitionId,
});

const withSeparators = (count: number): string => count.toLocaleString('en-US');
const totalOf = (run: ExistingRun): string => plural(progressOf(run).total, '# page', '# pages', withSeparators);

function resultOf(run: ExistingRun, { definition }: Names): string {
  const skipped = run.skipped === 0 ? '' : `, and skipped ${withSeparators(run.skipped)}`;
  return `Baton started “${definition}” on ${withSeparators(run.started)} of ${totalOf(run)}${skipped}`;
}

export const auditLineOf = (run: ExistingRun, names: Names): ChangeLine => ({
  what: `Approvals for existing pages in ${names.space}`,
  after: isUnderWay(run)
    ? `Started: “${names.definition}” on ${totalOf(run)}, ${run.perDay} each weekday`
    : `${run.isStopped ? 'Stopped' : 'Finished'}: ${resultOf(run, names)}`,
});

export function endMessageOf(run: ExistingRun, names: Names): Alert {
  const subject = `${run.isStopped ? 'Stopped' : 'Finished'} starting approvals in ${names.space}`;
  const next = run.isStopped
    ? 'No approval was cancelled. To continue, select Start approvals on the space’s Approvals page.'
    : 'The space’s Approvals page shows the decisions.';
  return {
    key: `existing-${run.startedAt}`,
    subject,
    text: `${subject}.\n${resultOf(run, names)}. ${next}`,
    why: 'Baton sent this email because you started these approvals.',
  };
}

/** Tries Slack, and then email. `retry` means that the message certainly hasn't arrived, but could later. */
export async function tellAdmin(
  services: ApprovalServices,
  { by }: ExistingRun,
  alert: Alert,
): Promise<'done' | 'retry'> {
  const { inSlack, byEmail } = createAlertSenders({ ...services, outages: createOutages(services, 'slack') });
  const errors: unknown[] = [];
  for (const prepare of [inSlack, byEmail]) {
    try {
      const send = await prepare(by, alert);
      if (send === undefined) continue;
      await send();
      return 'done';
    } catch (error) {
      services.log.warn('run-end-not-told', describeError(error));
      errors.push(error);
    }
  }
  return errors.length > 0 && errors.every((each) => each instanceof TransientError) ? 'retry' : 'done';
}
