import type { Clock } from '../../base/ports';
import {
  type AccountId,
  type Instant,
  isExternal,
  isFormer,
  type PersonId,
  toExternalId,
} from '../../base/shared/brand';
import { checkEmail } from '../../base/shared/shapes';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Managers } from '../../messaging/workspaces/managers';
import type { ResolvePerson } from '../../site/people/account-search';
import { addressKeyOf, loadAddressOwner, type OwnerStore, saveAddressOwner } from '../../site/people/address-owners';
import { withoutPlusTag } from '../../site/people/core/addresses';
import type { Profiles } from '../../site/people/profiles';
import type { SubjectAccess } from '../../site/subjects/access/access';
import type { SubjectKey, SubjectState } from '../../site/subjects/core/model';
import { APPROVER_LOOKUP_INTERVAL_MS, type Approval, type Step } from '../core/model';
import { excludedDeciders } from '../core/steps/eligibility';
import type { NamingProblem } from '../core/steps/naming-problems';
import { addressProblem } from '../core/steps/outsiders';
import { requestedFor } from '../core/steps/reporter';
import { barredBy } from '../core/steps/staffing';
import { currentApprovers } from '../core/steps/steps';
import { unlessRefused } from '../definition/space/spaces';
import type { StoredApproval } from '../store/store';
import { fetchEmailAddresses, type Outsiders } from './outsiders';
import { addressIn } from './typed-address';

type Deps = {
  clock: Clock;
  store: OwnerStore;
  jira: Pick<Jira, 'fetchEmails'>;
  profiles: Pick<Profiles, 'fetchActiveStatus'>;
  people: { resolvePerson: ResolvePerson };
  access: Pick<SubjectAccess, 'fetchAccess'>;
  outsiders: Pick<Outsiders, 'findEligible'>;
  managers: Pick<Managers, 'fetchManager'>;
  loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
};
/** The step asks `named` only if there is no `problem`. */
export type NamedPersonResult = { readonly named?: Step['named']; readonly problem?: NamingProblem };
export type NamedPeople = ReturnType<typeof createNamedPeople>;

const WITH_CUSTOMERS = { withCustomers: true };

const managerFoundFor = (requester: AccountId, { named }: Step): Step['named'] =>
  named?.requester === requester ? named : undefined;

const matchesIn = ({ steps, addressOwners = [] }: Approval) => [
  ...steps.flatMap(({ named }) => named ?? []),
  ...addressOwners,
];

/** Finds the one person whom a text field or a Slack profile names. */
export function createNamedPeople(deps: Deps) {
  const { clock, store, jira, profiles, people, access, outsiders, managers, loadApprovals } = deps;

  /** Older approvals hold the only record of the accounts that they found. */
  async function loadEarlierOwner(key: string, approval: Approval): Promise<PersonId | undefined> {
    const others = (await loadApprovals(approval.subject)).map(({ state }) => state).toReversed();
    return [approval, ...others].flatMap(matchesIn).find((match) => match.key === key && !isExternal(match.id))?.id;
  }

  /** Stores an older approval's match before its step names someone else. */
  async function keepMatch({ named }: Step, next: Step['named']): Promise<void> {
    if (named === undefined || named.key === next?.key || isExternal(named.id) || isFormer(named.id)) return;
    if ((await loadAddressOwner(store, named.key)) === undefined) await saveAddressOwner(store, named.key, named.id);
  }

  /** Searches once for each address. Jira finds only active accounts, so an account that was found earlier stays. */
  async function resolveAddress(
    address: string,
    approval: Approval,
    { named }: Step,
    account?: AccountId,
  ): Promise<NonNullable<Step['named']>> {
    const key = addressKeyOf(address);
    if (named?.key === key) return named;
    if (account !== undefined) await saveAddressOwner(store, key, account);
    const found = account ?? (await people.resolvePerson(toExternalId(address), WITH_CUSTOMERS)).id;
    const known = isExternal(found) ? await loadEarlierOwner(key, approval) : undefined;
    return { id: known ?? found, key, at: clock.now() };
  }

  async function findInField(address: string, approval: Approval, step: Step): Promise<NamedPersonResult> {
    return checkEmail('', address).length > 0
      ? { problem: 'not-one-address' }
      : { named: await resolveAddress(address, approval, step) };
  }

  const isRecent = ({ status }: Step, at: Instant): boolean =>
    status !== 'resolving' && clock.now() < at + APPROVER_LOOKUP_INTERVAL_MS;

  async function findInProfile(
    approval: Approval,
    step: Step,
    { label, requester }: { label: string; requester: AccountId | undefined },
    isDaily: boolean,
  ): Promise<NamedPersonResult> {
    if (requester === undefined) return { problem: 'no-manager' };
    const kept = managerFoundFor(requester, step);
    if (kept && !isDaily && isRecent(step, kept.at)) return { named: kept };
    const found = await managers.fetchManager(requester, label);
    if (!found.ok) return kept && found.error === 'manager-unknown' ? { named: kept } : { problem: found.error };
    const { address, account } = found.value;
    return { named: { ...(await resolveAddress(address, approval, step, account)), requester, at: clock.now() } };
  }

  /** Compares addresses too, because Jira's search can miss an account, and a `+tag` makes a new address. */
  async function checkExclusion(person: PersonId, barred: readonly PersonId[]): Promise<NamingProblem | undefined> {
    if (barred.includes(person)) return 'named-excluded';
    const all = [...new Set([person, ...barred])];
    const addresses = await fetchEmailAddresses(jira, all);
    if (addresses === undefined) return 'named-unchecked';
    const [own, ...others] = all.map((id) => withoutPlusTag(addresses.get(id) ?? id).toLowerCase());
    if (others.some((each) => each === own)) return 'named-excluded';
    // Apps and closed accounts have no address.
    const unknown = all.flatMap((id) => (isExternal(id) || addresses.has(id) ? [] : [id]));
    const active =
      unknown.length === 0 ? [] : (await profiles.fetchActiveStatus(unknown, undefined, WITH_CUSTOMERS)).values();
    return [...active].includes(true) ? 'named-unchecked' : undefined;
  }

  /** A deactivated account is left to the step, which lists it as inactive. */
  async function checkAccess(approval: Approval, step: Step, person: PersonId): Promise<NamingProblem | undefined> {
    if (isExternal(person) || (step.outsiders && (await outsiders.findEligible(approval, step, [person])).length > 0))
      return undefined;
    if ((await access.fetchAccess(approval.subject, person)) !== 'no') return undefined;
    return (await profiles.fetchActiveStatus([person], undefined, WITH_CUSTOMERS)).get(person)
      ? 'named-without-access'
      : undefined;
  }

  async function find(
    approval: Approval,
    step: Step,
    state: SubjectState,
    isDaily = false,
  ): Promise<NamedPersonResult> {
    const { asks, exclude } = step;
    const { named, problem } = await (asks.type === 'manager'
      ? findInProfile(approval, step, { label: asks.field, requester: requestedFor(approval, state) }, isDaily)
      : findInField(addressIn(step, state), approval, step));
    await keepMatch(step, named);
    if (named === undefined) return { problem };
    const barred = [
      ...barredBy({ ...approval, involved: state.involved, exclude }).keys(),
      ...excludedDeciders(approval, approval.steps.indexOf(step)),
    ];
    // An approver who loses access keeps their seat. Addresses cost points, and each decision compares them anyway.
    const isAsked = currentApprovers(step).some(({ id }) => id === named.id);
    const exclusion =
      isAsked && isDaily && !barred.includes(named.id) ? undefined : await checkExclusion(named.id, barred);
    const found = exclusion ?? addressProblem(approval, step, named.id);
    return { named, problem: found || isAsked ? found : await checkAccess(approval, step, named.id) };
  }

  return {
    find: async (approval: Approval, step: Step, state: SubjectState, isDaily?: boolean): Promise<NamedPersonResult> =>
      (await unlessRefused(find(approval, step, state, isDaily))) ?? { named: step.named, problem: 'named-unchecked' },
  };
}
