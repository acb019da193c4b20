import { AMOUNT, emailOf, membersOf, OUTSIDERS, PEOPLE, TEAMS } from '../cast';
import { CHANGE_REQUEST, type Confidential } from '../message-log';
import { answersTo, type Version } from '../slack-message';
import { LAG_MS } from './access';
import type { Evidence } from './evidence';

/** A message, email or page, with each version that its reader was shown. */
type Reading = { readonly reader: string; readonly versions: readonly Version[] };

const AMOUNT_VALUE = new RegExp(`${AMOUNT.name}(:| changed from)`);

/**
 * The details to show, a requester's note, and the reason for cancelling or restarting reach no channel, no external
 * approver, and no one who can't open the subject.
 */
export function detailPromises(evidence: Evidence): string[] {
  const { confidential } = evidence.day.messages;
  const listsAmount = evidence.day.stage.plans.some(({ terms }) => terms.watchesAmount);
  const sent = [...inChannels(evidence), ...emailsTo(OUTSIDERS, evidence)];
  return [
    ...[...sent, ...externalPages(evidence)].flatMap((reading) =>
      confidential.flatMap(({ text }) => (firstWith(text, reading) ? [`${reading.reader} gets "${text}"`] : [])),
    ),
    // An external approver's page may show the amount only if a definition lists it.
    ...[...sent, ...(listsAmount ? [] : externalPages(evidence))].flatMap(({ reader, versions }) =>
      versions.some(({ text }) => AMOUNT_VALUE.test(text)) ? [`${reader} gets the amount`] : [],
    ),
    // The answer to their own question is typed like any remark, and is meant for them.
    ...emailsTo(OUTSIDERS, evidence).flatMap(({ reader, versions }) =>
      versions.some(
        ({ text }) => COMMENT.test(withoutOwnWords(text, reader, evidence)) && !text.startsWith('Question answered'),
      )
        ? [`${reader} gets a comment`]
        : [],
    ),
    ...toColleagues(evidence).flatMap((reading) => confidential.flatMap((each) => leakOf(each, reading, evidence))),
  ].map((text) => `details: ${text}`);
}

/** A person who is asked again reads what they wrote the last time. */
const withoutOwnWords = (text: string, reader: string, { cases }: Evidence): string =>
  cases
    .flatMap(({ entries }) => entries)
    .flatMap(({ event }) => (event.by === `mailto:${emailOf(reader)}` && event.comment ? [String(event.comment)] : []))
    .reduce(
      (rest, own) => rest.replaceAll(`You wrote: “${own}”`, '').replaceAll(`You asked for changes: “${own}”`, ''),
      text,
    );

/** The reader could open the subject at some time after both the text and the message came to exist. */
function leakOf({ text, place, at }: Confidential, reading: ColleagueReading, { day }: Evidence): string[] {
  const shown = firstWith(text, reading);
  if (shown === undefined) return [];
  const readers = day.world.readers.get(place.id)?.between(Math.max(at, reading.since) - LAG_MS, shown.from) ?? [];
  return readers.flat().includes(reading.reader) ? [] : [`${reading.reader}, who may not see it, gets "${text}"`];
}

const firstWith = (part: string, { versions }: Reading) => versions.find(({ text }) => text.includes(part));

type ColleagueReading = Reading & { readonly since: number };

function toColleagues(evidence: Evidence): readonly ColleagueReading[] {
  const { sandbox } = evidence.day.stage;
  // A reply to a click can be late, so it may rely on any earlier access check.
  const replies = TEAMS.flatMap((team) =>
    PEOPLE.filter((reader) => membersOf(team).includes(reader)).flatMap((reader) =>
      answersTo(sandbox, team, reader).map(({ postedAt: from, text }) => ({
        reader,
        since: 0,
        versions: [{ from, text }],
      })),
    ),
  );
  const posts = evidence.messages
    .filter(({ handle }) => PEOPLE.includes(handle))
    .map((seen) => ({ reader: seen.handle, since: seen.plan === '' ? 0 : seen.postedAt, versions: seen.versions() }));
  const emails = emailsTo(PEOPLE, evidence).map((each) => ({ ...each, since: each.versions[0]?.from ?? 0 }));
  return [...replies, ...posts, ...emails];
}

const emailsTo = (people: readonly string[], { day }: Evidence): readonly Reading[] =>
  day.stage.sandbox.mail.accepted().flatMap(({ to, at, subject, text, html = '' }) => {
    const reader = people.find((each) => emailOf(each) === to.address);
    return reader === undefined ? [] : [{ reader, versions: [{ from: at, text: `${subject} ${text} ${html}` }] }];
  });

const externalPages = ({ day }: Evidence): readonly Reading[] =>
  day.links.map(({ link, shown, sentAt, answer }) => ({
    reader: link.who,
    versions: [...(shown ? [shown] : []), { from: sentAt, text: answer?.page ?? '' }],
  }));

const inChannels = ({ channels }: Evidence): readonly Reading[] => [
  ...channels.requests.map(({ channel, versions }) => ({ reader: channel, versions: versions() })),
  ...channels.replies.map(({ channel, postedAt, text }) => ({ reader: channel, versions: [{ from: postedAt, text }] })),
];

/** Counts the messages and emails in which colleagues got a text of this kind. */
export const readingsOf = (wanted: Confidential['kind']) => (evidence: Evidence) => {
  const texts = evidence.day.messages.confidential.filter(({ kind }) => kind === wanted);
  if (texts.length === 0) return 0;
  return toColleagues(evidence).filter((reading) => texts.some(({ text }) => firstWith(text, reading))).length;
};

/** Counts the requests of a round with a note that went to readers who must not get it. */
export const roundsWithNote = (reader: 'channel' | 'external' | 'hidden') => (evidence: Evidence) =>
  evidence.cases.flatMap(({ entries, rows }) => {
    const noted = entries.filter(({ event }) => event.type === 'step.resubmitted' && event.comment !== undefined);
    return rows
      .filter((row) => row.sent && noted.some(({ event, at }) => event.step === row.step && at <= row.createdAt))
      .filter(({ kind, recipient = '', hidden }) => {
        if (reader === 'channel') return kind === 'channel-request';
        return kind === 'approval-request' && (reader === 'hidden' ? hidden : recipient.includes('@'));
      });
  }).length;

/** Matches the comments that the actions of a day give with a decision. */
const COMMENT = new RegExp(`because of \\d+|Remark \\d+ from Slack|Agreed|${CHANGE_REQUEST}`);

export const commentsInChannels = (evidence: Evidence) =>
  inChannels(evidence).flatMap(({ reader, versions }) => {
    const shown = versions.find(({ text }) => COMMENT.test(text));
    const plan = evidence.day.stage.plans.find(({ name }) => versions[0]?.text.includes(name));
    return shown === undefined ? [] : [{ channel: reader, at: shown.from, plan }];
  });

/** A channel gets approvers' comments only if an administrator allows it, and never those on a restricted subject. */
export const commentPromises = (evidence: Evidence): string[] =>
  commentsInChannels(evidence).flatMap(({ channel, at, plan }) => {
    const { messages, world } = evidence.day;
    if (!messages.allowsCommentsInChannels) return [`comments: ${channel} gets a comment, which the site forbids`];
    const wasLimited = world.limited.get(plan?.place.id ?? '')?.between(at - LAG_MS, at);
    return wasLimited?.every(Boolean) ? [`comments: ${channel} gets a comment on the restricted ${plan?.name}`] : [];
  });
