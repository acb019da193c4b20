import type { Audit } from '../../base/runtime/audit';
import type { AccountId } from '../../base/shared/brand';
import { list } from '../../base/shared/format';
import { readOrThrow } from '../../base/shared/parse';
import { phrase } from '../../messaging/templates/phrase';
import type { CandidateExclusion, SearchOccasion } from '../core/codes';
import { changeText } from '../notify/change-words';
import { waitedText } from '../notify/deferral-words';
import { choiceReasonTexts } from '../notify/words';
import { type AssignmentEvent, assignmentEvent, type RankedCandidate } from '../schema/event-schema';
import type { StoredAssignment } from '../store/store';
import type { Explanation, Phrase } from './contract';

export type AssignmentResolvedEvent = Extract<AssignmentEvent, { type: 'assignment.resolved' }>;

/**
 * Loads the event that recorded the latest choice of assignee. `explainedAt` is its sequence number. The event is in
 * the outbox until it is relayed, and then in the audit log.
 */
export async function loadLatestChoice(
  audit: Pick<Audit, 'read'>,
  { id, state: { explainedAt }, outbox }: StoredAssignment,
): Promise<AssignmentResolvedEvent | undefined> {
  if (explainedAt === undefined) return undefined;
  const entry =
    outbox.find(({ sequence }) => sequence === explainedAt) ?? (await audit.read(id, [explainedAt])).get(explainedAt);
  const event = entry && readOrThrow(assignmentEvent, entry.event, 'audit entry');
  return event?.type === 'assignment.resolved' ? event : undefined;
}

/** Only the person, the lead and admins learn why someone is not available. */
type Reader = { readonly id: AccountId; readonly isInCharge: boolean };

/** Answers "Why Sam?" from the choice's audit entry, so it shows the facts as they were at the time. */
export function toExplanation(resolved: AssignmentResolvedEvent, reader: Reader): Explanation {
  return {
    chosen: resolved.to,
    isShadow: resolved.outcome === 'shadow' || undefined,
    summary: [
      ...waitedText(resolved.waited),
      ...changeIn(resolved),
      ...(resolved.occasions ?? []).flatMap((occasion) => occasionText(occasion, resolved)),
      ...summaryOf(resolved),
    ],
    candidates: resolved.candidates.map((candidate) => {
      const [person, , , exclusion] = candidate;
      return { person, note: noteOn(candidate, resolved, reader), isEligible: exclusion === undefined };
    }),
    source: sourceOf(resolved),
  };
}

const OCCASIONS: Record<Exclude<SearchOccasion, 'sent'>, string> = {
  'shift-end': 'The shift of the person who was asked before had ended.',
  'new-round': 'Nobody had accepted, so Baton began a new round.',
  cover: 'Nobody in the first pool could take this work item within the time to accept.',
  fallback: 'Nobody in the first pool had accepted, so Baton asked the fallback pool.',
};

/** These texts never mention an absence, so any reader may see them. */
function occasionText(occasion: SearchOccasion, { endedShift }: AssignmentResolvedEvent): Phrase {
  // `poolChoiceText` says that a person chose the pool.
  if (occasion === 'sent') return [];
  return occasion === 'shift-end' && endedShift !== undefined
    ? phrase`${{ person: endedShift.who }} was asked before, but their shift ended on ${{ at: endedShift.at }}. `
    : [`${OCCASIONS[occasion]} `];
}

const changeIn = ({ change }: AssignmentResolvedEvent): Phrase =>
  change === undefined ? [] : phrase`${changeText(change, { showsValues: true })} on ${{ at: change.at }}. `;

function poolChoiceText({ occasions, outcome, ruleName, poolName }: AssignmentResolvedEvent): string {
  if (occasions?.includes('sent')) return `Someone sent this work item to ${poolName}`;
  return `The rule “${ruleName}” ${outcome === 'shadow' ? 'would choose' : 'chose'} ${poolName}`;
}

function summaryOf(resolved: AssignmentResolvedEvent): Phrase {
  const { outcome, to, why, isBackup } = resolved;
  const pool = poolChoiceText(resolved);
  if (outcome === 'shadow' && to === undefined) return [`${pool}. `, ...shadowWaitText(resolved)];
  if (to === undefined || why === undefined) {
    const wasAnyoneAsked = resolved.candidates.some(([, , , exclusion]) => exclusion === 'asked');
    return [`${pool}, but ${wasAnyoneAsked ? 'no member has accepted' : 'no member could take it'}.`];
  }
  if (why === 'assignee') return phrase`This work is urgent, so Baton first asked its assignee, ${{ person: to }}.`;
  if (why === 'named') return phrase`${{ person: to }} was chosen by name.`;
  return phrase`${pool}, and ${{ person: to }} ${outcome === 'shadow' ? 'would be' : 'was'} next because ${choiceReasonTexts(why, isBackup).past}.`;
}

const PASSING_EXCLUSIONS: readonly (CandidateExclusion | undefined)[] = [
  'away',
  'not-available',
  'off-shift',
  'at-capacity',
];

function shadowWaitText({ candidates, until }: AssignmentResolvedEvent): Phrase {
  const couldBeTakenLater = candidates.some(([, , , exclusion]) => PASSING_EXCLUSIONS.includes(exclusion));
  if (!couldBeTakenLater) return ['No member could take the work, so Baton would ask the lead.'];
  if (until === undefined) return ['The work would wait, because everyone was busy or not available.'];
  return phrase`The work would wait for the next shift, which begins on ${{ at: until }}.`;
}

function noteOn(
  [id, open, capacity, exclusion]: RankedCandidate,
  { skills = [], why, to, isBackup, declines }: AssignmentResolvedEvent,
  reader: Reader,
): string {
  const load = `${open} of ${capacity} open`;
  const ifMayKnow = (reason: string) => (reader.isInCharge || reader.id === id ? reason : 'Not available');
  const notes: Record<CandidateExclusion, string> = {
    inactive: 'Deactivated',
    'not-assignable': 'Can’t be assigned here',
    'cannot-see': 'Can’t open this work item',
    reporter: 'Is the reporter',
    asked: 'Already asked',
    'lacks-skill': skills.length === 1 ? `No skill “${skills[0]}”` : 'Lacks a required skill',
    away: ifMayKnow('Away'),
    'not-available': 'Not available',
    'off-shift': ifMayKnow(why === 'on-call' ? 'Not on call' : 'Off shift'),
    'at-capacity': `Busy, ${load}`,
  };
  if (exclusion !== undefined) return notes[exclusion];
  const declined = declines?.find(({ who }) => who === id);
  if (declined !== undefined) return `${load}, ${declined.count} declined that day`;
  if (why !== 'on-call') return load;
  return `${id === to && !isBackup ? 'On call' : 'Backup'}, ${load}`;
}

export function sourceOf({ rule, table, alsoMatched = [] }: AssignmentResolvedEvent): string {
  const source = `Rule ${rule + 1}, version ${table}.`;
  const later = list(alsoMatched.map((index) => String(index + 1)));
  if (alsoMatched.length === 0) return source;
  return alsoMatched.length === 1
    ? `${source} Rule ${later} matches too, but comes later.`
    : `${source} Rules ${later} match too, but come later.`;
}
