import { type AccountId, accountsAmong, emailOf, isExternal, type PersonId } from '../../base/shared/brand';
import { type Html, html } from '../../base/shared/html';
import type { PageAnswer } from '../../base/shared/html-page';
import { companyFromUrl } from '../../messaging/templates/company';
import type { SubjectState } from '../../site/subjects/core/model';
import { customerOf } from '../core/customer';
import type { Approval, Approver } from '../core/model';
import { subjectFromOutside } from '../core/steps/outsiders';
import { rejectionsIn } from '../core/steps/remarks';
import { actingRequester } from '../core/steps/stand-in';
import { deciderOf } from '../core/steps/steps';
import { withoutOverruling, withoutUnaskedPast } from '../core/verdict/outside-readers';
import type { DecisionLink } from '../notify/link';
import type { Reading, ReadingService } from '../process/reading';
import type { StoredApproval } from '../store/store';
import { mentionedIn, renderContent } from './content';
import { renderTypedText } from './form';
import { type ExternalPageContext, toNoticePage } from './layout';
import type { LinkState, OpenLinkState } from './link-state';
import { type FormResult, renderForm, renderUsed, subjectName } from './page';
import type { ShownContent } from './shown';
import { type ExternalNotice, NOTICE, OUTCOME, qualifiedOutcomeOf } from './words';

/** A link with the current state of its approval. */
export type ExternalVisit = {
  readonly link: DecisionLink;
  readonly token: string;
  readonly stored: StoredApproval;
  readonly linkState: LinkState;
  /** A HEAD request shows nothing to anyone. */
  readonly isHead: boolean;
};

export type RendererDeps = {
  reading: Pick<ReadingService, 'read'>;
  shown: ShownContent;
  fetchSiteTitle: () => Promise<string | undefined>;
  loadComments: (stored: StoredApproval) => Promise<ReadonlyMap<number, string>>;
  names: (ids: readonly AccountId[]) => Promise<ReadonlyMap<AccountId, string>>;
};

/** Chooses the page for the state of a decision link, and loads the names, comments, and content that it shows. */
export function createRenderer({ reading, shown, names, fetchSiteTitle, loadComments }: RendererDeps) {
  /** `state` is the subject, if it could be read. */
  async function render(visit: ExternalVisit, result: FormResult, state?: SubjectState): Promise<PageAnswer> {
    const { linkState } = visit;
    const stored = asReadBy(visit);
    const renderNoticeWithSummary = async (notice: ExternalNotice): Promise<PageAnswer> =>
      toNoticePage(
        notice,
        html`${renderSummary(stored.state)}${renderTypedText(result.sent)}`,
        companyFromUrl(stored.state.subject.url, await fetchSiteTitle()),
      );
    switch (linkState.type) {
      case 'open':
        return renderForm(
          linkState,
          await (state ? buildContextWithContent({ ...visit, stored }, linkState, state) : buildContext(stored)),
          result,
        );
      case 'used':
        return renderUsed(linkState, await buildContext(stored), result);
      case 'closed':
        return renderNoticeWithSummary(qualifiedOutcomeOf(stored.state) ?? OUTCOME[linkState.outcome]);
      case 'not-found':
      case 'no-longer-asked':
        return toNoticePage(NOTICE[linkState.type], renderTypedText(result.sent));
      case 'expired':
      case 'superseded':
      case 'excluded':
      case 'decided-for':
      case 'outdated':
      case 'returned':
      case 'not-open':
      case 'step-over':
        return renderNoticeWithSummary(NOTICE[linkState.type]);
    }
  }

  /** Also remembers that the reader was shown this content, so that a later visit can show the changes since. */
  async function buildContextWithContent(
    { stored, isHead }: ExternalVisit,
    { person: reader, seat }: OpenLinkState,
    state: SubjectState,
  ): Promise<ExternalPageContext> {
    const { subject } = state;
    const outside = { wasShown: (digest: string) => shown.wasShown({ reader, subject, digest }) };
    const subjectReading = await reading.read(stored.state, state, { id: reader, seat, outside });
    const context = await buildContext(stored, subjectReading);
    const content = renderContent(state, subjectReading, {
      nameOf: context.nameOf,
      contact: actingRequester(stored.state),
    });
    if (content.isWhole && !isHead) await shown.remember({ reader, subject, digest: content.digest });
    return { ...context, content };
  }

  async function buildContext(stored: StoredApproval, subjectReading?: Reading): Promise<ExternalPageContext> {
    const { state, sequence } = stored;
    const [title, comments] = await Promise.all([fetchSiteTitle(), loadComments(stored)]);
    const mentioned = [...new Set(subjectReading && mentionedIn(subjectReading))].slice(0, MAX_MENTIONED);
    const accountNames = await names([...new Set([...accountsIn(state), ...mentioned])]);
    const nameOf = (id: PersonId) => (isExternal(id) ? emailOf(id) : (accountNames.get(id) ?? 'a colleague'));
    return { approval: state, sequence, nameOf, comments, company: companyFromUrl(state.subject.url, title) };
  }

  return render;
}

const asReadBy = ({ stored, linkState }: ExternalVisit): StoredApproval => ({
  ...stored,
  state: 'person' in linkState ? withoutUnaskedPast(stored.state, linkState.person) : withoutOverruling(stored.state),
});

/** Limited because each name lookup can cost REST points. */
const MAX_MENTIONED = 50;

/** Every account whose name the page may show, apart from mentions in the content. */
function accountsIn(approval: Approval): readonly AccountId[] {
  const { requester, steps } = approval;
  const people = steps.flatMap(({ approvers }) => approvers.flatMap(peopleNamedForSeat));
  const answerers = [
    ...(approval.questions ?? []).flatMap(({ answer }) => answer?.by ?? []),
    ...(approval.replies ?? []).map(({ by }) => by),
  ];
  return accountsAmong([
    ...new Set([requester, customerOf(approval) ?? requester, actingRequester(approval), ...answerers]),
    ...people,
    ...[...rejectionsIn(approval), ...(approval.listing?.rejected?.decisions ?? [])].map(({ by }) => by),
  ]);
}

function peopleNamedForSeat(approver: Approver): readonly PersonId[] {
  const decider = deciderOf(approver);
  if (decider !== undefined) return [approver.id, decider];
  return approver.delegates.length > 0 ? [approver.id] : [];
}

const renderSummary = (approval: Approval): Html =>
  html`<dl><dt>Approval</dt><dd dir="auto">${approval.definition.name}</dd><dt>About</dt><dd dir="auto">${subjectName(subjectFromOutside(approval))}</dd></dl>`;
