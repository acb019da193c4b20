import { createHash } from 'node:crypto';
import { describeRefusal } from '../../base/ledger/tracing';
import type { Log } from '../../base/ports';
import type { Instant, PersonId } from '../../base/shared/brand';
import { ConflictError, describeError, PausedError, TransientError } from '../../base/shared/errors';
import { NOTHING } from '../../base/shared/html';
import type { PageAnswer } from '../../base/shared/html-page';
import { clockTime } from '../../base/time/instant';
import { fingerprintWithSameScheme } from '../../site/subjects/content/fingerprint';
import type { SubjectState } from '../../site/subjects/core/model';
import type { Subjects } from '../../site/subjects/subjects';
import { currentContent } from '../core/approval';
import type { ApprovalRefusal } from '../core/command';
import { needsVersionCheck } from '../core/content/deleted-versions';
import { isPastMovableLimit } from '../core/deadlines/extend';
import type { Approval } from '../core/model';
import type { ApprovalPersonCommand } from '../core/person-command';
import { hasOutsideSeat } from '../core/steps/outsiders';
import { principalsOf } from '../core/steps/seat';
import { unlessRefused } from '../definition/space/spaces';
import { readToken, toPersonMark } from '../notify/link';
import { deadlineZoneOf } from '../notify/words/due';
import type { ApprovalUpkeep } from '../process/upkeep';
import type { Approvals } from '../store/approvals';
import type { StoredApproval } from '../store/store';
import { type FormInput, parseForm, renderTypedText, retryForm } from './form';
import { toNoticePage } from './layout';
import { holderOf, type LinkState, linkStateOf } from './link-state';
import { createRenderer, type ExternalVisit, type FormResult, type RendererDeps } from './page';
import { type ExternalNotice, FAULT, NO_BUTTON, NOTICE, QUESTION_FAULT, TOO_LATE_TO_WITHDRAW } from './words';

/** The only parts of a request that are read. */
type PageRequest = {
  readonly method: string;
  readonly query: Readonly<Record<string, readonly string[] | undefined>>;
  readonly body: string;
};

type Deps = RendererDeps & {
  key: () => Promise<string>;
  approvals: Pick<Approvals, 'load' | 'noteRefused'>;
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
      const given = await respond(request);
      return request.method === 'HEAD' ? { ...given, body: '' } : given;
    } catch (error) {
      return toNoticePage(noticeOf(error), retryForm(inputOf(request)));
    }
  }

  function noticeOf(error: unknown): typeof BUSY {
    if (error instanceof PausedError) return paused(error.until);
    const isBusy = error instanceof TransientError || error instanceof ConflictError;
    if (isBusy) log.warn('external-page-busy', describeError(error));
    else log.error('external-page-failed', describeError(error));
    return isBusy ? BUSY : failed(correlation);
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
    const visit = await applyPassedTimeLimits(await loadVisit({ link, token, isHead: method === 'HEAD' }));
    return respondTo(visit, request).catch(async (error: unknown) => {
      if (!(error instanceof PausedError) || visit === undefined) throw error;
      // The deadline may pass during the pause, and a person who tried to object wasn't silent.
      if (method === 'POST') await noteRefused(visit, inputOf(request));
      const { state } = visit.stored;
      const timeZone = deadlineZoneOf(state, state.steps[link.step]);
      return toNoticePage(paused(error.until, timeZone), retryForm(inputOf(request)));
    });
  }

  /** Does the sweep's work first if a time limit has just passed, because a pause may move it. */
  async function applyPassedTimeLimits(visit: ExternalVisit | undefined): Promise<ExternalVisit | undefined> {
    if (visit === undefined || !isPastMovableLimit(visit.stored.state, now())) return visit;
    await deps.upkeep.run(visit.link.approval);
    return loadVisit(visit);
  }

  async function respondTo(visit: ExternalVisit | undefined, request: PageRequest): Promise<PageAnswer> {
    const input = inputOf(request);
    if (visit === undefined) return toNoticePage(NOTICE['not-found'], renderTypedText(input));
    const denial = await findDenial(visit);
    if (denial === undefined) return request.method === 'POST' ? submit(visit, input) : show(visit, {});
    await noteRefused(visit, input);
    return toNoticePage(denial, renderTypedText(input));
  }

  async function findDenial(visit: ExternalVisit): Promise<ExternalNotice | undefined> {
    if (await deps.isWithheld(visit.stored.state, await findOutsider(visit))) return WITHHELD;
    return (await hasNoPrincipalWithAccess(visit)) ? NO_PRINCIPAL : undefined;
  }

  /** Always the current content: an older version may have another number by now, or text that was removed since. */
  const readSubject = ({ subject }: Approval): Promise<SubjectState | undefined> =>
    unlessRefused(deps.subjects.read(subject));

  /** Processes the approval first if an event is late or lost, because that can change what the link may do. */
  async function show(visit: ExternalVisit, result: FormResult): Promise<PageAnswer> {
    const { stored, linkState } = visit;
    const state = linkState.type === 'open' ? await readSubject(stored.state) : undefined;
    if (state === undefined || isRecorded(stored.state, state)) return render(visit, result, state);
    await deps.upkeep.refresh(stored, state);
    const after = await loadVisit(visit);
    if (after === undefined) return toNoticePage(NOTICE['not-found'], NOTHING);
    const denial = await findDenial(after);
    return denial ? toNoticePage(denial, renderTypedText(result.sent)) : render(after, result, state);
  }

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
    const answers = await Promise.all(principals.map((each) => deps.mayOpen(state, each)));
    return answers.length > 0 && !answers.includes(true);
  }

  async function noteRefused(visit: ExternalVisit, { decision: kind, options }: FormInput): Promise<void> {
    const by = await findLinkHolder(visit);
    if (by === undefined || kind === undefined || kind === 'withdraw' || kind === 'ask') return;
    await approvals.noteRefused(visit.stored, { by, kind, options, step: visit.link.step }, now());
  }

  async function loadVisit(
    { link, token, isHead }: Omit<ExternalVisit, 'stored' | 'linkState'>,
    known?: StoredApproval,
  ): Promise<ExternalVisit | undefined> {
    const stored = known ?? (await approvals.load(link.approval));
    if (stored === undefined) return undefined;
    const secret = await key();
    const markOf = (person: PersonId) => toPersonMark(secret, person);
    const linkState = linkStateOf(stored.state, link, { markOf, at: now(), sequence: stored.sequence });
    return { link, token, isHead, stored, linkState };
  }

  async function submit(visit: ExternalVisit, input: FormInput): Promise<PageAnswer> {
    const command = toCommand(visit, input);
    if ('type' in command) return apply(visit, input, command);
    if (visit.linkState.type !== 'used') await noteRefused(visit, input);
    return show(visit, { ...command, sent: input });
  }

  async function apply(visit: ExternalVisit, input: FormInput, command: ApprovalPersonCommand): Promise<PageAnswer> {
    const { token, stored } = visit;
    const seen = input.seen === '' ? String(stored.sequence) : input.seen;
    const isAsked = command.type === 'ask';
    const id = toCommandId(token, command.type, isAsked ? `${seen} ${input.question}` : seen);
    const result = await deps.upkeep.handle(stored, command, { id, correlation });
    const after = await loadVisit(visit, result.ok ? result.value : undefined);
    if (after === undefined) return toNoticePage(NOTICE['not-found'], NOTHING);
    return show(after, result.ok ? { justNow: !isAsked, isAsked } : resultOfRefusal(command, result.error.code, input));
  }

  return answer;
}

const digestOf = ({ basis, terms }: Approval, { content }: SubjectState): string =>
  fingerprintWithSameScheme(basis, content, terms.changes).digest;

const isRecorded = (approval: Approval, state: SubjectState): boolean =>
  state.subject.container === approval.subject.container &&
  !needsVersionCheck(approval, state.content) &&
  state.subject.title === approval.subject.title &&
  (approval.terms.changes.onChange === 'ignore' || digestOf(approval, state) === currentContent(approval).digest);

const inputOf = ({ method, body }: PageRequest): FormInput =>
  parseForm(method === 'POST' ? body.slice(0, MAX_BODY_CHARS) : '');

const tokenOf = ({ t = [] }: PageRequest['query']): string | undefined => (t.length === 1 ? t[0] : undefined);

/** Derived from what the person saw, so that submitting a form twice applies it once. */
function toCommandId(token: string, type: string, seen: string): string {
  const digest = createHash('sha256').update(JSON.stringify([token, type, seen]));
  return `email:${digest.digest('hex').slice(0, 32)}`;
}

function notAllowed(): PageAnswer {
  const page = toNoticePage(NOT_ALLOWED, NOTHING);
  return { ...page, headers: { ...page.headers, allow: METHODS.join(', ') } };
}

const NOT_ALLOWED = { status: 405, title: 'You can’t do this here', sentences: ['Open the link in your email.'] };
const NO_PRINCIPAL = {
  status: 403,
  title: 'You can’t open this request',
  sentences: ['Baton can’t confirm that the person you decide for has access. Ask the requester.'],
};
const WITHHELD = {
  status: 403,
  title: 'You can’t open this request',
  sentences: ['Baton can’t confirm that it may still be shared with you. Ask the requester.'],
};
const BUSY = {
  status: 503,
  title: 'Baton can’t check this request right now',
  sentences: ['Try again in a minute. Your decision can’t count twice.'],
};
const paused = (until: Instant, timeZone?: string): typeof BUSY => ({
  status: 503,
  title: `Baton is paused until ${clockTime(until, timeZone)}`,
  sentences: [
    'Atlassian’s hourly API limit is used up, so Baton can’t check this request or save a decision. Try again then.',
  ],
});
const TOO_LARGE = {
  status: 413,
  title: 'The comment is too long',
  sentences: ['Nothing was recorded. Go back, and shorten the comment to 2,000 characters.'],
};
const failed = (correlation: string) => ({
  status: 500,
  title: 'Something went wrong',
  sentences: [
    'Try again in a minute. Your decision can’t count twice.',
    `If it happens again, give the requester this reference: ${correlation}.`,
  ],
});

/** The command that a form requests, or the result to show instead. */
function toCommand(visit: ExternalVisit, input: FormInput): ApprovalPersonCommand | FormResult {
  const { linkState, link } = visit;
  switch (linkState.type) {
    case 'open':
      return toDecision(visit, linkState, input);
    case 'used':
      return input.decision === 'withdraw' ? { type: 'withdraw', by: linkState.person, step: link.step } : {};
    default:
      return {};
  }
}

function toDecision(
  { link, stored }: ExternalVisit,
  { person }: Extract<LinkState, { type: 'open' }>,
  input: FormInput,
): ApprovalPersonCommand | FormResult {
  const { decision: kind, comment, isPublic, options } = input;
  if (kind === 'withdraw') return {};
  if (kind === undefined) return { status: 422, fault: NO_BUTTON };
  if (kind === 'ask') return { type: 'ask', by: person, step: link.step, comment: input.question, isPublic };
  return {
    type: 'decide',
    by: person,
    kind,
    via: 'email',
    step: link.step,
    seen: input.basis ?? currentContent(stored.state).digest,
    read: input.basis,
    comment: comment || undefined,
    isPublic,
    options: kind === 'vote' ? (options ?? []) : undefined,
  };
}

/** Explains a refusal that the person can correct in the form. */
function resultOfRefusal({ type }: ApprovalPersonCommand, refusal: ApprovalRefusal, input: FormInput): FormResult {
  if (type === 'withdraw') return { fault: TOO_LATE_TO_WITHDRAW, sent: input };
  const fault = (type === 'ask' ? QUESTION_FAULT : FAULT)[refusal];
  return fault === undefined
    ? { sent: input }
    : { status: refusal === 'content-changed' ? 409 : 422, fault, sent: input };
}
