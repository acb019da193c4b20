import { type AccountId, isExternal, toDefinitionId } from '../../../base/shared/brand';
import { SKIP_CACHE } from '../../../base/shared/durations';
import { unlessRefused } from '../../../base/shared/errors';
import { lazilyFor } from '../../../base/shared/lazily';
import { unlessNewer } from '../../../base/shared/newer-rows';
import type { Services } from '../../../features/module';
import { DEACTIVATED } from '../../../messaging/core/digest/digest';
import type { Notification, PlannedNotification } from '../../../messaging/core/model';
import type { Snapshot } from '../../../messaging/core/notifier';
import { NO_ACCESS } from '../../../messaging/core/obsolete';
import type { NotificationDetails, RecordHistory } from '../../../messaging/delivery/describe';
import type { Subject } from '../../../site/subjects/core/model';
import type { Definition } from '../../core/definition';
import { kindsOf } from '../../core/scope';
import type { Definitions } from '../../definition/definitions';
import { nextRoleKey, ROLES, readerRole } from '../keys';
import { type Note, noteSnapshot } from '../plain-notes';

/**
 * Delivers the notices about a refused automatic start, and about a run on existing pages. They have no approval, so a
 * row's topic holds what happened and to which definition. If a reader can't be told, the notice moves on to the next
 * role: from the actor (who caused the start) to the definition's owner, and then to Baton's contacts on the site.
 */

export type StartNoticeDeps = Pick<Services, 'profiles' | 'workspaceMaintenance'> & {
  definitions: Pick<Definitions, 'find'>;
};

/** `actor` says what the actor did, such as "worked on the page". Omit it if the owner is told first. */
export type StartNote = { readonly title: string; readonly text: string; readonly actor?: string };

/** `what` is a code for what happened, such as 'page-too-large'. */
type Topic = { readonly what: string; readonly definition: Definition | undefined };

/** A new version makes a new topic, so that an owner who has edited the definition is told if it fails again. */
export const startNoticeTopic = (
  what: string,
  { id, version }: Pick<Definition, 'id'> & { version?: number },
): string => [what, id, version ?? ''].join(':');

function splitTopic(topic: string | undefined): { what: string; id: string } {
  const [what = '', id = ''] = topic?.split(':') ?? [];
  return { what, id };
}

const createTopicLoader = ({ definitions }: Pick<StartNoticeDeps, 'definitions'>) =>
  lazilyFor(async (topic: string | undefined): Promise<Topic> => {
    const { what, id } = splitTopic(topic);
    return { what, definition: (await definitions.find(toDefinitionId(id)))?.definition };
  });

/** `composeNote` gets `page` only if the row's reader can open it at the time of sending. */
export function startNoticeSnapshot(
  deps: StartNoticeDeps,
  { record, page }: { record: string; page?: Subject },
  composeNote: (topic: Topic, page: Subject | undefined) => StartNote | Promise<StartNote>,
): Snapshot {
  const loadTopic = createTopicLoader(deps);

  async function buildNote(row: Notification): Promise<Note> {
    const { topic, hidden } = row;
    const visiblePage = hidden ? undefined : page;
    const { title, text, actor } = await composeNote(await loadTopic(topic), visiblePage);
    const { note, because } = readerWords(readerRole(row), actor);
    return { title, lines: note === undefined ? [text] : [text, note], subject: visiblePage, because };
  }

  async function findNextRecipients(dropped: PlannedNotification): Promise<readonly AccountId[]> {
    const role = readerRole(dropped);
    if (role === ROLES.actor) {
      const { definition } = await loadTopic(dropped.topic);
      return definition === undefined ? [] : [definition.owner];
    }
    return role === ROLES.owner ? (await deps.workspaceMaintenance.contacts()).accounts : [];
  }

  return {
    ...noteSnapshot({ record, subject: page }, buildNote),

    async findReasonToDrop(row) {
      const { recipient } = row;
      if (recipient === undefined || isExternal(recipient)) return undefined;
      const active = await unlessRefused(deps.profiles.fetchActiveStatus([recipient], SKIP_CACHE));
      if (active !== undefined && !active.get(recipient)) return DEACTIVATED;
      // With a page, delivery only asks about readers who aren't known to have access. Of those, only the actor is
      // skipped.
      return page !== undefined && readerRole(row) === ROLES.actor ? NO_ACCESS : undefined;
    },

    async planForwarding(dropped) {
      return (await findNextRecipients(dropped)).map((recipient) => nextRoleKey(dropped, recipient));
    },
  };
}

/** Why the reader gets the notice: `note` goes below its text, and `because` into an email's footer. */
function readerWords(role: number, actor: string | undefined): { note?: string; because: string } {
  if (role === ROLES.actor) return { because: `you ${actor}` };
  if (role === ROLES.contact)
    return { note: 'The definition’s owner is deactivated.', because: 'you’re one of its contacts on your site' };
  const note = actor && `You own this definition, and Baton couldn’t tell the person who ${actor}.`;
  return { note, because: 'you own this definition' };
}

/** A row without a page is listed under its definition's name. */
export const startNoticeHistory = (
  deps: Pick<StartNoticeDeps, 'definitions'>,
  detailsOf: (what: string, record: string) => Pick<NotificationDetails, 'label' | 'on'>,
): RecordHistory => ({
  async describe(rows) {
    const loadTopic = createTopicLoader(deps);
    const described = rows.map(async ({ key, record, topic }): Promise<[string, NotificationDetails]> => {
      const { what, definition } = (await unlessNewer(loadTopic(topic))) ?? { what: splitTopic(topic).what };
      const details = detailsOf(what, record);
      if (details.on) return [key, { ...details, definitionName: definition?.name }];
      return [key, { ...details, subject: definition?.name, subjectKinds: definition && kindsOf(definition.scope) }];
    });
    return new Map(await Promise.all(described));
  },
});
