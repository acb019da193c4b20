import { CALM_ORDER, LIST_WAIT_MS } from '../bursts';
import { accountOf, emailOf, PEOPLE } from '../cast';
import type { Order } from '../oversight/log';
import type { StoredRow } from '../records';
import { firstTextOf, isFirstPost, LIST_TITLE } from '../seen-lists';
import { HIDDEN } from '../slack-message';
import { isStray } from '../strays';
import type { Evidence } from './evidence';
import { countPromise, isUnsure } from './notices';

const REQUEST = /^(Approval|Vote) (requested|still needed|overdue)/;
const FIRST_REQUEST = /^(Approval|Vote) requested|^\d+ approvals need your/;

export const emailedLists = ({ day }: Evidence) =>
  day.stage.sandbox.mail.accepted().filter(({ subject }) => LIST_TITLE.test(subject));

/** Actions that no fault has met, and that changed more than four approvals. */
export const bulkActionsIn = ({ day }: Evidence): readonly Order[] =>
  day.oversight.orders.filter(
    ({ id, sends }) =>
      id === CALM_ORDER && (sends[0]?.answer ?? []).filter(({ outcome }) => outcome === 'done').length > 4,
  );

/**
 * One action sends no one more than four messages of a kind. A list has more than three lines, and History agrees with
 * what arrived.
 */
export const manyAtOncePromises = (evidence: Evidence): string[] => [
  ...bulkActionsIn(evidence).flatMap((order) => PEOPLE.flatMap((handle) => actionPromise(evidence, order, handle))),
  ...evidence.lists
    .filter(isFirstPost)
    .filter((seen) => sizeIn(firstTextOf(seen)) <= 3)
    .map(({ handle }) => `many at once: a list to ${handle} is too short`),
  ...PEOPLE.flatMap((handle) => listedPromises(evidence, handle)),
];

/** A reader without access gets a message for each approval. */
function actionPromise({ messages, day }: Evidence, { sends, id }: Order, handle: string): string[] {
  const from = sends[0]?.sentAt ?? 0;
  const texts = (all: readonly { at: number; text: string }[]) =>
    all.filter(
      ({ at, text }) =>
        from <= at && at <= from + LIST_WAIT_MS && (LIST_TITLE.test(text) || REQUEST.test(text)) && !HIDDEN.test(text),
    );
  const inSlack = messages.flatMap((seen) =>
    seen.handle === handle ? [{ at: seen.postedAt, text: firstTextOf(seen) }] : [],
  );
  const byEmail = day.stage.sandbox.mail
    .all()
    .flatMap(({ to, at, subject }) => (isTo(to, handle) ? [{ at, text: subject }] : []));
  // Remind looks a group up again, so a new member gets first requests beside their reminders.
  const countsByKind = [inSlack, byEmail].map(texts).flatMap((all) => {
    const firstRequests = all.filter(({ text }) => FIRST_REQUEST.test(text)).length;
    return [firstRequests, all.length - firstRequests];
  });
  const count = Math.max(...countsByKind);
  return count > 4 ? [`many at once: ${handle} gets ${count} messages from ${id}`] : [];
}

const isTo = (to: { address?: string; accountId?: string }, handle: string): boolean =>
  to.address === emailOf(handle) || to.accountId === accountOf(handle);

const sizeIn = (title: string): number => Number(LIST_TITLE.exec(title)?.[1]);

const namedIn = (titles: readonly string[]): number => titles.reduce((sum, title) => sum + sizeIn(title), 0);

const isInPostedList = ({ list, stranded }: StoredRow): boolean =>
  (list?.posted ?? stranded?.list?.posted) !== undefined;

/** After the loss of its workspace, a row keeps its place in Slack, and only its transcript tells of the email. */
function isInEmailedList({ list, status, progress, sent }: StoredRow): boolean {
  if (status === 'fallen-back' && progress.reason === 'workspace-gone') return LIST_TITLE.test(String(sent?.text[0]));
  return list !== undefined && !list.posted;
}

function listedPromises(evidence: Evidence, handle: string): string[] {
  const rows = evidence.records.rows.filter(({ recipient }) => recipient === accountOf(handle));
  const promise = (
    titles: readonly string[],
    isListed: (row: StoredRow) => boolean,
    what: string,
    strays: readonly string[] = [],
  ): string[] => {
    const listed = rows.filter(isListed);
    // A list names an approval once, even if its reader is asked in two steps.
    const sure = new Set(listed.map(({ approvalId, kind }) => `${approvalId} ${kind}`)).size;
    const unsure = listed.length - sure + rows.filter((row) => isUnsure(row) || row.unanswered || row.replayed).length;
    return countPromise(namedIn(titles), {
      sure,
      unsure: unsure + namedIn(strays),
      what: `approvals in lists ${what} to ${handle}`,
    });
  };
  const posted = evidence.lists.filter(isFirstPost).filter((seen) => seen.handle === handle);
  const strays = posted.filter((seen) => isStray(evidence.day.stage.sandbox, seen));
  const emailed = emailedLists(evidence).filter(({ to }) => isTo(to, handle));
  return [
    ...promise(posted.map(firstTextOf), isInPostedList, 'in Slack', strays.map(firstTextOf)),
    ...promise(
      emailed.map(({ subject }) => subject),
      isInEmailedList,
      'by email',
    ),
  ];
}
