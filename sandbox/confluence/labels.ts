import { z } from 'zod';
import type { Reply, RestCall } from '../atlassian/rest';
import { parseJson } from '../json';
import { showLabel } from './api-format';
import { refuseV1 } from './errors';
import { listOf } from './lists';
import { type ConfluenceHandlers, type ConfluenceSite, currentPageOf } from './site';
import type { Label, PageRecord } from './store';
import { isEditable, isVisible } from './visibility';

const newLabel = z.looseObject({ prefix: z.string().min(1), name: z.string().regex(/^[^\s,:;!?&*()[\]#^@.]{1,255}$/) });
const labelBody = z.union([z.array(newLabel).min(1), newLabel.transform((one) => [one])]);

/** Labels are read through version 2 of the API and written through version 1. */
export function labelHandlers(site: ConfluenceSite) {
  const { store, events, siteUrl } = site;
  const base = `${siteUrl}/wiki`;

  function findPage({ actor, param }: RestCall): PageRecord {
    const page = store.pages.get(param('id'));
    if (page?.status !== 'current' || !isVisible(store, actor, page)) {
      throw refuseV1(404, `No content found with id: ContentId{id=${param('id')}}`);
    }
    if (!isEditable(store, actor, page)) throw refuseV1(403, 'Not permitted to edit this page');
    return page;
  }

  function add(call: RestCall): Reply {
    const page = findPage(call);
    const input = labelBody.safeParse(parseJson(call.text));
    if (!input.success) throw refuseV1(400, 'A label needs a prefix and a name without spaces');
    const added = input.data
      .map(({ prefix, name }) => ({ prefix, name: name.toLowerCase() }))
      .filter((label, n, all) => all.findIndex(isSame(label)) === n && !page.labels.some(isSame(label)))
      .map(store.labelOf);
    const updated = { ...page, labels: [...page.labels, ...added] };
    store.pages.put(page.id, updated);
    for (const label of added) events.label('added', call.actor, updated, label);
    const results = updated.labels.map((label) => ({ ...label, label: label.name }));
    const body = { results, start: 0, limit: 200, size: results.length, _links: { base, context: '/wiki' } };
    return { status: 200, body };
  }

  function remove(call: RestCall, wanted: string | null): Reply {
    const page = findPage(call);
    const removed = page.labels.find(({ name }) => name === wanted);
    if (removed === undefined) throw refuseV1(404, `There is no label ${wanted}`);
    const updated = { ...page, labels: page.labels.filter((label) => label !== removed) };
    store.pages.put(page.id, updated);
    events.label('removed', call.actor, updated, removed);
    return { status: 204 };
  }

  return {
    'GET /wiki/api/v2/pages/{id}/labels': (call) => {
      const page = currentPageOf(site, call, call.param('id'));
      const prefix = call.query.get('prefix');
      const found = page.labels.filter((label) => prefix === null || label.prefix === prefix);
      const path = `/wiki/api/v2/pages/${page.id}/labels`;
      return { status: 200, body: listOf(found.map(showLabel), call, { path, base }) };
    },
    'POST /wiki/rest/api/content/{id}/label': add,
    'DELETE /wiki/rest/api/content/{id}/label/{label}': (call) => remove(call, call.param('label')),
    'DELETE /wiki/rest/api/content/{id}/label': (call) => remove(call, call.query.get('name')),
  } satisfies Partial<ConfluenceHandlers>;
}

type LabelName = Pick<Label, 'prefix' | 'name'>;
const isSame = (one: LabelName) => (other: LabelName) => one.prefix === other.prefix && one.name === other.name;
