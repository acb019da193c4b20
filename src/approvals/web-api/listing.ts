import { createHash } from 'node:crypto';
import type { Ports } from '../../base/ports';
import {
  type AccountId,
  type DefinitionId,
  type PersonId,
  toDefinitionId,
  toExternalId,
} from '../../base/shared/brand';
import { unlessNewer } from '../../base/shared/newer-rows';
import { inParallel } from '../../base/shared/parallel';
import { ok } from '../../base/shared/result';
import { type ApiOutcome, fail } from '../../features/web-api/outcome';
import type { FindPerson } from '../../features/web-api/people';
import type { ApiToken } from '../../features/web-api/tokens';
import { createVisibility } from '../../features/web-api/visibility';
import type { AccessDiagnosis, SubjectAccess } from '../../site/subjects/access/access';
import { looksLikeId } from '../core/definition';
import { isDirect } from '../core/direct';
import type { Approval } from '../core/model';
import type { Space } from '../core/verdict/listing';
import type { Definitions } from '../definition/definitions';
import type { Spaces } from '../definition/space/spaces';
import { LISTS_PASS } from '../events/backfill/passes';
import { createCursors } from '../overview/search/cursors';
import { type ListFilter, parseSpaceRef, STATE_STAGES } from '../overview/search/filter';
import { findListed } from '../overview/search/search';
import type { ApprovalQueries } from '../store/store';
import { entryRef, parseEntry } from '../store/subject-index';
import type { ApprovalAnswer } from './answers';
import { type FilterInput, PAGE_SIZE } from './inputs';
import type { Operations, ScriptCaller } from './operations';

type Deps = Pick<Ports, 'store' | 'ids' | 'clock'> & {
  queries: Pick<ApprovalQueries, 'loadMany' | 'loadListed'>;
  definitions: Pick<Definitions, 'find'>;
  operations: Pick<Operations, 'findDefinition' | 'storedAnswerOf'>;
  spaces: Pick<Spaces, 'fetchByKey'>;
  backfill: { resumeAndGetPercent(pass: string): Promise<number | undefined> };
  access: AccessDiagnosis;
  isActive: (accountId: AccountId) => Promise<boolean>;
  findPerson: FindPerson;
};

type Page = { readonly approvals: readonly ApprovalAnswer[]; readonly cursor?: string; readonly incomplete?: true };
export type ApprovalLister = (input: FilterInput, token: ApiToken, caller: ScriptCaller) => Promise<ApiOutcome<Page>>;

/** Baton can't read as a token's creator, so each check needs a separate call. */
const MAX_CHECKED = 2 * PAGE_SIZE;

const BAD_CURSOR = fail(400, 'invalid', 'cursor must come from the previous page, with the same filters', 'cursor');
const BAD_SPACE = fail(
  400,
  'invalid',
  'space must be a product and a key, such as jira:FIN or confluence:POL',
  'space',
);
const STEP_ALONE = fail(400, 'invalid', 'step must be sent with definition', 'step');

/** Lists approvals across subjects, as All approvals does. */
export function createApprovalLister(deps: Deps): ApprovalLister {
  const { queries, definitions, operations, backfill, isActive, findPerson } = deps;
  const cursors = createCursors(deps);

  /** An archived definition still has approvals, and is found by its ID. */
  async function findDefinitionId(wanted: string | undefined): Promise<ApiOutcome<DefinitionId | undefined>> {
    if (wanted === undefined) return ok(undefined);
    const id = toDefinitionId(wanted);
    if (isDirect({ id }) || (looksLikeId(wanted) && (await definitions.find(id)) !== undefined)) return ok(id);
    const found = await operations.findDefinition(wanted);
    return found.ok ? ok(found.value.id) : found;
  }

  const findAccount = async (
    identifier: string | undefined,
    field: string,
  ): Promise<ApiOutcome<AccountId | undefined>> =>
    identifier === undefined
      ? ok(undefined)
      : findPerson(identifier, { field, described: 'active account', includes: isActive });

  const findApprover = async (identifier: string | undefined): Promise<ApiOutcome<PersonId | undefined>> =>
    identifier?.startsWith('mailto:')
      ? ok(toExternalId(identifier.slice('mailto:'.length)))
      : findAccount(identifier, 'approver');

  /** A former key still finds its space, until another space takes that key. */
  async function resolveSpaceId(space: Space | undefined): Promise<Space | undefined> {
    if (space === undefined) return undefined;
    const found = await deps.spaces.fetchByKey({
      product: space.kind === 'page' ? 'confluence' : 'jira',
      key: space.container,
    });
    return { ...space, containerId: found?.id };
  }

  async function resolveFilter(input: FilterInput): Promise<ApiOutcome<ListFilter>> {
    const plain = plainFilterOf(input);
    if (!plain.ok) return plain;
    const [definition, approver, requester] = await Promise.all([
      findDefinitionId(input.definition),
      findApprover(input.approver),
      findAccount(input.requester, 'requester'),
    ]);
    if (!definition.ok) return definition;
    if (!approver.ok) return approver;
    if (!requester.ok) return requester;
    return ok({
      ...plain.value,
      space: await resolveSpaceId(plain.value.space),
      definitionId: definition.value,
      approver: approver.value,
      requester: requester.value,
    });
  }

  /**
   * An answer's verdict depends on all approvals of its subject. Most subjects have only one, which a single read of
   * their index entries shows for the whole page. An answer is undefined if it depends on a row in a newer format.
   */
  async function buildAnswers(
    approvals: readonly Approval[],
    { loadComments }: ScriptCaller,
  ): Promise<readonly (ApprovalAnswer | undefined)[]> {
    const entries = await deps.store.getMany(approvals.map(({ subject }) => entryRef(subject)));
    // Comments need the whole record, because a new one is still in its outbox.
    const records = loadComments === undefined ? [] : await queries.loadMany(approvals.map(({ id }) => id));
    return inParallel(approvals, (listed) => unlessNewer(buildAnswer(listed)));

    async function buildAnswer(listed: Approval): Promise<ApprovalAnswer> {
      const stored = records.find(({ id }) => id === listed.id);
      const approval = stored?.state ?? listed;
      const ids = parseEntry(entries.get(entryRef(approval.subject).key)).approvals;
      const isOnlyApproval = ids.length === 1 && ids[0] === approval.id;
      const onSubject = isOnlyApproval ? [approval] : (await queries.loadMany(ids)).map(({ state }) => state);
      return operations.storedAnswerOf(approval, onSubject, stored && (await loadComments?.(stored)));
    }
  }

  return async (input, token, caller) => {
    const filter = await resolveFilter(input);
    if (!filter.ok) return filter;
    // A cursor holds a hash of its filter and a position. With another filter, the position would silently skip rows.
    const filterHash = createHash('sha256').update(JSON.stringify(filter.value)).digest('hex').slice(0, 12);
    const cursorText = input.cursor === undefined ? undefined : await cursors.open(input.cursor);
    if (input.cursor !== undefined && !cursorText?.startsWith(filterHash)) return BAD_CURSOR;

    const backfillPercent = await backfill.resumeAndGetPercent(LISTS_PASS);
    const { visibility, hasUnchecked } = createListVisibility(deps);
    // Responses use the stored keys and titles, so a subject needs no check if those don't match.
    const byStoredNames: ListFilter = { ...filter.value, trustsNamesOf: 'all' };
    const { found, after } = await findListed(deps, byStoredNames, {
      limit: input.limit ?? PAGE_SIZE,
      after: cursorText?.slice(filterHash.length),
      maxChecked: MAX_CHECKED,
      async open(approvals) {
        const subjects = approvals.map(({ subject }) => subject);
        const isVisible = await visibility.checkCached(token, subjects);
        return subjects.map((subject, index) => (isVisible[index] ? subject : undefined));
      },
    });
    const answers = await buildAnswers(
      found.map(({ approval }) => approval),
      caller,
    );
    const isBackfillRunning = backfillPercent !== undefined;
    return ok({
      approvals: answers.filter((answer) => answer !== undefined),
      cursor: after === undefined ? undefined : await cursors.seal(filterHash + after),
      incomplete: isBackfillRunning || hasUnchecked() || answers.includes(undefined) || undefined,
    });
  };
}

/** Notes whether a subject was left out only because a product didn't say who can open it. */
function createListVisibility({ store, clock, access }: Deps) {
  let hasUnchecked = false;
  const fetchAccess: SubjectAccess['fetchAccess'] = async (subject, account) => {
    const found = await access.diagnose(subject, account);
    if (found === 'yes') return found;
    // A subject that Baton can't find has usually been deleted.
    if (found === 'no' || found === 'subject-hidden') return 'no';
    hasUnchecked = true;
    return 'unknown';
  };
  return { visibility: createVisibility({ store, clock, access: { fetchAccess } }), hasUnchecked: () => hasUnchecked };
}

/** The part of a filter that needs no lookup. */
function plainFilterOf(input: FilterInput): ApiOutcome<ListFilter> {
  const { state = 'open', order = state === 'closed' ? 'newest' : 'oldest', step, q: text, since, before } = input;
  const space = parseSpaceRef(input.space ?? '');
  if (input.space !== undefined && space === undefined) return BAD_SPACE;
  if (step !== undefined && input.definition === undefined) return STEP_ALONE;
  const to = before === undefined ? undefined : before - 1;
  return ok({ stages: STATE_STAGES[state], space, order, step, text, from: since, to });
}
