import * as z from 'zod/mini';
import type { EntityWrite, Ports, StoreRef } from '../../base/ports';
import { keyPart, retryOnConflict, writeNext } from '../../base/runtime/document';
import {
  type AccountId,
  type Instant,
  isExternal,
  type PersonId,
  toAccountId,
  toDefinitionId,
  toPersonId,
} from '../../base/shared/brand';
import type { InputIssue } from '../../base/shared/errors';
import { readOrThrow } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import { daysOf, hasDays, resolveDays } from './absence-days';
import {
  type Absence,
  absencesIn,
  appliesToPool,
  isActiveAbsence,
  isPlanned,
  rulesToCancel,
  rulesToKeep,
  withAbsence,
  withCurrentAbsenceMerged,
  withLatestEnd,
} from './core/absence';
import {
  applyEdit,
  checkDelegation,
  checkTimes,
  type DelegationEdit,
  type DelegationRule,
  MAX_RULES,
} from './core/delegation';
import { delegationAuditWrites } from './delegation-audit';

const personId = z.pipe(z.string(), z.transform(toPersonId));
const account = z.pipe(z.string(), z.transform(toAccountId));
const storedRule = z.object({
  id: z.string(),
  person: personId,
  from: z.number(),
  until: z.number(),
  definitions: z.union([z.literal('all'), z.array(z.pipe(z.string(), z.transform(toDefinitionId)))]),
  to: z.array(personId),
  createdAt: z.number(),
  createdBy: account,
  pools: z.optional(z.array(z.string())),
  endsMidDay: z.optional(z.literal(true)),
  timeZone: z.optional(z.string()),
  endedBy: z.optional(account),
  toldIn: z.optional(z.string()),
});
const storedRow = z.object({
  version: z.number(),
  data: z.object({ v: z.literal([1, 2]), person: personId, rules: z.array(storedRule) }),
});

type Rules = ReadonlyMap<PersonId, readonly DelegationRule[]>;
type StoredRules = { readonly version: number; readonly rules: readonly DelegationRule[] };
type Change = { readonly nextRules: readonly DelegationRule[]; readonly changedRule: DelegationRule };
type Decision = Result<Change, DelegationRefusal>;
/** Whose rules are changed, and by whom. An admin's change of a plain absence is audited too (`isByAdmin`). */
type Edit = { readonly person: PersonId; readonly by: PersonId; readonly isByAdmin?: boolean };

/** Without `from`, the absence begins now. */
export type AbsenceOptions = Partial<Pick<DelegationRule, 'from' | 'pools' | 'endsMidDay' | 'timeZone'>>;

export type DelegationRefusal =
  { readonly type: 'faults'; readonly faults: readonly InputIssue[] } | { readonly type: 'gone' };

/**
 * Stores who is away, and who may decide for whom. Both are `DelegationRule`s: an absence is a rule for all
 * definitions, which needs no delegate. Each person has one row, and every write drops the rules that ended over 30
 * days ago. A change of who may decide for a person is audited in the same write.
 */
export function createDelegations(deps: Pick<Ports, 'store' | 'ids' | 'clock' | 'correlation'>) {
  const { store, clock, ids } = deps;
  const refs = (people: readonly PersonId[]): readonly StoreRef[] =>
    [...new Set(people)].map((person) => ({ entity: 'delegation', key: keyPart(person) }));

  /** Extracts the rules from values that were loaded with `refs`. People without rules are omitted. */
  const rulesIn = (people: readonly PersonId[], values: ReadonlyMap<string, unknown>): Rules =>
    new Map(
      people.flatMap((person) => {
        const value = values.get(keyPart(person));
        return value === undefined ? [] : [[person, parseRules(value).rules] as const];
      }),
    );

  async function loadRules(people: readonly PersonId[]): Promise<Rules> {
    if (people.length === 0) return new Map();
    return rulesIn(people, await store.getMany(refs(people)));
  }

  /**
   * Returns past, present and future absences, oldest first, including those that a lead entered for `pool`. People who
   * never had a rule are omitted.
   */
  async function loadAbsences(
    accounts: readonly AccountId[],
    pool?: string,
  ): Promise<ReadonlyMap<AccountId, readonly Absence[]>> {
    const found = await loadRules(accounts);
    return new Map(
      [...found].map(([id, rules]) => [toAccountId(id), absencesIn(rules.filter((rule) => appliesToPool(rule, pool)))]),
    );
  }

  /** With `isWholeAbsence`, the edit is of `currentAbsence`, and replaces all the rules that this stands for. */
  function save(
    person: PersonId,
    edit: DelegationEdit,
    by: AccountId,
    { isWholeAbsence = false } = {},
  ): Promise<Result<DelegationRule, DelegationRefusal>> {
    const at = clock.now();
    const id = edit.id ?? (edit.requestId === undefined ? ids.next('dlg') : `dlg-${edit.requestId}`);
    return updateRules({ person, by, isByAdmin: by !== person }, at, ({ rules }) =>
      withEdit(isWholeAbsence ? withCurrentAbsenceMerged(rules, at) : rules, edit, {
        id,
        person,
        createdAt: at,
        createdBy: by,
      }),
    );
  }

  /** Ends the rule now and returns it as it was before the change. */
  const remove = (
    person: PersonId,
    ruleId: string,
    by: PersonId = person,
  ): Promise<Result<DelegationRule, DelegationRefusal>> =>
    endRules({ person, by, isByAdmin: by !== person }, ({ id, until }, at) => id === ruleId && until > at);

  /** Marks the person as away. `until` is `NEVER` if there is no end date. The caller checks that `by` may do so. */
  function setAway(
    person: AccountId,
    until: Instant,
    by: AccountId,
    { from, ...options }: AbsenceOptions = {},
  ): Promise<Result<DelegationRule, DelegationRefusal>> {
    const at = clock.now();
    const terms = { from: from ?? at, until, definitions: 'all', to: [] } as const;
    const changedRule = { ...terms, ...options, id: ids.next('dlg'), person, createdAt: at, createdBy: by };
    return updateRules({ person, by }, at, ({ rules }) => {
      const nextRules = withAbsence(rules, changedRule, at);
      const isFull = isPlanned(changedRule, at) && nextRules.filter((rule) => rule.until > at).length > MAX_RULES;
      const faults = isFull ? [{ field: 'rules', problem: `must be at most ${MAX_RULES}` }] : checkTimes(terms, at);
      return faults.length > 0 ? err({ type: 'faults', faults }) : ok({ nextRules, changedRule });
    });
  }

  /**
   * Ends the current absence and its delegation, and keeps planned ones. `mayEnd` limits this to some rules. Returns
   * `gone` if there is nothing to end.
   */
  const setBack = (
    person: AccountId,
    by: AccountId,
    mayEnd: (rule: DelegationRule) => boolean = () => true,
  ): Promise<Result<DelegationRule, DelegationRefusal>> =>
    endRules({ person, by }, (rule, at) => isActiveAbsence(rule, at) && mayEnd(rule), by);

  /** Removes the planned absence that begins at `from`, or else the next one. Returns its rules as one. */
  function cancelPlanned(person: AccountId, from?: Instant): Promise<Result<DelegationRule, DelegationRefusal>> {
    const at = clock.now();
    return updateRules({ person, by: person }, at, ({ rules }) => {
      const canceled = rulesToCancel(rules, at, from);
      const [first] = canceled;
      if (first === undefined) return err({ type: 'gone' });
      const nextRules = rules.filter((rule) => !canceled.includes(rule));
      return ok({ nextRules, changedRule: withLatestEnd(first, canceled) });
    });
  }

  /** Claims the notice that one of the person's delegates is only an email address. See `claimNotice`. */
  const claimAddressNotice = (person: PersonId, toldIn: string): Promise<boolean> =>
    claimNotice(person, toldIn, ({ to }) => to.some(isExternal));

  /** Claims the notice that an admin has named one of these delegates for the person, in a rule that has started. */
  const claimDelegateNotice = (person: PersonId, toldIn: string, delegates: readonly PersonId[]): Promise<boolean> =>
    claimNotice(
      person,
      toldIn,
      ({ createdBy, from, to }) =>
        createdBy !== person && from <= clock.now() && to.some((id) => delegates.includes(id)),
    );

  /**
   * A person is notified only once about a rule, however many approvals it affects. The first approval to ask stores
   * its identifier, `toldIn`, in the rule. Returns whether the caller is that approval, also on a retry.
   */
  async function claimNotice(
    person: PersonId,
    toldIn: string,
    needsNotice: (rule: DelegationRule) => boolean,
  ): Promise<boolean> {
    const isUnclaimed = (rule: DelegationRule) => rule.toldIn === undefined && needsNotice(rule);
    const claimed = await updateRules({ person, by: person }, clock.now(), ({ rules }) => {
      const changedRule = rules.find(isUnclaimed);
      const nextRules = rules.map((rule) => (isUnclaimed(rule) ? { ...rule, toldIn } : rule));
      return changedRule === undefined ? err({ type: 'gone' }) : ok({ nextRules, changedRule });
    });
    if (claimed.ok) return true;
    const storedRules = (await loadRules([person])).get(person) ?? [];
    return storedRules.some((rule) => rule.toldIn === toldIn);
  }

  function endRules(
    edit: Edit,
    shouldEnd: (rule: DelegationRule, at: Instant) => boolean,
    endedBy?: AccountId,
  ): Promise<Result<DelegationRule, DelegationRefusal>> {
    const at = clock.now();
    return updateRules(edit, at, ({ rules }) => {
      const changedRule = rules.find((rule) => shouldEnd(rule, at));
      const nextRules = rules.map((rule) => (shouldEnd(rule, at) ? { ...rule, until: at, endedBy } : rule));
      return changedRule === undefined ? err({ type: 'gone' }) : ok({ nextRules, changedRule });
    });
  }

  /** Stores what `decide` makes of the person's rules, and returns the changed rule. Starts over after a conflict. */
  const updateRules = (
    { person, by, isByAdmin }: Edit,
    at: Instant,
    decide: (stored: StoredRules) => Decision | Promise<Decision>,
  ): Promise<Result<DelegationRule, DelegationRefusal>> =>
    retryOnConflict('delegations', async () => {
      const value = await store.getEntity('delegation', keyPart(person));
      const stored = value === undefined ? { version: 0, rules: [] } : parseRules(value);
      const decided = await decide(stored);
      if (!decided.ok) return decided;
      const { nextRules, changedRule } = decided.value;
      const change = { before: stored.rules, after: nextRules, by, at, includesAbsences: isByAdmin };
      const auditWrites = delegationAuditWrites(deps, change);
      const isWritten = await tryToWrite(
        person,
        { version: stored.version, rules: rulesToKeep(nextRules, at) },
        auditWrites,
      );
      return isWritten ? ok(changedRule) : undefined;
    });

  /** Returns false if the change has to be tried again. */
  async function tryToWrite(person: PersonId, { version, rules }: StoredRules, auditWrites: readonly EntityWrite[]) {
    const row = { entity: 'delegation', key: keyPart(person), version } as const;
    const fitsOneWrite = version > 0 || auditWrites.length === 0;
    if (fitsOneWrite) return writeNext(store, row, { data: { v: 2, person, rules } }, auditWrites);
    // A new row can't be created together with audit entries. Create it empty, and let the retry write both.
    await writeNext(store, row, { data: { v: 2, person, rules: [] } });
    return false;
  }

  return {
    refs,
    rulesIn,
    loadRules,
    loadAbsences,
    save,
    remove,
    setAway,
    setBack,
    cancelPlanned,
    claimAddressNotice,
    claimDelegateNotice,
  };
}

export type Delegations = ReturnType<typeof createDelegations>;

/** Adds the rule `id`, or replaces it. */
async function withEdit(
  rules: readonly DelegationRule[],
  edit: DelegationEdit,
  origin: Pick<DelegationRule, 'id' | 'person' | 'createdAt' | 'createdBy'>,
): Promise<Decision> {
  const { id, person, createdAt: at } = origin;
  const replaced = rules.find((rule) => rule.id === id && rule.until > at);
  if (edit.id !== undefined && replaced === undefined) return err({ type: 'gone' });

  const terms = applyEdit(await withDaysResolved(edit, replaced, at), replaced);
  if (!terms.ok) return err({ type: 'faults', faults: terms.error });
  const checked = checkDelegation({ ...terms.value, id, person }, { existing: rules, at });
  if (!checked.ok) return err({ type: 'faults', faults: checked.error });
  const endsMidDay = replaced?.until === terms.value.until ? replaced.endsMidDay : undefined;
  const changedRule = { ...origin, ...terms.value, endsMidDay, timeZone: replaced?.timeZone ?? edit.timeZone };
  return ok({ nextRules: [...rules.filter((rule) => rule.id !== id), changedRule], changedRule });
}

async function withDaysResolved(
  edit: DelegationEdit,
  saved: DelegationRule | undefined,
  at: Instant,
): Promise<DelegationEdit> {
  if (!hasDays(edit)) return edit;
  const { firstDay, timeZone = 'UTC' } = edit;
  const lastDay = edit.lastDay ?? (saved && daysOf(saved, timeZone).lastDay);
  return lastDay === undefined ? edit : { ...edit, ...(await resolveDays({ firstDay, lastDay }, timeZone, at, saved)) };
}

function parseRules(value: unknown): StoredRules {
  const { version, data } = readOrThrow(storedRow, value, 'stored delegations');
  return { version, rules: data.rules };
}
