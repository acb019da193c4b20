import { type Phrase, phrase } from '../../messaging/templates/phrase';
import { isFromPool } from '../core/assignment';
import { choiceReasonTextsInRound, poolNameOf } from '../notify/words';
import type { Assignment, Holder } from '../schema/assignment-schema';
import type { Explanation } from './contract';
import { type AssignmentResolvedEvent, sourceOf } from './explanation';

/** Says how the work item came to its holder. */

export const originLines = (holder: Holder): readonly Phrase[] => [
  originOf(holder),
  ...(holder.from === undefined ? [] : [phrase`Reassigned from ${{ person: holder.from }}.`]),
];

function originOf({ id, how, by, since }: Holder): Phrase {
  const at = { at: since };
  switch (how) {
    case 'accepted':
      return phrase`Accepted ${at}.`;
    case 'automatic':
      return phrase`Assigned by Baton ${at}.`;
    case 'taken-back':
      return phrase`Assigned by Baton ${at}, in place of a choice made in Jira.`;
    case 'chosen':
      return phrase`Assigned by ${{ person: by ?? id }} ${at}.`;
    case 'taken-over':
      return phrase`Took over ${at}.`;
    case 'jira':
      if (by === undefined) return ['Assigned in Jira.'];
      return by === id ? phrase`Took over in Jira ${at}.` : phrase`Assigned in Jira by ${{ person: by }} ${at}.`;
  }
}

/** Answers "Why Sam?" if Baton's latest choice (`resolved`) isn't what made Sam the holder. */
export const explainHolder = (state: Assignment, holder: Holder, resolved: AssignmentResolvedEvent): Explanation => ({
  chosen: holder.id,
  summary: summaryOf(state, holder, resolved),
  candidates: [],
  source: sourceOf(resolved),
});

function summaryOf(state: Assignment, holder: Holder, resolved: AssignmentResolvedEvent): Phrase {
  const { id, how, by, why } = holder;
  const [person, actor] = [{ person: id }, by === undefined ? 'Someone' : { person: by }];
  const before = beforeText(resolved);
  switch (how) {
    case 'accepted':
      return acceptedText(state, holder);
    case 'automatic':
    case 'taken-back':
      return phrase`Baton assigned this work item to ${person}.`;
    case 'chosen':
      return by === id
        ? phrase`${person} took this work item. ${before}`
        : phrase`${actor} chose ${person} by hand. ${before}`;
    case 'taken-over':
      // Only a person who was asked has a `why`. They took urgent work from an assignee who hadn't accepted it.
      return why === undefined ? phrase`${person} took over this work item. ${before}` : acceptedText(state, holder);
    case 'jira':
      if (by === id) return phrase`${person} took over this work item in Jira. ${before}`;
      return phrase`${actor} assigned this work item to ${person} in Jira. ${before}`;
  }
}

const beforeText = ({ to, poolName = 'its pool' }: AssignmentResolvedEvent): Phrase =>
  to === undefined
    ? [`Before that, it was waiting for someone in ${poolName}.`]
    : phrase`Before that, Baton had chosen ${{ person: to }}.`;

/** Baton has asked someone else since, as it does while a page stays open. */
function acceptedText(state: Assignment, { id, why, round }: Holder): Phrase {
  const person = { person: id };
  // A person who is on call has missed their own offer by then, and so is among the `asked`.
  const wasAddedFromRotation = why === 'on-call' && !state.asked.includes(id);
  if (wasAddedFromRotation)
    return phrase`Nobody had accepted, so Baton also asked others in the rotation of ${poolNameOf(state)}, and ${person} accepted.`;
  const because =
    why !== undefined && isFromPool(why) ? ` because ${choiceReasonTextsInRound(state, why, round).past}` : '';
  return phrase`Baton asked ${person}${because}, and they accepted.`;
}
