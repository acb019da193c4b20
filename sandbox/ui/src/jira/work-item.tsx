import { type ReactNode, useState } from 'react';
import { z } from 'zod';
import { findRequestType, REQUEST_TYPE } from '../../../jira/service-desk/catalog';
import { call, type ShownWorkItem, useAction, useWorld } from '../api';
import { TestControls } from '../controls';
import { Comments, numbered, Properties } from '../parts';
import { hrefOf } from '../places';
import { WorkItemFrame } from './frame';
import { ReportForm } from './report-form';
import { projectOf, WorkItemControls } from './work-item-controls';

type Props = {
  item: ShownWorkItem;
  items: readonly ShownWorkItem[];
  viewerId: string;
  nameOf: (accountId: string | undefined) => string;
};

export function WorkItemView({ item, items, viewerId, nameOf }: Props): ReactNode {
  const [isReporting, setReporting] = useState(false);
  return (
    <article className="work-item">
      <TestControls name="report">
        <nav aria-label="Work items">
          <TestControls>
            <WorkItemLinks item={item} items={items} />
          </TestControls>
          <button type="button" aria-expanded={isReporting} onClick={() => setReporting(!isReporting)}>
            Report a work item
          </button>
        </nav>
        {isReporting ? (
          <ReportForm project={projectOf(item)} viewerId={viewerId} onClose={() => setReporting(false)} />
        ) : null}
      </TestControls>
      {item.readers.includes(viewerId) ? (
        <Content item={item} viewerId={viewerId} nameOf={nameOf} />
      ) : (
        <p className="quiet">This work item isn’t there for {nameOf(viewerId)}.</p>
      )}
    </article>
  );
}

/** The work items of the company's past are too many for a link each. */
function WorkItemLinks({ item, items }: Pick<Props, 'item' | 'items'>) {
  const { from = 0, until = 0 } = useWorld().data?.past ?? {};
  const earlier = items.filter(({ created }) => created > from && created < until);
  const linked = items.filter((each) => each === item || !earlier.includes(each));
  return (
    <>
      {linked.map(({ key }) => (
        <a key={key} href={hrefOf(key)} aria-current={key === item.key ? 'page' : undefined}>
          {key}
        </a>
      ))}
      {earlier.length === 0 ? null : (
        <select
          aria-label="Earlier work items"
          value=""
          onChange={(event) => location.assign(hrefOf(event.target.value))}
        >
          <option value="">Earlier…</option>
          {earlier
            .toSorted((one, other) => one.key.localeCompare(other.key, 'en', { numeric: true }))
            .map(({ key, summary }) => (
              <option key={key} value={key}>
                {key} {summary}
              </option>
            ))}
        </select>
      )}
    </>
  );
}

const Content = ({ item, viewerId, nameOf }: Omit<Props, 'items'>) => (
  <>
    <p className="work-item-key">{item.key}</p>
    <h2>{item.summary}</h2>
    <p className="description">
      <span className="status">{item.status}</span>
      {item.flagged ? <span className="status flagged">Flagged</span> : null}
      {item.description}
    </p>
    <TestControls name="priority">
      <p className="facts">
        {findRequestType(item.fields[REQUEST_TYPE])?.name ?? item.type} · {item.priority} priority · reported by{' '}
        {nameOf(item.reporter)}
      </p>
    </TestControls>
    <WorkItemControls item={item} viewerId={viewerId} />
    {item.hasPanel ? (
      <WorkItemFrame
        item={item}
        title="Approvals"
        surface="approval-panel"
        query={{ accountId: viewerId, issueKey: item.key }}
      />
    ) : (
      <AddPanel itemKey={item.key} />
    )}
    <Comments comments={item.comments} nameOf={nameOf}>
      {({ body }) => <Adf node={body} nameOf={nameOf} />}
    </Comments>
    <TestControls>
      <Properties title="Entity properties" properties={item.properties} />
    </TestControls>
  </>
);

/** Unless an administrator shows the panel everywhere, each work item has a button that adds it. */
function AddPanel({ itemKey }: { itemKey: string }) {
  const add = useAction(() => call('/sandbox/jira/add-panel', z.unknown(), { key: itemKey }));
  return (
    <button type="button" disabled={add.isPending} onClick={() => add.mutate(undefined)}>
      Add approvals
    </button>
  );
}

const mark = z.looseObject({ type: z.string(), attrs: z.record(z.string(), z.unknown()).optional() });
const node = z.object({
  type: z.string(),
  text: z.string().optional(),
  attrs: z.record(z.string(), z.unknown()).optional(),
  marks: z.array(mark).default([]),
  content: z.array(z.unknown()).default([]),
});

type AdfProps = { node: unknown; nameOf: (accountId: string) => string };

/** The part of the Atlassian Document Format that comments use. An unknown node shows its content. */
function Adf({ node: raw, nameOf }: AdfProps) {
  const parsed = node.safeParse(raw);
  if (!parsed.success) return null;
  const { type, text = '', attrs = {}, marks, content } = parsed.data;
  if (type === 'text') return marks.reduce<ReactNode>(applyMark, text);
  if (type === 'hardBreak') return <br />;
  if (type === 'rule') return <hr />;
  if (type === 'emoji') return String(attrs.text ?? '');
  if (type === 'mention') return <span className="mention">@{nameOf(String(attrs.id))}</span>;
  const children = numbered(content).map(({ number, item }) => <Adf key={number} node={item} nameOf={nameOf} />);
  const Tag = TAGS[type];
  return Tag === undefined ? children : <Tag>{children}</Tag>;
}

const TAGS: Record<string, 'p' | 'ul' | 'ol' | 'li' | 'blockquote' | 'pre' | 'h4' | undefined> = {
  paragraph: 'p',
  bulletList: 'ul',
  orderedList: 'ol',
  listItem: 'li',
  blockquote: 'blockquote',
  panel: 'blockquote',
  codeBlock: 'pre',
  heading: 'h4',
};

function applyMark(content: ReactNode, { type, attrs }: z.infer<typeof mark>): ReactNode {
  switch (type) {
    case 'strong':
      return <strong>{content}</strong>;
    case 'em':
      return <em>{content}</em>;
    case 'code':
      return <code>{content}</code>;
    case 'strike':
      return <del>{content}</del>;
    case 'underline':
      return <u>{content}</u>;
    case 'subsup':
      return attrs?.type === 'sub' ? <sub>{content}</sub> : <sup>{content}</sup>;
    case 'link':
      return <a href={String(attrs?.href ?? '')}>{content}</a>;
    default:
      return content;
  }
}
