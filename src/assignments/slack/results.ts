import type { Ports } from '../../base/ports';
import { describeError } from '../../base/shared/errors';
import type { LateAnswers } from '../../messaging/bridge/clicks/late-answers';
import type { Sentence } from '../../messaging/core/inbox';
import { assignmentId, logFieldsOf } from '../core/assignment';
import { confirmation, toRefusedClick } from '../notify/slack/answers';
import { workItems } from '../notify/words';
import type { AssignmentClick } from '../schema/event-schema';
import { createAssignmentQueries, type StoredAssignment } from '../store/store';
import { createBundles } from './bundles/bundles';

export type ResultsDeps = Pick<Ports, 'store' | 'clock' | 'correlation' | 'queue' | 'log'> & { answers: LateAnswers };

/** An assignment, with the clicks that this invocation's write has applied or postponed. */
export type ProcessedAssignment = {
  readonly stored: StoredAssignment;
  readonly applied?: readonly AssignmentClick[];
  readonly delayed?: readonly AssignmentClick[];
};

/**
 * Tells people that their clicks were applied or are delayed. A click in a bundle gets one answer for all its work
 * items. Refused clicks are reported elsewhere, by the relay.
 */
export async function reportResults(deps: ResultsDeps, processed: readonly ProcessedAssignment[]): Promise<void> {
  const { answers, log } = deps;
  for (const { click } of groupByClick(processed, 'delayed')) await answers.showDelay(click);
  for (const { click, records } of groupByClick(processed, 'applied')) {
    const { id, correlation, command } = click;
    const [{ state }] = records;
    for (const record of records) {
      const logFields = { record: record.id, ...logFieldsOf(record.state) };
      log.info('command-applied', { ...logFields, command: command.type, id, correlation, via: 'slack' });
    }
    if (command.clickedBundle === undefined) await answers.confirm(click, confirmation(command, state.item.key));
    else {
      await updateBundle(deps, command.clickedBundle, records);
      await answerForBundle(deps, command.clickedBundle, click).catch((error: unknown) =>
        log.warn('answer-lost', describeError(error)),
      );
    }
  }
}

/** Answers a click on a bundle once all its work items have checked it, which can take several runs of the router. */
async function answerForBundle(deps: ResultsDeps, bundle: string, click: AssignmentClick): Promise<void> {
  const { id, command } = click;
  const stored = await createBundles(deps).records.load(bundle);
  const ids = stored?.state.members.map(([item]) => assignmentId(item)) ?? [];
  const allMembers = await createAssignmentQueries(deps.store).loadMany(ids);
  const clickedMembers = allMembers.filter(({ commands }) => commands.includes(id));
  const isStillWaiting = clickedMembers.some(({ submitted = [] }) => submitted.some((waiting) => waiting.id === id));
  if (isStillWaiting) return;

  const refusals = clickedMembers.flatMap(({ state, outbox }) =>
    outbox.flatMap(({ event }) =>
      event.type === 'assignment.refused' && event.submission?.id === id
        ? [toRefusedClick(event.because, state, command)]
        : [],
    ),
  );
  const [refusal] = refusals;
  const confirmationText = confirmation(command, workItems(clickedMembers.length - refusals.length));
  // `leftOut` counts the work items that refused the click at once, and so never stored it.
  const leftOut = command.leftOut === undefined ? '' : `Baton couldn’t change ${workItems(command.leftOut)}.`;
  const text: Sentence = (...formats) =>
    `${confirmationText(...formats)} ${refusal?.text(...formats) ?? leftOut}`.trimEnd();
  // Even a success goes through `refuse`, which answers each click only once. The relay of a work item that refused
  // the click calls it too.
  await deps.answers.refuse(click, { text, written: refusal?.written });
}

function groupByClick(processed: readonly ProcessedAssignment[], result: 'applied' | 'delayed') {
  const groups = new Map<string, { click: AssignmentClick; records: [StoredAssignment, ...StoredAssignment[]] }>();
  for (const assignment of processed) {
    for (const click of assignment[result] ?? []) {
      const earlierRecords = groups.get(click.id)?.records ?? [];
      groups.set(click.id, { click, records: [assignment.stored, ...earlierRecords] });
    }
  }
  return groups.values();
}

/** Updates the bundle right away. Its members' relays do that too, but can take minutes for a large bundle. */
async function updateBundle(deps: ResultsDeps, id: string, changed: readonly StoredAssignment[]): Promise<void> {
  const { records, updateStages } = createBundles(deps);
  try {
    const stored = await records.load(id);
    if (stored === undefined) return;
    const updated = await updateStages(stored, changed);
    if (updated !== stored) await deps.queue.push('relay', { id });
  } catch (error) {
    deps.log.warn('bundle-not-updated', { record: id, ...describeError(error) });
  }
}
