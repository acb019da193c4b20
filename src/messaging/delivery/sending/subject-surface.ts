import { PermanentError } from '../../../base/shared/errors';
import { writeProperties } from '../../../site/subjects/properties';
import type { Subjects } from '../../../site/subjects/subjects';
import type { Snapshot } from '../../core/notifier';
import { isAction } from '../writes/ordered-writes';
import { type DeliveryContext, markerOf, requirePart, type Surfaces } from './surfaces';

export const writeProperty = async (
  subjects: Pick<Subjects, 'putProperty'>,
  { subject, texts }: Snapshot,
): Promise<void> => writeProperties(subjects, requirePart(subject), requirePart(texts.properties));

/** Fails the row if its record may not act on the subject now, for example after it left the definition's space. */
export async function throwIfRestricted({ snapshot, row }: Pick<DeliveryContext, 'snapshot' | 'row'>): Promise<void> {
  const restriction = await snapshot.findRestriction?.(row);
  if (restriction !== undefined) throw new PermanentError(restriction);
}

const VISIBLE_TO_CUSTOMERS = true;

/** Writes comments, properties and effects on the work item or page itself. */
export const createSubjectSurface = (
  subjects: Pick<Subjects, 'comment' | 'putProperty' | 'apply'>,
): Pick<Surfaces, 'comment' | 'property' | 'effect'> => ({
  async comment({ snapshot: { subject, texts }, ...rendering }) {
    const publicComment = await texts.publicComment?.(rendering);
    const options = { ...markerOf(rendering.row), record: rendering.row.record };
    if (publicComment) await subjects.comment(requirePart(subject), publicComment, options, VISIBLE_TO_CUSTOMERS);
    else await subjects.comment(requirePart(subject), requirePart(texts.comment)(rendering), options);
  },
  property: ({ snapshot }) => writeProperty(subjects, snapshot),
  async effect({ snapshot, ...rendering }) {
    const effect = snapshot.texts.effect?.(rendering);
    if (effect === undefined) throw new PermanentError('outcome-taken-back');
    await throwIfRestricted({ snapshot, row: rendering.row });
    const after = (snapshot.writesBefore?.(rendering.row) ?? []).flatMap(
      (write) => (isAction(write) && snapshot.texts.effect?.({ row: write })) || [],
    );
    const options = { ...markerOf(rendering.row), start: snapshot.start, after, outcome: snapshot.actionOutcome };
    const transition = await subjects.apply(requirePart(snapshot.subject), effect, options);
    if (transition !== undefined) rendering.onApplied?.(`Baton took the transition “${transition}”.`);
  },
});
