import { PAGE_OWNER } from '../cast';
import type { Edit } from '../world-log';
import { isBoundToContent } from './facts';
import { approvalsOf, type Observed, observedOn } from './observed';

/** Who has edited a subject since it was requested or approved, according to the simulation's own log. */

export const formerOf = ({ day, polls }: Observed): Observed | undefined =>
  observedOn(day).find(({ id }) => id === polls[0]?.follows);

/** The approval itself if it was approved by then, or else the last approved one that it restarts or renews. */
function lastApprovedOf(observed: Observed | undefined, at: number): Observed | undefined {
  if (observed === undefined || observed.plan.place.kind !== 'page') return undefined;
  const isApproved = observed.polls.findLast((poll) => poll.at <= at)?.state === 'approved';
  return isApproved ? observed : lastApprovedOf(formerOf(observed), at);
}

/** A new request about an edited page is about that edit too, although it doesn't follow the approval that was outdated. */
function lastApprovedBefore({ day, plan, polls: [start] }: Observed, at: number): Observed | undefined {
  if (start === undefined || plan.direct !== undefined || plan.place.kind !== 'page') return undefined;
  return observedOn(day, { plan, until: at }).findLast(({ polls }) => {
    const last = polls.at(-1);
    return last?.state === 'approved' && last.outdated && polls.some((poll) => poll.final && poll.at <= start.at);
  });
}

/** Begins with the edit that made the text at `from`. */
export const editsBetween = (
  { day, plan }: Pick<Observed, 'day' | 'plan'>,
  from: number,
  to: number,
): readonly (Edit | undefined)[] => day.world.text.get(plan.place.id)?.between(from, to) ?? [];

/** Everyone who had a hand in these edits. Baton can't know who uploaded a file that another upload has replaced. */
export function writersOf(edits: readonly (Edit | undefined)[]): readonly string[] {
  const uploader = edits.findLast((edit) => edit?.uploader)?.uploader;
  return [...new Set([...edits.flatMap((edit) => [edit?.by, edit?.coWriter]), uploader])].filter(
    (who) => who !== undefined,
  );
}

/** Whether the person had a hand in any text of the subject by then, or has set a work item's fields or labels. */
export function hasWritten({ day, plan }: Pick<Observed, 'day' | 'plan'>, who: string, at: number): boolean {
  const { field, fieldEditor } = day.world;
  // Only the admin changes the field that names approvers.
  const hasNamedApprovers = who === ADMIN_HANDLE && (field.get(plan.place.id)?.between(0, at).length ?? 0) > 1;
  const hasSetFields = hasNamedApprovers || fieldEditor.get(plan.place.id)?.between(0, at).includes(who) === true;
  const hasLabeled =
    plan.place.kind === 'work-item' &&
    day.messages.confidential.some((each) => each.by === who && each.place.id === plan.place.id && each.at <= at);
  return (
    hasSetFields || hasLabeled || editsBetween({ day, plan }, 0, at).some((edit) => writersOf([edit]).includes(who))
  );
}

const ADMIN_HANDLE = 'ada';

/**
 * The edits of the text since the subject was requested, or last approved, that no later edit has undone. The requests
 * that this one restarts count too.
 */
export function lastingEditsOf(observed: Observed, at: number): readonly Edit[] {
  const { place, terms } = observed.plan;
  if (terms.onChange === 'ignore' || (place.kind === 'page' && terms.ignoreMinorEdits)) return [];
  const edits = editsBetween(observed, watchedSince(observed), at);
  const texts = edits.map((edit) => edit?.text ?? place.title);
  const isLasting = (index: number) => !texts.slice(index).some((text) => texts.slice(0, index).includes(text));
  return edits.flatMap((edit, index) => (edit !== undefined && index > 0 && isLasting(index) ? [edit] : []));
}

function watchedSince(observed: Observed): number {
  const former = formerOf(observed);
  if (former === undefined) return observed.polls[0]?.at ?? Number.POSITIVE_INFINITY;
  const close = former.polls.at(-1)?.state === 'approved' ? approvalsOf(former).at(-1) : undefined;
  return close?.at ?? watchedSince(former);
}

/** The people who may have the right to request approval again because of an edit: its editors, and the page's owner. */
export function editorsAndOwnerOf(observed: Observed, at: number): readonly string[] {
  const approved = lastApprovedOf(observed, at) ?? lastApprovedBefore(observed, at);
  const close = approved && approvalsOf(approved).at(-1);
  if (approved === undefined || close === undefined || !isBoundToContent(observed)) return [];
  // An edit that was ignored as minor comes to light with the next one.
  const from = observed.plan.terms.ignoreMinorEdits ? 0 : close.readFrom;
  const editors = editsBetween(observed, from, at)
    .slice(1)
    .flatMap((edit) => writersOf([edit]));
  return editors.length === 0 ? [] : [...editors, PAGE_OWNER];
}

/** The same people without the owner, unless the owner has edited too. */
export const editorsSinceApproval = (observed: Observed, at: number): readonly string[] =>
  editorsAndOwnerOf(observed, at).slice(0, -1);

export const editorsBehind = (observed: Observed): readonly string[] => writersOf(editsBehind(observed));

/** The edits that this request is about beyond doubt: they changed the text since it last was the approved one. */
export function editsBehind(observed: Observed): readonly (Edit | undefined)[] {
  const [start] = observed.polls;
  const approved = start && lastApprovedOf(formerOf(observed), start.readFrom);
  const close = approved && approvalsOf(approved).at(-1);
  if (!start || !close || !isBoundToContent(observed) || observed.plan.terms.ignoreMinorEdits) return [];
  const approvedTexts = editsBetween(observed, close.readFrom, close.at).map((edit) => edit?.text);
  const edits = editsBetween(observed, close.at, start.readFrom);
  const undoneAt = edits.findLastIndex((edit) => approvedTexts.includes(edit?.text));
  return edits.filter((edit, index) => index > undoneAt && edit?.text !== edits[index - 1]?.text);
}
