import type { Log } from '../../base/ports';
import { describeRefusal } from '../../base/runtime/tracing';
import type { Instant, PersonId } from '../../base/shared/brand';
import {
  ConflictError,
  describeError,
  NewerFormatError,
  PausedError,
  TransientError,
  unlessRefused,
} from '../../base/shared/errors';
import { NOTHING } from '../../base/shared/html';
import type { PageAnswer } from '../../base/shared/html-page';
import { fingerprintWithSameScheme } from '../../site/subjects/content/fingerprint';
import type { SubjectState } from '../../site/subjects/core/model';
import type { Subjects } from '../../site/subjects/subjects';
import { currentContent } from '../core/approval';
import { needsVersionCheck } from '../core/content/deleted-versions';
import { isPastMovableLimit } from '../core/deadlines/extend';
import type { Approval } from '../core/model';
import type { ApprovalPersonCommand } from '../core/person-command';
import { hasOutsideSeat } from '../core/steps/outsiders';
import { principalsOf } from '../core/steps/seat';
import { readToken, toPersonMark } from '../notify/link';
import { deadlineZoneOf } from '../notify/words/due';
import type { ApprovalUpkeep } from '../process/upkeep';
import type { Approvals } from '../store/approvals';
import type { StoredApproval } from '../store/store';
import {
  BUSY,
  failureNotice,
  NEWER_FORMAT,
  NO_PRINCIPAL,
  NOT_ALLOWED,
  pausedNotice,
  TOO_LARGE,
  WITHHELD,
} from './error-notices';
import { type FormInput, parseForm, renderTypedText, retryForm } from './form';
import { resultOfRefusal, toCommand, toCommandId } from './form-command';
import { toNoticePage } from './layout';
import { holderOf, linkStateOf } from './link-state';
import type { FormResult } from './page';
import { createRenderer, type ExternalVisit, type RendererDeps } from './renderer';
import { type ExternalNotice, NOTICE } from './words';

/** The only parts of a request that are read. */
type PageRequest = {
  readonly method: string;
  readonly query: Readonly<Record<string, readonly string[] | undefined>>;
  readonly body: string;
};

type Deps = RendererDeps & {
  /** The secret that signs the links. */
  key: () => Promise<string>;
  approvals: Pick<Approvals, 'load' | 'noteRefused' | 'noteOpened'>;
  upkeep: Pick<ApprovalUpkeep, 'handle' | 'refresh' | 'run'>;
  subjects: Pick<Subjects, 'read'>;
  now: () => Instant;
  correlation: string;
  log: Log;
  mayOpen: (approval: Approval, person: PersonId) => Promise<boolean>;
  /** Whether the approval's definition may no longer share the subject's content, at all or with this outsider. */
  isWithheld: (approval: Approval, outsider: PersonId | undefined) => Promise<boolean>;
};

const MAX_BODY_CHARS = 64 * 1_024;
const METHODS = ['GET', 'HEAD', 'POST'];

/** The decision page for external approvers. GET decides nothing, because mail scanners follow links too. */
export function createExternalPage(deps: Deps) {
  const { key, approvals, now, correlation, log } = deps;
  const render = createRenderer(deps);

  async function answer(request: PageRequest): Promise<PageAnswer> {
    try {
      const page = await respond(request);
      return request.method === 'HEAD' ? { ...page, body: '' } : page;
    } catch (error) {
      return toNoticePage(reportError(error), retryForm(inputOf(request)));
    }
  }

  function reportError(error: unknown): ExternalNotice {
    if (error instanceof PausedError) return pausedNotice(error.until);
    const isBusy = error instanceof TransientError || error instanceof ConflictError;
    if (isBusy) log.warn('external-page-busy', describeError(error));
    else log.error('external-page-failed', describeError(error));
    if (error instanceof NewerFormatError) return NEWER_FORMAT;
    return isBusy ? BUSY : failureNotice(correlation);
  }

  async function respond(request: PageRequest): Promise<PageAnswer> {
    const { method, query, body } = request;
    if (!METHODS.includes(method)) return notAllowed();
    const token = tokenOf(query);
    if (token === undefined) return toNoticePage(NOTICE['no-link'], NOTHING);

    const link = readToken(await key(), token);
    if (link === undefined) {
      log.warn('request-refused', describeRefusal('external-approval', 'link-invalid', token));
      return toNoticePage(NOTICE.forged, NOTHING);
    }
    if (body.length > MAX_BODY_CHARS) return toNoticePage(TOO_LARGE, NOTHING);
    const loaded = await loadVisit({ link, token, isHead: method === 'HEAD' });
    // A deadline that has waited must not approve ahead of the very person who comes to decide.
    const visit = loaded?.linkState.type === 'open' ? loaded : await applyPassedTimeLimits(loaded);
    return respondToVisit(visit, request).catch(async (error: unknown) => {
      if (visit === undefined) throw error;
      // The deadline may pass during an outage or a pause, and a person who tried to object wasn't silent.
      if (method === 'POST') await noteRefusedDecision(visit, inputOf(request));
      if (!(error instanceof PausedError)) throw error;
      const { state } = visit.stored;
      const timeZone = deadlineZoneOf(state, state.steps[link.step]);
      return toNoticePage(pausedNotice(error.until, timeZone), retryForm(inputOf(request)));
    });
  }

  /**
   * Processes a time limit that has just passed, without waiting for the sweep. If the API quota had paused Baton, that
   * may extend the limit, and keep the link usable.
   */
  async function applyPassedTimeLimits(visit: ExternalVisit | undefined): Promise<ExternalVisit | undefined> {
    if (visit === undefined || !isPastMovableLimit(visit.stored.state, now())) return visit;
    await deps.upkeep.run(visit.link.approval);
    return loadVisit(visit);
  }

  async function respondToVisit(visit: ExternalVisit | undefined, request: PageRequest): Promise<PageAnswer> {
    const input = inputOf(request);
    if (visit === undefined) return toNoticePage(NOTICE['not-found'], renderTypedText(input));
    const denial = await findDenial(visit);
    if (denial !== undefined) {
      await noteRefusedDecision(visit, input);
      return toNoticePage(denial, renderTypedText(input));
    }
    const noted = await noteOpened(visit);
    return request.method === 'POST' ? submit(noted, input) : show(noted, {});
  }

  /** A visit shows that the request arrived. Only the first one is stored. */
  async function noteOpened(visit: ExternalVisit): Promise<ExternalVisit> {
    const by = visit.isHead ? undefined : await findLinkHolder(visit);
    if (by === undefined) return visit;
    const { step, round } = visit.link;
    const stored = await approvals.noteOpened(visit.stored, { step, by, round });
    return (await loadVisit(visit, stored)) ?? visit;
  }

  async function findDenial(visit: ExternalVisit): Promise<ExternalNotice | undefined> {
    if (await deps.isWithheld(visit.stored.state, await findOutsider(visit))) return WITHHELD;
    return (await hasNoPrincipalWithAccess(visit)) ? NO_PRINCIPAL : undefined;
  }

  /** Always the current content: an older version may have another number by now, or text that was removed since. */
  const readSubject = ({ subject }: Approval): Promise<SubjectState | undefined> =>
    unlessRefused(deps.subjects.read(subject));

  /**
   * Renders the page. If the subject has an edit whose event is late or lost, this processes the edit first, because it
   * can change what the link may do.
   */
  async function show(visit: ExternalVisit, result: FormResult): Promise<PageAnswer> {
    const { stored, linkState } = visit;
    const state = linkState.type === 'open' ? await readSubject(stored.state) : undefined;
    if (state === undefined || isUpToDate(stored.state, state)) return render(visit, result, state);
    await deps.upkeep.refresh(stored, state);
    const updatedVisit = await loadVisit(visit);
    if (updatedVisit === undefined) return toNoticePage(NOTICE['not-found'], NOTHING);
    const denial = await findDenial(updatedVisit);
    return denial ? toNoticePage(denial, renderTypedText(result.sent)) : render(updatedVisit, result, state);
  }

  /** The link's holder, if their seat lets them decide as an outsider: without access to the subject. */
  async function findOutsider(visit: ExternalVisit): Promise<PersonId | undefined> {
    const holder = visit.stored.state.sharing && (await findLinkHolder(visit));
    return hasOutsideSeat(visit.stored.state, holder, visit.link.step) ? holder : undefined;
  }

  async function findLinkHolder({ link, stored }: ExternalVisit): Promise<PersonId | undefined> {
    const secret = await key();
    return holderOf(stored.state, link, (person) => toPersonMark(secret, person));
  }

  /**
   * Whether the visitor is a delegate and none of the approvers they represent can open the subject. A delegate must
   * not see more than those approvers can.
   */
  async function hasNoPrincipalWithAccess(visit: ExternalVisit): Promise<boolean> {
    const { state } = visit.stored;
    const holder = await findLinkHolder(visit);
    const principals = holder === undefined ? [] : principalsOf(state, visit.link.step, holder);
    const answers = await Promise.all(principals.map((principal) => deps.mayOpen(state, principal)));
    return answers.length > 0 && !answers.includes(true);
  }

  /**
   * Records an attempt to decide, so that a deadline that takes silence as consent doesn't count the person as silent.
   */
  async function noteRefusedDecision(visit: ExternalVisit, { decision: kind, options }: FormInput): Promise<void> {
    const by = await findLinkHolder(visit);
    if (by === undefined || kind === undefined || kind === 'withdraw' || kind === 'ask') return;
    await approvals.noteRefused(visit.stored, { by, kind, options, step: visit.link.step }, now());
  }

  async function loadVisit(
    { link, token, isHead }: Omit<ExternalVisit, 'stored' | 'linkState'>,
    loaded?: StoredApproval,
  ): Promise<ExternalVisit | undefined> {
    const stored = loaded ?? (await approvals.load(link.approval));
    if (stored === undefined) return undefined;
    const secret = await key();
    const markOf = (person: PersonId) => toPersonMark(secret, person);
    const linkState = linkStateOf(stored.state, link, { markOf, at: now() });
    return { link, token, isHead, stored, linkState };
  }

  async function submit(visit: ExternalVisit, input: FormInput): Promise<PageAnswer> {
    const commandOrResult = toCommand(visit, input);
    if ('type' in commandOrResult) return apply(visit, input, commandOrResult);
    // A link is `used` once its seat has a decision, so there is no silence to be mistaken for consent.
    if (visit.linkState.type !== 'used') await noteRefusedDecision(visit, input);
    return show(visit, { ...commandOrResult, sent: input });
  }

  async function apply(visit: ExternalVisit, input: FormInput, command: ApprovalPersonCommand): Promise<PageAnswer> {
    const { token, stored } = visit;
    // The form carries the approval's sequence number from when it was rendered. If Ana sends the same form twice, both
    // commands get the same ID, and count once. After an undo, her new form has a higher number, and counts again.
    const formSequence = input.seen === '' ? String(stored.sequence) : input.seen;
    const isAsked = command.type === 'ask';
    const id = toCommandId(token, command.type, isAsked ? `${formSequence} ${input.question}` : formSequence);
    const result = await deps.upkeep.handle(stored, command, { id, correlation });
    const updatedVisit = await loadVisit(visit, result.ok ? result.value : undefined);
    if (updatedVisit === undefined) return toNoticePage(NOTICE['not-found'], NOTHING);
    if (!result.ok) return show(updatedVisit, resultOfRefusal(command, result.error.code, input));
    return show(updatedVisit, isAsked ? { isAsked, sent: { ...input, question: '' } } : { justNow: true });
  }

  return answer;
}

/** Whether the approval already knows the subject's current space, page version, title, and content. */
function isUpToDate(approval: Approval, { subject, content }: SubjectState): boolean {
  const { basis, terms } = approval;
  if (subject.container !== approval.subject.container) return false;
  if (needsVersionCheck(approval, content)) return false;
  if (subject.title !== approval.subject.title) return false;
  if (terms.changes.onChange === 'ignore') return true;
  return fingerprintWithSameScheme(basis, content, terms.changes).digest === currentContent(approval).digest;
}

const inputOf = ({ method, body }: PageRequest): FormInput =>
  parseForm(method === 'POST' ? body.slice(0, MAX_BODY_CHARS) : '');

const tokenOf = ({ t: tokens = [] }: PageRequest['query']): string | undefined =>
  tokens.length === 1 ? tokens[0] : undefined;

function notAllowed(): PageAnswer {
  const page = toNoticePage(NOT_ALLOWED, NOTHING);
  return { ...page, headers: { ...page.headers, allow: METHODS.join(', ') } };
}
