import { parseDraftFile } from '../../../../../src/approvals/schema/definition-draft';
import { withOffOptions } from '../../../../../src/base/shared/steps/file-defaults';
import type { PartFaults } from '../../form/part';
import { definitionListTexts } from '../../texts/definition-list';
import type { Form } from './form';

type Result<T> = { ok: true; value: T } | { ok: false; faults: PartFaults };

/** Parses what is typed in the JSON view. Drops its ID, which may belong to another site. */
export function readJson(json: string): Result<Form> {
  const draft = parseDraftFile(json);
  if (!draft.ok) return { ok: false, faults: draft.error };
  // Only an import finds this site's groups and fields.
  const isExport = ['baton', 'names'].some((key) => key in JSON.parse(json.trim()));
  if (isExport) return { ok: false, faults: [{ field: '', problem: definitionListTexts.file.pasted }] };
  const { id: _, ...form } = draft.value;
  return { ok: true, value: form };
}

export const writeJson = (form: Form): string => JSON.stringify(withOffOptions(form), null, 2);

export const hasTemplates = (json: string): boolean =>
  parseDraftFile(json).ok && 'templates' in JSON.parse(json.trim());
