import { adfToText } from '../atlassian/adf-text';
import { createGroups } from '../atlassian/groups';
import { createLimits } from '../atlassian/limits';
import { type Account, createPeople } from '../atlassian/people';
import { createRest } from '../atlassian/rest';
import type { SandboxClock } from '../clock';
import type { Documents } from '../documents';
import type { Mailbox } from '../mail/mailbox';
import type { EventProperties, ProductEvent, Twin } from '../twin';
import type { FieldValue, Group, World } from '../world/world';
import { createJiraAccess } from './access';
import { appFieldHandlers } from './app-field-values';
import { attachmentsOf, newAttachment, withAttachments } from './attachments';
import { type Automations, createAutomations } from './automations';
import { createBeans } from './beans';
import { commentHandlers } from './comments';
import { refuse, tooMany } from './errors';
import { createJiraEvents } from './events';
import { fieldHandlers } from './field-lists';
import type { AppField } from './fields/app-fields';
import { FLAGGED } from './fields/catalog';
import { textOf } from './fields/custom-fields';
import { createFieldRegistry } from './fields/fields';
import { groupHandlers } from './groups';
import type { EntityProperty } from './jql/term';
import { createLanguages, type Languages } from './languages';
import { notifyHandlers } from './notify';
import { JIRA_OPERATIONS } from './operations';
import { permissionHandlers } from './permissions';
import { projectHandlers } from './projects';
import { propertyHandlers } from './properties';
import type { Property, Rule, WorkItemRecord } from './records';
import { roleHandlers } from './roles';
import { searchHandlers } from './search';
import type { JiraHandlers, JiraSite } from './site';
import { createJiraStore, type EmailRefusal, type ProjectRecord } from './store';
import type { SiteStrictness } from './strictness';
import { transitionHandlers } from './transitions';
import { createUserActions, type JiraUserActions } from './user-actions';
import { createUserEdits, type UserEdits } from './user-edits';
import { userHandlers } from './users';
import { workItemHandlers } from './work-items';
import { type EditsPlace, type Status, statusNamed, transitionsOf, type Validate } from './workflow';

/** A work item as the sandbox page and tests see it. People are account IDs; `body` is ADF. */
export type WorkItemView = {
  id: string;
  key: string;
  summary: string;
  description: string;
  descriptionAdf: unknown;
  status: string;
  statusCategory: Status['category'];
  flagged: boolean;
  /** By itself or with its project. */
  isArchived: boolean;
  type: string;
  created: number;
  reporter: string;
  assignee: string | undefined;
  priority: string;
  labels: string[];
  fields: Record<string, FieldValue>;
  /** Oldest first. `path` opens the file, on the site and in the sandbox. */
  attachments: { id: string; name: string; path: string }[];
  /** Everyone who can see the work item. */
  readers: string[];
  /** Whether Jira shows the app's issue panel on this work item. */
  hasPanel: boolean;
  /** The values of the app's own fields, by their names. */
  appFields: Readonly<Record<string, string | null>>;
  comments: { id: string; author: string; created: number; body: unknown; properties: Record<string, unknown> }[];
  properties: Record<string, unknown>;
};

type Directory = { people: Account[]; groups: Group[]; projects: Omit<ProjectRecord, 'lastNumber'>[] };
type TransitionRef = { project: string; transition: string };

export type JiraTwin = Twin &
  Automations &
  JiraUserActions &
  UserEdits & {
    seed(world: World): void;
    /** `among` limits `readers` to these accounts, which is much faster on a large site. */
    workItem(idOrKey: string, among?: readonly string[]): WorkItemView | undefined;
    workItems(): WorkItemView[];
    /** Adds a copy of a work item as if it had always been there, without an event or a history. */
    copyUnseen(id: string, assignee?: string): Record<'original' | 'copy', WorkItemRecord>;
    appProperty(key: string): unknown;
    /** People, groups, and projects as they are now. */
    directory(): Directory;
    /** Deactivates or reactivates an account. */
    setActive(accountId: string, active: boolean): void;
    deleteAccount(accountId: string): void;
    setAdmin(accountId: string, admin: boolean): void;
    /** A person without a license keeps their account, but can't call Jira, see work items, or be assigned. */
    setLicense(accountId: string, isLicensed: boolean): void;
    isLicensed(accountId: string): boolean;
    /** Replaces a group's members, as an administrator would. Jira sends no event for this change. */
    setMembers(group: string, members: readonly string[]): void;
    /** Deletes a group, without an event. */
    deleteGroup(id: string): void;
    /** Makes work items show this account as `unknown`, as Jira does while it can't load a user's record. */
    setUnavailable(accountId: string, isUnavailable: boolean): void;
    /** Changes the name under which Jira returns a priority, without an event. */
    renamePriority(id: string, name: string): void;
    /** Gives the app the global permission "Browse users and groups", or takes it away. */
    letAppBrowseUsers(isGranted: boolean): void;
    /** Denies the app access to email addresses. `undefined` restores it. */
    refuseEmails(refusal: EmailRefusal | undefined): void;
    setSiteStrictness(strictness: SiteStrictness): void;
    setLanguage: Languages['set'];
    /** Sets where the validator payload contains the edits made on a transition screen. */
    reportEditsAt(place: EditsPlace): void;
    /** Replaces the validators of a workflow transition, as an administrator would. */
    setValidators(where: TransitionRef, rules: Rule[]): void;
    validators(where: TransitionRef): Rule[];
    /** Whether the workflow belongs to a team-managed space that the person administers. */
    ownsWorkflow(accountId: string, where: TransitionRef): boolean;
  };

type Deps = {
  documents: Documents;
  clock: SandboxClock;
  mailbox: Mailbox;
  siteUrl: string;
  emit(event: ProductEvent, properties?: EventProperties): void;
  /** The entity properties that the manifest tells Jira to index. */
  indexed?: readonly EntityProperty[];
  appFields?: readonly AppField[];
  validate?: Validate;
};

/** The fallback when there is no app to run validators: blocks every transition that has one. */
const denyAll: Validate = async () => ({ allowed: false });

export function createJiraTwin({
  documents,
  clock,
  mailbox,
  siteUrl,
  emit,
  indexed = [],
  appFields,
  validate = denyAll,
}: Deps): JiraTwin {
  const store = createJiraStore({ documents, clock });
  const people = createPeople(documents, 'jira');
  const limits = createLimits({ documents, clock, product: 'jira' });
  const beans = createBeans({ store, people, siteUrl });
  const groups = createGroups(documents, 'jira');
  const fields = createFieldRegistry({ people, groups, beans, store, clock, siteUrl }, appFields);
  const access = createJiraAccess({ store, groups });
  const languages = createLanguages(documents);
  const events = createJiraEvents({ fields, languages, access, clock, emit });
  const settings = { people, groups, access, beans, fields, languages, indexed, validate };
  const site: JiraSite = { siteUrl, clock, store, events, limits, mailbox, ...settings };
  const handlers: JiraHandlers = {
    ...workItemHandlers(site),
    ...transitionHandlers(site),
    ...commentHandlers(site),
    ...propertyHandlers(site),
    ...notifyHandlers(site),
    ...userHandlers(site),
    ...groupHandlers(site),
    ...permissionHandlers(site),
    ...projectHandlers(site),
    ...roleHandlers(site),
    ...fieldHandlers(site),
    ...appFieldHandlers(site),
    ...searchHandlers(site),
  };

  const toView = (item: WorkItemRecord, among?: readonly string[]): WorkItemView => ({
    id: item.id,
    key: item.key,
    summary: item.summary,
    description: adfToText(item.description),
    descriptionAdf: item.description,
    status: item.status,
    statusCategory: statusNamed(item.status).category,
    flagged: FLAGGED in item.custom,
    isArchived: access.isArchived(item),
    type: item.type,
    created: item.created,
    reporter: item.reporter,
    assignee: item.assignee,
    priority: item.priority,
    labels: item.labels,
    fields: item.custom,
    appFields: Object.fromEntries(fields.ofApp.map(({ id, name }) => [name, textOf(item.custom[id])])),
    attachments: attachmentsOf(item).map(({ id, filename: name }) => ({ id, name, path: `/secure/attachment/${id}/` })),
    readers: people
      .all(among)
      .flatMap((person) => (person.active && access.canSee(person, item) ? person.accountId : [])),
    hasPanel: store.hasPanel(item),
    comments: store.commentsOf(item).map(({ id, author, created, body, properties }) => {
      return { id, author, created, body, properties: toRecord(properties) };
    }),
    properties: toRecord(item.properties),
  });

  function projectOf({ project, transition }: TransitionRef): string {
    const found = store.findProject(project);
    if (found === undefined) throw new Error(`there is no project ${project}`);
    if (!transitionsOf(found).some(({ id }) => id === transition))
      throw new Error(`there is no transition ${transition}`);
    return found.id;
  }

  const fetch = createRest({
    name: 'jira',
    operations: JIRA_OPERATIONS,
    handlers: languages.translateReplies(handlers),
    actorOf(caller) {
      if (caller.type === 'user' && !store.isLicensed(caller.accountId))
        throw refuse(403, 'You do not have access to Jira on this site.');
      return people.actorOf(caller);
    },
    unauthenticated: () => refuse(401, 'Client must be authenticated to access this resource.'),
    admit(operation, perSecond) {
      const wait = limits.burst(operation, perSecond);
      if (wait !== undefined) throw tooMany(wait, 'jira-burst-based', clock.now());
    },
  });

  return {
    fetch,
    seed(world) {
      people.seed(world.people);
      groups.seed(world.groups);
      store.seed(world);
      for (const { id, reporter, attachments } of world.workItems) {
        const [item, files] = [store.find(id), attachments?.map((name) => newAttachment(site, name, reporter))];
        if (item && files) store.put(withAttachments(item, files));
      }
      for (const { accountId, hasJira = true } of world.people) store.setLicense(accountId, hasJira);
    },
    workItem(idOrKey, among) {
      const item = store.find(idOrKey);
      return item === undefined ? undefined : toView(item, among);
    },
    copyUnseen: store.copyUnseen,
    workItems: () => store.items().map((item) => toView(item)),
    appProperty: (key) => store.appProperties.get(key),
    directory: () => ({
      people: people
        .all()
        .filter(({ type }) => type !== 'app')
        .map((each) => ({ ...each, hasJira: store.isLicensed(each.accountId) ? undefined : false })),
      groups: groups.all(),
      projects: store.projects().map(({ lastNumber: _counter, ...project }) => project),
    }),
    ...createAutomations(site),
    ...createUserActions(site),
    ...createUserEdits(site, fetch),
    setActive: people.setActive,
    deleteAccount: people.remove,
    setAdmin: people.setAdmin,
    setLicense: store.setLicense,
    isLicensed: store.isLicensed,
    setMembers: groups.setMembers,
    deleteGroup: groups.delete,
    setUnavailable: store.setUnavailable,
    renamePriority: store.renamePriority,
    letAppBrowseUsers: store.letAppBrowseUsers,
    refuseEmails: store.refuseEmails,
    setSiteStrictness: store.setSiteStrictness,
    setLanguage: languages.set,
    reportEditsAt: store.reportEditsAt,
    setValidators(where, rules) {
      store.setRules(projectOf(where), where.transition, rules);
    },
    ownsWorkflow: (accountId, where) =>
      store.findProject(where.project)?.isTeamManaged === true &&
      access.isProjectAdmin({ type: 'atlassian', accountId }, projectOf(where)),
    validators: (where) => store.rulesOf(projectOf(where), where.transition),
    reset() {
      store.clear();
      groups.clear();
      people.clear();
      limits.clear();
      languages.clear();
    },
  };
}

const toRecord = (properties: readonly Property[]): Record<string, unknown> =>
  Object.fromEntries(properties.map(({ key, value }) => [key, value]));
