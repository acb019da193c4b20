import type { AccountId } from '../../base/shared/brand';
import { type Instant, toAccountId } from '../../base/shared/brand';
import { isSameJson } from '../../base/shared/same-json';
import type { WorkItem } from '../../clients/atlassian/jira/work-items';
import { joinPhrases, phrase } from '../../messaging/templates/phrase';
import {
  deferralOf,
  hasBegun,
  isArchived,
  isOfferedTo,
  leadsOf,
  misplacementOf,
  nomineeOf,
  type Offer,
  offerOf,
  pageFor,
  pagesIn,
  stateOf,
  subjectOf,
  waitsForOthers,
} from '../core/assignment';
import type { PoolToday } from '../core/choose/today';
import type { AssignmentActor } from '../core/command';
import { isInCharge, refusalOf } from '../core/decide';
import { mirrorItem } from '../core/jira/report';
import { isUnanswered } from '../core/urgent/state';
import { toItem } from '../events/item';
import { assignmentCardOf, reassignmentLines } from '../notify/card';
import { changeText, placementText } from '../notify/change-words';
import { awaitedApprovalsText, deferralSummary } from '../notify/deferral-words';
import { shiftEndNotes } from '../notify/shift-words';
import {
  archivedText,
  assignObstacleText,
  departureText,
  namesWhoWasAsked,
  newRoundText,
  obstacleText,
  poolNameOf,
  releaseText,
} from '../notify/words';
import type { Assignment, HolderSearch, Withdrawal } from '../schema/assignment-schema';
import type { RoutedSpace } from '../schema/table-schema';
import type { StoredAssignment } from '../store/store';
import type { AssignmentAction, AssignmentView, OfferView, Phrase } from './contract';
import { type AssignmentResolvedEvent, toExplanation } from './explanation';
import { explainHolder, originLines } from './origin';
import { explainWait } from './waiting-reasons';

/**
 * Turns an assignment into what one viewer sees in the work item's panel: a headline, details, a problem, and buttons.
 * An assignment has a `search` while Baton looks for an assignee, a `write` for setting the assignee in Jira, and an
 * `escalation` once the lead is asked. A page is an on-call offer that stays open after its time to accept.
 */

type ViewContext = {
  readonly actor: AssignmentActor;
  readonly at: Instant;
  readonly resolved: AssignmentResolvedEvent | undefined;
  readonly isLicensed: boolean;
  /** The pools that the work waits for, as they are now. */
  readonly today?: readonly PoolToday[];
};
type Summary = Pick<AssignmentView, 'headline' | 'details' | 'repeatsJira'>;

/** How long to allow for a new work item's event, which can arrive after the panel has opened. */
const EVENT_DELAY_MS = 15_000;

const SHADOW: Summary = {
  headline: ['No assignee'],
  details: [['Routing was in shadow mode, so Baton only recorded what it would do.']],
};

export function toView(state: Assignment, context: ViewContext): AssignmentView {
  const { actor, at, resolved } = context;
  const { holder, search, write, postponed, item, explainedAt } = state;
  const phase = search?.phase;
  const isUntouched = explainedAt === undefined && holder === undefined && search === undefined;
  const awaitsCreationEvent = isUntouched && at - item.createdAt < EVENT_DELAY_MS;
  const phaseRound = phase !== undefined && 'round' in phase ? phase.round : undefined;
  const isShadow = resolved?.outcome === 'shadow' && search === undefined && stateOf(state) === 'unassigned';
  const { reasons } = assignmentCardOf(state, actor.by);
  return {
    state: stateOf(state),
    holder: holder?.id,
    offeredTo: offerOf(state)?.to,
    suggested: phase?.type === 'suggested' ? phase.to : undefined,
    round: pageFor(state, actor.by)?.round ?? phaseRound,
    ...(isShadow ? SHADOW : summaryOf(state, context)),
    reasons: reasons.length === 0 ? undefined : reasons,
    problem: problemOf(state),
    warning: awaitedApprovalsText(deferralOf(state)),
    canRetry: canRetryWrite(state),
    isBusy:
      postponed === undefined &&
      !isArchived(state) &&
      (awaitsCreationEvent || phase?.type === 'due' || write?.status === 'owed'),
    isSearching: search !== undefined,
    actions: actionsOf(state, actor),
    explanation: explanationOf(state, context),
  };
}

function explanationOf(state: Assignment, { actor, resolved, today }: ViewContext): AssignmentView['explanation'] {
  const { holder, search, closed } = state;
  if (resolved === undefined) return undefined;
  if (!isCurrent(resolved, state))
    return holder !== undefined && (search ?? closed) === undefined
      ? explainHolder(state, holder, resolved)
      : undefined;
  if (resolved.outcome === 'waiting') return explainWait(state, resolved, actor, today);
  return toExplanation(resolved, { id: actor.by, isInCharge: isInCharge(state, actor) });
}

/** Whether the choice still applies. It doesn't if a person has overruled it, even in favor of the same assignee. */
function isCurrent({ outcome, to, why }: AssignmentResolvedEvent, state: Assignment): boolean {
  if (outcome === 'shadow') return true;
  if (outcome === 'waiting') return state.search?.phase.type === 'waiting';
  const nominee = nomineeOf(state);
  return nominee === undefined ? to === state.holder?.id && why === state.holder?.why : to === nominee;
}

function summaryOf(state: Assignment, { actor, isLicensed }: ViewContext): Summary {
  const { closed, search, holder } = state;
  if (closed !== undefined) {
    const details = holder ? [phrase`${{ person: holder.id }} was the assignee.`] : [];
    return { headline: ['Closed'], details, repeatsJira: true };
  }
  const archived = archivedText(state);
  if (archived !== undefined) return { headline: ['Archived'], details: [[archived]] };
  if (search !== undefined) {
    const { headline, details } = searchSummary(search, state, actor);
    return {
      headline,
      details: [...details, ...pagedLines(state, actor), ...reassignmentLines(assignmentCardOf(state, actor.by))],
    };
  }
  const notes = statusNotes(state, isLicensed);
  if (holder !== undefined) {
    const headline =
      holder.id === actor.by ? ['You’re the assignee'] : phrase`${{ person: holder.id }} is the assignee`;
    const news = [...misplacementText(state), ...progressNotes(state), ...notes];
    return {
      headline,
      details: [...originLines(holder), ...news],
      repeatsJira: holder.how === 'jira' && news.length === 0,
    };
  }
  const details = notes.length > 0 ? notes : releaseLines(state);
  return { headline: ['No assignee'], details, repeatsJira: details.length === 0 };
}

function statusNotes(state: Assignment, isLicensed: boolean): readonly Phrase[] {
  const notes: Phrase[] = [];
  const withdrawalText = withdrawalTextOf(state, isLicensed);
  if (withdrawalText) notes.push([withdrawalText]);
  if (state.write?.status === 'owed') notes.push(['Updating Jira…']);
  return notes;
}

function releaseLines(state: Assignment): readonly Phrase[] {
  const { released } = state;
  if (released === undefined) return [];
  return [phrase`${released.by === undefined ? 'Someone' : { person: released.by }} ${releaseText(state)}.`];
}

function pagedLines(state: Assignment, { by }: AssignmentActor): readonly Phrase[] {
  const namesOf = (people: readonly AccountId[]): Phrase =>
    joinPhrases(
      people.map((person): Phrase => [youOr(person, by)]),
      people.length === 2 ? ' and ' : ', ',
    );
  const earlier = pagesIn(state).map(({ to }) => to);
  if (!isUnanswered(state)) return earlier.length === 0 ? [] : [phrase`Still offered to ${namesOf(earlier)}.`];

  const leads = state.escalation === undefined ? [] : leadsOf(state.routing);
  const paged = [...new Set([...earlier, offerOf(state)?.to, ...leads])].filter((id) => id !== undefined);
  const unanswered = 'This work is urgent, and nobody has accepted yet.';
  const phase = state.search?.phase;
  const areNamedAbove = phase?.type === 'waiting' && namesWhoWasAsked(phase.obstacle, state);
  return [
    paged.length === 0 || areNamedAbove ? [unanswered] : phrase`${unanswered} Baton has asked ${namesOf(paged)}.`,
  ];
}

function progressNotes(state: Assignment): readonly Phrase[] {
  if (waitsForOthers(state))
    return [['Waiting for a customer or supplier, so this work doesn’t count toward capacity.']];
  const clock = state.holder?.startClock;
  if (hasBegun(state) || clock === undefined) return [];
  if (clock.isOverdue) return [['The time to start has passed.']];
  return clock.type === 'running' ? [phrase`The time to start ends ${{ at: clock.dueAt }}.`] : [];
}

function misplacementText(state: Assignment): readonly Phrase[] {
  const misplaced = misplacementOf(state);
  if (misplaced === undefined) return [];
  return [[`${changeText(misplaced.change, { showsValues: true })}, so this work item ${placementText(misplaced)}.`]];
}

function searchSummary({ phase }: HolderSearch, state: Assignment, { by }: AssignmentActor): Summary {
  const { escalation, routing } = state;
  const lead = leadsOf(routing).find((id) => id === by) ?? leadsOf(routing)[0];
  switch (phase.type) {
    case 'due':
      return { headline: ['Looking for an assignee…'], details: [] };
    case 'deferred':
      return deferralSummary(phase);
    case 'offered':
      return offerSummary(phase, by, routing?.poolName);
    case 'suggested':
      return {
        headline: phrase`Baton suggests ${{ person: phase.to }}`,
        details: [
          ...(lead && lead !== by ? [phrase`Waiting for ${{ person: lead }} to confirm.`] : []),
          phrase`The suggestion ends ${{ at: phase.until }}. Then Baton offers the work item itself.`,
        ],
      };
    case 'waiting':
      return {
        headline: [state.holder && isUnanswered(state) ? 'Waiting for someone to accept' : 'Waiting for an assignee'],
        details: [
          obstacleText(phase.obstacle, state),
          escalation && lead ? phrase`Baton asked ${youOr(lead, by)} to choose an assignee.` : [],
          newRoundText(state),
        ].filter((each) => each.length > 0),
      };
  }
}

const youOr = (person: AssignmentActor['by'], reader: AssignmentActor['by']) =>
  person === reader ? 'you' : { person };

function offerSummary(offer: Offer, reader: AssignmentActor['by'], pool: string | undefined): Summary {
  const { to, until, isResting: isOffDuty } = offer;
  const notes = shiftEndNotes(offer, reader);
  if (to === reader)
    return {
      headline: [offer.why === 'assignee' ? 'Do you have this work?' : 'Work offered to you'],
      details: [phrase`Please accept or reassign by ${{ at: until }}.`, ...notes],
    };
  return {
    headline: phrase`Waiting for ${{ person: to }} to accept`,
    details: [
      ...(pool === undefined || offer.why === 'assignee' ? [] : [[pool]]),
      phrase`Until ${{ at: until }}${isOffDuty ? ', or until a colleague can take it' : ''}`,
      ...(isOffDuty ? [] : notes),
    ],
  };
}

function withdrawalTextOf({ withdrawn, holder }: Assignment, isLicensed: boolean): string | undefined {
  if (withdrawn === 'not-licensed' && !isLicensed) return LICENSE_ENDED;
  // Work that has an assignee lost nothing in a lapse that is over.
  if (withdrawn === 'not-licensed' && holder !== undefined) return undefined;
  return withdrawn && WITHDRAWAL_TEXTS[withdrawn];
}

const LICENSE_ENDED = 'Baton’s license has ended, so it routes no new work. A Jira admin can renew it.';

/** These are in the past tense, because an assignment keeps its reason after the obstacle has passed. */
const WITHDRAWAL_TEXTS: Partial<Record<Withdrawal, string>> = {
  'no-rule': 'No routing rule was turned on for this work item when Baton last looked for an assignee.',
  'not-licensed': 'Baton didn’t route this work item, because the site had no active license at the time.',
  'not-accepted': 'The hand-over wasn’t accepted.',
  'not-yet': 'A routing rule said not yet, so Baton didn’t look for someone else.',
};

export const canRetryWrite = ({ write, postponed, closed, withdrawn }: Assignment): boolean =>
  write?.status === 'forbidden' && !isArchived({ withdrawn }) && postponed === undefined && closed === undefined;

function problemOf(state: Assignment): Phrase | undefined {
  const { postponed, write, escalation, holder } = state;
  if (isArchived(state)) return undefined;
  if (postponed?.isHidden) return ['Baton can’t open this work item. Ask a Jira admin to let Baton browse it.'];
  if (postponed?.isForShare)
    return phrase`Routing is waiting because of Atlassian’s hourly API limit. Baton continues ${{ at: postponed.until }}, with the most urgent work first.`;
  if (postponed !== undefined) return phrase`Baton couldn’t reach Jira, and tries again ${{ at: postponed.until }}.`;
  if (write?.status === 'forbidden')
    return [`Jira didn’t let Baton change the assignee. ${assignObstacleText(write.obstacle)}`];
  if (escalation?.departure === undefined || holder === undefined) return undefined;
  return phrase`${{ person: holder.id }} ${departureText(escalation.departure, state)} with this work in progress. ${{ person: escalation.to }} chooses who continues.`;
}

/** A placeholder for the person whom the lead has yet to choose. */
const PLACEHOLDER = toAccountId('anyone');

/** Tries each likely action as a command, and offers those that would be accepted, or that only lack a reason. */
function actionsOf(state: Assignment, actor: AssignmentActor): AssignmentView['actions'] {
  return likelyActions(state, actor).flatMap((type) => {
    const refusal = refusalOf(state, type === 'assign' ? { ...actor, type, to: PLACEHOLDER } : { ...actor, type });
    const needsReason = refusal === 'reason-required';
    return refusal === undefined || needsReason ? [{ type, needsReason }] : [];
  });
}

/** The actions that suit the situation, the most likely first, whether or not the viewer may take them. */
function likelyActions(state: Assignment, { by }: AssignmentActor): readonly AssignmentAction['type'][] {
  const { holder, search, escalation } = state;
  if (isOfferedTo(state, by)) return escalation ? ['accept', 'reassign', 'assign'] : ['accept', 'reassign'];
  if (holder?.id === by) return ['accept', 'hand-over', 'reassign', 'assign'];
  if (search?.phase.type === 'deferred') return ['take-over', 'assign'];
  if (holder === undefined && search === undefined) return ['route-again', 'take-over', 'assign', 'leave-unassigned'];
  if (escalation !== undefined || search?.phase.type === 'suggested')
    return ['assign', 'take-over', 'reassign', 'route-again', 'leave-unassigned'];
  return ['hand-over', 'take-over', 'assign', 'reassign', 'route-again'];
}

/**
 * Offers only what the viewer may do without any rights in Jira, because checking those costs 7 REST points.
 * `isUnchecked` marks the parts in which an admin would get more.
 */
export function uncheckedView(state: Assignment, by: AccountId, context: Omit<ViewContext, 'actor'>): AssignmentView {
  const plain = toView(state, { ...context, actor: { by } });
  const asAdmin = toView(state, { ...context, actor: { by, isAdmin: true, mayAssign: true } });
  const differsIn = (part: keyof AssignmentView) => !isSameJson(plain[part], asAdmin[part]);
  const explanation = plain.explanation && { isUnchecked: differsIn('explanation'), ...plain.explanation };
  return { ...plain, explanation, isUnchecked: differsIn('actions') };
}

/** Describes a work item that Baton has no record of, such as one created before its space had routing. */
export function untrackedAssignment(workItem: WorkItem, space: RoutedSpace, at: Instant): Assignment {
  const { next } = mirrorItem(toItem(workItem, space), space, { at, sequence: 1 });
  return { ...next, closed: next.item.progress === 'closed' ? { at } : undefined };
}

/** The open offer, if there is one, as My work lists it. */
export function toOffer({ state }: StoredAssignment, reader: AccountId): readonly OfferView[] {
  const page = pageFor(state, reader);
  const paging = state.search?.paging;
  // A page has no deadline of its own: the work has been due since paging began.
  const offer = page && paging ? { ...page, until: paging.since } : offerOf(state);
  const { id: workItemId, key, title, url } = subjectOf(state);
  if (offer === undefined) return [];
  const card = assignmentCardOf(state, offer.to);
  const details = [...card.brief, ...reassignmentLines(card)];
  return [
    {
      workItemId,
      key,
      title,
      url,
      pool: poolNameOf(state),
      round: offer.round,
      until: offer.until,
      details,
      reasons: card.reasons,
    },
  ];
}
