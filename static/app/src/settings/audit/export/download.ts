import type { Answer, ExportRequest, ExportView } from '../../../../../../src/app/contract';
import { ask, load } from '../../../api';
import { exportTexts as texts } from '../../../texts/changes';
import { saveBlob } from '../../../ui/save-file';

export type DownloadProgress = { entries: number; share: number; waitsUntil?: number };
export type SavedExport = ExportView & { file: File };

const MIME_TYPES = { csv: 'text/csv', json: 'application/json', html: 'text/html' };

export async function sha256Of(file: Blob): Promise<string> {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', await file.arrayBuffer()));
  return [...digest].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Fetches a file in parts, and saves it only if its hash matches the one in the audit log. */
export async function download(
  request: ExportRequest,
  signal: AbortSignal,
  report: (progress: DownloadProgress) => void,
): Promise<Answer<SavedExport>> {
  const parts: string[] = [];
  let answer = await ask('audit/export', request);
  while (answer.ok && !signal.aborted) {
    const part = answer.value;
    parts.push(part.text);
    if ('done' in part) return save(parts, part.done);
    report(part);
    await new Promise((resolve) => setTimeout(resolve, part.pauseMs));
    if (signal.aborted) break;
    answer = await load(['audit/export-more', part.ticket], () => ask('audit/export-more', { ticket: part.ticket }));
  }
  return answer.ok ? { ok: false, error: texts.cancelled } : answer;
}

export const isPartial = ({ cutAt, missingFrom, lacksEarlierApprovals = false }: ExportView): boolean =>
  cutAt !== undefined || missingFrom !== undefined || lacksEarlierApprovals;

async function save(parts: string[], done: ExportView): Promise<Answer<SavedExport>> {
  const { at, sha256, format } = done;
  const name = `audit-${new Date(at).toISOString().slice(0, 10)}-${sha256.slice(0, 8)}${isPartial(done) ? '-partial' : ''}.${format}`;
  const file = new File(parts, name, { type: MIME_TYPES[format] });
  if ((await sha256Of(file)) !== sha256) return { ok: false, error: texts.damaged };
  saveBlob(name, file);
  return { ok: true, value: { ...done, file } };
}

/** Prints the file in a separate frame, because printing the app's frame would cut off the content. */
export async function print(file: File): Promise<void> {
  const frame = Object.assign(document.createElement('iframe'), {
    className: 'visually-hidden',
    tabIndex: -1,
    srcdoc: await file.text(),
  });
  frame.addEventListener('load', () => {
    frame.contentWindow?.addEventListener('afterprint', () => setTimeout(() => frame.remove()));
    frame.contentWindow?.print();
  });
  document.body.append(frame);
}
