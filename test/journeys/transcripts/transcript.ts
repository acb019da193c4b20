import { expect, onTestFinished } from 'vitest';
import type { SlackMessage } from '../../../sandbox/slack/model';
import { accountId, person, slackUserId } from '../../../sandbox/world/world';
import { CHANNEL, type Company, createCompany, type Name } from '../../support/company';
import { formatTime, toMarkup, toPlainText } from './plain-text';

/** Five minutes of reading. */
const MAX_WORDS = 1_300;

type Entry = { readonly at: number; readonly heading: string; readonly body?: string; readonly notifies?: boolean };

/** Compares what each reader got with their file in `folder`. `npx vitest run transcripts --update` rewrites the files. */
export async function expectTranscripts(company: Company, folder: string, readers: readonly (Name | 'channel')[]) {
  for (const reader of readers) {
    const text = print(reader === 'channel' ? readChannel(company) : readAs(company, reader));
    await expect.soft(text).toMatchFileSnapshot(`${folder}/${reader}.txt`);
    expect.soft(text.match(/\S*\p{L}\S*/gu)?.length, `words of ${folder}/${reader}`).toBeLessThanOrEqual(MAX_WORDS);
  }
}

/** What a person did and got. Of the channel, it has only the first line of each post that mentions them. */
export function readAs(company: Company, who: Name): readonly Entry[] {
  const { conversations, names } = company.slackOf(who);
  const messages = conversations.flatMap(({ kind, messages }) =>
    messages.flatMap((message): Entry[] => {
      const at = message.postedAt;
      if (message.ephemeralTo) return [{ at, heading: `Only you see: ${toPlainText(message, names)}` }];
      if (kind === 'dm') return [{ at, heading: 'Slack', body: readVersions(company, message), notifies: true }];
      if (!mentions(message, slackUserId(who))) return [];
      const [body] = toPlainText(asPosted(message), names).split('\n');
      return [{ at, heading: 'Mention in the channel', body, notifies: true }];
    }),
  );
  const { mail } = company.sandbox;
  // Without an email service, a mention in a comment takes the place of an email about a page.
  const emails = [...mail.all(), ...mail.ofProducts().filter(({ via }) => via === 'confluence-mention')]
    // Jira sends to an account, and an email service to an address.
    .filter(({ to }) => to.accountId === accountId(who) || to.address === person(who, who).email)
    .map(({ at, subject, text }) => ({ at, heading: `Email: ${subject}`, body: withoutLinks(text), notifies: true }));
  const deeds = company.diary.filter((deed) => deed.who === who).map(({ at, what }) => ({ at, heading: `(${what})` }));
  // Within one instant, the order of messages can depend on random IDs.
  const received = [...messages, ...emails].toSorted((one, other) => (textOf(one) < textOf(other) ? -1 : 1));
  return [...deeds, ...received].toSorted((one, other) => one.at - other.at);
}

/** Each post, followed by its thread. */
function readChannel(company: Company): readonly Entry[] {
  const messages = company.slackOf('ada').conversations.find(({ id }) => id === CHANNEL)?.messages ?? [];
  const threadOf = ({ threadTs, ts }: SlackMessage) => Number(threadTs ?? ts);
  return messages
    .filter(({ ephemeralTo }) => ephemeralTo === undefined)
    .toSorted((one, other) => threadOf(one) - threadOf(other))
    .map((message) => ({
      at: message.postedAt,
      heading: message.threadTs ? 'Reply' : 'Post',
      body: readVersions(company, message),
      notifies: true,
    }));
}

/** A message as it arrived and as it reads at the end. A direct message also as it read when its button was pressed. */
function readVersions(company: Company, message: SlackMessage): string {
  const { names } = company.slackOf('ada');
  const pressed = company.pressed.filter(
    ({ channel, ts }) => channel !== CHANNEL && channel === message.channel && ts === message.ts,
  );
  const versions = [
    { label: '', text: toPlainText(asPosted(message), names) },
    ...pressed.map((each) => ({ label: '-- when you answered --\n', text: toPlainText(each, names) })),
    { label: '-- in the end --\n', text: toPlainText(message, names) },
  ];
  return versions
    .filter(({ text }, index) => text !== versions[index - 1]?.text)
    .map(({ label, text }) => label + text)
    .join('\n');
}

const textOf = ({ heading, body = '' }: Entry): string => heading + body;

const asPosted = (message: SlackMessage) => message.history[0] ?? message;

/** An update notifies no one, so only a message's first version counts. */
const mentions = (message: SlackMessage, user: string): boolean =>
  `${asPosted(message).text} ${toMarkup(asPosted(message))}`.includes(`<@${user}`);

const withoutLinks = (text: string): string => text.replace(/\(?https?:\S+/g, '(link)').replace(/\n+/g, '\n');

function print(entries: readonly Entry[]): string {
  const printed = entries.map(({ at, heading, body }) =>
    [`${formatTime(at)}  ${heading}`, body?.trim().replace(/^/gm, '    ')].filter(Boolean).join('\n'),
  );
  const count = entries.filter(({ notifies }) => notifies).length;
  // Versions of Node differ in the space before AM and PM.
  return `${[`Messages: ${count}`, ...printed].join('\n\n')}\n`.replaceAll('\u202f', ' ').replace(/ +$/gm, '');
}

/** Opens a sandbox for one long story. */
export async function openCompany(...setUp: Parameters<typeof createCompany>): Promise<Company> {
  const company = await createCompany(...setUp);
  onTestFinished(() => company.sandbox.close());
  return company;
}
