import type { Audit } from '../../base/ledger/audit';
import { type AccountId, isExternal } from '../../base/shared/brand';
import { readOrThrow } from '../../base/shared/parse';
import type { AdfDocument } from '../../clients/atlassian/adf';
import type { Delivery } from '../../messaging/core/delivery';
import { CLOSING_EMAIL, type Notification, type PlannedNotification } from '../../messaging/core/model';
import type { RenderContext, Snapshot } from '../../messaging/core/notifier';
import { accessIn } from '../../messaging/core/stored-access';
import { renderComment } from '../../messaging/templates/comment';
import type { Directory } from '../../site/people/directory';
import type { View } from '../../site/subjects/core/view';
import {
  canSkipAccessCheck,
  isAwaited,
  logFieldsOf,
  misplacementOf,
  offerOf,
  spaceKeyOf,
  subjectOf,
} from '../core/assignment';
import { assignmentView } from '../core/view';
import type { Pools } from '../definition/pools';
import type { Ask, Assignment } from '../schema/assignment-schema';
import { type AssignmentEvent, assignmentEvent } from '../schema/event-schema';
import type { StoredAssignment } from '../store/store';
import { workCatalog } from './catalog';
import { askRoundOf, eventSequence } from './keys';
import { accessSeenAt, askContent, assignedEmail, isHeld, isUrgent } from './messages/asks';
import { hiddenWorkContent, type WorkContent, withWorkItem } from './messages/content';
import { closingEmail, notReached, withFacts } from './messages/notice';
import { noticeTypeOf } from './notices';
import { lapsedAsksOf } from './planning/closing';
import { planFailureNotices } from './planning/failure-notices';
import { ASSIGNMENT_BUTTONS } from './slack/actions';
import { propertyOf } from './state-property';
import { contentHash, textsOf } from './texts';
import { choiceReasonTextsInRound } from './words';

type Deps = {
  directory: Pick<Directory, 'find'>;
  audit: Pick<Audit, 'read'>;
  loadPool: Pools['load'];
  load: (id: string) => Promise<StoredAssignment | undefined>;
};

/** Creates the snapshots from which delivery renders an assignment's messages. */
export function createSnapshots({
  directory,
  audit,
  loadPool,
  load,
}: Deps): (stored: StoredAssignment) => Promise<Snapshot> {
  /** The destination of the open offer. A message that was already posted stays where it is. */
  async function resolveDelivery(assignment: Assignment): Promise<Delivery> {
    const { routing, asks } = assignment;
    const isOwnOffer =
      offerOf(assignment) !== undefined &&
      asks.find(({ round }) => round === offerOf(assignment)?.round)?.bundle === undefined;
    const channel = routing && isOwnOffer ? (await loadPool(routing.pool))?.channel : undefined;
    if (channel === undefined) return DIRECT;
    return { mode: 'channel', workspace: channel.workspace, channel: { id: channel.id, name: channel.name } };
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
    if (row.isResolved) return visibleContent(row, view, workCatalog.say('resolved'));
    if (row.failure !== undefined) return visibleContent(row, view, withFacts(stored.state, notReached(row)));
    const reader = readerOf(row);
    if (row.topic === CLOSING_EMAIL && reader !== undefined) {
      return visibleContent(row, view, closingEmail(stored.state, reader));
    }
    const emailed = medium === 'email' && row.topic === 'assigned' && assignedEmail(stored.state, row.round, reader);
    if (emailed) return visibleContent(row, view, emailed);
    return visibleContent(row, view, await buildStatement(stored, row));
  }

  async function buildStatement(stored: StoredAssignment, row: Notification): Promise<WorkContent> {
    const reader = readerOf(row);
    const notice = noticeTypeOf(row);
    return notice?.content !== undefined && reader !== undefined
      ? notice.content(stored.state, await loadEvent(stored, eventSequence(row)), reader)
      : statementOf(stored.state, row);
  }

  return async function buildSnapshot(stored) {
    const { id, sequence, state } = stored;
    const delivery = await resolveDelivery(state);
    return {
      ...rulesOf(state),
      record: id,
      sequence,
      submitted: stored.submitted,
      logFields: logFieldsOf(state),
      subject: subjectOf(state),
      groupOf(step) {
        const round = askRoundOf({ step });
        const asks = state.asks.filter((each) => each.round === round);
        const where = offerOf(state)?.round === round ? delivery : DIRECT;
        const readers = new Map(asks.map(({ to }) => [to, round]));
        return asks.length === 0 ? undefined : { readers, round, delivery: where };
      },
      texts: {
        ...textsOf(directory, ASSIGNMENT_BUTTONS, (row, medium) => buildContent(stored, row, medium)),
        comment: (context) => commentOf(assignmentView(state, accessIn(context.row)), context),
        async properties() {
          const { key, value } = propertyOf(((await load(id)) ?? stored).state);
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

const rulesOf = (state: Assignment): Omit<Snapshot, 'record' | 'sequence' | 'groupOf' | 'texts'> => ({
  isAwaited: (row) => isRequest(row) && isAwaited(state, row),
  obsoleteReason: (row) => (isObsolete(state, row) ? 'settled-before-sent' : undefined),
  // A state that comes back gets a new notice, so the old one stays resolved.
  endCheckOf: (row) => noticeTypeOf(row)?.ends && ((notice) => notice.isResolved ?? isObsolete(state, notice)),
  accountsIn: (all) =>
    [...new Set([state.holder?.id, offerOf(state)?.to, ...all.map(readerOf)])].filter((id) => id !== undefined),
  isOverFor: (person, request) => lapsedAsksOf(state, person).some(({ round }) => round === request.round),
  planFailureNotices: (failed) => planFailureNotices([state.routing], failed),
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
    return ask === undefined || isRestrictedIn(row, state) ? undefined : accessSeenAt(state, ask);
  },
  isAccessInDoubt: ({ recipient }) =>
    !canSkipAccessCheck(state) || state.search?.hiddenFrom?.some((id) => id === recipient) === true,
  contentHash: (row) =>
    isRequest(row) ? contentHash(withWorkItem(assignmentView(state, 'yes'), statementOf(state, row))) : undefined,
});

function isObsolete(assignment: Assignment, row: PlannedNotification): boolean {
  if (row.kind === 'notice') return noticeTypeOf(row)?.isObsolete(assignment, row) ?? true;
  if (row.kind === 'outcome-comment' || row.topic === 'assigned') return !isHeld(assignment, row.round);
  if (row.topic === 'misplaced') return misplacementOf(assignment)?.round !== row.round;
  return isRequest(row) && row.topic !== 'relieved' && !isAwaited(assignment, row);
}

/** If the assignment no longer lists the ask, it ended long ago and is shown as an ended offer. */
const statementOf = (assignment: Assignment, row: PlannedNotification): WorkContent =>
  askContent(
    assignment,
    askOf(assignment, row) ?? { kind: row.topic === 'relieved' ? row.topic : 'offer', round: row.round },
    readerOf(row),
  );

const isRestrictedIn = ({ kind }: PlannedNotification, { item }: Assignment): boolean =>
  kind === 'channel-request' && item.security !== undefined;

const ABOUT_SPACE: readonly PlannedNotification['topic'][] = ['forbidden', 'cannot-browse'];

/** If the work item was moved or restricted after its message was posted, the update reveals nothing new about it. */
function visibleContent(row: Notification, assignment: View<Assignment>, statement: WorkContent): WorkContent {
  const content = withWorkItem(assignment, statement);
  if (ABOUT_SPACE.includes(row.topic)) {
    return { ...statement, about: spaceKeyOf(assignment.item), link: row.hidden ? undefined : content.link };
  }
  if (row.hidden && row.recipient !== undefined) return hiddenWorkContent(assignment, statement);
  const title = statement.template.label;
  const hasEnded = isRequest(row) && statement.buttons === undefined;
  if (hasEnded && row.subjectKey !== assignment.item.key) {
    const space = row.recipient === undefined ? undefined : spaceKeyOf(assignment.item);
    return { ...workCatalog.say('moved', { title, space }), about: row.subjectKey };
  }
  if (!row.hidden) return content;
  // A channel message keeps its buttons, because the person it asks has no other message.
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
