import type {
  RichTextBroadcastMention,
  RichTextChannelMention,
  RichTextDate,
  RichTextEmoji,
  RichTextUsergroupMention,
  RichTextUserMention,
} from '@slack/types';
import { emojiNamed } from './emoji';

/** An element that only Slack can show. */
export type SlackCode =
  | RichTextBroadcastMention
  | RichTextChannelMention
  | RichTextDate
  | RichTextEmoji
  | RichTextUsergroupMention
  | RichTextUserMention;

/** `text` and `url` replace the element in emails, in comments and for screen readers. */
type ParsedCode = { readonly slack: SlackCode; readonly text: string; readonly url?: string };

const BROADCASTS = ['here', 'channel', 'everyone'] as const;

const CODE =
  /^(?:@(?<user>[UW][A-Z\d]{2,20})|#(?<channel>[CG][A-Z\d]{2,20})|!subteam\^(?<group>S[A-Z\d]{2,20})|!date\^(?<seconds>\d{1,10})\^(?<format>[^^]+)(?:\^(?<link>.+))?)$/;

export const isLinkAddress = (url: string): boolean =>
  /^(?:(?:https?|slack):\/\/|mailto:|tel:)[^\s\p{C}\uFFFB\uFFFC]+$/iu.test(url) && URL.canParse(url);

/** Reads `<target|label>`. Undefined if Slack has no such code. https://docs.slack.dev/messaging/formatting-message-text */
export function readCode(target: string, label = ''): ParsedCode | undefined {
  const named = (sign: string, unnamed: string): string => (label ? `${sign}${label.replace(/^[@#]/, '')}` : unnamed);
  const range = BROADCASTS.find((each) => target === `!${each}`);
  if (range) return { slack: { type: 'broadcast', range }, text: named('@', `@${range}`) };
  const { user, channel, group, seconds, format, link } = CODE.exec(target)?.groups ?? {};
  if (user) return { slack: { type: 'user', user_id: user }, text: named('@', 'a colleague') };
  if (group) return { slack: { type: 'usergroup', usergroup_id: group }, text: named('@', 'a Slack group') };
  if (channel) {
    const url = `https://slack.com/app_redirect?channel=${channel}`;
    return { slack: { type: 'channel', channel_id: channel }, text: named('#', 'a Slack channel'), url };
  }
  if (!format || !label || (link && !isLinkAddress(link))) return undefined;
  return {
    slack: { type: 'date', timestamp: Number(seconds), format, url: link, fallback: label },
    text: label,
    url: link,
  };
}

/** Undefined for the middle of a time or ratio, such as `:30:`. */
export function readEmoji(name: string): ParsedCode | undefined {
  const character = emojiNamed(name);
  if (character === undefined && !/[a-z]/.test(name)) return undefined;
  return { slack: { type: 'emoji', name }, text: character ?? `:${name}:` };
}
