import type { InputBlock, KnownBlock, ModalView, MrkdwnElement, PlainTextOption } from '@slack/types';
import { type ApprovalId, type Instant, isExternal, type PersonId } from '../../base/shared/brand';
import { entryOf } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import { stepFact } from '../../base/shared/steps/step-names';
import {
  context,
  label,
  mrkdwn,
  nameOfSubject,
  personIn,
  plain,
  section,
  shortNameOf,
  slackDate,
} from '../../messaging/blocks/elements';
import { clip } from '../../messaging/blocks/limits';
import type { RefusedClick, UserAction } from '../../messaging/bridge/engine';
import { title } from '../../messaging/bridge/views';
import { readsFromOutside } from '../../messaging/core/stored-access';
import { changeBlocks } from '../../messaging/templates/changes';
import type { People } from '../../site/people/core/model';
import type { SubjectAccess } from '../../site/subjects/access/access';
import { withFailFast } from '../../site/subjects/access/prompt-access';
import { fetchReaderAccess } from '../../site/subjects/access/reader-access';
import { unknownAccessText, type View } from '../../site/subjects/core/view';
import { isDeleted } from '../core/approval';
import { needsComment } from '../core/commands/checks';
import { awaitsAnswer, questionAt } from '../core/commands/questions';
import { hasSeen } from '../core/content/seen';
import { customerOf, isForCustomer, publicWordsText } from '../core/customer';
import type { Vote } from '../core/definition';
import { isDirect } from '../core/direct';
import { type Approval, type DecisionKind, MAX_COMMENT_CHARS, MAX_REASON_CHARS, type OpenStep } from '../core/model';
import { isOwnRequest, principalsOf, type Seat, seatOf } from '../core/steps/seat';
import { actingRequester } from '../core/steps/stand-in';
import { canReject, isEscalatedTo, readersOf } from '../core/steps/steps';
import { mayPassLater } from '../core/submit';
import { DECISION_LABEL } from '../core/verdict/labels';
import { type CardChanges, cardOf } from '../notify/card';
import { approvalView, viewAsShownIn } from '../notify/hidden';
import { eventSequence } from '../notify/keys';
import { FORMS, type FormId } from '../notify/slack/actions';
import { type ClickContext, COMMENT, OPTIONS, PERSON, REASON, refused, SECOND_STEP } from '../notify/slack/answers';
import { endsText } from '../notify/slack/buttons';
import { fieldBlocks, namedInChanges, namedInFields } from '../notify/slack/fields';
import { formMetadata, seenIn } from '../notify/slack/seen';
import {
  CONFIRM_TITLE,
  CONFIRM_VOTE_TITLE,
  confirmText,
  earlierFields,
  type ShownChange,
} from '../notify/words/changed';
import { dueDayOf } from '../notify/words/due';
import { withVersion } from '../notify/words/sections';
import { peopleInTimeline, renderDetails } from './details';

export type FormContext = {
  readonly at: Instant;
  readonly known: (ids: readonly PersonId[]) => Promise<People>;
  readonly access: Pick<SubjectAccess, 'fetchAccess'>;
  readonly loadComments: (id: ApprovalId) => Promise<ReadonlyMap<number, string>>;
};

type FormRenderer = (
  approval: Approval,
  opened: UserAction,
  formContext: FormContext,
) => Promise<Result<ModalView, RefusedClick>>;

const decisionRenderer =
  (kind: DecisionKind): FormRenderer =>
  (approval, opened, formContext) =>
    renderApproverForm(approval, opened, formContext, kind);

const RENDERERS: Record<FormId, FormRenderer> = {
  'decide-approve': decisionRenderer('approve'),
  'decide-reject': decisionRenderer('reject'),
  'decide-request-changes': decisionRenderer('request-changes'),
  'decide-abstain': decisionRenderer('abstain'),
  'decide-vote': decisionRenderer('vote'),
  'reassign-approval': renderApproverForm,
  'answer-question': renderAnswerForm,
  details: renderDetailsForm,
};

/** Shows the details modal if the requested form existed only in an earlier app version. */
export const buildForm: FormRenderer = (approval, opened, formContext) =>
  (entryOf(RENDERERS, opened.action) ?? renderDetailsForm)(approval, opened, formContext);

/** Renders the form for a decision or, without a `kind`, the reassignment form. */
async function renderApproverForm(
  approval: Approval,
  { by, message, block, step: index, isAtHome, isSlackWaiting }: UserAction,
  formContext: FormContext,
  kind?: DecisionKind,
): Promise<Result<ModalView, RefusedClick>> {
  const { at, known } = formContext;
  const seat = provisionalSeat(approval, by, { at, only: index });
  const about = { approval, step: index, by };
  if (!seat.ok) return err(refused(seat.error, about));
  const seen = seenIn(approval, { message, block });
  const isStale = approval.outdatedAt !== undefined || (kind !== undefined && !hasSeen(approval, { by, seen }));
  if (isStale) return err(await buildStaleRefusal(about, { seen, isSlackWaiting }, formContext));
  const shown = isAtHome ? await resolveReaderView(approval, by, formContext.access) : viewAsShownIn(approval, message);
  if (kind === undefined) return ok(reassignForm(shown));
  const isOutside = readsFromOutside({ recipient: by, outside: message?.outside });
  // A channel message doesn't quote changes, so it doesn't prove that the person may see them.
  const mayQuote = (isAtHome || message?.recipient !== undefined) && !isOutside;
  const quoted = mayQuote ? shown : approvalView(approval, 'unknown');
  const { change, sections } = cardOf(quoted, { id: by, seat: seat.value, outside: message?.outside });
  return ok({
    ...(await renderDecisionForm(shown, seat.value, { kind, by, change, sections }, known)),
    private_metadata: formMetadata(seen, isForCustomer(approval, kind)),
  });
}

function confirmationBlocks({ subject }: Approval, kind: DecisionKind, change: ShownChange | undefined): KnownBlock[] {
  if (!change?.isSinceAsked || (kind !== 'approve' && kind !== 'vote')) return [];
  const question = kind === 'vote' ? CONFIRM_VOTE_TITLE : CONFIRM_TITLE;
  return [{ type: 'section', text: mrkdwn(`*${question}* ${confirmText(subject)}`) }];
}

const endsBlocks = ({ listing }: Approval, step: Seat['step'], kind: DecisionKind): KnownBlock[] =>
  listing?.ends && canReject(step, kind) ? [{ type: 'section', text: mrkdwn(endsText(listing.ends, slackDate)) }] : [];

/** Refuses a decision on changed content. It lists the changes only if the person's access is confirmed. */
async function buildStaleRefusal(
  about: ClickContext,
  { seen, isSlackWaiting }: Pick<UserAction, 'seen' | 'isSlackWaiting'>,
  { access }: FormContext,
): Promise<RefusedClick> {
  const { approval, by } = about;
  const code = approval.outdatedAt === undefined ? 'content-changed' : 'outdated';
  if (isSlackWaiting) return { ...refused(code, about), isTemporary: true };
  const view = await resolveReaderView(approval, by, access);
  return refused(code, view.access === 'yes' ? { ...about, seen } : about);
}

/**
 * Gives a provisional seat to a person who may have joined the group since its last lookup, or whose deadline a pause
 * may still move. Their decision is checked later.
 */
function provisionalSeat(
  approval: Approval,
  by: PersonId,
  how: { at: Instant; only: number },
): ReturnType<typeof seatOf> {
  const seat = seatOf(approval, by, { ...how, receivedAt: Number.NEGATIVE_INFINITY });
  const step = approval.steps[how.only];
  if (seat.ok || step?.status !== 'open' || !mayPassLater(approval, how.only, seat.error)) return seat;
  return seat.error === 'not-an-approver'
    ? ok({ index: how.only, step, approver: { id: by, round: 0, delegates: [] } })
    : seat;
}

async function resolveReaderView(
  approval: Approval,
  reader: PersonId,
  access: FormContext['access'],
): Promise<View<Approval>> {
  if (isExternal(reader)) return approvalView(approval, 'no');
  const { subject, requester, steps } = approval;
  const isOwn = requester === reader || steps.some(({ approvers }) => approvers.some(({ id }) => id === reader));
  const principals = isOwn ? [] : steps.flatMap((_, index) => principalsOf(approval, index, reader));
  return approvalView(approval, await fetchReaderAccess(withFailFast(access), subject, reader, principals));
}

const accessRefusal = ({ access, subject }: View<Approval>): RefusedClick =>
  access === 'no'
    ? refused('details-hidden')
    : { code: 'access-unknown', text: () => unknownAccessText(subject), forEveryone: false };

/** Checks whether the person may see the details and the content. */
export async function checkDetailsAccess(
  approval: Approval,
  { by, message }: Pick<UserAction, 'by' | 'message'>,
  access: FormContext['access'],
): Promise<Result<View<Approval>, RefusedClick>> {
  if (isDeleted(approval)) return err(refused('not-found'));
  if (message?.recipient === undefined && !isParticipant(approval, by)) return err(refused('not-involved'));
  const view = await resolveReaderView(approval, by, access);
  return view.access === 'yes' ? ok(view) : err(accessRefusal(view));
}

async function renderDetailsForm(
  approval: Approval,
  { by, message }: Pick<UserAction, 'by' | 'message'>,
  { at, known, loadComments, access }: FormContext,
): Promise<Result<ModalView, RefusedClick>> {
  const allowed = await checkDetailsAccess(approval, { by, message }, access);
  if (!allowed.ok) return allowed;
  const view = allowed.value;
  const seat = seatOf(approval, by, { at });
  const card = cardOf(view, { id: by, seat: seat.ok && approval.outdatedAt === undefined ? seat.value : undefined });
  const named = [...new Set([...peopleInTimeline(approval), ...namedInChanges(card.sections)])];
  const [people, comments] = await Promise.all([known(named), loadComments(approval.id)]);
  return ok(renderDetails(view, { people, comments, at }, card));
}

async function renderAnswerForm(
  approval: Approval,
  { by, message }: Pick<UserAction, 'by' | 'message'>,
  { loadComments, access }: FormContext,
): Promise<Result<ModalView, RefusedClick>> {
  const question = message?.topic === 'question' ? questionAt(approval, eventSequence(message)) : undefined;
  if (question === undefined || !awaitsAnswer(approval, question)) return err(refused('no-answer-needed'));
  const view = await resolveReaderView(approval, by, access);
  if (view.access !== 'yes') return err(accessRefusal(view));
  const text = (await loadComments(approval.id)).get(question.sequence);
  return ok(answerView(text));
}

export function answerView(text: string | undefined): ModalView {
  return {
    type: 'modal',
    title: title(FORMS['answer-question'].title),
    submit: label('Send answer'),
    close: label('Cancel'),
    blocks: [
      { type: 'section', text: plain(`“${text}”`, 3_000) },
      { ...commentInput('Your answer', true), hint: label('It goes by email to someone outside your company.') },
    ],
  };
}

/** Tells a delegate who they are deciding for, and points out if they are also the requester. */
const delegateFacts = (approval: Approval, seat: Seat, by: PersonId, people: People): MrkdwnElement[] => [
  mrkdwn(`For ${personIn(people, seat.approver.id)}`),
  ...(isOwnRequest(approval, seat, by) ? [mrkdwn('*This is your own request*')] : []),
];

/** The chosen person's account is found only after the form has closed, so the form asks in advance. */
const SECOND_STEP_INPUT: InputBlock = {
  type: 'input',
  block_id: SECOND_STEP,
  optional: true,
  label: label('If they also have a say in another step'),
  element: { type: 'checkboxes', action_id: SECOND_STEP, options: [{ text: label('Reassign anyway'), value: 'yes' }] },
};

export const reassignForm = ({ subject, steps }: View<Approval>): ModalView => ({
  type: 'modal',
  title: title(FORMS['reassign-approval'].title),
  submit: label('Reassign'),
  close: label('Cancel'),
  blocks: [
    {
      type: 'input',
      block_id: PERSON,
      label: plain(`Who should decide on ${shortNameOf(subject)}?`, 150),
      element: { type: 'users_select', action_id: PERSON },
    },
    {
      type: 'input',
      block_id: REASON,
      label: label('Reason'),
      element: { type: 'plain_text_input', action_id: REASON, max_length: MAX_REASON_CHARS },
    },
    ...(steps.length > 1 ? [SECOND_STEP_INPUT] : []),
  ],
});

/** Everyone in a channel sees its messages, but only participants may read comments. */
const isParticipant = (approval: Approval, who: PersonId): boolean =>
  approval.requester === who ||
  actingRequester(approval) === who ||
  approval.steps.some((step) => readersOf(step).has(who));

const COMMENT_LABEL: Record<DecisionKind, string> = {
  approve: 'Comment',
  reject: 'Why are you rejecting this?',
  'request-changes': 'What should change?',
  abstain: 'Comment',
  vote: 'Comment',
};

export async function renderDecisionForm(
  approval: View<Approval>,
  seat: Seat,
  { kind, by, change, sections = [] }: { kind: DecisionKind; by: PersonId } & CardChanges,
  known: FormContext['known'],
): Promise<ModalView> {
  const { definition, subject } = approval;
  const { step, approver } = seat;
  const named = [...(approver.id === by ? [] : [approver.id]), ...namedInFields(approval), ...namedInChanges(sections)];
  const customer = isForCustomer(approval, kind) ? customerOf(approval) : undefined;
  if (customer !== undefined) named.push(customer);
  const people: People = named.length === 0 ? new Map() : await known(named);
  const audience = publicWordsText(customer && people.get(customer)?.name);
  const more = approver.id === by ? [] : delegateFacts(approval, seat, by, people);
  const facts = isDirect(definition) ? [] : [plain(definition.name, 150), ...stepFacts(approval, step)];
  return {
    type: 'modal',
    title: title(DECISION_LABEL[kind]),
    submit: label(DECISION_LABEL[kind]),
    close: label('Cancel'),
    blocks: [
      section(nameOfSubject(subject) || definition.name),
      ...changeBlocks(withVersion(sections, change), people),
      ...(isExternal(by) ? [] : fieldBlocks(approval, people, earlierFields(approval, approver, change))),
      ...confirmationBlocks(approval, kind, change),
      ...endsBlocks(approval, step, kind),
      ...context([...facts, ...more, ...dueFacts(approval, step)]),
      ...(kind === 'vote' && step.vote !== undefined ? [optionInput(step.vote, isSingle(seat))] : []),
      {
        ...commentInput(COMMENT_LABEL[kind], needsComment(step, kind)),
        hint: isForCustomer(approval, kind) ? plain(audience, 2_000) : undefined,
      },
    ],
  };
}

/** An approver added by escalation decides alone, so they can choose only one option. */
const isSingle = ({ step, approver }: Seat) => step.vote?.choice === 'single' || isEscalatedTo(step, approver);

/** Slack allows at most ten radio buttons or checkboxes. With more options than that, a menu is used instead. */
const MAX_BOXES = 10;

function optionInput(vote: Vote, single: boolean): InputBlock {
  const element = { type: elementOf(vote, single), action_id: OPTIONS, options: vote.options.map(toOption) };
  return { type: 'input', block_id: OPTIONS, label: label(single ? 'Your vote' : 'Your votes'), element };
}

type ChoiceElement = 'radio_buttons' | 'static_select' | 'checkboxes' | 'multi_static_select';

function elementOf({ options }: Vote, single: boolean): ChoiceElement {
  const fits = options.length <= MAX_BOXES;
  if (single) return fits ? 'radio_buttons' : 'static_select';
  return fits ? 'checkboxes' : 'multi_static_select';
}

function toOption({ name, rejects }: Vote['options'][number], index: number): PlainTextOption {
  const description = rejects ? { description: label('If this wins, the approval is rejected.') } : {};
  return { text: plain(clip(name, 75) || `Option ${index + 1}`, 75), value: String(index), ...description };
}

function commentInput(name: string, required: boolean): InputBlock {
  return {
    type: 'input',
    block_id: COMMENT,
    optional: !required,
    label: label(name),
    element: {
      type: 'plain_text_input',
      action_id: COMMENT,
      multiline: true,
      max_length: MAX_COMMENT_CHARS,
    },
  };
}

const dueFacts = (approval: Approval, { clock }: OpenStep) =>
  clock === undefined
    ? []
    : [
        mrkdwn(
          `${clock.overdue ? 'Overdue since' : 'Due'} ${dueDayOf(approval, clock.dueAt) ?? slackDate(clock.dueAt)}`,
        ),
      ];

const stepFacts = ({ steps }: Approval, { name }: OpenStep): ReturnType<typeof plain>[] =>
  steps.length === 1 ? [] : [plain(stepFact(name), 150)];
