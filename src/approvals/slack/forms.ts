import type { ModalView } from '@slack/types';
import { type ApprovalId, type Instant, isExternal, type PersonId } from '../../base/shared/brand';
import { entryOf } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import { zoneIn } from '../../messaging/blocks/deadline';
import { productOf } from '../../messaging/blocks/elements';
import type { RefusedClick, UserAction } from '../../messaging/bridge/engine';
import { readsFromOutside } from '../../messaging/core/stored-access';
import type { People } from '../../site/people/core/model';
import type { SubjectAccess } from '../../site/subjects/access/access';
import { withFailFast } from '../../site/subjects/access/prompt-access';
import { fetchReaderAccess } from '../../site/subjects/access/reader-access';
import type { View } from '../../site/subjects/core/view';
import { isDeleted } from '../core/approval';
import { awaitsAnswer, internalQuestionRefusal, questionAt } from '../core/commands/questions';
import { hasSeen } from '../core/content/seen';
import { isForCustomer } from '../core/customer';
import { questionsOwedBy } from '../core/deadlines/reminding';
import type { Approval, DecisionKind } from '../core/model';
import { decisionOffer } from '../core/offers/offers';
import { principalsOf, seatOf } from '../core/steps/seat';
import { actingRequester } from '../core/steps/stand-in';
import { readersOf } from '../core/steps/steps';
import { mayPassLater } from '../core/submit';
import { cardOf } from '../notify/card';
import { approvalView, viewAsShownIn } from '../notify/hidden';
import { eventSequence } from '../notify/keys';
import type { FormId } from '../notify/slack/actions';
import { type ClickContext, refused } from '../notify/slack/answers';
import { namedInChanges } from '../notify/slack/fields';
import { answerFormMetadata, formMetadata, seenIn } from '../notify/slack/seen';
import { type SlackContentPolicy, slackView, type ViewForSlack } from '../notify/slack/view';
import { peopleInTimeline, renderDetails } from './details';
import { answerView, questionView, reassignForm, renderDecisionForm } from './form-views';
import { ownDecisionView } from './own-decision';

/**
 * Decides whether a person may open a form, and what it may show them. A `ViewForSlack` is the approval without what its
 * reader may not see, or Slack may not get. `form-views.ts` and `details.ts` draw the forms.
 */

export type FormContext = {
  readonly at: Instant;
  /** The site's setting at the time of the click, whatever it was when the button was drawn. */
  readonly policy: SlackContentPolicy;
  readonly findPeople: (ids: readonly PersonId[]) => Promise<People>;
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
  'ask-question': renderQuestionForm,
  'answer-question': renderAnswerForm,
  details: renderDetailsForm,
  'own-decision': async (approval, click, { at }) =>
    isDeleted(approval) ? err(refused('not-found')) : ok(ownDecisionView(approval, click, at)),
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
  const { at, findPeople, policy } = formContext;
  const seat = provisionalSeat(approval, by, { at, index });
  const click = { approval, step: index, by };
  if (!seat.ok) return err(refused(seat.error, click));
  if (kind === undefined && seat.value.approver.isEditor) return err(refused('not-allowed', click));
  const seen = seenIn(approval, { message, block });
  const isStale = approval.outdatedAt !== undefined || (kind !== undefined && !hasSeen(approval, { by, seen }));
  if (isStale) return err(await buildStaleRefusal(click, { seen, isSlackWaiting }, formContext));
  // A form from a message shows no more than that message did. In App Home or the dialog, access is checked now.
  const readerView = isAtHome
    ? await resolveReaderView(approval, by, formContext)
    : slackView(viewAsShownIn(approval, message), policy);
  if (kind === undefined) return ok(reassignForm(readerView));
  const isOutside = readsFromOutside({ recipient: by, outside: message?.outside });
  // A channel message doesn't quote changes, so it doesn't prove that the person may see them.
  const mayQuote = (isAtHome || message?.recipient !== undefined) && !isOutside;
  const viewForChanges = mayQuote ? readerView : approvalView(approval, 'unknown');
  const { change, sections } = cardOf(viewForChanges, { id: by, seat: seat.value, outside: message?.outside });
  return ok({
    ...(await renderDecisionForm(readerView, seat.value, { kind, by, change, sections }, findPeople)),
    private_metadata: formMetadata(seen, isForCustomer(approval, kind)),
  });
}

/** Refuses a decision on changed content. It lists the changes only if the person's access is confirmed. */
async function buildStaleRefusal(
  click: ClickContext,
  { seen, isSlackWaiting }: { readonly seen: string; readonly isSlackWaiting?: boolean },
  formContext: FormContext,
): Promise<RefusedClick> {
  const { approval, by } = click;
  const code = approval.outdatedAt === undefined ? 'content-changed' : 'outdated';
  // There is no time to check access while Slack waits. `isTemporary` makes a queued task try again.
  if (isSlackWaiting) return { ...refused(code, click), isTemporary: true };
  const view = await resolveReaderView(approval, by, formContext);
  return refused(code, view.access === 'yes' ? { ...click, since: { seen, view } } : click);
}

/** The person's seat in the step, judged leniently, because their decision gets the full check when it is submitted. */
function provisionalSeat(
  approval: Approval,
  by: PersonId,
  { at, index }: { at: Instant; index: number },
): ReturnType<typeof seatOf> {
  // The deadline is ignored, because it is extended if Baton was paused.
  const beforeAnyDeadline = Number.NEGATIVE_INFINITY;
  const seat = seatOf(approval, by, { at, only: index, receivedAt: beforeAnyDeadline });
  const step = approval.steps[index];
  if (seat.ok || step?.status !== 'open') return seat;
  const mayHaveJoinedGroup = seat.error === 'not-an-approver' && mayPassLater(approval, index, seat.error);
  return mayHaveJoinedGroup ? ok({ index, step, approver: { id: by, round: 0, delegates: [] } }) : seat;
}

/** Checks the reader's access. For a delegate, that includes the approvers they stand in for (`principals`). */
async function resolveReaderView(
  approval: Approval,
  reader: PersonId,
  { access, policy }: Pick<FormContext, 'access' | 'policy'>,
): Promise<ViewForSlack<Approval>> {
  if (isExternal(reader)) return slackView(approvalView(approval, 'no'), policy);
  const principals = principalsNeededBy(approval, reader);
  const readerAccess = await fetchReaderAccess(withFailFast(access), approval.subject, reader, principals);
  return slackView(approvalView(approval, readerAccess), policy);
}

/** Empty for a requester or an approver, whose own access is enough. */
function principalsNeededBy(approval: Approval, reader: PersonId): readonly PersonId[] {
  const { requester, steps } = approval;
  const hasOwnRole = requester === reader || steps.some(({ approvers }) => approvers.some(({ id }) => id === reader));
  return hasOwnRole ? [] : steps.flatMap((_, index) => principalsOf(approval, index, reader));
}

/** The check also gives up in an outage, when only a later try helps. */
const accessRefusal = ({ access, subject }: View<Approval>): RefusedClick =>
  access === 'no'
    ? refused('details-hidden')
    : {
        ...refused('access-unknown'),
        text: () => `Baton can’t confirm your access. Open it in ${productOf(subject)}, or try again later.`,
      };

const DELEGATE_ACCESS =
  'As a delegate, you see the details here only while you and the approver both have access. Open the work item or page instead.';

/** Checks whether the person may see the details and the content. */
export async function checkDetailsAccess(
  approval: Approval,
  { by, message }: Pick<UserAction, 'by' | 'message'>,
  formContext: Pick<FormContext, 'access' | 'policy'>,
): Promise<Result<ViewForSlack<Approval>, RefusedClick>> {
  if (isDeleted(approval)) return err(refused('not-found'));
  if (message?.recipient === undefined && !isParticipant(approval, by)) return err(refused('not-involved'));
  const view = await resolveReaderView(approval, by, formContext);
  if (view.access === 'yes') return ok(view);
  const isDeniedAsDelegate = view.access === 'no' && principalsNeededBy(approval, by).length > 0;
  return err(isDeniedAsDelegate ? { ...refused('details-hidden'), text: () => DELEGATE_ACCESS } : accessRefusal(view));
}

async function renderDetailsForm(
  approval: Approval,
  { by, message }: Pick<UserAction, 'by' | 'message'>,
  formContext: FormContext,
): Promise<Result<ModalView, RefusedClick>> {
  const { at, findPeople, loadComments } = formContext;
  const allowed = await checkDetailsAccess(approval, { by, message }, formContext);
  if (!allowed.ok) return allowed;
  const view = allowed.value;
  const card = cardOf(view, { id: by, seat: decisionOffer(approval, by, { at }) });
  const named = [...new Set([...peopleInTimeline(view), ...namedInChanges(card.sections), by])];
  const [people, comments] = await Promise.all([findPeople(named), loadComments(approval.id)]);
  return ok(renderDetails(view, { people, comments, at, timeZone: zoneIn(people, by) }, card));
}

/** Calls neither Jira nor Confluence. Access is checked when the question is submitted. */
async function renderQuestionForm(
  approval: Approval,
  { by, message, step: index }: UserAction,
  { at, policy }: FormContext,
): Promise<Result<ModalView, RefusedClick>> {
  const seat = provisionalSeat(approval, by, { at, index });
  const refusal = seat.ok ? internalQuestionRefusal(approval, by) : seat.error;
  if (refusal !== undefined) return err(refused(refusal, { approval, step: index, by }));
  return ok({
    ...questionView(slackView(viewAsShownIn(approval, message), policy)),
    private_metadata: formMetadata('', isForCustomer(approval, 'ask')),
  });
}

async function renderAnswerForm(
  approval: Approval,
  { by, message }: Pick<UserAction, 'by' | 'message'>,
  formContext: FormContext,
): Promise<Result<ModalView, RefusedClick>> {
  // A message about all open questions takes them one at a time, oldest first.
  const question =
    message?.topic === 'question' ? questionAt(approval, eventSequence(message)) : questionsOwedBy(approval, by)[0];
  if (question === undefined || !awaitsAnswer(approval, question)) return err(refused('no-answer-needed'));
  const view = await resolveReaderView(approval, by, formContext);
  if (view.access !== 'yes') return err(accessRefusal(view));
  const text = (await formContext.loadComments(approval.id)).get(question.sequence);
  return ok({ ...answerView(text, view, question), private_metadata: answerFormMetadata(question.sequence) });
}

/** Everyone in a channel sees its messages, but only participants may read comments. */
const isParticipant = (approval: Approval, who: PersonId): boolean =>
  approval.requester === who ||
  actingRequester(approval) === who ||
  approval.steps.some((step) => readersOf(step).has(who));
