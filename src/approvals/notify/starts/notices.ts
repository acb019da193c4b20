import { type AccountId, isExternal, toDefinitionId } from '../../../base/shared/brand';
import { lazilyFor } from '../../../base/shared/lazily';
import type { Services } from '../../../features/module';
import { context, escapeUrl, mrkdwn } from '../../../messaging/blocks/elements';
import { renderNote } from '../../../messaging/blocks/render';
import { DEACTIVATED } from '../../../messaging/core/digest/digest';
import type { Notification, PlannedNotification } from '../../../messaging/core/model';
import type { Snapshot } from '../../../messaging/core/notifier';
import { NO_ACCESS } from '../../../messaging/core/obsolete';
import type { NotificationDetails, RecordHistory } from '../../../messaging/delivery/describe';
import { button, frameMail, paragraph } from '../../../messaging/templates/mail-frame';
import type { Subject } from '../../../site/subjects/core/model';
import type { Definition } from '../../core/definition';
import type { Definitions } from '../../definition/definitions';
import { unlessRefused } from '../../definition/space/spaces';
import { nextRoleKey, ROLES, readerRole } from '../keys';

/** Notices about a definition's starts have no approval, so a row's key holds what its text needs. */

export type StartNoticeDeps = Pick<Services, 'profiles' | 'workspaceMaintenance'> & {
  definitions: Pick<Definitions, 'find'>;
};

/** `actor` completes "Baton couldn’t tell the person who", and "because you". Omit it if the owner is told first. */
export type StartNote = { readonly title: string; readonly text: string; readonly actor?: string };

type Topic = { readonly what: string; readonly definition: Definition | undefined };

/** With the version in the key, an owner who has saved the definition hears whether that helped. */
export const startNoticeTopic = (
  what: string,
  { id, version }: Pick<Definition, 'id'> & { version?: number },
): string => [what, id, version ?? ''].join(':');

const topicReader = ({ definitions }: Pick<StartNoticeDeps, 'definitions'>) =>
  lazilyFor(async (topic: string | undefined): Promise<Topic> => {
    const [what = '', id = ''] = topic?.split(':') ?? [];
    return { what, definition: (await definitions.find(toDefinitionId(id)))?.definition };
  });

/** `write` gets `page` only if the row's reader can open it at the time of sending. */
export function startNoticeSnapshot(
  deps: StartNoticeDeps,
  { record, page }: { record: string; page?: Subject },
  write: (topic: Topic, page: Subject | undefined) => StartNote | Promise<StartNote>,
): Snapshot {
  const readTopic = topicReader(deps);

  async function buildNote(row: Notification) {
    const { topic, hidden } = row;
    const shown = hidden ? undefined : page;
    const { title, text, actor } = await write(await readTopic(topic), shown);
    const { note, because } = readerWords(readerRole(row), actor);
    const link = shown && { text: 'Open in Confluence', url: shown.url };
    return { title, lines: note === undefined ? [text] : [text, note], link, because };
  }

  async function findNextRecipients(dropped: PlannedNotification): Promise<readonly AccountId[]> {
    const role = readerRole(dropped);
    if (role === ROLES.actor) return [(await readTopic(dropped.topic)).definition?.owner ?? []].flat();
    return role === ROLES.owner ? (await deps.workspaceMaintenance.contacts()).accounts : [];
  }

  return {
    record,
    sequence: 1,
    subject: page,
    groupOf: () => undefined,
    obsoleteReason: () => undefined,
    isAwaited: () => false,
    accountsIn: (all) => all.flatMap(({ recipient }) => (recipient && !isExternal(recipient) ? [recipient] : [])),

    async findReasonToDrop(row) {
      const { recipient } = row;
      if (recipient === undefined || isExternal(recipient)) return undefined;
      const active = await unlessRefused(deps.profiles.fetchActiveStatus([recipient], 0));
      if (active !== undefined && !active.get(recipient)) return DEACTIVATED;
      return page !== undefined && readerRole(row) === ROLES.actor ? NO_ACCESS : undefined;
    },

    async planForwarding(dropped) {
      return (await findNextRecipients(dropped)).map((recipient) => nextRoleKey(dropped, recipient));
    },

    texts: {
      async slack({ row }) {
        const { lines, link } = await buildNote(row);
        const blocks = context(link ? [mrkdwn(`<${escapeUrl(link.url)}|${link.text}>`)] : []);
        return renderNote(lines.join('\n'), { blocks });
      },
      async email({ row }) {
        const { title, lines, link, because } = await buildNote(row);
        const parts = [...lines.flatMap((each) => each.split('\n')).map(paragraph), ...(link ? [button(link)] : [])];
        return frameMail({
          subject: title,
          title,
          parts,
          footer: { text: `Baton sent this email because ${because}.` },
        });
      },
    },
  };
}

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
    const readTopic = topicReader(deps);
    const described = rows.map(async ({ key, record, topic }): Promise<[string, NotificationDetails]> => {
      const { what, definition } = await readTopic(topic);
      const details = detailsOf(what, record);
      return [key, { ...details, [details.on ? 'definitionName' : 'subject']: definition?.name }];
    });
    return new Map(await Promise.all(described));
  },
});
