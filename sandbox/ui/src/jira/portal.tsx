import { type FormEvent, type ReactElement, useRef } from 'react';
import { textToAdf } from '../../../atlassian/adf-text';
import { REQUEST_TYPE, REQUEST_TYPES } from '../../../jira/service-desk/catalog';
import { MANAGER_EMAIL, SERVICE_SPACE } from '../../../world/service-desk';
import { raiseRequest, type ShownWorkItem, type ShownWorld, useAction } from '../api';
import { AdfDocument } from '../document/document';
import { Comments, Failure } from '../parts';
import { hrefOfPortal, portalKeyOf, usePlace } from '../places';
import { Frame } from './frame';

type Props = {
  world: ShownWorld;
  items: readonly ShownWorkItem[];
  viewerId: string;
  nameOf: (accountId: string | undefined) => string;
};

const isPublic = ({ properties }: ShownWorkItem['comments'][number]): boolean =>
  Object(properties['sd.public.comment']).internal !== true;

/** The service desk's portal: the viewer's requests, and a form for a new one. */
export function PortalView({ world, items, viewerId, nameOf }: Props): ReactElement {
  const openKey = portalKeyOf(usePlace());
  const own = items.filter(({ key, reporter }) => reporter === viewerId && key.startsWith(`${SERVICE_SPACE.key}-`));
  const request = own.find(({ key }) => key === openKey);
  if (request === undefined)
    return (
      <article className="portal">
        <h3>{SERVICE_SPACE.name}</h3>
        <RequestForm viewerId={viewerId} />
        {own.map(({ key, summary }) => (
          <a key={key} href={hrefOfPortal(key)}>
            {key} {summary}
          </a>
        ))}
      </article>
    );
  return (
    <article className="portal">
      <p className="quiet">
        <a href={hrefOfPortal()}>{SERVICE_SPACE.name}</a> / {request.key} · {request.status}
      </p>
      <h3>{request.summary}</h3>
      <Comments comments={request.comments.filter(isPublic)} nameOf={nameOf}>
        {({ body }) => <AdfDocument adf={body} />}
      </Comments>
      {world.surfaces.some(({ key, isShown }) => key === 'portal-request' && isShown) && (
        <Approvals request={request} viewerId={viewerId} />
      )}
    </article>
  );
}

/** Baton's box doesn't poll, so the sandbox reloads it for the visitor, unless they are working in it. */
function Approvals({ request, viewerId }: { request: ShownWorkItem; viewerId: string }): ReactElement {
  const version = useRef('');
  if (!document.activeElement?.matches('.portal iframe'))
    version.current = JSON.stringify([request.properties['baton-approval'], request.comments.length]);
  return (
    <>
      <h4>Approvals</h4>
      <Frame
        key={version.current}
        title="Approvals in the portal"
        surface="portal-request"
        query={{ accountId: viewerId, issueKey: request.key }}
        minHeightPx={0}
      />
    </>
  );
}

function RequestForm({ viewerId }: Pick<Props, 'viewerId'>): ReactElement {
  const raise = useAction((fields: object) => raiseRequest(SERVICE_SPACE.key, fields, viewerId));

  function submit(event: FormEvent<HTMLFormElement>): void {
    event.preventDefault();
    const fields = Object.fromEntries([...new FormData(event.currentTarget)].filter(([, value]) => value !== ''));
    const description = fields.description && textToAdf(String(fields.description));
    raise.mutate({ ...fields, description }, { onSuccess: ({ key }) => location.assign(hrefOfPortal(key)) });
  }

  return (
    <form className="report" aria-label="Raise a request" onSubmit={submit}>
      <label>
        Summary
        <input name="summary" required maxLength={255} />
      </label>
      <label>
        Description
        <input name="description" />
      </label>
      <label>
        {MANAGER_EMAIL.name}
        <input name={MANAGER_EMAIL.id} maxLength={255} />
      </label>
      <div className="controls">
        <label>
          Request type
          <select name={REQUEST_TYPE}>
            {Object.values(REQUEST_TYPES).map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
        <button type="submit" disabled={raise.isPending}>
          Send
        </button>
      </div>
      <Failure errors={[raise.error]} />
    </form>
  );
}
