import { asRecord } from '../../../base/shared/parse';
import { unstyledText } from '../../blocks/passages';

/** The name of a mentioned Slack user or account. */
type NameOf = (id: string) => string;

/** Converts Slack blocks or the content of a comment to readable text, without URLs and tokens. */
export function plainText(nodes: unknown, nameOf: NameOf, between = '\n'): string {
  const texts = [nodes ?? []].flat().map((node) => textOf(asRecord(node), nameOf));
  return texts.filter((text) => text !== '').join(between);
}

function textOf(node: Readonly<Record<string, unknown>>, nameOf: NameOf): string {
  const children = node.elements ?? node.content ?? node.options ?? [node.text, node.fields, node.accessory].flat();
  const inner = (between: string): string => plainText([children].flat().filter(Boolean), nameOf, between);
  switch (node.type) {
    case 'text':
    case 'plain_text':
    case 'link':
      return unstyledText({ text: String(node.text ?? ''), style: asRecord(node.style) });
    case 'mrkdwn':
      return withoutMarkup(String(node.text), nameOf);
    case 'user':
    case 'mention':
      return `@${nameOf(String(node.user_id ?? asRecord(node.attrs).id))}`;
    case 'emoji':
      return `:${node.name}:`;
    case 'broadcast':
      return `@${node.range}`;
    case 'usergroup':
      return `@${node.usergroup_id}`;
    case 'channel':
      return `#${node.channel_id}`;
    case 'hardBreak':
      return '\n';
    case 'date':
      return String(node.fallback);
    case 'button':
    case 'overflow':
      return `[${inner(' | ')}]`;
    case 'actions':
      return inner(' ');
    case 'context':
      return inner(' · ');
    case 'rich_text_section':
    case 'rich_text_quote':
    case 'paragraph':
      return inner('');
    default:
      return inner('\n');
  }
}

const withoutMarkup = (mrkdwn: string, nameOf: NameOf): string =>
  mrkdwn
    .replace(/<@(\w+)>/g, (_, user: string) => `@${nameOf(user)}`)
    .replace(/<[^<>|]*\|([^<>]*)>/g, '$1')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&amp;', '&');
