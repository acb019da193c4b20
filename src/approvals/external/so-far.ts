import { type Instant, isExternal, type PersonId } from '../../base/shared/brand';
import { type Html, html, NOTHING } from '../../base/shared/html';
import { capitalizeUnnamedIn } from '../../messaging/blocks/unnamed';
import { mailTime } from '../../messaging/templates/mail';
import { formatPhrase } from '../../messaging/templates/phrase';
import { ownEarlierRemark, replyForOutside } from '../core/steps/remarks';
import { numberedNameOf } from '../core/table/labels';
import { decidedText } from '../core/words';
import { decisionsIn } from '../notify/messages/message';
import { lateFileNotes, pastRejectionNotes } from '../notify/remarks';
import { deadlineZoneOf } from '../notify/words/due';
import type { ExternalPageContext } from './layout';
import type { OpenLinkState } from './link-state';

/** What has happened so far, as the page behind a link shows it. It quotes only the reader and replies to them. */

/** External approvers may be competitors, so they never see each other's addresses. */
const namesShownTo =
  ({ nameOf }: ExternalPageContext, reader: PersonId) =>
  (id: PersonId): string =>
    isExternal(id) && id !== reader ? 'Another external approver' : nameOf(id);

/** The decisions of all steps, without their comments. */
export function renderDecisions(context: ExternalPageContext, reader: PersonId): Html {
  const { approval } = context;
  const { steps } = approval;
  const shownAs = namesShownTo(context, reader);
  const lines = decisionsIn(steps).map(({ id, decider, decision, step }) => {
    const stepName = steps.length > 1 ? html`<bdi>${numberedNameOf(steps, step)}</bdi>: ` : NOTHING;
    const onBehalf = decider === id ? NOTHING : html` for <bdi>${shownAs(id)}</bdi>`;
    return html`<li>${stepName}<bdi>${capitalizeUnnamedIn(shownAs(decider))}</bdi> ${decidedText(step.vote, decision)}${onBehalf} on ${mailTime(decision.at, deadlineZoneOf(approval, step))}</li>`;
  });
  if (approval.status !== 'pending') return lines.length === 0 ? NOTHING : html`<h2>Decisions</h2><ul>${lines}</ul>`;
  return html`<h2>Decisions so far</h2>${lines.length === 0 ? html`<p>None yet.</p>` : html`<ul>${lines}</ul>`}`;
}

/** Rejections in earlier rounds and requests, and files that came after someone's approval. */
export function renderBackground(context: ExternalPageContext, { step, seat, person }: OpenLinkState): readonly Html[] {
  const { approval } = context;
  const time = (at: Instant) => mailTime(at, deadlineZoneOf(approval, step));
  const format = { text: String, person: namesShownTo(context, person), time };
  const notes = [...pastRejectionNotes(approval, seat.index, person), ...lateFileNotes(approval)];
  return notes.map((note) => html`<p dir="auto">${formatPhrase(note, format)}</p>`);
}

export function ownEarlierComment({ approval, comments }: ExternalPageContext, { seat, person }: OpenLinkState): Html {
  const remark = ownEarlierRemark(approval, seat.index, person);
  const text = remark && comments.get(remark.sequence);
  const heading = remark?.kind === 'request-changes' ? 'You asked for changes' : 'Your earlier comment';
  return text ? html`<h2>${heading}</h2><div class="content"><p dir="auto">${text}</p></div>` : NOTHING;
}

/** The note with which this step was submitted again, if the reader may have it. */
export function renderReply(
  { approval, nameOf, comments }: ExternalPageContext,
  { seat, person }: OpenLinkState,
): Html {
  const note = replyForOutside(approval, seat.index, person);
  return note === undefined
    ? NOTHING
    : html`<h2>Note from <bdi>${nameOf(note.by)}</bdi></h2><div class="content"><p dir="auto">${comments.get(note.sequence) ?? ''}</p></div>`;
}
