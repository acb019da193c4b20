import { isDeepStrictEqual } from 'node:util';
import type { Ports } from '../../../base/ports';
import { type ApprovalId, toApprovalId } from '../../../base/shared/brand';
import { PermanentError, TransientError, unlessRefused } from '../../../base/shared/errors';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { Surfaces } from '../../../messaging/delivery/sending/surfaces';
import type { SubjectKey } from '../../../site/subjects/core/model';
import { isForbiddenByJira } from '../../../site/subjects/core/writes/obstacles';
import { findStateFieldId, type StateFieldIdDeps } from '../../../site/subjects/fields/state-field-id';
import { isTrial } from '../../core/approval';
import type { Approval } from '../../core/model';
import { findArchivedDefinitions } from '../../definition/archived';
import { createApprovalQueries } from '../../store/store';
import { createSubjectIndex, type SubjectEntry } from '../../store/subject-index';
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

/** `writer` is the ID of the approval whose row writes, or `COPY`. It stays the same in a retry. */
type FieldWrite = { readonly subject: SubjectKey; readonly writer: string };

const COPY = 'copy';
const MAX_ROUNDS = 4;

/** Writes the field after the property, so that the property never waits for it. If either fails, the row is retried. */
export function withStateField<S extends Pick<Surfaces, 'property'>>(surface: S, deps: StateFieldDeps): S {
  const field: Surfaces['property'] = async ({ row, snapshot: { subject } }) => {
    if (subject?.kind !== 'work-item') return;
    const wanted = await loadWantedField(deps, subject, [toApprovalId(row.record)]);
    const isRealRequest = wanted.approvals.some((approval) => approval.id === row.record && !isTrial(approval));
    if (isRealRequest) await syncField(deps, { subject, writer: row.record }, wanted);
  };
  const property: Surfaces['property'] = async (context) => {
    try {
      await surface.property(context);
    } catch (error) {
      // The property needs the permission to edit the work item, but an app's own field doesn't.
      if (error instanceof PermanentError && isForbiddenByJira(error.code)) await unlessRefused(field(context));
      throw error;
    }
    await field(context);
  };
  return { ...surface, property };
}

/** Jira can copy the field to a clone, with or without the property. */
export async function correctCopiedField(deps: StateFieldDeps, copy: SubjectKey): Promise<void> {
  await syncField(deps, { subject: copy, writer: COPY }, await loadWantedField(deps, copy));
}

/** Corrects a value that an earlier version wrote. A field that Baton has never written stays empty. */
export async function correctWrittenField(deps: StateFieldDeps, { id, subject }: Approval): Promise<void> {
  const wanted = await loadWantedField(deps, subject);
  if (wanted.entry.stateField !== undefined) await syncField(deps, { subject, writer: id }, wanted);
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
async function syncField(deps: StateFieldDeps, write: FieldWrite, first: WantedField): Promise<void> {
  let wanted = first;
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    const { stateField = { value: null } } = wanted.entry;
    const isInDoubt = write.writer === COPY || stateField.writers !== undefined;
    if (!isInDoubt && stateField.value === wanted.value) return;
    const isDone = await tryWriteField(deps, write, wanted, isInDoubt);
    const latest = await loadWantedField(deps, write.subject, wanted.entry.approvals);
    if (isDone && latest.value === wanted.value) return;
    wanted = latest;
  }
  throw new TransientError('the state of the subject kept changing');
}

/**
 * If the remembered value `isInDoubt`, asks Jira whether the field needs the write. Returns false if the entry has
 * changed meanwhile, because another write may then have landed after this one.
 */
async function tryWriteField(
  deps: StateFieldDeps,
  { subject, writer }: FieldWrite,
  { entry, value }: WantedField,
  isInDoubt: boolean,
): Promise<boolean> {
  const { jira } = deps;
  const { stateField } = entry;
  const field = await findStateFieldId(deps, isInDoubt);
  // The site check reports this once, instead of a failure for each approval.
  if (field === undefined && stateField === undefined) return true;
  // The field still has an earlier value, so an admin must hear of this.
  if (field === undefined) throw new PermanentError('jira-404');

  const inJira = isInDoubt ? await fetchValue(deps, subject, field) : undefined;
  if (inJira === null && value === null && stateField === undefined) return true;
  const { noteStateField } = createSubjectIndex(deps);
  const others = stateField?.writers?.filter((each) => each !== writer) ?? [];
  const confirmed = others.length === 0 ? { value } : { value, writers: others };
  const confirm = async (lastRead: SubjectEntry) => (await noteStateField(subject, lastRead, confirmed)) !== undefined;
  if (inJira === value) return confirm(entry);

  const announced = await noteStateField(subject, entry, {
    value: inJira ?? stateField?.value ?? null,
    writers: [...others, writer],
  });
  if (announced === undefined) return false;
  await jira.setAppField(subject.id, field, value);
  return confirm(announced);
}

/** Null if the field is empty, and undefined if Jira doesn't return the work item. */
async function fetchValue(
  { jira }: StateFieldDeps,
  { id }: SubjectKey,
  field: string,
): Promise<string | null | undefined> {
  const [item] = await jira.fetchWorkItems([id], [field]);
  const value = item?.fields[field];
  return item && (typeof value === 'string' ? value : null);
}
