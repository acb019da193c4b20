import { isFormer } from '../../../base/shared/brand';
import type { InvolvedPeople, SubjectState } from '../../../site/subjects/core/model';
import type { Approval } from '../model';
import { unapprovedEditorsOf } from '../steps/stand-in';

/**
 * A page names the author of its latest version as its last editor. If that version changed no content, they aren't,
 * and the approval lists the real editors.
 */
export function withoutIdleEditor(
  approval: Approval,
  { involved, content }: Pick<SubjectState, 'involved' | 'content'>,
): InvolvedPeople {
  const { lastReadVersion } = approval;
  const author = involved['last-editor'];
  if (author === undefined || lastReadVersion === undefined || lastReadVersion.number !== content.version)
    return involved;
  // A read that found edits lists the author if their version was one of them. An erased person could be the author.
  const editors = unapprovedEditorsOf(approval);
  const isLeftOut = editors.length > 0 && !editors.some((id) => id === author || isFormer(id));
  return lastReadVersion.isUnchanged || isLeftOut ? { ...involved, 'last-editor': undefined } : involved;
}
