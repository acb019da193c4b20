import type { AccountId, Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import type { Effect, SubjectFacts, SubjectKey, SubjectWithHistory } from '../../../site/subjects/core/model';
import { effectsOf } from '../approval';
import type { Approval } from '../model';
import { holdsIn, seriesOf, verdictOf } from './verdict';

/**
 * A label that an approval adds follows its verdict: Baton removes it when the verdict stops holding, and restores it
 * when the verdict holds again. Once a person sets or removes the label, Baton leaves it alone.
 */

/**
 * The result of Baton's last action on a label. `changing` is stored before each write, so that a write that gets no
 * response still counts as Baton's. A `released` label was set or removed by a person, or added after a rejection, and
 * is left alone.
 */
export const LABEL_STATES = ['added', 'removed', 'changing', 'released'] as const;
export type LabelState = (typeof LABEL_STATES)[number];
export type LabelRecord = {
  readonly name: string;
  readonly state: LabelState;
  readonly at: Instant;
  /** Set if Baton's last write was a removal in a person's name, so that the product reports it as theirs. */
  readonly isAsViewer?: true;
};

/** Confluence stores labels in lowercase, while Jira labels are case-sensitive. */
export const labelName = ({ kind }: SubjectKey, label: string): string =>
  kind === 'page' ? label.toLowerCase() : label;

/** Whether the action adds a label that shows an approval. A rejection's label doesn't follow the verdict. */
export const isLabelMark = (
  { status }: Approval,
  action: Effect | undefined,
): action is Extract<Effect, { type: 'add-label' }> => status === 'approved' && action?.type === 'add-label';

/** The labels that a final outcome adds, each with the index of its effect. */
export function labelsOf(approval: Approval): ReadonlyMap<string, number> {
  const effects = approval.status !== 'pending' && approval.settled ? effectsOf(approval) : [];
  return new Map(
    effects.flatMap((effect, index) =>
      effect.type === 'add-label' ? [[labelName(approval.subject, effect.label), index]] : [],
    ),
  );
}

/** The labels that follow the verdict of this approval's series, from any version of the definition. */
export function labelsOfSeries(approval: Approval, onSubject: readonly Approval[]): readonly string[] {
  const approved = seriesOf(onSubject, approval).filter(({ status }) => status === 'approved');
  return [...new Set(approved.flatMap((each) => [...labelsOf(each).keys()]))];
}

/**
 * Whether an approval label should be added, removed or left alone. The label requires a series whose verdict holds. If
 * the deciding approval doesn't have the label, an older approval that still holds keeps it in place, but doesn't
 * restore it. That happens once an admin has taken the label out of the definition. "Deciding" is the approval that the
 * verdict comes from, and undefined means to leave the label alone.
 */
export function wantedState(
  name: string,
  onSubject: readonly Approval[],
  at: Instant,
): 'added' | 'removed' | undefined {
  const supporters = onSubject.flatMap((approval) => {
    if (!labelsOf(approval).has(name)) return [];
    const series = seriesOf(onSubject, approval);
    const { holds, by } = verdictOf(series, at);
    if (!holds || !holdsIn(series, approval, at)) return [];
    return [{ isDeciding: by === approval.id }];
  });
  if (supporters.length === 0) return 'removed';
  return supporters.some(({ isDeciding }) => isDeciding) ? 'added' : undefined;
}

export const hasLabel = ({ label = [] }: SubjectFacts, name: string): boolean => label.includes(name);

/** The longest that a write takes to land. The products' clocks can also be a little behind. */
const OWN_WRITE_MS = 3 * MINUTE_MS;

/** Whether a removal of the label at this time is the one that Baton made in a person's name. */
export const isOwnRemoval = (record: LabelRecord, removedAt: Instant): boolean =>
  record.isAsViewer === true && Math.abs(removedAt - record.at) <= OWN_WRITE_MS;

/** Names Baton as the author of the removals that it made in a person's name. */
export function withOwnRemovals(
  history: SubjectWithHistory,
  records: readonly LabelRecord[],
  baton: AccountId,
): SubjectWithHistory {
  const past = history.past.map((change, index) => {
    const before = change.facts ?? {};
    const after = history.past[index - 1]?.facts ?? history.state.facts;
    const isOwn = records.some(
      (record) => isOwnRemoval(record, change.at) && hasLabel(before, record.name) && !hasLabel(after, record.name),
    );
    return isOwn ? { ...change, by: baton } : change;
  });
  return { ...history, past };
}

/** Compares the record with the subject. The label is `released` if anyone but Baton has set or removed it since. */
export function observedState(record: LabelRecord, history: SubjectWithHistory, baton: AccountId): LabelState {
  const { name, state, at } = record;
  const isPresent = hasLabel(history.state.facts, name);
  const { past } = withOwnRemovals(history, [record], baton);
  // `past` is newest first, and has the facts from before each change.
  const lastToggle = past.find(({ facts }) => facts !== undefined && hasLabel(facts, name) !== isPresent);
  if (lastToggle !== undefined && lastToggle.at >= at && lastToggle.by !== baton) return 'released';
  const actualState = isPresent ? 'added' : 'removed';
  // Even if the history shows no such change, a label that isn't as Baton left it was changed by someone else.
  return state === 'changing' || state === actualState ? actualState : 'released';
}

/** Whether a copy has a label only because Baton added it to the original, which Baton may no longer be able to read. */
export function isInherited(
  record: LabelRecord,
  { ofCopy, ofOriginal }: { readonly ofCopy: SubjectWithHistory; readonly ofOriginal?: SubjectWithHistory },
  baton: AccountId,
): boolean {
  if (record.state === 'released') return false;
  const addedFromTheStart: LabelRecord = { ...record, state: 'added', at: 0 };
  const isUntouchedOnCopy = observedState(addedFromTheStart, ofCopy, baton) === 'added';
  if (!isUntouchedOnCopy) return false;
  const isOnOriginal = ofOriginal !== undefined && hasLabel(ofOriginal.state.facts, record.name);
  // Only a label that is on the original can turn out to be a person's. Otherwise, the record's word stands, so that a
  // copy never looks approved by mistake.
  return !isOnOriginal || observedState(record, ofOriginal, baton) === 'added';
}

/** When the label was first due to be added to the subject, or infinity if it never was. */
export const labeledSince = (onSubject: readonly Approval[], name: string): Instant =>
  Math.min(
    ...onSubject.flatMap((approval) =>
      approval.status !== 'pending' && labelsOf(approval).has(name) ? approval.finalAt : [],
    ),
  );
