import type { ApprovalView, InboxEntry, InboxTask } from '../../../../src/app/contract';
import { approvalTexts as texts } from '../texts/approval';
import { formatInstant, momentText } from '../ui/dates';
import { textOf } from './history-text';
import type { ApproverTurn } from './turns';

/** What the panel, My work, and the dialogs show beside a turn's buttons. */

export const titleOf = ({ kind, key, title }: InboxEntry['subject']): string =>
  kind === 'work-item' ? `${key} ${title}`.trim() : title;

/** Returns the notes to show the viewer before they act. */
export function taskNotes(task: InboxTask, nameOf: (id: string) => string): readonly string[] {
  switch (task.type) {
    case 'decide':
      return [task.inPlaceOf && texts.delegate(nameOf(task.inPlaceOf)), task.isOwnRequest && texts.ownRequest].flatMap(
        (note) => note || [],
      );
    case 'resubmit':
      return [texts.changesRequested(task.by && nameOf(task.by))];
    case 'close-vote':
      return [texts.allVoted];
    case 'follow-up':
      return [];
  }
}

/** What the viewer's answer, or their silence, counts for. */
export function answerNotesOf(task: InboxTask, nameOf: (id: string) => string): readonly string[] {
  const notes = task.type === 'decide' ? (task.answerNotes ?? []) : [];
  return notes.map((note) => {
    const text = note.map((part) => (typeof part === 'object' && 'at' in part ? momentText(part.at) : part));
    return textOf({ text }, { nameOf });
  });
}

export const fieldsOf = (
  { fields = [] }: Pick<ApproverTurn, 'fields'>,
  nameOf: (id: string) => string,
): readonly string[] => fields.map((text) => textOf({ text }, { nameOf }));

export const remarkTexts = (
  remarks: NonNullable<ApprovalView['remarks']>,
  nameOf: (id: string) => string,
): readonly string[] =>
  remarks.map(({ label, at, text }) => {
    const words = textOf({ text: label }, { nameOf });
    return texts.remark(text, at === undefined ? words : texts.dated(words, formatInstant(at)));
  });
