import type { Decision } from '../../core/model';

/** Follows "Ben approved" or "Dev approved for Ben". Empty unless the approver consented after editing the page. */
export function hadEditedText({ kind, asEditor, by }: Pick<Decision, 'kind' | 'asEditor' | 'by'>): string {
  if (!asEditor || (kind !== 'approve' && kind !== 'vote')) return '';
  return by === undefined ? ', and had edited the page' : ', who had edited the page';
}
