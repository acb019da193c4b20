import type { Clock, Store } from '../../base/ports';
import type { Audit } from '../../base/runtime/audit';
import { type AccountId, isExternal } from '../../base/shared/brand';
import { readOrThrow } from '../../base/shared/parse';
import { officeHoursIn } from '../../base/time/office-hours';
import type { AdfDocument } from '../../clients/atlassian/adf';
import type { Delivery } from '../../messaging/core/delivery';
import { CLOSING_EMAIL, type Notification, type PlannedNotification } from '../../messaging/core/model';
import type { RenderContext, Snapshot } from '../../messaging/core/notifier';
import { ONLY_LISTED } from '../../messaging/core/obsolete';
import { accessIn } from '../../messaging/core/stored-access';
import { renderComment } from '../../messaging/templates/comment';
import type { Directory } from '../../site/people/directory';
import type { View } from '../../site/subjects/core/view';
import {
  canSkipAccessCheck,
  isAwaited,
  isOnlyListed,
  logFieldsOf,
  misplacementOf,
  offerOf,
  spaceKeyOf,
  subjectOf,
} from '../core/assignment';
import { reasonsOf } from '../core/reasons';
import { assignmentView } from '../core/view';
import type { Pools } from '../definition/pools';
import type { Ask, Assignment } from '../schema/assignment-schema';
import { type AssignmentEvent, assignmentEvent } from '../schema/event-schema';
import type { StoredAssignment } from '../store/store';
import { ASK_WAITS_FOR_WORKING_HOURS, accessSeenAt, isHeld, isUrgent } from './ask-rules';
import { workCatalog } from './catalog';
import { isExpiredOffer, waitForRouter } from './expired-offer';
import { askRoundOf, eventSequence } from './keys';
import { askContent, assignedEmail } from './messages/asks';
import { hiddenWorkContent, type WorkContent, withWorkItem } from './messages/content';
import { closingEmail, notReached, withFacts } from './messages/notice';
import { noticeTypeOf } from './notices';
import { lapsedAsksOf } from './planning/closing';
import { planFailureNotices } from './planning/failure-notices';
import { checkRefusalsEnded } from './refused-assignees';
import { ASSIGNMENT_BUTTONS } from './slack/actions';
import { propertyOf } from './state-property';
import { contentHash, textsOf } from './texts';
import { choiceReasonTextsInRound } from './words';

/**
 * Answers delivery's questions about an assignment's notifications (`row`): where each goes, whether it is still
 * needed, and what it says now. A row is an ask (of the kind `request` or `channel-request`), a notice, or a write to
 * the work item. The type `Snapshot` describes each question.
 */

type Deps = {
  store: Store;
  clock: Clock;
  directory: Pick<Directory, 'find'>;
  audit: Pick<Audit, 'read'>;
  loadPool: Pools['load'];
  listPools: Pools['list'];
  load: (id: string) => Promise<StoredAssignment | undefined>;
};

/** Creates the snapshots from which delivery renders an assignment's messages. */
export function createSnapshots({
  store,
  clock,
  directory,
  audit,
  loadPool,
  listPools,
  load,
}: Deps): (stored: StoredAssignment) => Promise<Snapshot> {
  /** The destination of the open offer. A message that was already posted stays where it is. */
  async function resolveDelivery(assignment: Assignment): Promise<Delivery> {
    const { routing, asks } = assignment;
    const offer = offerOf(assignment);
    if (offer === undefined || routing === undefined) return DIRECT;
    const isBundled = asks.find(({ round }) => round === offer.round)?.bundle !== undefined;
    // The person has to read why others passed the work on, and a channel must not.
    if (isBundled || reasonsOf(assignment).length > 0) return DIRECT;
    const channel = (await loadPool(routing.pool))?.channel;
    if (channel === undefined || !(await isChosenBySpace(routing.pool, assignment.item.space))) return DIRECT;
    return { mode: 'channel', workspace: channel.workspace, channel: { id: channel.id, name: channel.name } };
  }

  /**
   * An assignee can reassign work to any pool of the site, but doesn't answer for the space. So a pool's channel gets
   * only the titles of the space that owns the pool, or of the spaces whose rules name it.
   */
  async function isChosenBySpace(poolId: string, spaceId: string): Promise<boolean> {
    const pool = (await listPools()).find(({ id }) => id === poolId);
    return pool !== undefined && (pool.space === spaceId || pool.spaces.includes(spaceId));
  }

  async function loadEvent({ id, outbox }: StoredAssignment, sequence: number): Promise<AssignmentEvent> {
    const entry = outbox.find((each) => each.sequence === sequence) ?? (await audit.read(id, [sequence])).get(sequence);
    return readOrThrow(assignmentEvent, entry?.event, 'event of a notice');
  }

  async function buildContent(
    stored: StoredAssignment,
    row: Notification,
    medium: 'slack' | 'email',
  ): Promise<WorkContent> {
    const view = assignmentView(stored.state, accessIn(row));
    return visibleContent(row, view, await buildStatement(stored, row, medium));
  }

  /** What the message says, before the work item is added and the reader's access is considered. */
  async function buildStatement(
    stored: StoredAssignment,
    row: Notification,
    medium: 'slack' | 'email',
  ): Promise<WorkContent> {
    const { state: assignment } = stored;
    const reader = readerOf(row);
    if (row.isResolved) return noticeTypeOf(row)?.endedContent?.(assignment) ?? workCatalog.say('resolved');
    // Such a row tells a lead about the failure of another notification.
    if (row.failure !== undefined) return withFacts(assignment, notReached(row));
    if (row.topic === CLOSING_EMAIL && reader !== undefined) return closingEmail(assignment, reader);
    const email =
      row.topic === 'assigned' && medium === 'email' ? assignedEmail(assignment, row.round, reader) : undefined;
    return email ?? buildNoticeOrAsk(stored, row);
  }

  async function buildNoticeOrAsk(stored: StoredAssignment, row: Notification): Promise<WorkContent> {
    const { state: assignment } = stored;
    const reader = readerOf(row);
    const notice = noticeTypeOf(row);
    if (notice?.content === undefined || reader === undefined) return askStatementOf(assignment, row);
    return notice.content(assignment, await loadEvent(stored, eventSequence(row)), reader);
  }

  async function checkEnded(stored: StoredAssignment, notice: Notification): Promise<boolean> {
    const end = noticeTypeOf(notice)?.end;
    if (isObsolete(stored.state, notice)) return true;
    if (end === 'with-refusals') return checkRefusalsEnded({ store }, stored, notice);
    return typeof end === 'function' && end(stored.state, notice);
  }

  return async function buildSnapshot(stored) {
    const { id, sequence, state } = stored;
    const delivery = await resolveDelivery(state);
    return {
      ...deliveryRulesOf(state),
      record: id,
      sequence,
      submitted: stored.submitted,
      logFields: logFieldsOf(state),
      subject: subjectOf(state),
      async findReasonToWithhold(row) {
        if (isRequest(row) && isExpiredOffer(state, row.round, clock.now())) waitForRouter();
        const isOver = noticeTypeOf(row)?.end === 'with-refusals' && (await checkEnded(stored, row));
        return isOver ? 'settled-before-sent' : undefined;
      },
      endCheckOf(row) {
        if ((noticeTypeOf(row)?.end ?? 'never') === 'never') return undefined;
        // A resolved notice stays resolved. If its problem comes back, that gets a new notice.
        return (notice) => notice.isResolved ?? checkEnded(stored, notice);
      },
      groupOf(step) {
        const round = askRoundOf({ step });
        const asks = state.asks.filter((ask) => ask.round === round);
        const destination = offerOf(state)?.round === round ? delivery : DIRECT;
        const readers = new Map(asks.map(({ to }) => [to, round]));
        return asks.length === 0 ? undefined : { readers, round, delivery: destination };
      },
      texts: {
        ...textsOf(directory, ASSIGNMENT_BUTTONS, (row, medium) => buildContent(stored, row, medium)),
        comment: (context) => commentOf(assignmentView(state, accessIn(context.row)), context),
        async properties() {
          // Delivery calls this until the value stops changing, so each call loads the record again.
          const latest = (await load(id)) ?? stored;
          const { key, value } = propertyOf(latest.state);
          return { [key]: value };
        },
      },
    };
  };
}

const DIRECT: Delivery = { mode: 'direct' };

const isRequest = ({ kind }: PlannedNotification): boolean => kind === 'request' || kind === 'channel-request';

const askOf = ({ asks }: Assignment, row: PlannedNotification): Ask | undefined =>
  isRequest(row) ? asks.find(({ round }) => round === row.round) : undefined;

const readerOf = ({ recipient }: PlannedNotification): AccountId | undefined =>
  recipient === undefined || isExternal(recipient) ? undefined : recipient;

const deliveryRulesOf = (state: Assignment): Omit<Snapshot, 'record' | 'sequence' | 'groupOf' | 'texts'> => ({
  isAwaited: (row) => isRequest(row) && isAwaited(state, row),
  obsoleteReason(row) {
    if (isRequest(row) && isOnlyListed(state, row.round)) return ONLY_LISTED;
    return isObsolete(state, row) ? 'settled-before-sent' : undefined;
  },
  accountsIn: (rows) =>
    [...new Set([state.holder?.id, offerOf(state)?.to, ...rows.map(readerOf)])].filter((id) => id !== undefined),
  isOverFor: (person, request) => lapsedAsksOf(state, person).some(({ round }) => round === request.round),
  planFailureNotices: (failed) => planFailureNotices([state.routing], failed),
  workingHoursFor(row) {
    const ask = askOf(state, row);
    const waits = ask === undefined ? noticeTypeOf(row)?.waitsForWorkingHours : ASK_WAITS_FOR_WORKING_HOURS[ask.kind];
    return waits ? officeHoursIn('UTC') : undefined;
  },
  isUrgent(row) {
    const ask = askOf(state, row);
    return ask === undefined ? noticeTypeOf(row)?.isUrgent?.(state) === true : isUrgent(state, ask.kind);
  },
  respondBy(row) {
    const offer = offerOf(state);
    return isRequest(row) && offer?.round === row.round ? offer.until : undefined;
  },
  accessSeenAt(row) {
    const ask = askOf(state, row);
    return ask === undefined || isRestrictedForChannel(row, state) ? undefined : accessSeenAt(state, ask);
  },
  isAccessInDoubt: ({ recipient }) =>
    !canSkipAccessCheck(state) || state.search?.hiddenFrom?.some((id) => id === recipient) === true,
  contentHash: (row) =>
    isRequest(row) ? contentHash(withWorkItem(assignmentView(state, 'yes'), askStatementOf(state, row))) : undefined,
});

function isObsolete(assignment: Assignment, row: PlannedNotification): boolean {
  if (row.kind === 'notice') return noticeTypeOf(row)?.isObsolete(assignment, row) ?? true;
  if (row.kind === 'outcome-comment' || row.topic === 'assigned') return !isHeld(assignment, row.round);
  if (row.topic === 'misplaced') return misplacementOf(assignment)?.round !== row.round;
  // This message reports a reassignment that has happened, so it stays true.
  if (row.topic === 'relieved') return false;
  return isRequest(row) && !isAwaited(assignment, row);
}

/** If the assignment no longer lists the ask, it ended long ago and is shown as an ended offer. */
function askStatementOf(assignment: Assignment, row: PlannedNotification): WorkContent {
  const fallbackKind = row.topic === 'relieved' ? 'relieved' : 'offer';
  return askContent(assignment, askOf(assignment, row) ?? { kind: fallbackKind, round: row.round }, readerOf(row));
}

const isRestrictedForChannel = ({ kind }: PlannedNotification, { item }: Assignment): boolean =>
  kind === 'channel-request' && item.security !== undefined;

const TOPICS_ABOUT_SPACE: readonly PlannedNotification['topic'][] = ['forbidden', 'cannot-browse'];

/**
 * Adds as much of the work item as the reader may see. `row.hidden` is set unless Jira confirmed their access. If the
 * work item was moved or restricted after the message was posted, the update reveals nothing new about it.
 */
function visibleContent(row: Notification, assignment: View<Assignment>, statement: WorkContent): WorkContent {
  const content = withWorkItem(assignment, statement);
  if (TOPICS_ABOUT_SPACE.includes(row.topic)) {
    return { ...statement, about: spaceKeyOf(assignment.item), link: row.hidden ? undefined : content.link };
  }
  const isChannel = row.recipient === undefined;
  if (row.hidden && !isChannel) return hiddenWorkContent(assignment, statement);

  const title = statement.template.label;
  const hasEnded = isRequest(row) && statement.buttons === undefined;
  const hasMoved = row.subjectKey !== assignment.item.key;
  if (hasEnded && hasMoved) {
    const space = isChannel ? undefined : spaceKeyOf(assignment.item);
    return { ...workCatalog.say('moved', { title, space }), about: row.subjectKey };
  }
  if (!row.hidden) return content;
  // A channel sees only the key. An open offer keeps its buttons, because the person it asks has no other message.
  return { ...content, ...(hasEnded ? workCatalog.say('restricted', { title }) : statement), about: row.subjectKey };
}

/** Names the person without a mention, because a mention would make Jira send them another email. */
function commentOf(assignment: View<Assignment>, context: RenderContext): AdfDocument {
  const { holder, routing } = assignment;
  const statement = workCatalog.say('comment', {
    to: [(holder && context.people.get(holder.id)?.name) ?? 'the assignee'],
    why: choiceReasonTextsInRound(assignment, holder?.why ?? 'named', holder?.round).they,
    pool: routing?.poolName,
    rule: routing?.ruleName,
  });
  return renderComment(withWorkItem(assignment, statement), context);
}
