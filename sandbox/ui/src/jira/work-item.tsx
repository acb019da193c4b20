import { type ReactNode, useState } from 'react';
import { z } from 'zod';
import { findRequestType, REQUEST_TYPE } from '../../../jira/service-desk/catalog';
import { call, type ShownWorkItem, useAction, useWorld } from '../api';
import { TestControls } from '../controls';
import { AdfDocument } from '../document/document';
import { Comments, Properties } from '../parts';
import { hrefOf } from '../places';
import { Description } from './description';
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
    <p className="work-item-key">
      {item.key} <span className="status">{item.status}</span>
      {item.flagged ? <span className="status flagged">Flagged</span> : null}
    </p>
    <h2>{item.summary}</h2>
    <Description item={item} viewerId={viewerId} />
    <TestControls name="priority">
      <p className="facts">
        {findRequestType(item.fields[REQUEST_TYPE])?.name ?? item.type} · {item.priority} priority · reported by{' '}
        {nameOf(item.reporter)}
      </p>
    </TestControls>
    {Object.entries(item.appFields).map(([name, value]) =>
      value === null ? null : (
        <p key={name} className="facts">
          {name}: {value}
        </p>
      ),
    )}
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
      {({ body }) => <AdfDocument adf={body} />}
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
