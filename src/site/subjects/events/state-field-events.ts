import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import { isCustomField } from '../core/changelog';
import { loadStateFieldId } from '../fields/state-field-id';

const ownEdit = z.object({
  eventType: z.literal('avi:jira:updated:issue'),
  selfGenerated: z.literal(true),
  changelog: z.nullish(z.object({ items: z.nullish(z.array(z.object({ fieldId: z.string() }))) })),
});

/**
 * Whether Jira only reports that Baton has written its own field. That write is Baton's only one without a changelog, and
 * an edit without one would count as a change of every field.
 */
export async function isStateFieldEvent(ports: Pick<Ports, 'store' | 'clock'>, event: unknown): Promise<boolean> {
  const { data } = ownEdit.safeParse(event);
  if (data === undefined) return false;
  const [first, ...others] = data.changelog?.items ?? [];
  if (first === undefined) return true;
  return others.length === 0 && isCustomField(first.fieldId) && first.fieldId === (await loadStateFieldId(ports));
}
