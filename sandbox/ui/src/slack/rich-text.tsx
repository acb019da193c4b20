import { Fragment, type ReactNode } from 'react';
import type { z } from 'zod';
import type { RichTextInline, richText } from '../../../slack/rich-text';
import { useSandboxState } from '../api';
import { numbered } from '../parts';
import { toSafeHref } from '../places';
import { toSlackDate } from './dates';

export type RichTextBlock = z.infer<typeof richText>;
type NameOf = (userId: string) => string;

const PARTS = { rich_text_section: 'p', rich_text_quote: 'blockquote', rich_text_preformatted: 'pre' } as const;
const STYLES = Object.entries({ bold: 'strong', italic: 'em', strike: 's', code: 'code' } as const);

/** Slack reads no markup in rich text. */
export function RichText({ block, nameOf }: { block: RichTextBlock; nameOf: NameOf }): ReactNode {
  const draw = (inlines: readonly RichTextInline[]): ReactNode =>
    numbered(inlines).map(({ number, item }) => (
      <Fragment key={number}>
        {STYLES.reduce(
          (inner, [name, Tag]) => (Object(item).style?.[name] ? <Tag key={name}>{inner}</Tag> : inner),
          contentOf(item, nameOf),
        )}
      </Fragment>
    ));
  return (
    <div className="rich-text">
      {numbered(block.elements).map(({ number, item: part }) => {
        if (part.type !== 'rich_text_list') {
          const Tag = PARTS[part.type];
          return <Tag key={number}>{draw(part.elements)}</Tag>;
        }
        const List = part.style === 'ordered' ? 'ol' : 'ul';
        const { indent = 0, offset = 0 } = Object(part);
        return (
          <List key={number} start={offset + 1} style={{ marginLeft: `${indent * 1.5}em` }}>
            {numbered(part.elements).map((each) => (
              <li key={each.number}>{draw(each.item.elements)}</li>
            ))}
          </List>
        );
      })}
    </div>
  );
}

function contentOf(inline: RichTextInline, nameOf: NameOf): ReactNode {
  switch (inline.type) {
    case 'text':
      return inline.text;
    case 'link':
      return <a href={toSafeHref(inline.url)}>{inline.text ?? inline.url}</a>;
    case 'user':
      return <span className="mention">@{nameOf(inline.user_id)}</span>;
    case 'usergroup':
      return <span className="mention">@{inline.usergroup_id}</span>;
    case 'channel':
      return <span className="mention">#{inline.channel_id}</span>;
    case 'broadcast':
      return <span className="mention">@{inline.range}</span>;
    case 'emoji':
      return `:${inline.name}:`;
    case 'date':
      return <SlackDate timestamp={inline.timestamp} format={inline.format} />;
  }
}

/** Renders a date using the sandbox's clock, which decides what “today” is. */
export function SlackDate({ timestamp, format }: { timestamp: string | number; format: string }): ReactNode {
  const state = useSandboxState();
  const at = Number(timestamp) * 1_000;
  return <span>{toSlackDate(at, format, state.data?.now ?? at)}</span>;
}
