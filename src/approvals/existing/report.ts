import type { ChangeLine } from '../../base/runtime/change-log';
import { plural } from '../../base/shared/format';
import type { Notifier, Snapshot } from '../../messaging/core/notifier';
import type { RecordHistory } from '../../messaging/delivery/describe';
import { runEndKey, runStartedAt } from '../notify/keys';
import { RUN_PREFIX } from '../notify/starts/ids';
import { type StartNote, startNoticeHistory, startNoticeSnapshot, startNoticeTopic } from '../notify/starts/notices';
import type { ApprovalServices } from '../services';
import { causeText, causeWithRemedy, skippedByReason } from './progress';
import { type ExistingRun, isUnderWay, runDocumentOf, runIn, totalOf } from './stored-run';

/**
 * What people read about a run, which starts approvals on a space's existing pages: its lines in the audit log, the
 * notice to its admin when it ends, and that notice's row in History.
 */

type Names = { readonly space: string; readonly definition: string };

export const fetchRunNames = async (
  { spaces, definitions }: ApprovalServices,
  id: string,
  { definitionId }: ExistingRun,
): Promise<Names> => ({
  space: (await spaces.fetchById({ product: 'confluence', id }))?.name ?? `the space ${id}`,
  definition: (await definitions.find(definitionId))?.definition.name ?? definitionId,
});

const withSeparators = (count: number): string => count.toLocaleString('en-US');
const pagesText = (count: number): string => plural(count, '# page', '# pages', withSeparators);

function resultOf(run: ExistingRun, { definition }: Names): string {
  const skipped = run.skipped === 0 ? '' : `, and skipped ${withSeparators(run.skipped)}`;
  return `Baton started “${definition}” on ${withSeparators(run.started)} of ${pagesText(totalOf(run))}${skipped}`;
}

export function auditLineOf(run: ExistingRun, names: Names): ChangeLine {
  const what = `Approvals for existing pages in ${names.space}`;
  if (isUnderWay(run))
    return { what, after: `Started: “${names.definition}” on ${pagesText(totalOf(run))}, ${run.perDay} each weekday` };
  const end = `${run.isStopped ? 'Stopped' : 'Finished'}: ${resultOf(run, names)}`;
  const cause = causeText(run);
  return { what, after: cause === undefined ? end : `${end}. ${cause}` };
}

const headingOf = (isStopped: boolean): string => `${isStopped ? 'Stopped' : 'Finished'} starting approvals`;

function endNoteOf(run: ExistingRun, names: Names): StartNote {
  const title = `${headingOf(run.isStopped)} in ${names.space}`;
  // The notice names no page, because it can pass on to people who can't open them.
  const lines = [
    `${title}.`,
    causeWithRemedy(run),
    `${resultOf(run, names)}.`,
    ...skippedByReason(run).map(({ reason, count }) => `${pagesText(count)}: ${reason}.`),
    nextStepOf(run),
  ];
  return { title, text: lines.filter((line) => line !== undefined).join('\n'), actor: 'started these approvals' };
}

function nextStepOf({ isStopped, skippedPages = [] }: ExistingRun): string {
  if (isStopped)
    return 'No approval was cancelled. The space’s Approvals page lists the remaining pages. To continue, select Start approvals there.';
  return `The space’s Approvals page shows the decisions${skippedPages.length === 0 ? '' : ', and the skipped pages'}.`;
}

/** A space keeps only its latest run, so the next one makes a waiting notice obsolete. */
const snapshotOf = (services: ApprovalServices, spaceId: string, run: ExistingRun): Snapshot => ({
  ...startNoticeSnapshot(services, { record: `${RUN_PREFIX}${spaceId}` }, async () =>
    endNoteOf(run, await fetchRunNames(services, spaceId, run)),
  ),
  obsoleteReason: (row) => (runStartedAt(row) === run.startedAt ? undefined : 'settled-before-sent'),
});

/** Tells the admin who started the run. Safe to repeat, and throws unless the notification is stored. */
export async function notifyOfEnd(services: ApprovalServices, spaceId: string, run: ExistingRun): Promise<void> {
  const { clock, correlation } = services;
  const topic = startNoticeTopic(run.isStopped ? 'stopped' : 'finished', { id: run.definitionId });
  const { notify } = services.delivery;
  await notify(
    { ...snapshotOf(services, spaceId, run), cause: { at: clock.now(), correlation } },
    { created: [runEndKey(topic, run.by, run.startedAt)], updated: [] },
  );
}

export const createRunNotifier = (services: ApprovalServices): Notifier => ({
  async snapshot(record) {
    const spaceId = record.slice(RUN_PREFIX.length);
    const run = runIn((await runDocumentOf(spaceId).load(services.store)).data);
    return run && snapshotOf(services, spaceId, run);
  },
  // A run has no outbox, so there is nothing to relay.
  prepareRelay: async () => async () => {},
});

export const runHistory = (services: ApprovalServices): RecordHistory => ({
  ...startNoticeHistory(services, (what) => ({ label: headingOf(what === 'stopped') })),
  productOf: () => 'confluence',
});
