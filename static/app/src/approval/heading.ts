import type { ApprovalView, DecisionView, StepView } from '../../../../src/app/contract';
import { capitalize } from '../../../../src/base/shared/format';
import { CLOSED_STATES, type ClosedState } from '../../../../src/base/shared/text/closed-states';
import { approvalTexts, stepTexts } from '../texts/approval';
import { headingTexts as texts } from '../texts/heading';
import { formatDate, formatDeadline, formatTime, isToday, momentText } from '../ui/dates';
import type { Fact } from '../ui/facts';
import type { Badge } from '../ui/tone';
import { atOrOn, closedBadge } from './closed';
import { textOf } from './history-text';

type SignedDecision = DecisionView & { by: string };

/** Where an approval stands, as one sentence and its small print. */
export type Heading = Badge & {
  facts: readonly Fact[];
  /** The approvers whom it names. */
  named?: readonly string[];
  /** The decisions that it reports. Their comments are its reason. */
  objections?: readonly SignedDecision[];
  /** Set if it says that the content has changed, or may have. */
  isAboutChange?: boolean;
  hasDueDate?: boolean;
};

export type HeadingReader = { viewer: string; nameOf: (id: string) => string };

/** An earlier approval no longer counts, so it never warns. */
export function headingOf(approval: ApprovalView, reader: HeadingReader, { isEarlier = false } = {}): Heading {
  const { isDirect, definitionName, archived } = approval;
  const heading = isEarlier ? earlierHeading(approval, reader) : currentHeading(approval, reader);
  // The card of the approval that is being renewed says where the subject stands.
  const isRenewal = approval.isRenewal && approval.state !== 'approved';
  const label = isRenewal ? texts.renewal(heading.label) : heading.label;
  return { ...heading, label, facts: [!isDirect && definitionName, ...heading.facts, archived && texts.archived] };
}

function earlierHeading(approval: ApprovalView, reader: HeadingReader): Heading {
  const { state, closed } = approval;
  if (closed === undefined || state !== 'approved' || closed.state === 'overruled')
    return { ...currentHeading(approval, reader), tone: 'quiet' };
  return closedHeading(approval, { ...closed, state: 'replaced' }, reader);
}

function currentHeading(approval: ApprovalView, reader: HeadingReader): Heading {
  const { closed, wait, renewsAt } = approval;
  if (renewsAt !== undefined) return renewalHeading(approval, renewsAt, reader);
  // After a failed request and another edit, the next step is with the approval that came before that request.
  const isEditedAgain = whoHasTo('replace-outdated', approval).length > 0;
  if (closed === undefined) {
    if (!wait?.isOverruled || isEditedAgain) return openHeading(approval, reader);
    return { tone: CLOSED_STATES.overruled.tone, label: texts.overruled, facts: [versionFact(approval)] };
  }
  const state = approval.state === 'approved' && isEditedAgain ? 'outdated' : closed.state;
  return closedHeading(approval, { ...closed, state }, reader);
}

/** A renewal is late while it waits for the site's share of the quota. */
function renewalHeading(approval: ApprovalView, renewsAt: number, reader: HeadingReader): Heading {
  const label = renewsAt < Date.now() ? texts.renewsSoon : texts.renews(atOrOn(renewsAt));
  const facts = [approversFact(approval, reader, approval.approvedVersion?.version)];
  return { tone: 'waiting', label, facts, isAboutChange: true };
}

/** The viewer's own decision comes first, unless it can't count yet, or they wait for an answer themselves. */
function openHeading(approval: ApprovalView, reader: HeadingReader): Heading {
  const { steps, may, wait } = approval;
  const { holdUp = 'waiting', waitingFor = [] } = wait ?? {};
  const facts = [versionFact(approval), requestFact(approval, reader)];
  if (may.decide !== undefined && holdUp !== 'on-hold' && holdUp !== 'question') {
    const label = texts.waitingFor(texts.you);
    const state = holdUp !== 'waiting' && holdUp !== 'overdue' && approvalTexts.holdUps[holdUp];
    return withDueDate(
      { tone: 'waiting', label, facts: [state, ...facts], named: [reader.viewer] },
      steps[may.decide.step],
    );
  }

  const awaited = waitingFor.length > 0 && texts.waitingFor(namesOf(waitingFor, reader, 'or'));
  const warning = (label: string): Heading => ({ tone: 'warning', label, facts: [...facts, awaited] });
  switch (holdUp) {
    case 'on-hold':
      return warning(texts.onHold);
    case 'stuck':
      return warning(texts.stuck);
    case 'outdated':
      return { ...warning(texts.changedSinceRequest), isAboutChange: true };
    case 'returned':
      return returnedHeading(approval, reader, awaited);
    case 'question':
    case 'overdue':
    case 'waiting':
      return waitingHeading(approval, reader, facts);
  }
}

function waitingHeading(approval: ApprovalView, reader: HeadingReader, facts: readonly Fact[]): Heading {
  const { task, waitingFor: named = [] } = approval.wait ?? {};
  const waiting = (label: string): Heading => ({ tone: 'waiting', label, facts });
  if (whoHasTo('answer', approval).includes(reader.viewer)) return waiting(texts.waitingForYourAnswer);
  if (task === 'answer') return waiting(texts.waitingForAnswer(namesOf(named, reader, 'or')));

  const open = approval.steps.filter(({ state }) => state === 'open');
  const [firstDue] = open.toSorted((one, other) => dueAtOf(one) - dueAtOf(other));
  if (named.length === 0) return waiting(open.length === 0 ? stepTexts.states.resolving : texts.waiting);
  if (task === 'close-vote') return withDueDate(waiting(texts.waitingToClose(namesOf(named, reader))), firstDue);
  const label = texts.waitingFor(namesOf(named, reader, isAnyoneEnough(open) ? 'or' : 'and'));
  return withDueDate({ ...waiting(label), named }, firstDue);
}

const whoHasTo = (task: ApprovalView['turns'][number]['task'], { turns }: ApprovalView): readonly string[] =>
  turns.flatMap((turn) => (turn.task === task ? turn.who : []));

const dueAtOf = ({ dueAt }: StepView): number => dueAt ?? Number.MAX_SAFE_INTEGER;

const isAnyoneEnough = (open: readonly StepView[]): boolean =>
  open.length === 1 && open.every(({ needsAnyOne }) => needsAnyOne);

function withDueDate(heading: Heading, { dueAt, dueOn }: Partial<StepView> = {}): Heading {
  if (dueAt === undefined) return heading;
  const when = formatDeadline({ dueAt, dueOn });
  if (dueAt < Date.now())
    return { ...heading, tone: 'warning', label: texts.wasDue(heading.label, when), hasDueDate: true };
  return { ...heading, label: texts.due(heading.label, when), hasDueDate: true };
}

/** Whether a step has to say when it is due. A heading has room for one due date, and only if it says who decides. */
export const needsOwnDueDate = ({ dueAt }: StepView, { steps }: ApprovalView, heading?: Heading): boolean =>
  !heading?.hasDueDate || steps.some((other) => other.state === 'open' && other.dueAt !== dueAt);

function returnedHeading(approval: ApprovalView, reader: HeadingReader, awaited: Fact): Heading {
  const reported = objectionsOf(approval, 'returned', reader);
  const last = reported.objections?.at(-1);
  return {
    tone: 'warning',
    ...reported,
    facts: [versionFact(approval), last && capitalize(momentText(last.at)), awaited],
  };
}

const OBJECTIONS = { rejected: 'reject', returned: 'request-changes' } as const;
const PLAIN_LABELS = { rejected: CLOSED_STATES.rejected.label, returned: approvalTexts.holdUps.returned };

/** A vote or a deadline can reject, with or without anyone's rejection. */
function objectionsOf(
  { steps }: ApprovalView,
  state: keyof typeof OBJECTIONS,
  reader: HeadingReader,
): Pick<Heading, 'label' | 'named' | 'objections'> {
  const stopped = steps.filter((step) => step.state === state && step.closedBy === undefined);
  const objections = decisionsIn(stopped, OBJECTIONS[state]);
  if (objections.length === 0) return { label: PLAIN_LABELS[state] };
  const named = objections.map(({ by }) => by);
  return { label: texts[state](subjectOf(named, reader)), named, objections };
}

/** A card has room for a longer label than a list. */
function closedHeading(approval: ApprovalView, closed: ClosedState, reader: HeadingReader): Heading {
  const { closedAt, validUntil } = approval;
  const badge = closedBadge(closed);
  const passed = closed.by === 'vote' ? texts.vote : texts;
  const version = approval.approvedVersion?.version;
  const facts = [versionFact(approval), closedAt !== undefined && capitalize(momentText(closedAt))];
  switch (closed.state) {
    case 'approved':
    case 'changed':
    case 'provisional':
      return unreadableHeading(approval, reader) ?? countingHeading(approval, closed, reader);
    case 'replaced': {
      const label = version === undefined ? badge.label : passed.wasApproved(version);
      return { ...badge, label, facts: [byRuleText(approval, reader), requestFact(approval, reader)] };
    }
    case 'outdated':
      return {
        ...badge,
        label: passed.outdated(version),
        facts: [approversFact(approval, reader)],
        isAboutChange: true,
      };
    case 'lapsed': {
      const validity = validUntil !== undefined && approvalTexts.wasValidUntil(formatDate(validUntil));
      return { ...badge, label: texts.lapsed, facts: [versionFact(approval), validity] };
    }
    case 'overruled':
      return { ...badge, label: texts.overruled, facts };
    case 'rejected':
      return { ...badge, ...objectionsOf(approval, 'rejected', reader), facts: [...facts, undoFact(approval, closed)] };
    case 'expired':
    case 'cancelled':
      return { ...badge, facts: [...facts, requestFact(approval, reader)] };
  }
}

function unreadableHeading(approval: ApprovalView, reader: HeadingReader): Heading | undefined {
  if (approval.unreadable === undefined) return undefined;
  const version = approval.approvedVersion?.version;
  const label = texts.unreadable(version !== undefined || approval.isPage === true);
  return { tone: 'warning', label, facts: [approversFact(approval, reader, version)], isAboutChange: true };
}

/** For an approval that counts, or will once it is final. */
function countingHeading(approval: ApprovalView, closed: ClosedState, reader: HeadingReader): Heading {
  const { validUntil, approvedVersion } = approval;
  const badge = closedBadge(closed);
  const request = requestFact(approval, reader);
  const validity = validUntil !== undefined && approvalTexts.validUntil(formatDate(validUntil));
  const winners = winnerFacts(approval);
  const facts = [...winners, versionFact(approval), request];
  if (closed.state === 'provisional') return { ...badge, facts };
  if (closed.state === 'changed') return { ...badge, facts: [...facts, validity] };
  if (approval.isBesideDefinition)
    return { tone: 'quiet', label: texts.approvedDirectly, facts: [versionFact(approval), request] };
  if (approval.hasOpenRenewal) return { ...badge, label: texts.renewing(badge.label), facts: [...facts, validity] };
  const withVersion = approvedVersion && (closed.by === 'vote' ? texts.vote : texts).approved(approvedVersion.version);
  const label = byRuleText(approval, reader) ?? withVersion ?? badge.label;
  return { ...badge, label, facts: [...winners, request, validity] };
}

/** A delegate's decision bears the delegate's name. */
const decisionsIn = (steps: readonly StepView[], kind: DecisionView['kind']): readonly SignedDecision[] =>
  steps
    .flatMap(({ approvers }) => approvers)
    .flatMap(({ id, decision }) => (decision?.kind === kind ? { ...decision, by: decision.by ?? id } : []));

/** The decisions of a closed approval are often folded, and with them the result of its vote. */
const winnerFacts = ({ steps }: ApprovalView): readonly Fact[] =>
  steps.flatMap(({ vote }) => vote?.options.filter(({ won }) => won) ?? []).map(({ name }) => texts.won(name));

function versionFact({ version, approvedVersion, may }: ApprovalView): Fact {
  const shown = may.decide?.change?.version ?? approvedVersion?.version ?? version;
  return shown !== undefined && approvalTexts.version(shown);
}

function requestFact(
  { requester, automatic, startedAt, state }: ApprovalView,
  { viewer, nameOf }: HeadingReader,
): Fact {
  const name = requester === viewer ? texts.you : nameOf(requester);
  if (automatic) return approvalTexts.startedFor(name);
  if (requester === viewer && state === 'pending') return texts.youAsked(momentText(startedAt));
  return approvalTexts.requestedBy(name);
}

const byRuleText = ({ byRule }: ApprovalView, reader: HeadingReader): string | undefined =>
  byRule && textOf({ text: byRule }, reader);

function approversFact(approval: ApprovalView, reader: HeadingReader, version?: number): Fact {
  const { state, steps, closedAt, byRule } = approval;
  if (byRule !== undefined) return byRuleText(approval, reader);
  const people = decisionsIn(steps, 'approve').map(({ by }) => by);
  if (state !== 'approved' || closedAt === undefined || people.length === 0) return undefined;
  const when = isToday(closedAt) ? texts.today : texts.on(formatDate(closedAt));
  return texts.approvedBy(subjectOf(people, reader), when, version);
}

const undoFact = ({ may }: ApprovalView, { finalAt }: ClosedState): Fact =>
  finalAt !== undefined &&
  (may.withdraw === undefined ? approvalTexts.final : approvalTexts.undoUntil)(formatTime(finalAt));

/** The viewer comes first, as "you". */
function namesOf(people: readonly string[], { viewer, nameOf }: HeadingReader, conjunction?: 'and' | 'or'): string {
  const others = [...new Set(people)].filter((id) => id !== viewer).map(nameOf);
  return texts.names(people.includes(viewer) ? [texts.you, ...others] : others, conjunction);
}

/** Names at the start of a sentence. An email address keeps its small letter. */
const subjectOf = (people: readonly string[], reader: HeadingReader): string =>
  people.includes(reader.viewer) ? capitalize(namesOf(people, reader)) : namesOf(people, reader);
