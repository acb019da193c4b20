import type { Log, LogFields, Store } from '../../../base/ports';
import { markOutOfDate, withClickedMessage } from '../../core/clicked';
import { listOfBlock, type RestOfList, restOfList } from '../../core/list';
import { isShownInSlack, type Notification, type SlackMessage } from '../../core/model';
import { canBeRedrawn } from '../../core/next-action';
import { recordOfToken } from '../../delivery/due';
import type { NotificationStore } from '../../delivery/store';
import { byPrefix, type RefusedClick, readPartToken, type SlackEngine, type SlackRecord } from '../engine';

/**
 * Follows a button's token to what the button is about. Most tokens are the key of a notification (a "row"), which
 * begins with its record's ID. A button without a message, as in App Home, can have a part token instead:
 * `record#step`.
 */

export type TargetDeps = {
  log: Log;
  store: Pick<Store, 'getMany'>;
  engines: readonly SlackEngine[];
  notifications: Pick<NotificationStore, 'ref' | 'parse' | 'replace' | 'load'>;
  /** Updates the message of a row. */
  refreshRow: (row: Notification) => Promise<void>;
};

/** The record that a token refers to, and the message that has the button. */
export type ClickTarget = {
  readonly record: SlackRecord;
  readonly message?: Notification;
  /** Set instead if the message's row has been deleted. It is the key that the row had. */
  readonly deletedRow?: string;
  /** Set if the button is in a line of this list. `message` is then the line's row. */
  readonly list?: Notification;
  /** The key of the message's row, if Baton can update that message. */
  readonly row?: string;
  /** The part of the record that the button is about. */
  readonly step: number;
  /** The other open lines, if the message is in a list. */
  loadRest(): Promise<RestOfList | undefined>;
  /** Stores the message's location if Slack's response to the post was lost. */
  repair(message: SlackMessage): Promise<void>;
  /** Updates the message if it still offers the action that was refused. */
  refresh(refused: Pick<RefusedClick, 'forEveryone'>): Promise<void>;
};

export function createTargets({ log, store, engines, notifications, refreshRow }: TargetDeps) {
  /** Keyed by record. An entry is undefined if the record is missing, unreadable, or has no extra fields. */
  const logFields = new Map<string, LogFields | undefined>();

  /**
   * Returns a logger that adds the token's record to each line. Calls `find` if the click failed before reaching it.
   */
  async function loadLogger(tokenWithSuffix: string): Promise<Log> {
    // A form's token has a suffix that identifies what the form showed.
    const [token = ''] = tokenWithSuffix.split(' ');
    const record = recordOf(token);
    if (byPrefix(engines, record) === undefined) return log;
    if (!logFields.has(record)) await Promise.allSettled([find(token)]);
    const withRecord =
      (level: keyof Log): Log['info'] =>
      (event, fields) =>
        log[level](event, { record, ...logFields.get(record), ...fields });
    return { info: withRecord('info'), warn: withRecord('warn'), error: withRecord('error') };
  }

  /**
   * `block` is the ID of the button's block. In a list, it names the list's row. Rows are deleted after the retention
   * period, and a button that `outlivesRow` then works like one in App Home.
   */
  async function find(token: string, block?: string, outlivesRow = false): Promise<ClickTarget | undefined> {
    const part = readPartToken(token);
    const recordId = recordOf(token);
    // Marks the record as tried, so that `loadLogger` doesn't repeat a read that has failed.
    logFields.set(recordId, undefined);
    const engine = byPrefix(engines, recordId);
    if (engine === undefined) return undefined;

    const rowKeys = part === undefined ? [token, listOfBlock(block)].filter((key) => key !== undefined) : [];
    const refs = [{ entity: engine.entity, key: recordId }, ...rowKeys.map(notifications.ref)];
    const stored = await store.getMany(refs);
    const hasRows = stored.size === refs.length;
    if (!hasRows && !(outlivesRow && stored.has(recordId))) return undefined;
    const record = await engine.parse(stored.get(recordId));
    logFields.set(recordId, record.logFields);
    if (part !== undefined) return { record, step: part.step, ...WITHOUT_MESSAGE };
    return hasRows ? targetInRows(record, rowKeys, stored) : targetWithoutRow(record, token);
  }

  function targetInRows(
    record: SlackRecord,
    rowKeys: readonly string[],
    stored: ReadonlyMap<string, unknown>,
  ): ClickTarget | undefined {
    const [message, list] = rowKeys.map((key) => notifications.parse(key, stored.get(key)));
    return message === undefined ? undefined : messageTarget(record, message, list);
  }

  function messageTarget(record: SlackRecord, message: Notification, list?: Notification): ClickTarget | undefined {
    const { key, step, listedIn } = message;
    async function loadRest(): Promise<RestOfList | undefined> {
      if (list !== undefined) return restOfList(list, key);
      if (listedIn === undefined) return undefined;
      const storedList = await notifications.load(listedIn);
      return storedList === undefined ? undefined : restOfList(storedList, key);
    }
    const target = { record, message, row: canBeRedrawn(message) ? key : undefined, step, loadRest };
    if (list === undefined) return { ...target, ...messageUpdates(message) };

    const isLineOfList = list.lines?.members.some(([memberKey]) => memberKey === key);
    return isLineOfList ? { ...target, list, ...lineUpdates(message, list) } : undefined;
  }

  /**
   * A line is normally refreshed through its own row. If Slack never confirmed the list's post, that row doesn't point
   * to the list, so the list itself is refreshed.
   */
  function lineUpdates(line: Notification, list: Notification): Pick<ClickTarget, 'repair' | 'refresh'> {
    const pointsToList = isShownInSlack(line) && line.listedIn === list.key;
    return {
      refresh: messageUpdates(pointsToList ? line : list).refresh,
      async repair(message) {
        await messageUpdates(list).repair(message);
        await refreshRow(list);
      },
    };
  }

  const messageUpdates = (row: Notification): Pick<ClickTarget, 'repair' | 'refresh'> => ({
    async refresh({ forEveryone }) {
      // A refusal that concerns only one person doesn't make a channel's message out of date.
      if (row.kind === 'channel-request' && !forEveryone) return;
      await notifications.replace(markOutOfDate(row));
      await refreshRow(row);
    },
    async repair(message) {
      const stored = await notifications.replace(withClickedMessage(row, message));
      log.info('notification-healed', {
        notification: row.key,
        ...logFields.get(row.record),
        stored: stored !== undefined,
      });
    },
  });

  return { find, loadLogger };
}

const recordOf = (token: string): string => readPartToken(token)?.record ?? recordOfToken(token) ?? '';

const noop = async (): Promise<undefined> => undefined;
const WITHOUT_MESSAGE: Pick<ClickTarget, 'repair' | 'refresh' | 'loadRest'> = {
  repair: noop,
  refresh: noop,
  loadRest: noop,
};

const targetWithoutRow = (record: SlackRecord, deletedRow: string): ClickTarget | undefined =>
  record.isFinal ? { record, deletedRow, step: 0, ...WITHOUT_MESSAGE } : undefined;

export type Targets = ReturnType<typeof createTargets>;
