import type { ActionsBlock, KnownBlock, MrkdwnElement } from '@slack/types';
import type { People } from '../../people/core/model';
import { isExternal, type PersonId } from '../../shared/brand';
import type { SlackBehavior } from '../../slack/connections/model';
import {
  context,
  header,
  mrkdwn,
  nameOfSubject,
  personIn,
  plain,
  section,
  spokenName,
  when,
} from '../../slack/ui/elements';
import { clip, escapeMrkdwn, LIMITS } from '../../slack/ui/limits';
import type { Message } from '../../slack/web-api/client';
import { withdraw } from '../core/commands/withdraw';
import type { Approval, Approver, Decision, DecisionKind, Step } from '../core/model';
import { tally } from '../core/quorum';
import { decisionOf, isOwnRequest, type Seat } from '../core/seat';
import { currentApprovers, deciderOf, readersOf } from '../core/steps';
import { DECIDED } from '../core/words';
import { readerSeat } from '../notify/settled';
import { closingTexts, partsIn } from '../notify/words';
import { decisionPageButton, requestButtons } from './buttons';
import { askingHeadline, headlineOfStep, OUTCOME_HEADLINE, SUPERSEDED } from './headlines';

export type Request = {
  readonly approval: Approval;
  readonly sequence: number;
  readonly step: number;
  /** The asking that the message belongs to. */
  readonly round: number;
  readonly recipient: PersonId;
  readonly people: People;
  readonly token: string;
  /** Without it, everything is allowed. */
  readonly behavior?: SlackBehavior | undefined;
};

/** Without a recipient, a whole channel reads it. */
type StepSource = Pick<Request, 'approval' | 'people'> & { readonly recipient?: PersonId };

/** A channel is not shown the email addresses of people without an account. */
export const nameInChannel = (people: People, id: PersonId): string =>
  isExternal(id) ? 'an external approver' : personIn(people, id);

/**
 * Shows the present state, with buttons only if the reader may use them. The same request always gives the same
 * message.
 */
export function renderRequest(request: Request): Message {
  const { approval, sequence, step: index } = request;
  const step = approval.steps[index];
  const seat = seatOf(request, step);
  const headline = headlineOf(request, step, seat);

  const blocks: KnownBlock[] = [
    header(`${headline}: ${approval.definition.name}`),
    section(nameOfSubject(approval.subject)),
    ...(step === undefined ? [] : progress(request, step, seat)),
    ...addedByBlocks(request, seat),
    ...undoBlocks(request, step),
    { ...actions(request, seat), block_id: `actions-${sequence}` },
  ];
  return { text: summary(request, headline, step), blocks };
}

/** An external approver can't open the subject, and decides on the page that the email links to. */
export function renderExternalRequest(request: Request, url: string): Message {
  const { approval, step: index, behavior } = request;
  const step = approval.steps[index];
  const seat = seatOf(request, step);
  const headline = headlineOf(request, step, seat);
  const howToDecide: KnownBlock[] =
    behavior?.actWithoutLogin === false || behavior?.actionButtons === false
      ? [section('To decide, use the link in the email that Baton sent you.')]
      : [
          { type: 'actions', elements: [decisionPageButton(url)] },
          ...context([
            mrkdwn('You don’t need an account. Don’t forward this message: anyone with the link can decide as you.'),
          ]),
        ];
  const blocks: KnownBlock[] = [
    header(`${headline}: ${approval.definition.name}`),
    section(nameOfSubject(approval.subject)),
    ...(step === undefined ? [] : progress(request, step, seat)),
    ...(seat === undefined ? [] : howToDecide),
  ];
  return { text: summary(request, headline, step), blocks };
}

/** The seat in which the reader may decide, if this message belongs to the latest round. */
function seatOf({ approval, recipient, step: index, round }: Request, step: Step | undefined): Seat | undefined {
  const open = readerSeat(approval, recipient, index);
  if (!open.ok || step === undefined || approval.outdatedAt !== undefined) return undefined;
  return (readersOf(step).get(recipient) ?? 0) === round ? open.value : undefined;
}

function headlineOf(request: Request, step: Step | undefined, seat: Seat | undefined): string {
  const { approval, recipient, round } = request;
  if (approval.status !== 'pending') return OUTCOME_HEADLINE[approval.status];
  if (seat !== undefined || step === undefined) return askingHeadline(step, round);
  if (approval.outdatedAt !== undefined) return 'Outdated';
  const isAskedAnew = (readersOf(step).get(recipient) ?? 0) > round && !hasLeft(step, recipient);
  return isAskedAnew && step.status === 'open' ? SUPERSEDED : headlineOfStep(request, step);
}

const hasLeft = (step: Step, reader: PersonId) =>
  step.approvers.some(({ id, left }) => id === reader && left !== undefined);

function progress(request: Request, step: Step, seat: Seat | undefined): KnownBlock[] {
  const { people, recipient } = request;
  const isDelegate = seat !== undefined && seat.approver.id !== recipient;
  return stepFacts(request, step, isDelegate ? delegateFacts(request.approval, seat, recipient, people) : []);
}

/** Tells a delegate for whom they decide, and whether the request is their own. */
export const delegateFacts = (approval: Approval, seat: Seat, by: PersonId, people: People): MrkdwnElement[] => [
  mrkdwn(`In place of ${personIn(people, seat.approver.id)}`),
  ...(isOwnRequest(approval, seat, by) ? [mrkdwn('*This is your own request*')] : []),
];

/** The person who added the reader, and the reason. */
function addedByBlocks({ people, recipient }: Request, seat: Seat | undefined): KnownBlock[] {
  if (seat?.approver.called === undefined || seat.approver.id !== recipient) return [];
  const { by, reason } = seat.approver.called;
  return context([mrkdwn(`${personIn(people, by)} had you asked: “${escapeMrkdwn(reason, REASON_CHARS)}”`)]);
}

/** Facts about a step for any reader. With `recipient`, their own decision is marked as theirs. */
export function stepFacts(source: StepSource, step: Step, more: readonly MrkdwnElement[] = []): KnownBlock[] {
  const { approval, people } = source;
  const deciders = decidersOf(step);
  const shown = deciders.slice(-(LIMITS.contextElements - 1));
  const others = deciders.length - shown.length;
  const lines = shown.map((each) => mrkdwn(decisionLine(source, step, each)));
  return [
    ...context([
      mrkdwn(`Asked by ${personIn(people, approval.requester)}`),
      plain(`Step: ${step.name}`, LIMITS.headerText),
      plain(progressText(step), LIMITS.headerText),
      ...more,
      ...dueOf(step),
    ]),
    ...closingBlocks(step),
    ...changesOf(approval, step),
    ...context(others > 0 ? [...lines, plain(`and ${others} more`, 50)] : lines),
  ];
}

export function progressText(step: Step): string {
  const { approved, needed } = tally(step);
  if (step.vote === undefined) return `${approved} of ${needed} approved`;
  return `${approved} of ${currentApprovers(step).length} voted`;
}

const dueOf = (step: Step): MrkdwnElement[] =>
  step.status === 'open' && step.clock !== undefined ? [mrkdwn(`Due ${when(step.clock.dueAt)}`)] : [];

/** Changes since the approval was requested, in one line. */
function changesOf({ changed, askedAgain }: Approval, { approvers }: Step): KnownBlock[] {
  const since = changed?.changes ?? [];
  if (since.length > 0) return context([plain(`Changed since it was asked: ${partsIn(since)}`, 300)]);
  const before = approvers.some(({ round }) => round > 0) ? (askedAgain?.changes ?? []) : [];
  return before.length === 0 ? [] : context([plain(`Changed since it was asked before: ${partsIn(before)}`, 300)]);
}

/** The winner of a closed vote, and what closed the step if it was not its approvers. */
function closingBlocks(step: Step): KnownBlock[] {
  const ends = closingTexts([step]);
  return ends.length === 0 ? [] : context([plain(ends.join(' '), 300)]);
}

type Decider = Approver & { readonly decision: Decision };

/** In the order of their decisions. */
const decidersOf = (step: Step): readonly Decider[] =>
  step.approvers
    .flatMap((each) => (each.decision === undefined ? [] : [{ ...each, decision: each.decision }]))
    .sort((one, other) => one.decision.sequence - other.decision.sequence);

const MARK: Record<DecisionKind, string> = {
  approve: ':white_check_mark:',
  reject: ':no_entry:',
  'request-changes': ':pencil2:',
  abstain: ':heavy_minus_sign:',
  vote: ':ballot_box_with_ballot:',
};

const REASON_CHARS = 500;

/** Keeps a long choice from filling the message. */
const OPTIONS_CHARS = 300;

function decisionLine({ people, recipient }: StepSource, step: Step, { id, decision }: Decider): string {
  const nameIn = recipient === undefined ? nameInChannel : personIn;
  const nameOf = (person: PersonId) => (person === recipient ? 'You' : nameIn(people, person));
  const by = decision.by ?? id;
  const place = decision.by === undefined ? '' : ` for ${nameIn(people, id)}`;
  const options = decision.options
    ?.map((each) => `“${escapeMrkdwn(step.vote?.options[each]?.name ?? '', 80)}”`)
    .join(', ');
  const chosen = options === undefined ? '' : ` for ${clip(options, OPTIONS_CHARS)}`;
  return `${MARK[decision.kind]} ${nameOf(by)} ${DECIDED[decision.kind]}${chosen}${place} ${when(decision.at)}`;
}

function actions(request: Request, seat: Seat | undefined): ActionsBlock {
  const { approval, token, behavior, recipient, step: index } = request;
  const more = {
    view: approval.status === 'pending',
    delegate: seat?.approver.id === recipient,
    takeBack: withdrawable(request, approval.steps[index]) !== undefined,
    behavior,
  };
  return { type: 'actions', elements: requestButtons(approval.subject, token, seat?.step, more) };
}

/** The reader's own decision, if it can be taken back. Ignores the time limit, which the message shows. */
function withdrawable(
  { approval, recipient, step: index, round }: Request,
  step: Step | undefined,
): Decision | undefined {
  const decision = step && decisionOf(step, recipient);
  if (step === undefined || decision === undefined || (readersOf(step).get(recipient) ?? 0) !== round) return undefined;
  const taken = withdraw(approval, { type: 'withdraw', by: recipient, step: index }, decision.at);
  return taken.ok ? decision : undefined;
}

/** States the time limit, because messages do not change as time passes. */
function undoBlocks(request: Request, step: Step | undefined): KnownBlock[] {
  const { approval, behavior } = request;
  const decision = withdrawable(request, step);
  if (decision === undefined || step === undefined || !('closedAt' in step)) return [];
  if (behavior?.actWithoutLogin === false || behavior?.actionButtons === false) return [];
  return context([mrkdwn(`You can take this back until ${when(decision.at + approval.terms.undoMinutes * 60_000)}`)]);
}

/** For notifications and screen readers: a whole sentence with the state. */
export function summary({ approval, people, recipient }: StepSource, headline: string, step: Step | undefined): string {
  const about = `${approval.definition.name} for ${nameOfSubject(approval.subject).replace(' · ', ' ')}`;
  const last = step === undefined ? undefined : decidersOf(step).at(-1);
  const by = approval.status === 'approved' || approval.status === 'rejected' ? last : undefined;
  const name = by === undefined ? '' : ` by ${spokenIn({ people, recipient }, deciderOf(by) ?? by.id)}`;
  return escapeMrkdwn(clip(`${headline}${name}: ${about}`, LIMITS.fallbackText), LIMITS.fallbackText);
}

const spokenIn = ({ people, recipient }: Pick<StepSource, 'people' | 'recipient'>, id: PersonId): string =>
  recipient === undefined && isExternal(id) ? nameInChannel(people, id) : (spokenName(people, id) ?? 'an approver');
