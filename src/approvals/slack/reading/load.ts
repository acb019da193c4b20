import type { ModalView } from '@slack/types';
import type { Ports } from '../../../base/ports';
import { accountsAmong, type PersonId } from '../../../base/shared/brand';
import { unlessTransient } from '../../../base/shared/errors';
import { entryOf } from '../../../base/shared/parse';
import { err, ok, type Result } from '../../../base/shared/result';
import { firstKnownZone } from '../../../base/time/instant';
import { productOf } from '../../../messaging/blocks/elements';
import { partToken, type RefusedClick, type UserAction } from '../../../messaging/bridge/engine';
import { withOnwardButtons } from '../../../messaging/bridge/views';
import type { Notification } from '../../../messaging/core/model';
import { type ComposedMessage, compose, customTextFor } from '../../../messaging/templates/content';
import { createTemplateStore } from '../../../messaging/templates/store';
import type { People } from '../../../site/people/core/model';
import { fingerprintWithSameScheme } from '../../../site/subjects/content/fingerprint';
import type { SubjectState } from '../../../site/subjects/core/model';
import { hasSeen, seenInRequest } from '../../core/content/seen';
import type { Approval } from '../../core/model';
import { decisionOfferOrRefusal } from '../../core/offers/offers';
import { type Seat, seatOf, withDelegationsAt } from '../../core/steps/seat';
import { type ApprovalCard, cardOf } from '../../notify/card';
import { approvalView } from '../../notify/hidden';
import { requestMessage } from '../../notify/messages/request';
import { showsRemarks } from '../../notify/messages/review';
import { refused } from '../../notify/slack/answers';
import { asLatestRequest } from '../../notify/slack/line';
import { type Bookmark, bookmarkIn, formMetadata, isPublicForm, NO_TEXT, seenIn } from '../../notify/slack/seen';
import { slackView, type ViewForSlack } from '../../notify/slack/view';
import { itemOf } from '../../notify/words/status';
import type { Reading } from '../../process/reading';
import type { ApprovalServices } from '../../services';
import type { StoredApproval } from '../../store/store';
import { attemptIn } from '../commands';
import { buildForm, checkDetailsAccess, type FormContext } from '../forms';
import { withQuestionAsFacts, withSmallPrint } from './facts';
import { countLeft, onwardButtons } from './onward';
import { type DialogContent, type DialogPosition, dialogPart, namedInDialog, renderDialog } from './render';

/**
 * Loads the "Read and decide" dialog, a modal in which an approver pages through the subject's text or its changes, and
 * then decides. Every click checks access and reads the subject again. The buttons carry a bookmark, which says where
 * the reader is and which content they saw.
 *
 * With the site's setting "Titles only", the dialog has the request and its buttons, and points to the product for the
 * text. Lists of requests lead to it, and so do the Read buttons of earlier messages.
 */

export type DialogServices = Pick<Ports, 'store' | 'clock' | 'correlation'> & {
  approvals: Pick<ApprovalServices['approvals'], 'noteRefused'>;
  upkeep: Pick<ApprovalServices['upkeep'], 'readAndRefresh'>;
  reading: ApprovalServices['reading'];
  directory: Pick<ApprovalServices['directory'], 'find'>;
};
type Deps = DialogServices & FormContext;

/** Returns what follows a click that opens the dialog, or a click in it. Never call it while Slack waits. */
export async function loadDialog(
  deps: Deps,
  stored: StoredApproval,
  click: UserAction,
): Promise<Result<ModalView, RefusedClick>> {
  const allowed = await checkDetailsAccess(stored.state, click, deps);
  if (!allowed.ok) return allowed;
  const current = await unlessTransient(deps.upkeep.readAndRefresh(stored));
  // `current.state` is the subject as just read, and `current.stored` is the approval after that read.
  if (current?.state === undefined) return err(unreadable(stored.state));

  const { state: approval } = current.stored;
  if (click.action === 'reassign-approval') return buildForm(approval, click, deps);
  if (click.action === 'details')
    return addOnwardButtons(await buildForm(approval, click, deps), approval, click, deps);
  // A decision's form opens only if the content is unchanged. Otherwise the dialog starts over with the new content.
  const decisionAttempt = attemptIn(click);
  if (decisionAttempt !== undefined) {
    const { digest } = fingerprintWithSameScheme(approval.basis, current.state.content, approval.terms.changes);
    const hasReadCurrentContent =
      isSameText(bookmarkIn(click), digest) && hasSeen(approval, { by: click.by, seen: seenIn(approval, click) });
    if (hasReadCurrentContent) {
      const form = await buildForm(approval, click, deps);
      return form.ok ? ok(withBookmark(form.value, click)) : form;
    }
    await deps.approvals.noteRefused(current.stored, decisionAttempt, deps.at);
  }
  const content = await buildContent(
    deps,
    slackView(approvalView(withDelegationsAt(approval, deps.at), 'yes'), deps.policy),
    current.state,
    click,
  );
  const part = dialogPart(content, positionAfter(click, content));
  const view = ok(renderDialog(content, part, await findAccounts(deps, namedInDialog(content, part))));
  return content.refusal === undefined ? view : addOnwardButtons(view, approval, click, deps);
}

const withBookmark = (form: ModalView, { block }: UserAction): ModalView => ({
  ...form,
  private_metadata: block && formMetadata(block, isPublicForm(form.private_metadata)),
});

const addOnwardButtons = (
  view: Result<ModalView, RefusedClick>,
  approval: Approval,
  click: UserAction,
  { at }: Deps,
): Result<ModalView, RefusedClick> =>
  view.ok ? ok(withOnwardButtons(view.value, onwardButtons(approval, click, at))) : view;

/** The bridge replaces this text if the cause is that Baton is paused. */
const unreadable = ({ subject }: Approval): RefusedClick => ({
  ...refused('access-unknown'),
  text: () => `Baton can’t read this ${itemOf(subject)} right now. Try again, or open it in ${productOf(subject)}.`,
});

const findAccounts = ({ directory }: Deps, ids: readonly PersonId[]): Promise<People> =>
  directory.find(accountsAmong([...new Set(ids)]));

async function buildContent(
  deps: Deps,
  approval: ViewForSlack<Approval>,
  subjectState: SubjectState,
  { by, step, message, rest }: UserAction,
): Promise<DialogContent> {
  const seatResult = seatOf(approval, by, { at: deps.at, only: step });
  const seat = seatResult.ok ? seatResult.value : undefined;
  const offered = decisionOfferOrRefusal(approval, by, { step, at: deps.at });
  const refusal = offered.ok ? undefined : offered.error;
  const [reading, comments, [reader]] = await Promise.all([
    deps.policy.titlesOnly ? undefined : deps.reading.read(approval, subjectState, { id: by, seat }),
    showsRemarks(approval, { recipient: by, step }) ? deps.loadComments(approval.id) : undefined,
    findAccounts(deps, [by]).then((people) => people.values()),
  ]);
  const timeZone = firstKnownZone(reader?.timeZone);
  const left = rest && countLeft(rest, approval, refusal === undefined);
  const card = cardOf(approval, { id: by, seat, comments, maxComments: Number.POSITIVE_INFINITY });
  const content = {
    subject: subjectState.subject,
    version: subjectState.content.version,
    isTooLarge: subjectState.content.isTooLarge,
    isTitlesOnly: reading === undefined,
    reading: reading ?? readingWithoutText(card),
    card,
    request:
      seat && message?.listedIn !== undefined
        ? await composeRequest(deps, approval, seat, { listed: message, timeZone })
        : undefined,
    token: message?.key ?? partToken(approval.id, step),
    seen: seenInRequest(approval),
    timeZone,
    refusal: refusal && refused(refusal, { approval, step, by }).text,
  };
  return { ...content, ...withSmallPrint(approval, content, { id: by, timeZone, left }) };
}

/** The warnings of a request, which are all that the dialog may say of the content. */
const readingWithoutText = ({ sections, included }: ApprovalCard): Reading => ({
  digest: NO_TEXT,
  text: [],
  sections,
  included: included?.flat()[0],
  count: 0,
});

/** Without the text on either side, only `seen` tells whether the content has changed, as for a message's buttons. */
const isSameText = (bookmark: Bookmark | undefined, digest: string): boolean =>
  bookmark !== undefined && (bookmark.digest === digest || [bookmark.digest, digest].includes(NO_TEXT));

/** The full text of a request that was only a line in a list. It isn't hidden, because access was just confirmed. */
async function composeRequest(
  deps: Deps,
  approval: ViewForSlack<Approval>,
  { step }: Seat,
  { listed, timeZone }: { listed: Notification; timeZone: string | undefined },
): Promise<ComposedMessage | undefined> {
  const row = { ...asLatestRequest(approval, listed), hidden: undefined };
  if (row.recipient === undefined) return undefined;
  const { wording } = await createTemplateStore(deps).load();
  const message = requestMessage({ approval, row }, step, row.recipient);
  const content = customTextFor(message, wording) ? message : withQuestionAsFacts(message);
  return compose(content, { row, wording, timeZone }, 'slack', { isCompact: true });
}

const MOVES: Readonly<Record<string, (from: Bookmark) => DialogPosition>> = {
  'read-text': () => ({ side: 'text', part: 0 }),
  'read-changes': () => ({ side: 'changes', part: 0 }),
  'read-previous': ({ side, part }) => ({ side, part: part - 1 }),
  'read-next': ({ side, part }) => ({ side, part: part + 1 }),
};

/** Where the click leads. After any edit the reader starts over, because even an ignored edit shifts the parts. */
function positionAfter(click: UserAction, { seen, reading }: DialogContent): DialogPosition {
  const start = { side: 'changes', part: 0 } as const;
  const bookmark = bookmarkIn(click);
  if (bookmark === undefined) return start;
  const move = entryOf(MOVES, click.action);
  const hasChanged = bookmark.seen !== seen || !isSameText(bookmark, reading.digest);
  if (move && !hasChanged) return move(bookmark);
  // A click that gets here and isn't a move was a decision that has been refused.
  return { ...start, hasChanged, isUnsaved: move === undefined };
}
