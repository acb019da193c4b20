import { z } from 'zod';
import type { Reply, RestCall } from '../atlassian/rest';
import { showProperty } from './api-format';
import { commentOf } from './comments';
import { readJson, refuse, requireNextVersion } from './errors';
import { listOf } from './lists';
import { type ConfluenceHandlers, type ConfluenceSite, currentPageOf, requireEditable } from './site';
import type { PropertyRecord } from './store';

const propertyBody = z.looseObject({ key: z.string().min(1), value: z.unknown() });
const updateBody = z.looseObject({ ...propertyBody.shape, version: z.looseObject({ number: z.number().int() }) });

/** Content properties of pages and comments. */
export function propertyHandlers(site: ConfluenceSite) {
  const { store, clock, siteUrl } = site;
  const ofPage = (call: RestCall) => currentPageOf(site, call, call.param('page-id')).id;
  const ofEditablePage = (call: RestCall) =>
    requireEditable(site, call, currentPageOf(site, call, call.param('page-id'))).id;
  const ofComment = (call: RestCall) => commentOf(site, call).id;

  function propertyOf(call: RestCall, ownerId: string): PropertyRecord {
    const property = store.properties.get(call.param('property-id'));
    if (property?.ownerId === ownerId) return property;
    throw refuse(404, 'Not Found');
  }

  function save(call: RestCall, property: Omit<PropertyRecord, 'version'>, number: number): Reply {
    const version = { number, at: clock.now(), by: call.actor.accountId, message: '', minorEdit: false };
    const saved = { ...property, version };
    store.properties.put(saved.id, saved);
    return { status: 200, body: showProperty(saved) };
  }

  function list(call: RestCall, ownerId: string, path: string): Reply {
    const key = call.query.get('key');
    const found = store.propertiesOf(ownerId).filter((property) => key === null || property.key === key);
    return { status: 200, body: listOf(found.map(showProperty), call, { path, base: `${siteUrl}/wiki` }) };
  }

  function create(call: RestCall, ownerId: string): Reply {
    const { key, value = null } = readJson(call, propertyBody);
    // Version 1 of the API answers 409 if the property exists. The version 2 reference lists no status for this case.
    if (store.propertiesOf(ownerId).some((property) => property.key === key)) {
      throw refuse(409, `A property with the key ${key} already exists`);
    }
    return save(call, { id: store.nextId(), ownerId, key, value }, 1);
  }

  function replace(call: RestCall, ownerId: string): Reply {
    const property = propertyOf(call, ownerId);
    const { key, value = null, version } = readJson(call, updateBody);
    if (key !== property.key) throw refuse(400, 'The key of a property cannot be changed');
    requireNextVersion(property.version.number, version.number);
    return save(call, { ...property, value }, version.number);
  }

  const read = (call: RestCall, ownerId: string): Reply => ({
    status: 200,
    body: showProperty(propertyOf(call, ownerId)),
  });

  return {
    'GET /wiki/api/v2/pages/{page-id}/properties': (call) => {
      const id = ofPage(call);
      return list(call, id, `/wiki/api/v2/pages/${id}/properties`);
    },
    'POST /wiki/api/v2/pages/{page-id}/properties': (call) => create(call, ofEditablePage(call)),
    'GET /wiki/api/v2/pages/{page-id}/properties/{property-id}': (call) => read(call, ofPage(call)),
    'PUT /wiki/api/v2/pages/{page-id}/properties/{property-id}': (call) => replace(call, ofEditablePage(call)),
    'DELETE /wiki/api/v2/pages/{page-id}/properties/{property-id}': (call) => {
      store.properties.delete(propertyOf(call, ofEditablePage(call)).id);
      return { status: 204 };
    },
    'GET /wiki/api/v2/comments/{comment-id}/properties': (call) => {
      const id = ofComment(call);
      return list(call, id, `/wiki/api/v2/comments/${id}/properties`);
    },
    'POST /wiki/api/v2/comments/{comment-id}/properties': (call) => create(call, ofComment(call)),
    'GET /wiki/api/v2/comments/{comment-id}/properties/{property-id}': (call) => read(call, ofComment(call)),
    'PUT /wiki/api/v2/comments/{comment-id}/properties/{property-id}': (call) => replace(call, ofComment(call)),
  } satisfies Partial<ConfluenceHandlers>;
}
