import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { z } from 'zod';
import { ROOT } from '../static-files';
import { NotEmulatedError } from '../twin';

/** Where a UI module is shown, which determines its context. `wiki` and `space` are full pages in Confluence. */
export type ModuleLocation =
  'issue' | 'portal' | 'content' | 'project' | 'site' | 'wiki' | 'space' | 'workflow' | 'automation';

/** UI modules that the sandbox shows, each in its own frame. */
export const UI_MODULES: Readonly<Record<string, ModuleLocation>> = {
  'jira:issuePanel': 'issue',
  'jira:issueContext': 'issue',
  'jira:issueAction': 'issue',
  'jira:adminPage': 'site',
  'jira:globalPage': 'site',
  'jira:projectSettingsPage': 'project',
  'jira:personalSettingsPage': 'site',
  'jiraServiceManagement:portalRequestDetail': 'portal',
  'confluence:contentBylineItem': 'content',
  'confluence:contentAction': 'content',
  macro: 'content',
  'confluence:globalSettings': 'site',
  'confluence:globalPage': 'wiki',
  'confluence:spacePage': 'space',
  'confluence:spaceSettings': 'space',
};

const OTHER_MODULES = [
  ...['function', 'webtrigger', 'trigger', 'consumer', 'scheduledTrigger', 'preUninstall'],
  ...[
    'jira:customField',
    'jira:entityProperty',
    'confluence:contentProperty',
    'jira:workflowValidator',
    'action',
    'automation:actionProvider',
  ],
];

export const HOSTED_MODULES: readonly string[] = [...Object.keys(UI_MODULES), ...OTHER_MODULES];

/** Module types that the sandbox accepts but ignores, each with the reason. */
export const NOT_HOSTED: Readonly<Record<string, string>> = {
  'jira:workflowCondition': 'the transitions of the Jira twin have validators only',
  'jira:workflowPostFunction': 'the transitions of the Jira twin have validators only',
};

const key = z.string().min(1);
const functionModule = z.looseObject({
  key,
  handler: z.string().regex(/^[\w-]+\.\w+$/, 'must be file.export'),
  timeoutSeconds: z.number().int().min(1).max(900).optional(),
  runtime: z.looseObject({ memoryMB: z.number().optional() }).optional(),
});
const webTriggerModule = z.looseObject({
  key,
  function: key,
  urlFormat: z.enum(['v1', 'v2']).default('v1'),
  response: z.strictObject({ type: z.literal('dynamic') }).optional(),
});
const triggerModule = z.looseObject({
  key,
  function: key,
  events: z.array(z.string()).min(1),
  payload: z.object({ include: z.object({ propertyPaths: z.array(z.string()).max(5) }) }).optional(),
  filter: z
    .looseObject({
      ignoreSelf: z.boolean().optional(),
      appIsLicensed: z.boolean().optional(),
      expression: z.unknown().optional(),
    })
    .partial()
    .optional(),
});
const consumerModule = z.strictObject({ key, queue: key, function: key });
const scheduleModule = z.looseObject({
  key,
  function: key,
  interval: z.enum(['fiveMinute', 'hour', 'day', 'week']),
});
/** Only a text that the app alone writes, and that Jira draws itself, is emulated. */
const customFieldModule = z.strictObject({
  key,
  name: key,
  description: key,
  type: z.literal('string'),
  readOnly: z.literal(true),
});
const entityPropertyModule = z.looseObject({
  key,
  entityType: z.enum(['issue', 'project', 'user']).default('issue'),
  propertyKey: key,
  values: z.array(
    z.looseObject({
      path: key,
      type: z.enum(['number', 'string', 'text', 'user', 'date']),
      searchAlias: key.optional(),
    }),
  ),
});
const contentPropertyModule = z.looseObject({
  key,
  propertyKey: z.string().regex(/^\w+$/, 'can have only letters, digits, and underscores'),
  values: z.array(z.looseObject({ path: key, type: z.literal('string'), searchAlias: key })),
});
const resource = z.looseObject({ resource: key });
const validatorModule = z.looseObject({
  key,
  function: key.optional(),
  expression: z.string().optional(),
  errorMessage: z.string().optional(),
  create: resource.optional(),
  edit: resource.optional(),
  view: resource.optional(),
  resolver: z.looseObject({ function: key }).optional(),
});
const actionModule = z.looseObject({
  key,
  function: key,
  config: z.looseObject({ resource: key }).optional(),
  resolver: z.looseObject({ function: key }).optional(),
  outputs: z.record(z.string(), z.looseObject({ type: z.string(), nullable: z.boolean() })).default({}),
  inputs: z
    .record(
      z.string(),
      z.looseObject({ type: z.enum(['string', 'integer', 'number', 'boolean']), required: z.boolean() }),
    )
    .default({}),
});
const actionProviderModule = z.strictObject({ key, actions: z.array(key).min(1).max(20) });
const subpages = z.array(z.looseObject({ title: key, route: key }));
const section = z.looseObject({ header: key.optional(), pages: subpages });
const displayConditions = z.strictObject({
  entityPropertyEqualTo: z.strictObject({ entity: z.literal('app'), propertyKey: key, objectName: key, value: key }),
});
const uiModule = z
  .looseObject({
    key,
    resource: key.optional(),
    resolver: z.looseObject({ function: key }).optional(),
    dynamicProperties: z.strictObject({ function: key }).optional(),
    contentPropertyKey: z.string().optional(),
    adfExport: z.strictObject({ function: key }).optional(),
    unlicensedAccess: z.array(z.enum(['customer', 'unlicensed', 'anonymous'])).optional(),
    layout: z.enum(['native', 'blank'], 'must be native or blank; basic is deprecated for Custom UI').optional(),
    displayConditions: displayConditions.optional(),
    viewportSize: z.never('turns automatic resizing off, which the sandbox doesn’t emulate').optional(),
    title: z.string().optional(),
    route: z
      .string()
      .regex(/^[a-z0-9-]+$/)
      .optional(),
    useAsConfig: z.boolean().optional(),
    useAsGetStarted: z.boolean().optional(),
    pages: subpages.optional(),
    sections: z.array(section).optional(),
  })
  .refine(({ pages, sections }) => !(pages && sections), 'can have pages or sections, but not both')
  .transform(({ pages, sections, ...module }) => ({ ...module, sections: pages ? [{ pages }] : sections }))
  .refine(
    ({ sections, useAsConfig, useAsGetStarted }) => !(sections && (useAsConfig || useAsGetStarted)),
    'the Configure and Get started pages can’t have subpages',
  );

const egressAddress = z.union([z.string(), z.looseObject({ address: z.string() })]);
const permissions = z.looseObject({
  scopes: z.union([z.array(z.string()), z.record(z.string(), z.unknown())]).default([]),
  content: z
    .looseObject({ styles: z.array(z.string()).default([]), scripts: z.array(z.string()).default([]) })
    .optional(),
  external: z
    .looseObject({ fetch: z.looseObject({ backend: z.array(egressAddress).default([]) }).optional() })
    .optional(),
});
const document = z.looseObject({
  app: z.looseObject({
    id: z.string(),
    runtime: z.looseObject({ memoryMB: z.number().default(512) }),
    licensing: z.looseObject({ enabled: z.boolean() }).optional(),
    storage: z.unknown().optional(),
  }),
  modules: z.record(z.string(), z.array(z.unknown())),
  resources: z.array(z.looseObject({ key, path: z.string() })).default([]),
  permissions: permissions.default({ scopes: [] }),
});

export type FunctionModule = z.infer<typeof functionModule>;
export type WebTriggerModule = z.infer<typeof webTriggerModule>;
export type TriggerModule = z.infer<typeof triggerModule>;
export type ConsumerModule = z.infer<typeof consumerModule>;
export type ScheduleModule = z.infer<typeof scheduleModule>;
type EntityPropertyModule = z.infer<typeof entityPropertyModule>;
export type ContentPropertyModule = z.infer<typeof contentPropertyModule>;
type ValidatorModule = z.infer<typeof validatorModule>;
export type ActionModule = z.infer<typeof actionModule>;
export type UiModule = {
  type: string;
  place: ModuleLocation;
  /** The key in the sandbox's URLs: the module's own key, unless the module has several pages. */
  key: string;
  module?: string;
  /** The page, if the module has several. */
  entryPoint?: string;
  title?: string;
  /** The last part of the address of a full page in Confluence. */
  route?: string;
  resource?: string;
  resolver?: { function: string };
  dynamicProperties?: { function: string };
  /** The page property that supplies the byline's title and tooltip. */
  contentPropertyKey?: string;
  adfExport?: { function: string };
  /** Whether portal customers, guests (`unlicensed`), and anonymous readers see the module. */
  unlicensedAccess?: readonly string[];
  displayConditions?: z.infer<typeof displayConditions>;
  /** With `blank`, Jira adds no title or margin, and the frame fills the space beside the sidebar. */
  layout?: 'native' | 'blank';
  /** The sections that Jira lists in its sidebar. */
  sections?: readonly z.infer<typeof section>[];
};

export type Manifest = {
  appId: string;
  memoryMB: number;
  hasLicensing: boolean;
  storage: unknown;
  functions: readonly FunctionModule[];
  webTriggers: readonly WebTriggerModule[];
  triggers: readonly TriggerModule[];
  consumers: readonly ConsumerModule[];
  schedules: readonly ScheduleModule[];
  preUninstall: readonly { key: string; function: string }[];
  customFields: readonly z.infer<typeof customFieldModule>[];
  entityProperties: readonly EntityPropertyModule[];
  contentProperties: readonly ContentPropertyModule[];
  validators: readonly ValidatorModule[];
  actions: readonly ActionModule[];
  actionProviders: readonly { key: string; actions: readonly string[] }[];
  ui: readonly UiModule[];
  resources: readonly { key: string; path: string }[];
  scopes: readonly string[];
  content: { styles: readonly string[]; scripts: readonly string[] };
  /** Hosts that functions can fetch from. */
  egress: readonly string[];
  external: object;
};

let ownManifest: Manifest | undefined;

export function readManifest(): Manifest {
  ownManifest ??= parseManifest(readFileSync(`${ROOT}/manifest.yml`, 'utf8'));
  return structuredClone(ownManifest);
}

export function parseManifest(text: string): Manifest {
  const { app, modules, resources, permissions } = document.parse(parse(text));
  refuseUnknown(Object.keys(modules));
  const of = <T>(type: string, schema: z.ZodType<T>) => z.array(schema).parse(modules[type] ?? []);
  const triggers = of('trigger', triggerModule);
  refuseExpressions(triggers);

  return {
    appId: app.id,
    memoryMB: app.runtime.memoryMB,
    hasLicensing: app.licensing?.enabled ?? false,
    storage: app.storage,
    functions: of('function', functionModule),
    webTriggers: of('webtrigger', webTriggerModule),
    triggers,
    consumers: of('consumer', consumerModule),
    schedules: of('scheduledTrigger', scheduleModule),
    preUninstall: of('preUninstall', z.strictObject({ key, function: key })),
    customFields: of('jira:customField', customFieldModule),
    entityProperties: of('jira:entityProperty', entityPropertyModule),
    contentProperties: of('confluence:contentProperty', contentPropertyModule),
    validators: of('jira:workflowValidator', validatorModule),
    actions: of('action', actionModule),
    actionProviders: of('automation:actionProvider', actionProviderModule),
    ui: [
      ...Object.entries(UI_MODULES).flatMap(([type, place]) =>
        of(type, uiModule).map((each) => ({ ...each, type, place, module: each.key })),
      ),
      ...of('jira:workflowValidator', validatorModule).flatMap(validatorPages),
      ...of('action', actionModule).flatMap(actionForm),
    ],
    resources,
    scopes: Array.isArray(permissions.scopes) ? permissions.scopes : Object.keys(permissions.scopes),
    content: { styles: permissions.content?.styles ?? [], scripts: permissions.content?.scripts ?? [] },
    egress: (permissions.external?.fetch?.backend ?? []).map((each) =>
      typeof each === 'string' ? each : each.address,
    ),
    external: permissions.external ?? {},
  };
}

/** The pages for configuring a validator: `<key>.create`, `<key>.edit`, and `<key>.view`. */
function validatorPages({ key: module, resolver, ...pages }: ValidatorModule): UiModule[] {
  return (['create', 'edit', 'view'] as const).flatMap((page) => {
    const resource = pages[page]?.resource;
    if (resource === undefined) return [];
    const key = `${module}.${page}`;
    return [{ type: 'jira:workflowValidator', place: 'workflow', key, module, entryPoint: page, resource, resolver }];
  });
}

/** The form for entering an action's inputs. */
function actionForm({ key, config, resolver }: ActionModule): UiModule[] {
  return config === undefined
    ? []
    : [{ type: 'action', place: 'automation', key, resource: config.resource, resolver }];
}

function refuseUnknown(types: readonly string[]): void {
  const unknown = types.find((type) => !HOSTED_MODULES.includes(type) && !Object.hasOwn(NOT_HOSTED, type));
  if (unknown !== undefined) throw new NotEmulatedError(`module ${unknown}`);
}

function refuseExpressions(triggers: readonly TriggerModule[]): void {
  const filtered = triggers.find((trigger) => trigger.filter?.expression !== undefined);
  if (filtered !== undefined) throw new NotEmulatedError(`filter.expression of trigger ${filtered.key}`);
}
