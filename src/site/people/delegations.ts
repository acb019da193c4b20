import * as z from 'zod/mini';
import { keyPart, retryOnConflict, writeNext } from '../../base/ledger/document';
import type { Clock, EntityWrite, Ids, Store, StoreRef } from '../../base/ports';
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
import {
  type Absence,
  absencesIn,
  appliesToPool,
  isActiveAbsence,
  isPlanned,
  plannedAbsence,
  rulesToKeep,
  withAbsence,
} from './core/absence';
import {
  checkDelegation,
  checkTimes,
  type DelegationDraft,
  type DelegationRule,
  delegatesDuring,
  MAX_FOLLOWED,
  MAX_RULES,
} from './core/delegation';

const person = z.pipe(z.string(), z.transform(toPersonId));
const account = z.pipe(z.string(), z.transform(toAccountId));
const rule = z.object({
  id: z.string(),
  person,
  from: z.number(),
  until: z.number(),
  definitions: z.union([z.literal('all'), z.array(z.pipe(z.string(), z.transform(toDefinitionId)))]),
  to: z.array(person),
  createdAt: z.number(),
  createdBy: account,
  pools: z.optional(z.array(z.string())),
  endsMidDay: z.optional(z.literal(true)),
  endedBy: z.optional(account),
  toldIn: z.optional(z.string()),
});
const record = z.object({
  version: z.number(),
  data: z.object({ v: z.literal(1), person, rules: z.array(rule) }),
});

type Rules = ReadonlyMap<PersonId, readonly DelegationRule[]>;
type StoredRules = { readonly version: number; readonly rules: readonly DelegationRule[] };
/** A person's rules after a change, and the rule that changed. */
type Change = {
  readonly next: readonly DelegationRule[];
  readonly about: DelegationRule;
  readonly along?: readonly EntityWrite[];
};

/** A new rule has no `before`, and a removed one no `after`. */
export type RuleChange = { readonly before?: DelegationRule; readonly after?: DelegationRule };
/** Returns the audit entries to commit together with a change. */
type AuditWriteBuilder = (change: RuleChange) => readonly EntityWrite[];

/** Without `from`, the absence begins now. */
export type AbsenceOptions = Partial<Pick<DelegationRule, 'from' | 'pools' | 'endsMidDay'>>;

export type DelegationRefusal =
  | { readonly type: 'faults'; readonly faults: readonly InputIssue[] }
  | { readonly type: 'gone' };

/** Stores one record per person. Every write drops the rules that ended more than 30 days ago. */
export function createDelegations({ store, ids, clock }: { store: Store; ids: Ids; clock: Clock }) {
  const refs = (people: readonly PersonId[]): readonly StoreRef[] =>
    [...new Set(people)].map((each) => ({ entity: 'delegation', key: keyPart(each) }));

  /** Extracts the rules from values that were loaded with `refs`. People without rules are omitted. */
  const rulesIn = (people: readonly PersonId[], values: ReadonlyMap<string, unknown>): Rules =>
    new Map(
      people.flatMap((each) => {
        const value = values.get(keyPart(each));
        return value === undefined ? [] : [[each, parseRules(value).rules] as const];
      }),
    );

  async function loadRules(people: readonly PersonId[]): Promise<Rules> {
    return people.length === 0 ? new Map() : rulesIn(people, await store.getMany(refs(people)));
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
      [...found].map(([id, rules]) => [toAccountId(id), absencesIn(rules.filter((each) => appliesToPool(each, pool)))]),
    );
  }

  /** A draft with the `id` of an existing rule replaces that rule. */
  async function save(
    person: PersonId,
    draft: DelegationDraft,
    by: AccountId,
    audited?: AuditWriteBuilder,
  ): Promise<Result<DelegationRule, DelegationRefusal>> {
    const at = clock.now();
    const reachable = await loadReachableRules(draft);
    return change(person, at, ({ rules }) => {
      const replaced = rules.find(({ id, until }) => id === draft.id && until > at);
      if (draft.id !== undefined && replaced === undefined) return err({ type: 'gone' });

      const context = { existing: rules, at, rulesOf: (each: PersonId) => reachable.get(each) ?? [] };
      const checked = checkDelegation({ ...draft, person }, context);
      if (!checked.ok) return err({ type: 'faults', faults: checked.error });
      const { from, until, definitions, to } = draft;
      const id = replaced?.id ?? ids.next('dlg');
      const about = { id, person, from, until, definitions, to, createdAt: at, createdBy: by };
      const along = audited?.({ before: replaced, after: about });
      return ok({ next: [...rules.filter((each) => each !== replaced), about], about, along });
    });
  }

  /** Ends the rule now and returns it as it was before the change. */
  const remove = (
    person: PersonId,
    ruleId: string,
    audited?: AuditWriteBuilder,
  ): Promise<Result<DelegationRule, DelegationRefusal>> =>
    end(person, ({ id, until }, at) => id === ruleId && until > at, { audited });

  /** Marks the person as away. `until` is `NEVER` if there is no end date. The caller checks that `by` may do so. */
  function setAway(
    person: AccountId,
    until: Instant,
    by: AccountId,
    { from, ...options }: AbsenceOptions = {},
  ): Promise<Result<DelegationRule, DelegationRefusal>> {
    const at = clock.now();
    const terms = { from: from ?? at, until, definitions: 'all', to: [] } as const;
    const about = { ...terms, ...options, id: ids.next('dlg'), person, createdAt: at, createdBy: by };
    return change(person, at, ({ rules }) => {
      const next = withAbsence(rules, about, at);
      const isFull = isPlanned(about, at) && next.filter((each) => each.until > at).length > MAX_RULES;
      const faults = isFull ? [{ field: 'rules', problem: `must be at most ${MAX_RULES}` }] : checkTimes(terms, at);
      return faults.length > 0 ? err({ type: 'faults', faults }) : ok({ next, about });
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
    end(person, (each, at) => isActiveAbsence(each, at) && mayEnd(each), { endedBy: by });

  /** Removes the next absence that hasn't begun, with its delegation. */
  function cancelPlanned(person: AccountId): Promise<Result<DelegationRule, DelegationRefusal>> {
    const at = clock.now();
    return change(person, at, ({ rules }) => {
      const { until = at } = plannedAbsence(rules, at) ?? {};
      const canceled = rules.filter((each) => isPlanned(each, at) && each.until <= until);
      const [about] = canceled;
      const next = rules.filter((each) => !canceled.includes(each));
      return about === undefined ? err({ type: 'gone' }) : ok({ next, about });
    });
  }

  const claimAddressNotice = (person: PersonId, toldIn: string): Promise<boolean> =>
    claimNotice(person, toldIn, ({ to }) => to.some(isExternal));

  /** Applies to rules that have started, if an admin named one of these delegates in them. */
  const claimDelegateNotice = (person: PersonId, toldIn: string, delegates: readonly PersonId[]): Promise<boolean> =>
    claimNotice(
      person,
      toldIn,
      ({ createdBy, from, to }) =>
        createdBy !== person && from <= clock.now() && to.some((id) => delegates.includes(id)),
    );

  /**
   * A person is notified only once about a rule. This claims that notice for `toldIn`, and returns whether `toldIn` holds
   * the claim. Safe to repeat.
   */
  async function claimNotice(
    person: PersonId,
    toldIn: string,
    isAbout: (rule: DelegationRule) => boolean,
  ): Promise<boolean> {
    const isUntold = (each: DelegationRule) => each.toldIn === undefined && isAbout(each);
    const claimed = await change(person, clock.now(), ({ rules }) => {
      const about = rules.find(isUntold);
      const next = rules.map((each) => (isUntold(each) ? { ...each, toldIn } : each));
      return about === undefined ? err({ type: 'gone' }) : ok({ next, about });
    });
    return claimed.ok || ((await loadRules([person])).get(person) ?? []).some((each) => each.toldIn === toldIn);
  }

  function end(
    person: PersonId,
    isToEnd: (rule: DelegationRule, at: Instant) => boolean,
    { endedBy, audited }: { endedBy?: AccountId; audited?: AuditWriteBuilder },
  ): Promise<Result<DelegationRule, DelegationRefusal>> {
    const at = clock.now();
    return change(person, at, ({ rules }) => {
      const about = rules.find((each) => isToEnd(each, at));
      const next = rules.map((each) => (isToEnd(each, at) ? { ...each, until: at, endedBy } : each));
      return about === undefined ? err({ type: 'gone' }) : ok({ next, about, along: audited?.({ before: about }) });
    });
  }

  const change = (
    person: PersonId,
    at: Instant,
    decide: (kept: StoredRules) => Result<Change, DelegationRefusal>,
  ): Promise<Result<DelegationRule, DelegationRefusal>> =>
    retryOnConflict('delegations', async () => {
      const value = await store.getEntity('delegation', keyPart(person));
      const kept = value === undefined ? { version: 0, rules: [] } : parseRules(value);
      const decided = decide(kept);
      if (!decided.ok) return decided;
      const { next, about, along } = decided.value;
      const isWritten = await write(person, { version: kept.version, rules: rulesToKeep(next, at) }, along);
      return isWritten ? ok(about) : undefined;
    });

  /** Returns false if the change has to be tried again. */
  async function write(person: PersonId, { version, rules }: StoredRules, along: readonly EntityWrite[] = []) {
    const row = { entity: 'delegation', key: keyPart(person), version } as const;
    if (version > 0 || along.length === 0) return writeNext(store, row, { data: { v: 1, person, rules } }, along);
    // The first version can't be written together with other rows, so it is left empty.
    await writeNext(store, row, { data: { v: 1, person, rules: [] } });
    return false;
  }

  /** Loads the rules of everyone who can be reached from the draft, with one read per level of delegation. */
  async function loadReachableRules(draft: DelegationDraft): Promise<Rules> {
    const followed = new Map<PersonId, readonly DelegationRule[]>();
    let next: readonly PersonId[] = draft.to;
    while (next.length > 0 && followed.size < MAX_FOLLOWED) {
      const batch = next.slice(0, MAX_FOLLOWED - followed.size);
      const found = await loadRules(batch);
      for (const each of batch) followed.set(each, found.get(each) ?? []);
      const named = new Set(batch.flatMap((each) => delegatesDuring(draft, found.get(each) ?? [])));
      next = [...named].filter((each) => !followed.has(each));
    }
    return followed;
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

function parseRules(value: unknown): StoredRules {
  const { version, data } = readOrThrow(record, value, 'stored delegations');
  return { version, rules: data.rules };
}
