import type { Instant } from '../../shared/brand';
import { EXCERPT_CHARS } from '../../subjects/core/model';
import type { Approval } from '../core/model';

const TEXTS = ['description', 'body'];
/** Other fields are stored by ID, which tells a reader nothing. */
const FIELD_NAMES = { priority: 'Priority', duedate: 'Due date', labels: 'Labels', environment: 'Environment' };
const MAX_LINES = 3;
/** Where changes are ignored, the stored text can be trusted only at the start. */
const FRESH_MS = 60_000;

/** The first lines of what is to be approved, without parts that may have changed since Baton read them. */
export function excerptOf({ basis, changed, terms, startedAt }: Approval, askedAt: Instant = startedAt): string {
  if (terms.changes.onChange === 'ignore' && askedAt - startedAt > FRESH_MS) return '';
  const linesOf = (part: string): readonly string[] => {
    const text = changed?.changes.some((each) => each.part === part) ? '' : (basis.parts[part]?.excerpt ?? '');
    const whole = [...text].length < EXCERPT_CHARS ? text : `${text.replace(/\s+\S{0,30}$/, '')}…`;
    const lines = whole.split('\n').filter((line) => line.trim() !== '');
    return lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES - 1), `${lines[MAX_LINES - 1]} …`] : lines;
  };
  const fields = Object.entries(FIELD_NAMES).flatMap(([part, name]) => {
    const value = linesOf(part).join(', ');
    return value === '' ? [] : [`${name}: ${value}`];
  });
  return [...TEXTS.flatMap(linesOf), ...fields].join('\n');
}
