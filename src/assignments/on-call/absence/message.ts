import type { AccountId } from '../../../base/shared/brand';
import { plural } from '../../../base/shared/format';
import { inParallel } from '../../../base/shared/parallel';
import { joinPhrases, phrase } from '../../../messaging/templates/phrase';
import type { SubjectAccess } from '../../../site/subjects/access/access';
import { subjectOf } from '../../core/assignment';
import { workItems } from '../../notify/words';
import { onCallCatalog } from '../notify/catalog';
import type { ScheduleContent } from '../notify/words';
import { type HandOverCounts, type LeaveDuties, LISTED_SHIFTS, LISTED_WORK } from './going-away';

export const NO_COVER =
  'No colleague is available for all of these shifts. Ask for single swaps in Jira, under Pools, in On call.';

/** Lists a person's unstarted work and shifts. Work items that they can't open are only counted. */
export async function buildGoingAwayContent(
  access: Pick<SubjectAccess, 'fetchAccess'>,
  reader: AccountId,
  { work, shifts, hasCover }: Pick<LeaveDuties, 'work' | 'shifts'> & { readonly hasCover?: boolean },
): Promise<ScheduleContent> {
  const subjects = work.slice(0, LISTED_WORK).map(subjectOf);
  const answers = await inParallel(subjects, (subject) => access.fetchAccess(subject, reader));
  const listed = subjects.filter((_, index) => answers[index] === 'yes');
  const lines = shifts
    .slice(0, LISTED_SHIFTS)
    .map(({ from, until }) => phrase`You’re on call from ${{ at: from }} to ${{ at: until }}.`);
  const moreShifts = shifts.length - lines.length;
  const moreWork = work.length - listed.length;
  // Reassigning takes access, which is checked here only for the first work items.
  const mayHandOver = listed.length > 0 || work.length > subjects.length;
  if (moreShifts > 0) lines.push([plural(moreShifts, 'You have # more shift.', 'You have # more shifts.')]);
  if (shifts.length > 0 && !hasCover) lines.push([NO_COVER]);
  return {
    ...onCallCatalog.say('going-away', {
      shifts: joinPhrases(lines, '\n'),
      work: work.length === 0 ? '' : workItems(work.length),
    }),
    list: listed.map((subject) => ({ subject, note: [] })),
    facts: listed.length > 0 && moreWork > 0 ? [`And ${moreWork} more`] : [],
    buttons: [...(mayHandOver ? (['hand-over-work'] as const) : []), ...(hasCover ? (['ask-to-cover'] as const) : [])],
  };
}

export function handedOverText({ offered, withoutAccess, left }: HandOverCounts): string {
  if (offered + withoutAccess + left === 0) return 'You have no unstarted work left in this pool.';
  const sentences = [
    offered > 0 &&
      `Baton is offering ${workItems(offered)} to your colleagues. You stay the assignee until someone accepts.`,
    withoutAccess > 0 &&
      plural(
        withoutAccess,
        'Baton couldn’t confirm that you can open # work item, so it stays with you. Ask your lead.',
        'Baton couldn’t confirm that you can open # work items, so they stay with you. Ask your lead.',
      ),
    left > 0 && `Baton couldn’t reassign ${workItems(left)}. Try again, or ask your lead.`,
  ];
  return sentences.filter(Boolean).join(' ');
}
