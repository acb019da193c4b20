import { PermanentError } from '../../../base/shared/errors';
import { list } from '../../../base/shared/format';
import { inSequence } from '../../../base/shared/parallel';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { SubjectKey, SubjectWithHistory } from '../../../site/subjects/core/model';
import { writeProperties } from '../../../site/subjects/properties';
import type { Subjects } from '../../../site/subjects/subjects';
import type { Approval } from '../../core/model';
import { isInherited, labelsOf, wantedState } from '../../core/verdict/label-state';
import { createApprovalQueries, type StoredApproval } from '../../store/store';
import { createSubjectIndex, isForeign, isUncorrectedCopy, type SubjectEntry } from '../../store/subject-index';
import { type EnvironmentDeps, readOwnApprovalId, withEnvironment } from '../subject/environment';
import { inferRecord, type LabelDeps } from '../subject/labels';
import { PROPERTY, toSubjectProperties } from '../subject/state-property';
import {
  describeLabels,
  describeWrongField,
  FOR_SEARCHES,
  overstatesApproval,
  readProperties,
  type WrongMarkDeps,
} from '../subject/wrong-marks';

/** The products copy labels and properties along with a subject. This file finds those that are Baton's, and removes them. */

export type InheritedMarkDeps = Omit<LabelDeps, 'fetchOwnAccount'> &
  EnvironmentDeps &
  WrongMarkDeps & {
    jira: Pick<Jira, 'fetchOwnAccount'>;
    subjects: Pick<Subjects, 'putProperty'>;
  };

/** `originals` are IDs of the same kind of subject. A copy of an uncorrected copy has several. */
export type Copy = { readonly copy: SubjectKey; readonly originals: readonly string[] };

/** The labels come first, because the property is how a later attempt finds the copy and its original. */
export async function removeInheritedMarks(deps: InheritedMarkDeps, source: Copy): Promise<void> {
  const { copy } = source;
  // Jira can refuse a label and still take the property.
  const [labels] = await Promise.allSettled([removeInheritedLabels(deps, source)]);
  const isRefused = labels.status === 'rejected' && labels.reason instanceof PermanentError;
  if (labels.status === 'rejected' && !(isRefused && copy.kind === 'work-item')) throw labels.reason;
  await resetProperties(deps, copy);
  if (labels.status === 'rejected') throw labels.reason;
}

/** Each label is checked only once, so a person can add it again. */
async function removeInheritedLabels(deps: InheritedMarkDeps, source: Copy): Promise<void> {
  const { clock, subjects } = deps;
  const found = await inspectLabels(deps, source);
  if (found === undefined) return;
  const { ofCopy, unchecked, inherited, own } = found;
  for (const name of unchecked) {
    const isSupported = wantedState(name, own, clock.now()) !== 'removed';
    if (inherited.includes(name) && !isSupported) await subjects.setLabel(ofCopy.state.subject, name, false);
    // A label that the copy's own approval adds follows that approval's verdict from now on.
    const followsVerdict = inherited.includes(name) && approvedLabelsOf(own).includes(name);
    const state = isSupported ? 'added' : 'removed';
    await createSubjectIndex(deps).noteLabel(source.copy, {
      name,
      state: followsVerdict ? state : 'released',
      at: clock.now(),
    });
  }
}

/** The inherited labels that no approval of the copy itself supports. Pass `ofCopy` if the copy has just been read. */
export async function fetchWrongLabels(
  deps: InheritedMarkDeps,
  source: Copy,
  ofCopy?: SubjectWithHistory,
): Promise<readonly string[]> {
  const { inherited = [], own = [] } = (await inspectLabels(deps, source, ofCopy)) ?? {};
  return inherited.filter((name) => wantedState(name, own, deps.clock.now()) === 'removed');
}

/** Undefined if no label of an original is left to check. Throws `subject-gone` if Baton can't read the copy. */
async function inspectLabels(deps: InheritedMarkDeps, { copy, originals }: Copy, alreadyRead?: SubjectWithHistory) {
  const [onCopy, onOriginals] = await Promise.all([
    loadSubject(deps, copy),
    Promise.all(originals.map((id) => loadSubject(deps, { kind: copy.kind, id }))),
  ]);
  const own = statesOf(onCopy.stored);
  const candidates = onOriginals
    .map((original) => ({
      ...original,
      names: approvedLabelsOf(statesOf(original.stored)).filter((name) => isUnchecked(name, onCopy.entry, own)),
    }))
    .filter(({ names }) => names.length > 0);
  if (candidates.length === 0) return undefined;

  const ofCopy = alreadyRead ?? (await deps.subjects.readWithHistory(copy));
  if (ofCopy === undefined) throw new PermanentError('subject-gone');
  const baton = await deps.jira.fetchOwnAccount();
  const inherited = await inSequence(candidates, async ({ subject, entry, stored, names }) => {
    const ofOriginal = await deps.subjects.readWithHistory(subject);
    const records = await inSequence(
      names,
      async (name) => entry.labels?.find((label) => label.name === name) ?? inferRecord(deps, stored, name),
    );
    return records.filter((record) => isInherited(record, { ofCopy, ofOriginal }, baton)).map(({ name }) => name);
  });
  const unchecked = unique(candidates.flatMap(({ names }) => names));
  return { ofCopy, own, unchecked, inherited: unique(inherited.flat()) };
}

/** The action of the copy's own approval finds an inherited label in place, and records it as a person's. */
function isUnchecked(name: string, { labels, copy }: SubjectEntry, own: readonly Approval[]): boolean {
  const record = labels?.find((label) => label.name === name);
  if (record === undefined) return true;
  return isUncorrectedCopy({ copy }) && record.state === 'released' && approvedLabelsOf(own).includes(name);
}

/** A refusal doesn't matter if the copy hasn't inherited the properties. */
async function resetProperties(deps: InheritedMarkDeps, copy: SubjectKey): Promise<void> {
  try {
    await writeProperties(withEnvironment(deps.subjects, deps), copy, () => loadWantedProperties(deps, copy));
  } catch (error) {
    if (!(error instanceof PermanentError) || (await mayHaveInheritedProperties(deps, copy))) throw error;
  }
}

async function mayHaveInheritedProperties(deps: InheritedMarkDeps, copy: SubjectKey): Promise<boolean> {
  const [shown, { entry, stored }] = await Promise.all([readProperties(deps, copy), loadSubject(deps, copy)]);
  if (shown === undefined) return true;
  const wanted = toSubjectProperties(copy.kind, statesOf(stored));
  return isForeign(await readOwnApprovalId(deps, shown[PROPERTY]), entry) || overstatesApproval(shown, wanted);
}

/** Names what wrongly says "approved" on a copy that Baton has just read. Undefined if nothing does. */
export async function describeInheritedMarks(
  deps: InheritedMarkDeps,
  source: Copy,
  ofCopy: SubjectWithHistory,
): Promise<string | undefined> {
  const { copy } = source;
  const [labels, shown, wanted, field] = await Promise.all([
    fetchWrongLabels(deps, source, ofCopy),
    readProperties(deps, copy),
    loadWantedProperties(deps, copy),
    describeWrongField(deps, copy),
  ]);
  const isSearchWrong = shown === undefined || overstatesApproval(shown, wanted);
  const marks = [describeLabels(labels), isSearchWrong ? FOR_SEARCHES : undefined, field];
  return list(marks.filter((mark) => mark !== undefined)) || undefined;
}

const loadWantedProperties = async (deps: InheritedMarkDeps, copy: SubjectKey) =>
  toSubjectProperties(copy.kind, statesOf((await loadSubject(deps, copy)).stored));

async function loadSubject(deps: InheritedMarkDeps, subject: SubjectKey) {
  const entry = await createSubjectIndex(deps).load(subject);
  return { subject, entry, stored: await createApprovalQueries(deps.store).loadMany(entry.approvals) };
}

const approvedLabelsOf = (approvals: readonly Approval[]): readonly string[] =>
  unique(approvals.flatMap((approval) => (approval.status === 'approved' ? [...labelsOf(approval).keys()] : [])));

const statesOf = (stored: readonly StoredApproval[]): readonly Approval[] => stored.map(({ state }) => state);
const unique = (names: readonly string[]): readonly string[] => [...new Set(names)];
