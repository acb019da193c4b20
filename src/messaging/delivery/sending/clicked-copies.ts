import type { KnownBlock } from '@slack/types';
import type { ClickedCopy } from '../../../base/ledger/submission';
import type { Message } from '../../../clients/slack/client';
import { mrkdwn } from '../../blocks/elements';
import { renderNote, withStatus } from '../../blocks/render';
import type { Notification } from '../../core/model';
import { needsRedraw } from '../../core/next-action';
import type { Snapshot } from '../../core/notifier';
import { toStoredAccess } from '../../core/stored-access';
import { WORDING, wordingIn } from '../../templates/store';
import { checkReadersAccess } from '../hiding/hide-subject';
import type { BatchDeliveryDeps } from './deliver-batch';
import type { SlackSurface } from './surfaces';

type Deps = Pick<BatchDeliveryDeps, 'log' | 'store' | 'notifications' | 'access' | 'directory' | 'loadSnapshot'> &
  Pick<SlackSurface, 'render'>;

/** `undecided`: Slack has neither accepted nor refused the update yet. Undefined if the copy needs nothing. */
export type CopyContent = Message | 'undecided' | undefined;

const OUT_OF_DATE = 'This message can’t be updated anymore. Anyone who still has to act gets a new one.';

/** Finds what a clicked message must show if delivery doesn't update it: a stray copy, or one that Baton has lost. */
export function createCopyContent({ log, store, notifications, access, directory, loadSnapshot, render }: Deps) {
  return async function renderCopy(copy: ClickedCopy): Promise<CopyContent> {
    const row = await notifications.load(copy.row);
    if (row === undefined) return undefined;
    if (row.slack?.posted?.ts !== copy.ts || row.progress.status === 'dead') return buildReplacement(row, copy);
    return isBehind(row) ? 'undecided' : undefined;
  };

  async function buildReplacement(row: Notification, { ts }: ClickedCopy): Promise<Message | undefined> {
    const snapshot = await loadSnapshot(row.record);
    // The row may have gone to another Slack user since the click.
    if (snapshot === undefined || row.misdelivered || row.former)
      return renderNote(OUT_OF_DATE, { title: 'Out of date' });
    // The end of that click leads here again.
    if (snapshot.submitted?.some(({ answerTo }) => answerTo?.shownIn?.ts === ts)) return undefined;
    const message = await renderCurrent(row, snapshot);
    return row.lost?.some((each) => each.ts === ts) ? withoutButtons(message) : message;
  }

  async function renderCurrent(row: Notification, snapshot: Snapshot): Promise<Message> {
    const ids = snapshot.accountsIn([row]);
    const team = row.slack?.team;
    const values = await store.getMany([...directory.refs(ids, team), WORDING]);
    const seen = await (snapshot.outsiderCheckOf?.(row)?.() ?? checkReadersAccess(access, row, snapshot));
    const known = await directory.complete(ids, values, team);
    return render(
      { row: { ...row, ...toStoredAccess(seen) }, snapshot, people: known, wording: wordingIn(values, log) },
      team,
    );
  }
}

const isBehind = (row: Notification): boolean => row.claim !== undefined || row.shown < row.wanted || needsRedraw(row);

/** Clicks on a lost message are refused, so only its links stay. */
const withoutButtons = ({ text, blocks }: Message): Message =>
  withStatus(text, [...blocks.flatMap(onlyLinks), { type: 'section', text: mrkdwn(OUT_OF_DATE) }], OUT_OF_DATE);

function onlyLinks(block: KnownBlock): readonly KnownBlock[] {
  if (block.type === 'section' && block.accessory?.type === 'button' && block.accessory.url === undefined)
    return [{ ...block, accessory: undefined }];
  if (block.type !== 'actions') return [block];
  const elements = block.elements.filter((each) => 'url' in each && each.url !== undefined);
  return elements.length === 0 ? [] : [{ ...block, elements }];
}
