import { openAssumptions } from '../assumptions';
import { textToAdf } from '../atlassian/adf-text';
import type { SandboxClock } from '../clock';
import type { Documents } from '../documents';
import type { ListedField, Project, Role, World } from '../world/world';
import { DEFAULT_PRIORITY, SUBTASK } from './fields/catalog';
import type { ListValue } from './fields/kinds';
import type { CommentRecord, History, PlannedEdit, Rule, WorkItemRecord } from './records';
import type { SiteStrictness } from './strictness';
import { WRITE_PERMISSIONS } from './strictness';
import { type EditsPlace, statusNamed } from './workflow';

/** The project permissions that an account can be denied. */
export const DENIABLE = ['ASSIGNABLE_USER', ...WRITE_PERMISSIONS] as const;
export type Deniable = (typeof DENIABLE)[number];

export type ProjectRecord = Project & {
  lastNumber: number;
  archivedAt?: number;
  /** Earlier keys, which still lead to the project. */
  formerKeys?: readonly string[];
  /** The project's lead, if new work items are assigned to them. */
  defaultAssignee?: string;
  /** Accounts that can't browse the project. */
  hiddenFrom?: readonly string[];
  /** Accounts that can browse only the work items that they reported or are assigned. */
  ownWorkOnly?: readonly string[];
  /** The accounts that are denied each permission, by permission key. */
  denied?: Readonly<Record<string, readonly string[]>>;
};

export const keysOf = ({ key, formerKeys = [] }: ProjectRecord): readonly string[] => [key, ...formerKeys];

/** An earlier version of a changed work item, which search still returns for a moment. */
type StaleVersion = { until: number; as: WorkItemRecord | null };

/** Why Jira withholds email addresses from the app. */
export type EmailRefusal = 'not-approved' | 'not-enabled';

const EVERYWHERE = '*';
const INDEX_LAG_MS = 3_000;

export type JiraStore = ReturnType<typeof createJiraStore>;

export function createJiraStore({ documents, clock }: { documents: Documents; clock: SandboxClock }) {
  const items = documents.collection<WorkItemRecord>('jira:work-item');
  const ids = documents.collection<string>('jira:work-item-key');
  const comments = documents.collection<CommentRecord>('jira:comment');
  const projects = documents.collection<ProjectRecord>('jira:project');
  const histories = documents.collection<History>('jira:history');
  const roles = documents.collection<Role>('jira:role');
  const rules = documents.collection<Rule[]>('jira:rule');
  const { isBroken } = openAssumptions(documents);
  const unlicensed = documents.collection<true>('jira:unlicensed');
  const unavailable = documents.collection<boolean>('jira:unavailable-user');
  const priorityNames = documents.collection<string>('jira:priority-name');
  const settings = documents.collection<EmailRefusal>('jira:setting');
  const siteStrictness = documents.collection<SiteStrictness>('jira:site-strictness');
  /** Work items that show the app's panel. Only used if it isn't shown on all work items. */
  const panels = documents.collection<boolean>('jira:panel');
  const places = documents.collection<EditsPlace>('jira:payload-place');
  const withheld = documents.collection<boolean>('jira:withheld-from-app');
  const appProperties = documents.collection<unknown>('jira:app-property');
  const stale = documents.collection<StaleVersion>('jira:stale');
  const planned = documents.collection<PlannedEdit>('jira:planned-edit');
  const listed = documents.collection<readonly ListedField[]>('jira:listed-fields');
  const unlisted = documents.collection<readonly string[]>('jira:unlisted-field');
  const values = documents.collection<readonly ListValue[]>('jira:field-values');

  const find = (idOrKey: string) => items.get(idOrKey) ?? items.get(ids.get(idOrKey.toUpperCase()) ?? '');
  const findProject = (idOrKey: string) =>
    projects.get(idOrKey) ?? projects.all().find((project) => keysOf(project).includes(idOrKey));

  /** Keeps a work item's previous version, which search continues to return for a while after a write. */
  function keepStale(id: string): void {
    const now = clock.now();
    const earlier = stale.get(id);
    const as = earlier !== undefined && earlier.until > now ? earlier.as : (items.get(id) ?? null);
    stale.put(id, { until: now + INDEX_LAG_MS, as });
  }

  /** Numbers of deleted and moved work items aren't reused. */
  function nextKey(project: ProjectRecord): string {
    const lastNumber = project.lastNumber + 1;
    projects.put(project.id, { ...project, lastNumber });
    return `${project.key}-${lastNumber}`;
  }

  /** The next free ID and key. */
  function nextIdentity(project: ProjectRecord): { id: string; key: string } {
    return { id: String(20_000 + documents.next('jira:work-item')), key: nextKey(project) };
  }

  function seedFields({ fields = [], fieldValues = {} }: World): void {
    listed.put('all', fields);
    for (const [field, list] of Object.entries(fieldValues)) values.put(field, list);
  }

  return {
    find,
    findProject,
    appProperties,
    items: () => items.all(),
    subtasksOf: ({ id }: WorkItemRecord) => items.all().filter(({ parent, type }) => parent === id && type === SUBTASK),
    indexed(): WorkItemRecord[] {
      const now = clock.now();
      const lagging = new Map(stale.entries().filter(([, { until }]) => until > now));
      const indexedItems = items.all().map((item) => {
        const old = lagging.get(item.id);
        return old === undefined ? item : old.as;
      });
      const deleted = [...lagging].filter(([id]) => items.get(id) === undefined).map(([, { as }]) => as);
      return [...indexedItems, ...deleted].filter((item) => item !== null);
    },
    put(item: WorkItemRecord): void {
      keepStale(item.id);
      items.put(item.id, item);
      ids.put(item.key, item.id);
    },
    delete(item: WorkItemRecord): void {
      keepStale(item.id);
      for (const id of item.comments) comments.delete(id);
      for (const { id, itemId } of histories.all()) if (itemId === item.id) histories.delete(id);
      items.delete(item.id);
      ids.delete(item.key);
    },
    nextIdentity,
    nextKey,
    copyUnseen(id: string, assignee?: string) {
      const original = find(id);
      const project = original && findProject(original.projectId);
      if (!original || !project) throw new Error(`there is no work item ${id}`);
      const copy = { ...original, ...nextIdentity(project), assignee: assignee ?? original.assignee, comments: [] };
      items.put(copy.id, copy);
      ids.put(copy.key, copy.id);
      return { original, copy };
    },
    comment: (id: string) => comments.get(id),
    commentsOf: (item: WorkItemRecord) => item.comments.flatMap((id) => comments.get(id) ?? []),
    putComment(comment: CommentRecord): void {
      comments.put(comment.id, comment);
    },
    nextAttachmentId: () => String(60_000 + documents.next('jira:attachment')),
    nextCommentId: () => String(30_000 + documents.next('jira:comment')),
    addHistory(history: Omit<History, 'id'>): History {
      const stored = { ...history, id: String(40_000 + documents.next('jira:changelog')) };
      histories.put(stored.id, stored);
      return stored;
    },
    histories: () => histories.all(),
    historyOf: (item: WorkItemRecord) => histories.where('itemId', item.id),
    planEdit(edit: Omit<PlannedEdit, 'id'>): void {
      const id = String(documents.next('jira:planned-edit'));
      planned.put(id, { ...edit, id });
    },
    /** The earliest first. */
    plannedEdits: () => planned.all().sort((one, other) => one.at - other.at),
    deletePlannedEdit: (id: string): void => void planned.delete(id),
    projects: () => projects.all(),
    hasPanel: ({ id }: WorkItemRecord): boolean => panels.get(EVERYWHERE) !== false || panels.get(id) === true,
    showPanels: (everywhere: boolean) => panels.put(EVERYWHERE, everywhere),
    addPanel: ({ id }: WorkItemRecord) => panels.put(id, true),
    emailRefusal: () => (isBroken('addresses') ? 'not-approved' : settings.get('emails')),
    isLicensed: (accountId: string): boolean => unlicensed.get(accountId) === undefined,
    setLicense: (accountId: string, isLicensed: boolean): void =>
      void (isLicensed ? unlicensed.delete(accountId) : unlicensed.put(accountId, true)),
    refuseEmails: (refusal: EmailRefusal | undefined) =>
      void (refusal === undefined ? settings.delete('emails') : settings.put('emails', refusal)),
    siteStrictness: (): SiteStrictness => siteStrictness.get('site') ?? {},
    setSiteStrictness: (strictness: SiteStrictness): void => void siteStrictness.put('site', strictness),
    editsPlace: (): EditsPlace | undefined =>
      isBroken('transition-edits') ? undefined : (places.get('edits') ?? 'transition'),
    reportEditsAt: (place: EditsPlace) => places.put('edits', place),
    appBrowsesUsers: (): boolean => withheld.get('USER_PICKER') !== true && !isBroken('users'),
    isUnavailable: (accountId: string): boolean => unavailable.get(accountId) === true,
    setUnavailable: (accountId: string, isUnavailable: boolean): void => void unavailable.put(accountId, isUnavailable),
    priorityName: (id: string): string | undefined => priorityNames.get(id),
    renamePriority: (id: string, name: string): void => void priorityNames.put(id, name),
    appReadsRoles: (): boolean => !isBroken('roles'),
    letAppBrowseUsers: (isGranted: boolean): void => void withheld.put('USER_PICKER', !isGranted),
    putProject: (project: ProjectRecord) => projects.put(project.id, project),
    /** Makes an earlier key lead nowhere, so that another project can have it. */
    releaseKey(key: string): void {
      for (const project of projects.all())
        projects.put(project.id, { ...project, formerKeys: project.formerKeys?.filter((each) => each !== key) });
      for (const [each] of ids.entries()) if (each.startsWith(`${key}-`)) ids.delete(each);
    },
    deleteProject: (project: ProjectRecord) => projects.delete(project.id),
    /** Returns the same list until it changes. */
    listedFields: () => listed.get('all'),
    setListedFields: (fields: readonly ListedField[]) => listed.put('all', fields),
    listsAppFields: (): boolean => !isBroken('app-field'),
    isUnlistedFor: (field: string, account: string) => unlisted.get(field)?.includes(account) === true,
    setUnlistedFor: (field: string, accounts: readonly string[]) => unlisted.put(field, accounts),
    /** Undefined unless the world or an admin has set the field's values. */
    valuesOf: (field: string) => values.get(field),
    setValues: (field: string, list: readonly ListValue[]) => values.put(field, list),
    nextValueId: () => String(70_000 + documents.next('jira:field-value')),
    roles: () => roles.all(),
    rulesOf: (projectId: string, transition: string): Rule[] => rules.get(`${projectId} ${transition}`) ?? [],
    setRules: (projectId: string, transition: string, given: Rule[]) => rules.put(`${projectId} ${transition}`, given),
    seed(world: World): void {
      seedFields(world);
      for (const project of world.projects)
        projects.put(project.id, { ...project, lastNumber: lastNumber(world, project.id) });
      for (const role of world.roles) roles.put(String(role.id), role);
      for (const {
        description,
        status,
        attachments: _names,
        fields = {},
        labels = [],
        priority = DEFAULT_PRIORITY,
        ...item
      } of world.workItems) {
        const at = { created: clock.now(), updated: clock.now() };
        const more = { priority, labels: [...labels], custom: { ...fields } };
        const rest = { creator: item.reporter, properties: [], comments: [], ...more, ...at };
        const adf = typeof description === 'string' ? textToAdf(description) : description;
        items.put(item.id, { ...item, status: statusNamed(status).name, description: adf, ...rest });
        ids.put(item.key, item.id);
      }
    },
    clear(): void {
      for (const collection of [
        items,
        ids,
        comments,
        projects,
        histories,
        roles,
        rules,
        appProperties,
        withheld,
        stale,
        settings,
        unlicensed,
        unavailable,
        priorityNames,
        panels,
        places,
        planned,
        listed,
        unlisted,
        values,
      ]) {
        collection.clear();
      }
    },
  };
}

function lastNumber(world: World, projectId: string): number {
  const numbers = world.workItems
    .filter((item) => item.projectId === projectId)
    .map((item) => Number(item.key.split('-').at(-1)));
  return Math.max(0, ...numbers);
}
