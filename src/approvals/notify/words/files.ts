import type { ShownFiles } from '../../../base/shared/attachments/shown-files';
import { ATTACHMENTS } from '../../../site/subjects/core/attachments';
import { isWithheld } from '../../../site/subjects/core/values/withheld';
import type { FileList } from '../../core/content/attachments';
import type { Approval } from '../../core/model';

/** A reader from outside gets only the number, because a file may belong to an internal comment. */
export const shownFiles = ({ subject, attachments }: Approval, isOutside = false): ShownFiles | undefined =>
  attachments && withLinks(ATTACHMENTS, isOutside ? { ...attachments, named: [] } : attachments, subject.url);

/**
 * The files that an approved approval doesn't cover, usually because they were added later. A step that passed at its
 * deadline also doesn't cover files that were added during its round, so it gets another label.
 */
export function addedFiles({ status, subject, steps, addedFiles: files }: Approval): ShownFiles | undefined {
  if (status !== 'approved' || files === undefined) return undefined;
  const passedAtDeadline = steps.some((step) => step.status === 'approved' && step.because === 'expiry');
  return withLinks(passedAtDeadline ? 'Not part of the approval' : 'Added after the approval', files, subject.url);
}

const MAX_NAME_CHARS = 80;
const ENDING_CHARS = 20;

/** Keeps the end, which has the file's type. */
export function shortFileName(name: string): string {
  const chars = [...name];
  if (chars.length <= MAX_NAME_CHARS) return name;
  return [...chars.slice(0, MAX_NAME_CHARS - ENDING_CHARS - 1), '…', ...chars.slice(-ENDING_CHARS)].join('');
}

/** The address that Jira gives an app works only for the app. This one asks a person to log in. */
function withLinks(label: string, { named, count }: FileList, site: string): ShownFiles {
  const links = named
    .filter(({ name }) => !isWithheld(name))
    .map(({ id, name }) => ({ name: shortFileName(name), url: new URL(`/secure/attachment/${id}/`, site).href }));
  return { label, links, more: count - links.length };
}
