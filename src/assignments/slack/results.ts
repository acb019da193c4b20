import type { Ports } from '../../base/ports';
import { describeError } from '../../base/shared/errors';
import type { LateAnswers } from '../../messaging/bridge/clicks/late-answers';
import { logFieldsOf } from '../core/assignment';
import { confirmation } from '../notify/slack/answers';
import { DELAYED } from '../notify/slack/submissions';
import { workItems } from '../notify/words';
import type { AssignmentClick } from '../schema/event-schema';
import type { StoredAssignment } from '../store/store';
import { createBundles } from './bundles/bundles';

export type ResultsDeps = Pick<Ports, 'store' | 'clock' | 'correlation' | 'queue' | 'log'> & { answers: LateAnswers };

/** An assignment, with the clicks that this invocation's write has applied or postponed. */
export type ProcessedAssignment = {
  readonly stored: StoredAssignment;
  readonly applied?: readonly AssignmentClick[];
  readonly delayed?: readonly AssignmentClick[];
};

/** A click in a bundle gets one answer for all its work items. Refusals are owed events, so the relay reports them. */
export async function reportResults(deps: ResultsDeps, all: readonly ProcessedAssignment[]): Promise<void> {
  const { answers, log } = deps;
  for (const { click } of byClick(all, 'delayed')) await answers.delayed(click, DELAYED);
  for (const { click, records } of byClick(all, 'applied')) {
    const { id, correlation, command } = click;
    const [{ state }] = records;
    for (const each of records) {
      const about = { record: each.id, ...logFieldsOf(each.state) };
      log.info('command-applied', { ...about, command: command.type, id, correlation, via: 'slack' });
    }
    await answers.confirm(click, confirmation(command, command.inBundle ? workItems(records.length) : state.item.key));
    if (command.inBundle !== undefined) await updateBundle(deps, command.inBundle, records);
  }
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
  const { records, note } = createBundles(deps);
  try {
    const stored = await records.load(id);
    if (stored !== undefined && (await note(stored, changed)) !== stored) await deps.queue.push('relay', { id });
  } catch (error) {
    deps.log.warn('bundle-not-updated', { record: id, ...describeError(error) });
  }
}
