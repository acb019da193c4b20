import { z } from 'zod';
import type { Body } from '../../../confluence/body';

const refusal = z.union([
  z.object({ errors: z.array(z.object({ title: z.string() })).min(1) }).transform(({ errors }) => errors[0]?.title),
  z.object({ message: z.string() }).transform(({ message }) => message),
]);

type PageRef = { viewerId: string; pageId: string };
type Edit = PageRef & { title: string; body: Body; version: number; minorEdit: boolean };

/** Uses the same REST API as apps do. */
export const savePage = ({ viewerId, pageId, title, body, version, minorEdit }: Edit) =>
  call(viewerId, 'PUT', `/wiki/api/v2/pages/${pageId}`, {
    id: pageId,
    status: 'current',
    title,
    body,
    version: { number: version + 1, minorEdit },
  });

export const trashPage = ({ viewerId, pageId }: PageRef) => call(viewerId, 'DELETE', `/wiki/api/v2/pages/${pageId}`);

/** Saving a trashed page restores it. Confluence changes only the status, and ignores the rest of the request. */
export const restorePage = (edit: Omit<Edit, 'minorEdit'>) => savePage({ ...edit, minorEdit: false });

export const addLabel = ({ viewerId, pageId, label }: PageRef & { label: string }) =>
  call(viewerId, 'POST', `/wiki/rest/api/content/${pageId}/label`, [{ prefix: 'global', name: label }]);

export const removeLabel = ({ viewerId, pageId, label }: PageRef & { label: string }) =>
  call(viewerId, 'DELETE', `/wiki/rest/api/content/${pageId}/label/${encodeURIComponent(label)}`);

async function call(viewerId: string, method: string, path: string, body?: unknown): Promise<void> {
  const headers = { authorization: `Basic ${btoa(`${viewerId}:visitor`)}`, 'content-type': 'application/json' };
  const response = await fetch(path, { method, headers, body: body === undefined ? null : JSON.stringify(body) });
  if (response.ok) return;
  const refused = refusal.safeParse(await response.json());
  throw new Error(refused.data ?? `Confluence answered ${response.status}`);
}
