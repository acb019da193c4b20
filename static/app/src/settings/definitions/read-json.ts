import { parseDraftFile } from '../../../../../src/approvals/schema/definition-draft';
import { withOffOptions } from '../../../../../src/base/shared/steps/file-defaults';
import type { PartFaults } from '../../form/part';
import type { Form } from './form';

type Result<T> = { ok: true; value: T } | { ok: false; faults: PartFaults };

/** Parses a typed or exported definition. Drops its ID, which may belong to another site. */
export function readJson(json: string): Result<Form> {
  const draft = parseDraftFile(json);
  if (!draft.ok) return { ok: false, faults: draft.error };
  const { id: _, ...form } = draft.value;
  return { ok: true, value: form };
}

export const writeJson = (form: Form): string => JSON.stringify(withOffOptions(form), null, 2);

export const hasTemplates = (json: string): boolean => readJson(json).ok && 'templates' in JSON.parse(json.trim());
