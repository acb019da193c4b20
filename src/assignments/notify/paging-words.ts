import type { AccountId } from '../../base/shared/brand';
import { plural, shortListParts } from '../../base/shared/format';
import { joinPhrases, type Phrase, phrase } from '../../messaging/templates/phrase';
import { pagesIn } from '../core/assignment';
import type { Ask, Assignment } from '../schema/assignment-schema';

/** On-call work goes to the lead before the whole pool was asked, so its texts name people instead of the pool. */

const MAX_NAMED = 5;

/** "Baton asked Ana, who declined, and Ben, who hasn’t answered." */
export function whoWasAskedText(assignment: Assignment): Phrase {
  const offers = latestOffersIn(assignment);
  const declined = offers.filter(({ declinedAt }) => declinedAt !== undefined).map(({ to }) => to);
  const silent = offers.filter(({ declinedAt }) => declinedAt === undefined).map(({ to }) => to);
  const groups = [
    groupText(declined, 'declined'),
    groupText(silent, plural(silent.length, 'hasn’t answered', 'haven’t answered')),
  ].filter((group) => group.length > 0);
  return groups.length === 0 ? ['Nobody has accepted.'] : phrase`Baton asked ${joinPhrases(groups, ', and ')}.`;
}

/** A holder who passes the work on is among the `asked` too, but accepted their offer. */
function latestOffersIn(assignment: Assignment): readonly Ask[] {
  const people = new Set([...assignment.asked, ...pagesIn(assignment).map(({ to }) => to)]);
  return [...people]
    .flatMap((id) => assignment.asks.findLast(({ kind, to }) => kind === 'offer' && to === id) ?? [])
    .filter(({ isAccepted }) => !isAccepted);
}

function groupText(people: readonly AccountId[], answer: string): Phrase {
  if (people.length === 0) return [];
  const names = people.map((person) => ({ person }));
  return phrase`${shortListParts(names, { serialComma: false }, MAX_NAMED)}, who ${answer}`;
}

/** Follows the obstacle. Empty unless the work is being paged. */
export function whoIsNextText({ search, escalation }: Assignment, followsWhoWasAsked: boolean): Phrase {
  if (search?.paging === undefined) return [];
  const subject = followsWhoWasAsked ? 'It' : 'Baton';
  const { widenAt, widensTo } = search.paging;
  if (widenAt !== undefined && widensTo !== undefined)
    return phrase`${subject} asks ${{ person: widensTo }} next (${{ at: widenAt }}).`;
  if (escalation !== undefined) return followsWhoWasAsked ? ['It has no one else to ask now.'] : [];
  return widenAt === undefined ? [] : phrase`${subject} asks the lead next (${{ at: widenAt }}).`;
}
