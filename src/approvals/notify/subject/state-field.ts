import { isDeepStrictEqual } from 'node:util';
import type { Ports } from '../../../base/ports';
import { type ApprovalId, toApprovalId } from '../../../base/shared/brand';
import { PermanentError, TransientError } from '../../../base/shared/errors';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Surfaces } from '../../../messaging/delivery/sending/surfaces';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { findStateFieldId, type StateFieldIdDeps } from '../../../site/subjects/fields/state-field-id';
import { isTrial } from '../../core/approval';
import type { Approval } from '../../core/model';
import { createApprovalQueries } from '../../store/store';
import { createSubjectIndex, type SubjectEntry } from '../../store/subject-index';
import { findArchivedDefinitions } from '../archived';
import { toStateFieldValue } from './state-field-value';

/**
 * Keeps the Jira field "Baton approval" up to date. Jira reports each write as an edit, which can set off automation
 * rules. So the subject's entry remembers the last value, and Baton writes only a different one.
 */

export type StateFieldDeps = StateFieldIdDeps &
  Pick<Ports, 'wait'> & {
    jira: Pick<Jira, 'fetchWorkItems' | 'setAppField'>;
    definitions: Parameters<typeof findArchivedDefinitions>[0];
  };

type WantedField = {
  readonly entry: SubjectEntry;
  readonly approvals: readonly Approval[];
  readonly value: string | null;
};

const MAX_ROUNDS = 3;

/** Writes the field after the property, so that the property never waits for it. If either fails, the row is retried. */
export function withStateField<S extends Pick<Surfaces, 'property'>>(surface: S, deps: StateFieldDeps): S {
  const property: Surfaces['property'] = async (context) => {
    await surface.property(context);
    const { row, snapshot } = context;
    if (snapshot.subject?.kind !== 'work-item') return;
    const wanted = await loadWantedField(deps, snapshot.subject, [toApprovalId(row.record)]);
    const isRealRequest = wanted.approvals.some((approval) => approval.id === row.record && !isTrial(approval));
    if (!isRealRequest) return;
    // An earlier attempt may have overwritten another approval's newer value.
    await syncField(deps, snapshot.subject, wanted, row.attempts > 1);
  };
  return { ...surface, property };
}

/** Jira can copy the field to a clone, with or without the property. */
export async function correctCopiedField(deps: StateFieldDeps, copy: SubjectKey): Promise<void> {
  const isInDoubt = true;
  await syncField(deps, copy, await loadWantedField(deps, copy), isInDoubt);
}

/** `expected` approvals are read in one call with the entry, because a bulk change has few calls to spare. */
export async function loadWantedField(
  deps: Pick<StateFieldDeps, 'store' | 'wait' | 'definitions'>,
  subject: SubjectKey,
  expected: readonly ApprovalId[] = [],
): Promise<WantedField> {
  const { loadMany } = createApprovalQueries(deps.store);
  const [entry, known] = await Promise.all([createSubjectIndex(deps).load(subject), loadMany(expected)]);
  const stored = isDeepStrictEqual(entry.approvals, expected) ? known : await loadMany(entry.approvals);
  const approvals = stored.map(({ state }) => state);
  return {
    entry,
    approvals,
    value: toStateFieldValue(approvals, await findArchivedDefinitions(deps.definitions, approvals)),
  };
}

/** Several invocations may write at once, and the last write wins. So each one checks afterward that its value is current. */
async function syncField(
  deps: StateFieldDeps,
  subject: SubjectKey,
  first: WantedField,
  wasInDoubt: boolean,
): Promise<void> {
  let wanted = first;
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    const { stateField = { value: null } } = wanted.entry;
    const isInDoubt = wasInDoubt || round > 0 || stateField.isUnconfirmed === true;
    if (!isInDoubt && stateField.value === wanted.value) return;
    await writeField(deps, subject, wanted, isInDoubt);
    const latest = await loadWantedField(deps, subject, wanted.entry.approvals);
    if (latest.value === wanted.value) return;
    wanted = latest;
  }
  throw new TransientError('the state of the subject kept changing');
}

/** If the remembered value `isInDoubt`, asks Jira whether the field needs the write. */
async function writeField(
  deps: StateFieldDeps,
  subject: SubjectKey,
  { entry, value }: WantedField,
  isInDoubt: boolean,
): Promise<void> {
  const { jira } = deps;
  const field = await findStateFieldId(deps, isInDoubt);
  if (field === undefined && entry.stateField === undefined) return;
  // The field still has an earlier value, so an admin must hear of this.
  if (field === undefined) throw new PermanentError('jira-404');

  const { noteStateField } = createSubjectIndex(deps);
  const [item] = isInDoubt ? await jira.fetchWorkItems([subject.id], [field]) : [];
  const isUpToDate = item !== undefined && (item.fields[field] ?? null) === value;
  if (isUpToDate && value === null && entry.stateField === undefined) return;
  let lastRead = entry;
  if (!isUpToDate) {
    lastRead = await noteStateField(subject, { value: entry.stateField?.value ?? null, isUnconfirmed: true }, entry);
    await jira.setAppField(subject.id, field, value);
  }
  await noteStateField(subject, { value }, lastRead);
}
