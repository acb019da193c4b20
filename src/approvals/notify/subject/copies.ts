import { observeRefusal } from '../../../base/ledger/observations';
import type { Ports } from '../../../base/ports';
import { toApprovalId } from '../../../base/shared/brand';
import { describeError, PermanentError } from '../../../base/shared/errors';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import { type SubjectKey, subjectRef } from '../../../site/subjects/core/model';
import { writeProperties } from '../../../site/subjects/properties';
import type { Subjects } from '../../../site/subjects/subjects';
import { createApprovalQueries } from '../../store/store';
import { createSubjectIndex } from '../../store/subject-index';
import { type LabelDeps, removeInheritedLabels } from './labels';
import { correctCopiedField, type StateFieldDeps } from './state-field';
import { toSubjectProperties } from './state-property';

export type CopyDeps = Omit<LabelDeps, 'fetchOwnAccount'> &
  Pick<Ports, 'clock' | 'log'> & {
    jira: Pick<Jira, 'fetchOwnAccount'>;
    subjects: Pick<Subjects, 'putProperty'>;
  };

/** References to the original: the approval in the copy's property, and the ID in the product's event. */
type Origin = { readonly approval: unknown; readonly copyOf?: string };

/** The products copy labels and properties along with the subject, so a copy would otherwise appear approved. */
export async function correctCopy(deps: CopyDeps, copy: SubjectKey, { approval, copyOf }: Origin): Promise<void> {
  const { store, jira, subjects } = deps;
  const { loadMany } = createApprovalQueries(store);
  const [copiedApproval] = typeof approval === 'string' ? await loadMany([toApprovalId(approval)]) : [];
  // If neither reference names an original, the copy stands for it, and its labels are left alone.
  const originalInEvent = copyOf === undefined ? copy : { kind: copy.kind, id: copyOf };
  const original = copiedApproval?.state.subject ?? originalInEvent;
  // The labels come first, because the property is how a later attempt finds the copy and its original.
  try {
    if (subjectRef(original) !== subjectRef(copy))
      await removeInheritedLabels({ ...deps, fetchOwnAccount: jira.fetchOwnAccount }, copy, original);
  } catch (error) {
    await reportRefusal(deps, copy, error);
  }
  await writeProperties(subjects, copy, async () => {
    const stored = await loadMany((await createSubjectIndex(deps).load(copy)).approvals);
    return toSubjectProperties(
      copy.kind,
      stored.map(({ state }) => state),
    );
  });
}

export async function correctFieldOfCopy(deps: CopyDeps & StateFieldDeps, copy: SubjectKey): Promise<void> {
  if (copy.kind === 'work-item')
    await correctCopiedField(deps, copy).catch((error) => reportRefusal(deps, copy, error));
}

/** Throws any other error, so that the event is handled again. */
async function reportRefusal(deps: CopyDeps, copy: SubjectKey, error: unknown): Promise<void> {
  if (!(error instanceof PermanentError)) throw error;
  deps.log.warn('copy-not-corrected', { subject: subjectRef(copy), ...describeError(error) });
  await observeRefusal(deps, 'copy-correction', error);
}
