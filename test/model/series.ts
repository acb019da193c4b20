/** What the approvals of one subject by one definition mean together: Current, Last word, and No shortcut. */

/** An approval as people experienced it. Times are only compared, so any increasing numbers will do. */
export type Told<Id = string> = {
  readonly id: Id;
  /** The approval that this one renews or restarts. */
  readonly follows?: Id;
  /** Missing while it is pending, also after its outcome was undone. */
  readonly end?: 'approved' | 'rejected' | 'expired' | 'cancelled';
  /** Whether the time to undo is over. */
  readonly isFinal: boolean;
  /** Whether it is neither lapsed nor outdated. */
  readonly isCurrent: boolean;
  readonly isDeleted: boolean;
  /** Whether it was approved for a limited time. */
  readonly hasValidity?: boolean;
  /** Whether it was requested because of an edit, rather than for a new term. */
  readonly isAboutEdit?: boolean;
  /** Whether anyone's last decision was a rejection or a request for changes, even one that a new round cleared. */
  readonly hasObjection: boolean;
  /** Missing if a deadline rejected it. */
  readonly rejectedByPeopleAt?: number;
  /** Its earliest approving decision that stands, or the start of a silence that passed a step or still can. */
  readonly consentSince?: number;
};

/** In the order of their starts, with the archived and deleted ones. */
export type Series<Id = string> = readonly Told<Id>[];

const brokenOf = (checks: Record<string, boolean>): string[] => Object.keys(checks).filter((text) => checks[text]);

export function isOverruled<Id>(series: Series<Id>, approval: Told<Id>): boolean {
  const { consentSince = Number.POSITIVE_INFINITY } = approval;
  return series.some(
    (other, position) =>
      other !== approval &&
      other.rejectedByPeopleAt !== undefined &&
      (series.indexOf(approval) < position || consentSince < other.rejectedByPeopleAt),
  );
}

/** Why an approval's own `holds` must be false. If there is no reason, it must be true. */
export const reasonsAgainst = <Id>(series: Series<Id>, approval: Told<Id>): string[] =>
  brokenOf({
    'Current: it is not approved': approval.end !== 'approved',
    'Current: it can still be undone': approval.end === 'approved' && !approval.isFinal,
    'Current: it is outdated or has lapsed': !approval.isCurrent,
    'Current: it was deleted': approval.isDeleted,
    'Last word: a rejection overrules it': isOverruled(series, approval),
  });

/** A cancelled approval is skipped, unless someone objected in it. */
const counts = <Id>({ end, hasObjection }: Told<Id>): boolean => end !== 'cancelled' || hasObjection;

const isUnanswered = <Id>({ end, hasObjection, rejectedByPeopleAt }: Told<Id>): boolean =>
  !hasObjection && (end === 'expired' || (end === 'rejected' && rejectedByPeopleAt === undefined));

/**
 * A renewal changes the answer only when people approve it, or object. So `newer` begins after the renewals that ended
 * unanswered, and a request that follows one of the `renewable` IDs is a renewal too.
 */
function after<Id>(series: Series<Id>, approval: Told<Id>): { newer: Series<Id>; renewable: readonly unknown[] } {
  const later = series.slice(series.indexOf(approval) + 1).filter(counts);
  const renewable: unknown[] = [approval.id];
  for (const each of later) {
    if (!approval.hasValidity || !renewable.includes(each.follows) || each.isAboutEdit || !isUnanswered(each)) break;
    renewable.push(each.id);
  }
  return { newer: later.slice(renewable.length - 1), renewable };
}

export const newerThan = <Id>(series: Series<Id>, approval: Told<Id>): Series<Id> => after(series, approval).newer;

/** Why the series' verdict must not hold by this approval. If there is no reason, it must. */
export function reasonsAgainstVerdict<Id>(series: Series<Id>, approval: Told<Id>): string[] {
  const { newer, renewable } = after(series, approval);
  const isUnfinished = ({ end, isFinal, isCurrent }: Told<Id>) =>
    end === undefined || (end === 'approved' && !isFinal && isCurrent);
  const continuesIt = (each: Told<Id>) =>
    renewable.includes(each.follows) && isUnfinished(each) && !isOverruled(series, each);
  const isCancelled = newer.at(-1)?.end === 'cancelled';
  return [
    ...reasonsAgainst(series, approval),
    ...brokenOf({
      'Last word: an objection was cancelled away': isCancelled,
      'Last word: a newer approval decides': !isCancelled && (newer.length > 1 || !newer.every(continuesIt)),
    }),
  ];
}

/** The approval by which the series' verdict holds, if it does. */
export const holderOf = <Id>(series: Series<Id>): Told<Id> | undefined =>
  series.findLast((each) => reasonsAgainstVerdict(series, each).length === 0);

export type SubjectSeries<Id> = {
  readonly series: Series<Id>;
  readonly isDirect?: boolean;
  readonly isArchived?: boolean;
};

/** Whether a surface that shows one state for several series must say "Approved", or must not. Undefined if it may. */
export function saysApproved<Id>(allSeries: readonly SubjectSeries<Id>[]): boolean | undefined {
  const holds = ({ series }: SubjectSeries<Id>) => holderOf(series) !== undefined;
  const isOpen = ({ series }: SubjectSeries<Id>) => series.some((each) => !each.end && !isOverruled(series, each));
  const isWaiting = (each: SubjectSeries<Id>) => isOpen(each) && !holds(each);
  if (!allSeries.some(holds)) return false;
  const counting = allSeries.filter((each) => each.series.some(counts) && (!each.isArchived || isWaiting(each)));
  // A direct request shows only where no definition was used.
  const byDefinition = counting.filter(({ isDirect }) => !isDirect);
  if (byDefinition.length > 0) return byDefinition.every(holds);
  if (counting.some(isWaiting)) return false;
  return (counting.length > 0 && counting.every(holds)) || undefined;
}

/**
 * What can approve an approval. `removal` is that of the last undecided person, by a Jira admin or a direct requester.
 * `step-left` is for a step that was asked only because a number was empty. `rule` is Approve without asking.
 */
const APPROVING = ['decision', 'deadline', 'removal', 'readable-again', 'step-left', 'rule'] as const;
/** What can make the verdict hold by an approval that was already approved. */
const RESTORING = [
  'undo-time-over',
  'edit',
  'move',
  'report',
  'rejection-undone',
  'cancelled',
  'readable-again',
] as const;

export type Cause = (typeof APPROVING | typeof RESTORING)[number];

/** Whether a verdict has come to hold by an approval without a cause that allows it. `before` is how it stood then. */
export function isShortcut<Id>(before: Told<Id> | undefined, causes: readonly Cause[]): boolean {
  const allowed: readonly Cause[] = before?.end === 'approved' ? RESTORING : APPROVING;
  return !causes.some((cause) => allowed.includes(cause));
}
