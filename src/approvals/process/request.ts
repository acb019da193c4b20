import type { Clock } from '../../base/ports';
import type { AccountId, DefinitionId, Instant } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';
import { unlessRefused } from '../../base/shared/errors';
import { normalizeText } from '../../base/shared/names';
import { err, ok, type Result } from '../../base/shared/result';
import { proposedDueDate } from '../../base/shared/steps/proposed-due-date';
import { kindOf } from '../../base/shared/steps/source-kinds';
import { isDate } from '../../base/time/check-calendar';
import { loadWallClock } from '../../base/time/wall-clock';
import type { Profiles } from '../../site/people/profiles';
import type { InvolvedPeople, Subject, SubjectState } from '../../site/subjects/core/model';
import type { VersionChangeDeps } from '../../site/subjects/earlier/version-changes';
import { accountsChosen, checkChosen, type EnteredChoices, type RequestRefusal } from '../core/check-request';
import { type Definition, MAX_PEOPLE } from '../core/definition';
import { directDefinition, isDirect, type MustApprove } from '../core/direct';
import { type Approval, MAX_COMMENT_CHARS } from '../core/model';
import { inScope } from '../core/scope';
import { type CarriedOver, carriedOver, type RequesterChoices } from '../core/steps/chosen';
import type { NextRequester } from '../core/turns/next-request';
import type { Definitions } from '../definition/definitions';
import type { DirectSettingsStore } from '../definition/direct-settings';
import { type RefusalReason, refusalText } from '../notify/words/refusals';
import { type Approvals, approvalId, type StartRequest } from '../store/approvals';
import type { StoredApproval } from '../store/store';
import { fetchVersionChanges, isLatestUnchanged } from './editors/page-writers';

export type { RequestRefusal };

export type RequestDeps = VersionChangeDeps & {
  clock: Clock;
  correlation: string;
  approvals: Pick<Approvals, 'begin' | 'load'>;
  definitions: Pick<Definitions, 'load'>;
  directSettings: Pick<DirectSettingsStore, 'load' | 'persistDefault'>;
  profiles: Pick<Profiles, 'fetchByIds'>;
};

/**
 * What the requester entered. `mustApprove`, `dueOn` and `timeZone` are only for a direct request, in which the
 * requester picks the approvers without a stored definition.
 */
export type RequestInput = {
  readonly definitionId: DefinitionId;
  readonly note?: string;
  readonly chosen?: EnteredChoices;
  /** Default: everyone. */
  readonly mustApprove?: MustApprove;
  /** `YYYY-MM-DD`. The approval is due at the end of this day in `timeZone`, or in UTC without one. */
  readonly dueOn?: string;
  readonly timeZone?: string;
};

/** `state` is the subject as Baton read it. The caller has made sure that the requester can open it. */
type Request = Pick<StartRequest, 'state' | 'requester'> & {
  readonly input: RequestInput;
  /** Saves a read if the caller has already loaded the definition. */
  readonly definition?: Definition;
};

/** Never empty. */
export type RequestRefusals = readonly [RequestRefusal, ...RequestRefusal[]];

/** `choices` holds the valid part of the input. */
type CheckedRequest = {
  readonly definition: Definition;
  readonly choices: RequesterChoices;
  readonly refusals: readonly RequestRefusal[];
};

/** Starts an approval for a person, from any surface. Repeating a `requestId` returns the same approval. */
export async function requestApproval(
  deps: RequestDeps,
  request: Request & Pick<StartRequest, 'requestId' | 'token' | 'isScripted'>,
): Promise<Result<StoredApproval, RequestRefusals>> {
  const { input, definition: _, ...startFields } = request;
  const { subject } = startFields.state;

  /** A request that has succeeded must not be refused when it is repeated, whatever has changed since. */
  async function refuseUnlessRepeated(refusals: RequestRefusals): Promise<Result<StoredApproval, RequestRefusals>> {
    const earlier = await deps.approvals.load(approvalId(subject, { id: input.definitionId }, startFields.requestId));
    return earlier === undefined ? err(refusals) : ok(earlier);
  }

  const checked = await checkRequest(deps, request);
  if (!checked.ok) return refuseUnlessRepeated([checked.error]);
  const { definition, choices, refusals } = checked.value;
  const [first, ...others] = refusals;
  if (first !== undefined) return refuseUnlessRepeated([first, ...others]);

  if (isDirect(definition)) await deps.directSettings.persistDefault();
  const begun = await deps.approvals.begin(definition, { ...startFields, ...choices }, deps.correlation);
  return begun.ok ? begun : refuseUnlessRepeated([definitionRefusal(begun.error, subject)]);
}

/**
 * Checks a request without starting it. Fails if the definition can't be used, because the other checks depend on it.
 */
export async function checkRequest(
  deps: RequestDeps,
  request: Request,
): Promise<Result<CheckedRequest, RequestRefusal>> {
  const { state, requester, input } = request;
  const found = await findDefinition(deps, request);
  if (!found.ok) return err(definitionRefusal(found.error, state.subject));
  const definition = found.value;
  if (!inScope(definition.scope, state.subject)) return err(definitionRefusal('out-of-scope', state.subject));

  const isChosenByStep = definition.steps.map(({ asks }) => kindOf(asks).isChosen);
  const chosen = accountsChosen(input.chosen ?? []).filter(({ step }) => isChosenByStep[step]);
  const accounts = await loadAccounts(deps, [...new Set(chosen.flatMap(({ people }) => people))]);
  const involved = await fetchInvolved(deps, state, definition, chosen);
  const comment = noteIn(input);
  const due = await parseRequestedDueDate(input, deps.clock.now());
  return ok({
    definition,
    choices: {
      chosen: chosen.length === 0 ? undefined : chosen,
      note: comment === undefined ? undefined : { by: requester, comment, version: state.content.version },
      due: due.ok ? due.value : undefined,
    },
    refusals: [
      ...checkChosen(definition, input.chosen ?? [], { ...state, involved, requester, accounts }),
      ...(input.mustApprove === undefined || isDirect(definition) ? [] : [QUORUM_IS_SET]),
      ...((comment?.length ?? 0) > MAX_COMMENT_CHARS ? [NOTE_TOO_LONG] : []),
      ...(due.ok ? [] : [{ field: 'dueOn', code: 'invalid', message: due.error }]),
    ],
  });
}

/** Before a chosen approver is refused as the page's last editor, checks that their version changed something. */
async function fetchInvolved(
  deps: RequestDeps,
  state: SubjectState,
  { steps, terms }: Definition,
  chosen: NonNullable<Approval['chosen']>,
): Promise<InvolvedPeople> {
  const { 'last-editor': author, ...others } = state.involved;
  const wouldRefuseAuthor = chosen.some(
    ({ step, people }) => steps[step]?.exclude.includes('last-editor') && people.some((id) => id === author),
  );
  if (!wouldRefuseAuthor) return state.involved;
  const after = (state.content.version ?? 1) - 1;
  const changes = await fetchVersionChanges(deps, state, { policy: terms.changes, after });
  return isLatestUnchanged(changes, state) ? others : state.involved;
}

type Restart = { readonly definition: Definition; readonly carried: CarriedOver };

/**
 * Checks that an approval can restart with the current definition and the people originally chosen. Fails with a
 * message.
 */
export async function checkRestart(
  deps: RequestDeps,
  former: Approval,
  state: SubjectState,
  next: NextRequester = { requester: former.requester },
): Promise<Result<Restart, string>> {
  const { requester } = next;
  const definitionId = former.definition.id;
  const found = await findRestartDefinition(deps, former, requester);
  if (!found.ok && found.error === 'definition-gone') return err(DEFINITION_ARCHIVED);
  if (!found.ok) return err(definitionRefusal(found.error, state.subject).message);

  const definition = found.value;
  const carried = { ...carriedOver(former, definition, deps.clock.now()), ...next };
  const input = { definitionId, chosen: carried.chosen };
  const checked = await checkRequest(deps, { state, requester, definition, input });
  if (!checked.ok) return err(checked.error.message);
  // Requesters can't choose themselves. The exception is a chosen approver who became the requester by editing the
  // page, which `firstRequester` shows. The step says whether they may decide.
  const isEditor = former.firstRequester !== undefined && requester === former.requester && !isDirect(definition);
  const isExcused = ({ isOwnRequest }: RequestRefusal): boolean => isEditor && isOwnRequest === true;
  const refusal = checked.value.refusals.find((candidate) => !isExcused(candidate));
  if (refusal === undefined) return ok({ definition, carried });
  return err(`Baton can’t ask the same approvers again, so request a new approval. ${refusal.message}`);
}

/** Today's version of the approval's definition. */
export function findRestartDefinition(
  deps: RequestDeps,
  { definition, steps, chosen }: Approval,
  requester: AccountId,
): ReturnType<typeof findDefinition> {
  const mustApprove = steps[0]?.quorum.type === 'any' ? 'anyone' : 'everyone';
  return findDefinition(deps, { requester, input: { definitionId: definition.id, chosen, mustApprove } });
}

const DEFINITION_ARCHIVED = 'The definition was archived. Request approval with another one under Approvals.';
const QUORUM_IS_SET = { field: 'mustApprove', code: 'invalid', message: 'The definition sets who must approve.' };
const NOTE_TOO_LONG = { field: 'note', code: 'invalid', message: 'Shorten the note to 2,000 characters.' };

const definitionRefusal = (code: RefusalReason, { kind }: Subject): RequestRefusal => ({
  field: 'definitionId',
  code,
  message: refusalText(code, kind === 'page' ? 'this page' : 'this work item'),
});

async function findDefinition(
  { definitions, directSettings }: RequestDeps,
  { input, requester, definition }: Omit<Request, 'state'>,
): Promise<Result<Definition, 'definition-gone' | 'direct-off'>> {
  if (definition !== undefined) return ok(definition);
  const { definitionId: id, mustApprove = 'everyone', chosen = [] } = input;
  if (!isDirect({ id })) {
    const stored = await definitions.load(id);
    return stored === undefined ? err('definition-gone') : ok(stored);
  }
  const settings = await directSettings.load();
  const people = chosen.flatMap((each) => each.people).length;
  return settings.isOn ? ok(directDefinition(settings, { requester, mustApprove, people })) : err('direct-off');
}

/** Short enough to notice a deactivation, and long enough for a form's previews and its start to share one lookup. */
const ACCOUNT_AGE_MS = MINUTE_MS;

/** If Jira refuses to answer, the request goes ahead, because each approver is checked again when they decide. */
async function loadAccounts(
  { profiles }: RequestDeps,
  ids: readonly AccountId[],
): Promise<Awaited<ReturnType<Profiles['fetchByIds']>> | undefined> {
  if (ids.length === 0 || ids.length > MAX_PEOPLE) return undefined;
  return await unlessRefused(profiles.fetchByIds(ids, ACCOUNT_AGE_MS));
}

/** A note keeps its line breaks. A note without visible characters is ignored. */
const noteIn = ({ note = '' }: RequestInput): string | undefined =>
  normalizeText(note) === '' ? undefined : note.replace(/\r\n?/g, '\n').trim();

const MAX_DUE_MS = 367 * DAY_MS;

export async function parseDueDate(
  { dueOn: on = '', timeZone = 'UTC' }: Pick<RequestInput, 'dueOn' | 'timeZone'>,
  now: Instant,
): Promise<Result<RequesterChoices['due'], string>> {
  if (on === '') return ok(undefined);
  if (!isDate(on)) return err('Enter a date that exists.');
  const clock = await loadWallClock();
  if (!clock.isTimeZone(timeZone)) return err('Baton doesn’t know your time zone. Remove the due date.');
  // The day's last minute, because midnight would be shown as the next day.
  const at = clock.endOfDate(timeZone, on) - MINUTE_MS;
  if (at + MINUTE_MS <= now) return err('Choose today or a later date.');
  return at - now > MAX_DUE_MS ? err('Choose a date within a year.') : ok({ at, timeZone });
}

/** If a restart drops the due date, `renews` gives it the proposed one. A request without a due date gets none. */
export async function chooseRestartDueDate(
  { due }: Approval,
  carried: RequesterChoices,
  { now, renews }: { now: Instant; renews: boolean },
): Promise<RequesterChoices['due']> {
  const isDropped = due !== undefined && carried.due === undefined;
  if (!isDropped || !renews) return carried.due;
  const renewed = await parseDueDate({ dueOn: proposedDueDate(now, due.timeZone), timeZone: due.timeZone }, now);
  return renewed.ok ? renewed.value : undefined;
}

const parseRequestedDueDate = async (input: RequestInput, now: Instant): ReturnType<typeof parseDueDate> =>
  input.dueOn && !isDirect({ id: input.definitionId })
    ? err('The definition sets the due date.')
    : parseDueDate(input, now);
