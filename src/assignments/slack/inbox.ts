import type { Ports } from '../../base/ports';
import type { AccountId, Instant } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { formatUtc } from '../../base/time/instant';
import { slackDate } from '../../messaging/blocks/elements';
import { partToken } from '../../messaging/bridge/engine';
import {
  clickAtHome,
  type InboxCandidate,
  type InboxEntries,
  type OpenTask,
  type Overview,
  type Sentence,
} from '../../messaging/core/inbox';
import type { NotificationStore } from '../../messaging/delivery/store';
import { withPrefix } from '../../messaging/templates/content';
import { joinPhrases, phrase, toSentence } from '../../messaging/templates/phrase';
import { unknownAccessOrOutageText, type View } from '../../site/subjects/core/view';
import { assignmentId, offerOf, subjectOf } from '../core/assignment';
import { assignmentView, subjectIn } from '../core/view';
import type { Pools } from '../definition/pools';
import type { SharedWorkDeps } from '../definition/shared-work';
import { assignmentCardOf, type QuotedReason, reassignmentLines } from '../notify/card';
import { ASK_LABEL, askContent } from '../notify/messages/asks';
import { type WorkContent, withWorkItem } from '../notify/messages/content';
import { briefEscalationText, NO_ACCESS_REMEDY } from '../notify/messages/lead-questions';
import { describeWaitingWork } from '../notify/messages/waiting';
import { ASSIGNMENT_BUTTONS } from '../notify/slack/actions';
import { buttonsOf } from '../notify/slack/buttons';
import { WORK_ITEM } from '../notify/words';
import type { Ask, Assignment } from '../schema/assignment-schema';
import type { Pool } from '../schema/pool-schema';
import type { AssignmentQueries } from '../store/store';
import { isForLead } from './bundles/bundles';
import { loadOpenAsks } from './open-asks';

type Deps = SharedWorkDeps &
  Pick<Ports, 'store' | 'clock' | 'correlation'> & {
    queries: Pick<AssignmentQueries, 'loadListed' | 'loadOffered'>;
    notifications: Pick<NotificationStore, 'loadOpenRequests'>;
    pools: Pick<Pools, 'loadAll'>;
  };

const SHOWN_POOLS = 10;
/** A task's lines share one block of 3,000 characters. */
const SHOWN_REASONS = 4;

/** A person's work for App Home, `/baton` and the digest: their offers, and the requests they get as a lead. */
export async function loadInboxEntries(deps: Deps, account: AccountId): Promise<InboxEntries> {
  const [rows, pools] = await Promise.all([deps.notifications.loadOpenRequests(account), deps.pools.loadAll()]);
  const ledPools = pools.filter(({ lead }) => lead === account);
  const asks = await loadOpenAsks(deps, account, rows);
  const tasks = asks.map(({ state, ask, submitted }) => toEntry(state, ask, clickAtHome(account, submitted)));
  return { tasks, requests: [], overviews: ledPools.length === 0 ? [] : [() => buildOverview(deps, ledPools)] };
}

async function buildOverview(deps: Deps, pools: readonly Pool[]): Promise<Overview> {
  const lines = await inParallel(pools.slice(0, SHOWN_POOLS), async ({ id, name }) =>
    toSentence([`${name} · `, ...(await describeWaitingWork(deps, id))], slackDate),
  );
  const more = pools.length - lines.length;
  return { title: 'Your pools', lines: more > 0 ? [...lines, () => `… and ${more} more`] : lines };
}

const toEntry = (assignment: Assignment, ask: Ask, click: OpenTask['click']): InboxCandidate<OpenTask> => ({
  subject: subjectOf(assignment),
  // An offer moves on by itself, but no one else is asked in a lead's place.
  needsAccess: !isForLead(ask),
  shownWith(access) {
    const task = { ...toTask(assignmentView(assignment, access), ask), click };
    return access === 'no' ? withoutLinks(task) : task;
  },
});

/** A link to the work item would reveal its key, so the digest links to the site. */
const withoutLinks = (task: OpenTask): OpenTask => ({
  ...task,
  subject: { ...task.subject, url: new URL(task.subject.url).origin },
  buttons: () => [],
});

function linesOf(view: View<Assignment>, { kind, to }: Ask): OpenTask['lines'] {
  if (view.access === 'no') return [() => NO_ACCESS_REMEDY];
  if (view.access !== 'yes') return [() => unknownAccessOrOutageText(subjectIn(view))];
  const card = assignmentCardOf(view, to);
  const lines = kind === 'offer' ? reassignmentLines(card) : [briefEscalationText(view)];
  return [
    ...lines.filter((line) => line.length > 0).map((line) => toSentence(line, formatUtc)),
    ...card.reasons.slice(-SHOWN_REASONS).map(reasonSentence),
    ...(card.reasons.length > SHOWN_REASONS ? [() => 'Earlier reasons are on the work item.'] : []),
  ];
}

/** Several lines stand as a quote, so that none of them passes for a line that Baton wrote. */
const reasonSentence =
  ({ label, text }: QuotedReason): Sentence =>
  (nameOf, quote) => {
    const words = quote(text);
    const quoted = words.includes('\n') ? `\n${words}`.replaceAll('\n', '\n> ') : ` “${words}”`;
    return `${toSentence(label, formatUtc)(nameOf, quote)}:${quoted}`;
  };

function toTask(assignment: View<Assignment>, ask: Ask): OpenTask {
  const fullContent = withWorkItem(assignment, askContent(assignment, ask, ask.to));
  const content = assignment.access === 'yes' ? fullContent : { ...fullContent, facts: [], buttons: [] };
  const offer = offerOf(assignment);
  // These buttons belong to no notification, so their token names the assignment and the ask.
  const token = partToken(assignmentId(assignment.item.id), ask.round);
  return {
    noun: WORK_ITEM,
    subject: subjectIn(assignment),
    title: withPrefix(content.titlePrefix, [ASK_LABEL[ask.kind]]).join(''),
    facts: factsLine(content),
    since: sinceOf(assignment),
    dueAt: offer?.round === ask.round ? offer.until : undefined,
    instruction: assignment.access === 'yes' ? undefined : linesOf(assignment, ask)[0],
    lines: linesOf(assignment, ask),
    buttons: (behavior) => buttonsOf(ASSIGNMENT_BUTTONS, content, { token, behavior }),
  };
}

function factsLine({ facts = [] }: WorkContent): OpenTask['facts'] {
  if (facts.length === 0) return undefined;
  const phrases = facts.map((fact) => phrase`${fact}`);
  return toSentence(joinPhrases(phrases, ' · '), slackDate);
}

const sinceOf = (assignment: Assignment): Instant =>
  offerOf(assignment)?.at ?? assignment.search?.since ?? assignment.item.updatedAt;
