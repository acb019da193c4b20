import type { KnownBlock } from '@slack/types';
import type { ClickedCopy } from '../../../base/runtime/submission';
import type { SlackTeamId } from '../../../base/shared/brand';
import type { Message, SlackMessageRef } from '../../../clients/slack/client';
import { mrkdwn } from '../../blocks/elements';
import { renderNote, withStatus } from '../../blocks/render';
import type { Notification } from '../../core/model';
import { needsRedraw } from '../../core/next-action';
import type { Snapshot } from '../../core/notifier';
import { toStoredAccess } from '../../core/stored-access';
import { WORDING, wordingIn } from '../../templates/store';
import { checkReadersAccess, type ReadersAccessDeps } from '../hiding/hide-subject';
import type { BatchDeliveryDeps } from './deliver-batch';
import type { SlackSurface } from './slack-surface';

/**
 * A click puts "Saving your decision…" into its message, and delivery's next update normally removes that. But delivery
 * can't update a duplicate left by a retried post, or a lost message, which Slack no longer lets Baton edit. This file
 * renders what such a copy should show, and the caller sends it through the click's response URL. That expires after 30
 * minutes, so the caller also gets the location of a duplicate, which Slack still lets Baton edit.
 */

type Deps = ReadersAccessDeps &
  Pick<BatchDeliveryDeps, 'log' | 'store' | 'notifications' | 'directory' | 'loadSnapshot'> &
  Pick<SlackSurface, 'render'>;

export type CopyReplacement = {
  readonly message: Message;
  /** Where the copy is, if it is a duplicate of the row's message. */
  readonly stray?: { readonly team: SlackTeamId; readonly posted: SlackMessageRef };
};

/** `undecided`: Slack has neither accepted nor refused the update yet. Undefined if the copy needs nothing. */
export type CopyContent = CopyReplacement | 'undecided' | undefined;

const OUT_OF_DATE = 'This message can’t be updated anymore. Anyone who still has to act gets a new one.';

export function createCopyContent(deps: Deps) {
  const { log, store, notifications, directory, loadSnapshot, render } = deps;
  return async function renderCopy(copy: ClickedCopy): Promise<CopyContent> {
    const row = await notifications.load(copy.row);
    if (row === undefined) return undefined;
    const isUpdatedByDelivery = row.slack?.posted?.ts === copy.ts && row.progress.status !== 'dead';
    if (isUpdatedByDelivery) return hasPendingUpdate(row) ? 'undecided' : undefined;
    const message = await buildReplacement(row, copy);
    return message && { message, stray: await locateStray(row, copy) };
  };

  /** A post is repeated in the same conversation, so only the timestamp of its duplicate differs. */
  async function locateStray(row: Notification, { ts }: ClickedCopy): Promise<CopyReplacement['stray']> {
    const { slack } = row;
    if (slack === undefined || slack.posted?.ts === ts || isLost(row, ts)) return undefined;
    const channel = slack.posted?.channel ?? (await findChannelOfLines(row));
    return channel === undefined ? undefined : { team: slack.team, posted: { channel, ts } };
  }

  /** A list is repeated under a new row, or as single messages, so only its lines know the conversation. */
  async function findChannelOfLines({ lines }: Notification): Promise<string | undefined> {
    if (lines === undefined) return undefined;
    const rows = await notifications.loadAll(lines.members.map(([key]) => key));
    return rows.flatMap(({ list, slack }) => list?.posted ?? slack?.posted ?? [])[0]?.channel;
  }

  async function buildReplacement(row: Notification, { ts }: ClickedCopy): Promise<Message | undefined> {
    const snapshot = await loadSnapshot(row.record);
    // After an account was relinked, this copy may be with the wrong Slack user, who must not see the subject.
    const mayHaveWrongReader = row.misdelivered || row.former !== undefined;
    if (snapshot === undefined || mayHaveWrongReader) return renderNote(OUT_OF_DATE, { title: 'Out of date' });

    // The copy keeps showing a waiting click, and is rendered again once that click has been processed.
    const hasWaitingClick = snapshot.submitted?.some(({ answerTo }) => answerTo?.shownIn?.ts === ts);
    if (hasWaitingClick) return undefined;

    const message = await renderCurrent(row, snapshot);
    return isLost(row, ts) ? withoutButtons(message) : message;
  }

  async function renderCurrent(row: Notification, snapshot: Snapshot): Promise<Message> {
    const ids = snapshot.accountsIn([row]);
    const team = row.slack?.team;
    const values = await store.getMany([...directory.refs(ids, team), WORDING]);
    const readerAccess = await (snapshot.outsiderCheckOf?.(row)?.() ?? checkReadersAccess(deps, row, snapshot));
    const people = await directory.complete(ids, values, team);
    return render(
      { row: { ...row, ...toStoredAccess(readerAccess) }, snapshot, people, wording: wordingIn(values, log) },
      team,
    );
  }
}

const isLost = ({ lost = [] }: Notification, ts: string): boolean => lost.some((message) => message.ts === ts);

const hasPendingUpdate = (row: Notification): boolean =>
  row.claim !== undefined || row.shown < row.wanted || needsRedraw(row);

/** Clicks on a lost message are refused, so only its links stay. */
const withoutButtons = ({ text, blocks }: Message): Message =>
  withStatus(text, [...blocks.flatMap(onlyLinks), { type: 'section', text: mrkdwn(OUT_OF_DATE) }], OUT_OF_DATE);

function onlyLinks(block: KnownBlock): readonly KnownBlock[] {
  if (block.type === 'section' && block.accessory?.type === 'button' && block.accessory.url === undefined)
    return [{ ...block, accessory: undefined }];
  if (block.type !== 'actions') return [block];
  const elements = block.elements.filter((element) => 'url' in element && element.url !== undefined);
  return elements.length === 0 ? [] : [{ ...block, elements }];
}
