import { z } from 'zod';
import type { SandboxClock } from '../../clock';
import { listOf, textOf, withCustomValue } from '../fields/custom-fields';
import { createField, type Field, type Kind, notSettable } from '../fields/field';
import { merge } from '../fields/kinds';
import { valuesOf } from '../fields/values';
import type { WorkItemRecord } from '../records';
import type { JiraStore } from '../store';
import { statusNamed } from '../workflow';
import { AFFECTED_HARDWARE, ASSETS_WORKSPACE, REQUEST_TYPE, TIME_TO_RESOLUTION } from './catalog';
import { periodsOf, slaCyclesOf, toServiceDate } from './sla';

export type ServiceFieldDeps = { store: JiraStore; clock: SandboxClock; siteUrl: string };

const numberIn = (id: string): number => Number(id.replace('customfield_', ''));

/** The fields of Jira Service Management. Outside a service space, they are empty and can't be set. */
export function serviceFields(deps: ServiceFieldDeps): Field[] {
  const isRequest = ({ projectId }: WorkItemRecord): boolean =>
    deps.store.findProject(projectId)?.type === 'service_desk';

  return [requestTypeField(deps), slaField(deps), assetsField()].map((field) => ({
    ...field,
    show: (item) => (isRequest(item) ? field.show(item) : null),
    apply(item, operation, value) {
      if (!isRequest(item)) throw notSettable(field.id);
      return field.apply(item, operation, value);
    },
  }));
}

const findRequestType = (store: JiraStore, id: unknown) => valuesOf(store, REQUEST_TYPE).find((each) => each.id === id);

const requestTypeKind = (store: JiraStore): Kind<string | null> => ({
  type: 'sd-customerrequesttype',
  parse(value, invalid) {
    if (value === null) return null;
    const found = findRequestType(store, value);
    if (found === undefined) throw invalid('Operation value must be the ID of a request type, as a string');
    return found.id;
  },
  show: (id) => id,
  describe: (id) => ({ id, text: findRequestType(store, id)?.name ?? null }),
});

function requestTypeField({ siteUrl, store }: ServiceFieldDeps): Field {
  const field = createField(requestTypeKind(store), {
    id: REQUEST_TYPE,
    name: 'Request Type',
    custom: { type: 'com.atlassian.servicedesk:vp-origin', number: numberIn(REQUEST_TYPE) },
    read: (item) => textOf(item.custom[REQUEST_TYPE]),
    write: (item, id) => withCustomValue(item, REQUEST_TYPE, id),
  });

  /** The value includes the status, so it changes without an edit to this field. */
  function show(item: WorkItemRecord): unknown {
    const type = findRequestType(store, item.custom[REQUEST_TYPE]);
    if (type === undefined) return null;
    return {
      _links: {
        self: `${siteUrl}/rest/servicedeskapi/request/${item.id}`,
        web: `${siteUrl}/servicedesk/customer/portal/1/${item.key}`,
      },
      requestType: {
        id: type.id,
        _links: { self: `${siteUrl}/rest/servicedeskapi/servicedesk/1/requesttype/${type.id}` },
        name: type.name,
        description: '',
        serviceDeskId: '1',
        portalId: '1',
        groupIds: [],
      },
      currentStatus: {
        status: item.status,
        statusCategory: statusNamed(item.status).category.toUpperCase(),
        statusDate: toServiceDate(periodsOf(item).at(-1)?.since ?? item.created),
      },
    };
  }
  return { ...field, show };
}

function slaField({ siteUrl, clock }: ServiceFieldDeps): Field {
  const name = 'Time to resolution';
  const kind: Kind<WorkItemRecord> = {
    type: 'sd-servicelevelagreement',
    parse(_value, invalid) {
      throw invalid('This field cannot be set.');
    },
    show: (item) => ({
      id: '1',
      name,
      _links: { self: `${siteUrl}/rest/servicedeskapi/request/${item.id}/sla/1` },
      ...slaCyclesOf(item, clock.now()),
    }),
    describe: () => ({ id: null, text: null }),
  };
  const custom = { type: 'com.atlassian.servicedesk:sd-sla-field', number: numberIn(TIME_TO_RESOLUTION) };
  return createField(kind, { id: TIME_TO_RESOLUTION, name, custom, read: (item) => item, write: undefined });
}

const assetObjects = z.array(z.looseObject({ workspaceId: z.literal(ASSETS_WORKSPACE), objectId: z.string() }));

/** Jira returns only the IDs of Assets objects. Their names need the Assets API. */
const assetsKind: Kind<readonly string[]> = {
  type: 'array',
  items: 'cmdb-object-field',
  parse(value, invalid) {
    const parsed = assetObjects.safeParse(value ?? []);
    if (!parsed.success) throw invalid('Operation value must be an array of objects with workspaceId and objectId');
    return parsed.data.map(({ objectId }) => objectId);
  },
  show: (ids) => ids.map((objectId) => ({ workspaceId: ASSETS_WORKSPACE, id: globalIdOf(objectId), objectId })),
  describe: (ids) => ({ id: ids.length === 0 ? null : `[${ids.map(globalIdOf).join(', ')}]`, text: null }),
  merge,
};

const globalIdOf = (objectId: string): string => `${ASSETS_WORKSPACE}:${objectId}`;

const assetsField = (): Field =>
  createField(assetsKind, {
    id: AFFECTED_HARDWARE,
    name: 'Affected hardware',
    custom: { type: 'com.atlassian.jira.plugins.cmdb:cmdb-object-cftype', number: numberIn(AFFECTED_HARDWARE) },
    read: (item) => listOf(item.custom[AFFECTED_HARDWARE]),
    write: (item, ids) => withCustomValue(item, AFFECTED_HARDWARE, ids.length === 0 ? null : [...ids]),
  });
