import { type Instant, isExternal, type PersonId } from '../../base/shared/brand';
import { type ReaderZones, type ShownDeadline, wordDeadline } from '../../base/shared/steps/deadline-words';
import type { People } from '../../site/people/core/model';
import type { OpenTask } from '../core/inbox';
import type { Phrase, PhrasePart } from '../core/phrase';
import { slackDate } from './elements';

/** "Your time" is part of Slack's format, so that a text which Slack doesn't format names its zone instead. */
const OWN_TIME = '{date_short_pretty} at {time} your time';

type TimePart = Extract<PhrasePart, { at: Instant }>;

/** "Tue, Dec 22", or the date in the `language` of a site's own text. */
const dayIn = (language: string | undefined, date: string): string =>
  new Date(date).toLocaleDateString(language ?? 'en-US', {
    timeZone: 'UTC',
    ...(language === undefined ? { weekday: 'short', month: 'short', day: 'numeric' } : { dateStyle: 'medium' }),
  });

export const zoneIn = (people: People, id: PersonId): string | undefined =>
  isExternal(id) ? undefined : people.get(id)?.timeZone;

/** A deadline in a message. */
export const deadlinePhrase = (
  deadline: ShownDeadline,
  zones: ReaderZones,
  language?: string,
): readonly (string | TimePart)[] =>
  wordDeadline<TimePart>(deadline, zones, {
    day: (date) => dayIn(language, date),
    moment: (at) => ({ at }),
    ownMoment: (at) => ({ at, slackFormat: OWN_TIME }),
  });

/** A deadline as mrkdwn, or with the times of another surface. */
export const deadlineText = (
  deadline: ShownDeadline,
  zones: ReaderZones,
  time: (at: Instant, slackFormat?: string) => string = slackDate,
): string =>
  deadlinePhrase(deadline, zones)
    .map((part) => (typeof part === 'string' ? part : time(part.at, part.slackFormat)))
    .join('');

/** "due …" or "overdue since …". Undefined if the task has no deadline. */
export function taskDueText(
  { dueAt, dueOn, isOverdue }: OpenTask,
  timeZone: string | undefined,
  time?: Parameters<typeof deadlineText>[2],
): string | undefined {
  if (dueAt === undefined) return undefined;
  return `${isOverdue ? 'overdue since' : 'due'} ${deadlineText({ dueAt, dueOn }, timeZone, time)}`;
}

/** Words the due dates in a phrase for its readers. */
export const withDeadlinesWorded = (parts: Phrase, zones: ReaderZones, language?: string): Phrase =>
  parts.flatMap((part): Phrase => {
    if (typeof part === 'string' || 'person' in part || part.dueOn === undefined) return [part];
    return deadlinePhrase({ dueAt: part.at, dueOn: part.dueOn }, zones, language);
  });
