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

/** A click in a bundle gets one answer for all its work items. The relay reports refusals from the outbox. */
export async function reportResults(deps: ResultsDeps, all: readonly ProcessedAssignment[]): Promise<void> {
  const { answers, log } = deps;
  for (const { click } of byClick(all, 'delayed')) await answers.showDelay(click);
  for (const { click, records } of byClick(all, 'applied')) {
    const { id, correlation, command } = click;
    const [{ state }] = records;
    for (const each of records) {
      const about = { record: each.id, ...logFieldsOf(each.state) };
      log.info('command-applied', { ...about, command: command.type, id, correlation, via: 'slack' });
    }
    if (command.inBundle === undefined) await answers.confirm(click, confirmation(command, state.item.key));
    else {
      await updateBundle(deps, command.inBundle, records);
      await answerForBundle(deps, command.inBundle, click).catch((error: unknown) =>
        log.warn('answer-lost', describeError(error)),
      );
    }
  }
}

/**
 * Several runs may each check some of the work items, so only the last one answers. The answer goes the way of a refusal,
 * which is sent once for each click, whether from here or from the relay of a work item that refused it.
 */
async function answerForBundle(deps: ResultsDeps, bundle: string, click: AssignmentClick): Promise<void> {
  const { id, command } = click;
  const stored = await createBundles(deps).records.load(bundle);
  const ids = stored?.state.members.map(([item]) => assignmentId(item)) ?? [];
  const members = (await createAssignmentQueries(deps.store).loadMany(ids)).filter(({ commands }) =>
    commands.includes(id),
  );
  if (members.some(({ submitted = [] }) => submitted.some((each) => each.id === id))) return;

  const refusals = members.flatMap(({ state, outbox }) =>
    outbox.flatMap(({ event }) =>
      event.type === 'assignment.refused' && event.submission?.id === id
        ? [toRefusedClick(event.because, state, command)]
        : [],
    ),
  );
  const [refusal] = refusals;
  const done = confirmation(command, workItems(members.length - refusals.length));
  const leftOut = command.leftOut === undefined ? '' : `Baton couldn’t change ${workItems(command.leftOut)}.`;
  const text: Sentence = (...formats) => `${done(...formats)} ${refusal?.text(...formats) ?? leftOut}`.trimEnd();
  await deps.answers.refuse(click, { text, written: refusal?.written });
}

function byClick(all: readonly ProcessedAssignment[], result: 'applied' | 'delayed') {
  const groups = new Map<string, { click: AssignmentClick; records: [StoredAssignment, ...StoredAssignment[]] }>();
  for (const { stored, [result]: clicks = [] } of all) {
    for (const click of clicks)
      groups.set(click.id, { click, records: [stored, ...(groups.get(click.id)?.records ?? [])] });
  }
  return groups.values();
}

/** Updates the bundle right away. Its members' relays do that too, but can take minutes for a large bundle. */
async function updateBundle(deps: ResultsDeps, id: string, changed: readonly StoredAssignment[]): Promise<void> {
  const { records, updateStages } = createBundles(deps);
  try {
    const stored = await records.load(id);
    if (stored !== undefined && (await updateStages(stored, changed)) !== stored)
      await deps.queue.push('relay', { id });
  } catch (error) {
    deps.log.warn('bundle-not-updated', { record: id, ...describeError(error) });
  }
}
