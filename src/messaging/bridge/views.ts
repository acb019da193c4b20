import type { InputBlock, KnownBlock, ModalView } from '@slack/types';
import { PermanentError } from '../../base/shared/errors';
import { TIME_OF_DAY } from '../../base/shared/steps/working-day';
import { actions, label, mrkdwn, plain, section } from '../blocks/elements';
import { clip, LIMITS } from '../blocks/limits';
import type { OnwardButtons } from './engine';
import type { FormEntry, FormSubmission } from './requests/parse';
import { jsonAnswer, type SlackAnswer } from './requests/requests';

const TITLE_CHARS = 24;

export const title = (text: string) => plain(text, TITLE_CHARS);

/** Shown before anything is read, because a trigger expires after three seconds. */
export const loadingView = (name: string): ModalView => ({
  type: 'modal',
  title: title(name),
  close: label('Close'),
  blocks: [section('Loading… If nothing appears in a few seconds, close this and try again.')],
});

/** A modal without inputs. `text` is mrkdwn; `kept` is what the person wrote and would otherwise lose. */
export const textView = (name: string, text: string, kept?: string): ModalView => ({
  type: 'modal',
  title: title(name),
  close: label('Close'),
  blocks: [
    { type: 'section', text: mrkdwn(clip(text, LIMITS.sectionText)) },
    ...(kept === undefined || kept.trim() === '' ? [] : unsavedBlocks(kept)),
  ],
});

/** Adds the buttons that follow a result, such as Next. None decides, so a double tap can't decide the next request. */
export function withOnwardButtons(
  view: ModalView,
  { next, undo, undoBlock, again, isListDone }: OnwardButtons,
): ModalView {
  const buttons = [again, next, undo].filter((button) => button !== undefined);
  const blocks = [...view.blocks];
  if (isListDone) blocks.push({ type: 'section', text: mrkdwn('*Nothing is left to decide in this list.*') });
  if (buttons.length > 0) blocks.push({ ...actions(buttons), block_id: undoBlock });
  return { ...view, blocks };
}

/**
 * Keeps the form's values and shows the text as an error on `block` or the first input, where Slack renders no markup.
 * A form without inputs is replaced by the text.
 */
export function formWithError({ entries }: Pick<FormSubmission, 'entries'>, text: string, block = ''): SlackAnswer {
  const [first] = entries.has(block) ? [block] : entries.keys();
  return first === undefined
    ? jsonAnswer({ response_action: 'update', view: textView('Not recorded', text) })
    : errorsAnswer({ [first]: withoutMarkup(text) });
}

/** Removes backticks, replaces each date with its fallback text, and undoes mrkdwn's escapes. */
const withoutMarkup = (text: string): string =>
  text
    .replace(/`|<!date[^|]*\|([^>]*)>/g, '$1')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&amp;', '&');

/** The values entered in a form, by block id. */
export type FormEntries = ReadonlyMap<string, FormEntry>;
/** Problems by block id. */
export type FormFaults = Readonly<Record<string, string>>;

export const errorsAnswer = (errors: FormFaults): SlackAnswer => jsonAnswer({ response_action: 'errors', errors });

export const input = (block: string, text: string, element: InputBlock['element']): InputBlock => ({
  type: 'input',
  block_id: block,
  label: label(text),
  element,
});

export function timeIn(entries: FormEntries, block: string): string | undefined {
  const time = entries.get(block)?.time;
  return time !== undefined && TIME_OF_DAY.test(time) ? time : undefined;
}

const GONE: ReadonlySet<string> = new Set(['hash_conflict', 'not_found', 'view_not_found']);

/** Whether the modal was closed or replaced by a newer view. */
export const isGone = (error: unknown): boolean => error instanceof PermanentError && GONE.has(error.code);

const unsavedBlocks = (kept: string): KnownBlock[] => [
  section('This is what you wrote. It was not recorded; copy it if you need it.'),
  section(kept),
];
