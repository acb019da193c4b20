import { isEmailedInOutage } from './promises/after-outage';
import { commentsInChannels, readingsOf, roundsWithNote } from './promises/details';
import { noticesOfWhatIsDone } from './promises/done';
import { isResentToSlack, type Kind, postsOf } from './promises/evidence';
import { currentLists, isOpen } from './promises/lists';
import { bulkActionsIn, emailedLists } from './promises/many-at-once';
import { formsNeedingAnswer } from './promises/one-answer';
import type { StoredRow } from './records';
import type { SeenLine } from './seen-lists';

/** The lines of the tally that the days which stress messages must fill. */
export const MESSAGE_KINDS: readonly Kind[] = [
  ['message with details to show', 80, readingsOf('detail')],
  ['message with a requester’s note', 20, readingsOf('note')],
  ['request with a note from its start', 20, readingsOf('start-note')],
  ['round with a note in a channel', 1, roundsWithNote('channel')],
  ['round with a note for an external approver', 2, roundsWithNote('external')],
  ['round with a note for a reader without access', 2, roundsWithNote('hidden')],
  ['comment in a channel', 1, (evidence) => commentsInChannels(evidence).length],
  ['notice that asked for something which was then done', 30, (evidence) => noticesOfWhatIsDone(evidence).length],
  ['post that Slack answered with 503', 60, postsFailedWith('503')],
  ['internal_error after a post that arrived', 7, postsFailedWith('internal_error after the effect')],
  ['internal_error after a post that didn’t arrive', 7, postsFailedWith('internal_error before the effect')],
  ['request sent to Slack after an outage', 5, sentToSlack(/^apr-/)],
  ['closed request selected for Slack', 2, selectedForSlack((row) => isEmailedInOutage(row) && !row.asks)],
  ['posted request selected for Slack again', 3, selectedForSlack((row) => isResentToSlack(row) && postsOf(row) > 0)],
];

/** The lines that the days with many messages at once must fill. */
export const BURST_KINDS: readonly Kind[] = [
  ['list in Slack', 4, ({ lists }) => lists.length],
  ['open line of a list', 2, lines(isOpen)],
  ['line that shows its reader’s decision', 1, lines(({ headline }) => headline.startsWith('You '))],
  [
    'line that shows an outcome',
    2,
    lines(({ headline }) => /^(Approved|Rejected|Expired undecided|Cancelled)$/.test(headline)),
  ],
  ['line that has lost its title', 0.3, lines(({ isHidden }) => isHidden)],
  ['decision after Review in a list', 2, clicksOnLines(/^(approve|reject|request-changes|abstain|vote)/)],
  ['Undo in a list', 1, clicksOnLines(/^withdraw$/)],
  ['list by email', 1, (evidence) => emailedLists(evidence).length],
  ['action on more than four approvals', 1, (evidence) => bulkActionsIn(evidence).length],
  ['form that must get an answer', 1, ({ day }) => formsNeedingAnswer(day).length],
];

function lines(fits: (line: SeenLine) => boolean): Kind[2] {
  return (evidence) => currentLists(evidence).flatMap((list) => list.lines.filter(fits)).length;
}

function clicksOnLines(action: RegExp): Kind[2] {
  return ({ day }) => day.clicks.filter(({ click }) => click.on.blockId && action.test(click.action)).length;
}

function postsFailedWith(answer: string): Kind[2] {
  return ({ day }) =>
    day.stage.runs
      .flatMap(({ operation }) => operation.faults)
      .filter((each) => each === `slack:chat.postMessage ${answer}`).length;
}

export function sentToSlack(record: RegExp): Kind[2] {
  return ({ records }) =>
    records.rows.filter((row) => record.test(row.key) && isResentToSlack(row) && postsOf(row) > 0).length;
}

function selectedForSlack(fits: (row: StoredRow) => boolean): Kind[2] {
  return ({ day }) => day.messages.selectedForSlack.filter(({ row }) => fits(row)).length;
}
