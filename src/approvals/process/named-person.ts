import type { Clock } from '../../base/ports';
import {
  type AccountId,
  type Instant,
  isExternal,
  isFormer,
  type PersonId,
  toExternalId,
} from '../../base/shared/brand';
import { unlessRefused } from '../../base/shared/errors';
import { checkEmail } from '../../base/shared/shapes';
import { followsRequester } from '../../base/shared/steps/source-kinds';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Managers } from '../../messaging/workspaces/managers';
import type { ResolvePerson } from '../../site/people/account-search';
import { addressKeyOf, loadAddressOwner, type OwnerStore, saveAddressOwner } from '../../site/people/address-owners';
import { withoutPlusTag } from '../../site/people/core/addresses';
import type { Profiles } from '../../site/people/profiles';
import type { SubjectAccess } from '../../site/subjects/access/access';
import type { SubjectKey, SubjectState } from '../../site/subjects/core/model';
import { editorsAmongRequesters } from '../core/editors/asked-editors';
import { APPROVER_LOOKUP_INTERVAL_MS, type Approval, type Step } from '../core/model';
import { excludedDeciders } from '../core/steps/eligibility';
import type { NamingProblem } from '../core/steps/naming-problems';
import { addressProblem } from '../core/steps/outsiders';
import { requestedFor } from '../core/steps/reporter';
import { ineligibleIn } from '../core/steps/staffing';
import { currentApprovers } from '../core/steps/steps';
import type { StoredApproval } from '../store/store';
import { involvedIn } from './involved-people';
import { fetchEmailAddresses, type Outsiders } from './outsiders';
import { addressIn } from './typed-address';

/**
 * Finds the approver of a step that names one person by email address: the manager in a Slack profile, or the address
 * in a text field. The address leads to an account if there is one, and otherwise to an external approver. A person who
 * is excluded, or can't be checked, comes with a problem and isn't asked.
 *
 * The step stores the last result as `named`: the person's `id`, a hash of the address (`key`), when they were found
 * (`at`), and for a manager, whose manager they are (`requester`).
 */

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

/** The addresses that an approval has resolved. Each match has the address's `key` and the person's `id`. */
const matchesIn = ({ steps, addressOwners = [] }: Approval) => [
  ...steps.flatMap(({ named }) => named ?? []),
  ...addressOwners,
];

export function createNamedPeople(deps: Deps) {
  const { clock, store, jira, profiles, people, access, outsiders, managers, loadApprovals } = deps;

  async function find(
    approval: Approval,
    step: Step,
    state: SubjectState,
    isDaily = false,
  ): Promise<NamedPersonResult> {
    const { asks, exclude } = step;
    const { named, problem } = await (followsRequester(asks)
      ? findInProfile(approval, step, { label: asks.field, requester: requestedFor(approval, state) }, isDaily)
      : findInField(addressIn(step, state), approval, step));
    await savePreviousAddressOwner(step, named);
    if (named === undefined) return { problem };

    const excluded = [...ineligibleIn({ ...approval, involved: involvedIn(approval, step, state), exclude }).keys()];
    // An edit is no fault of the address. The step treats its editor like any other, whose edit the requester can accept.
    const hasEdited = editorsAmongRequesters(approval).some((id) => id === named.id);
    const ineligible = [
      ...excluded.filter((id) => id !== named.id || !hasEdited),
      ...excludedDeciders(approval, approval.steps.indexOf(step)),
    ];
    const hasSeat = currentApprovers(step).some(({ id }) => id === named.id);
    // Comparing addresses costs REST points. A daily lookup skips that for an approver, whose decision is checked
    // anyway.
    const skipsComparison = hasSeat && isDaily && !ineligible.includes(named.id);
    const exclusion = skipsComparison ? undefined : await checkExclusion(named.id, ineligible);
    const obstacle = exclusion ?? addressProblem(approval, step, named.id);
    if (obstacle) return { named, problem: obstacle };
    // Only a new approver needs access. One who loses it keeps their seat.
    return { named, problem: hasSeat ? undefined : await checkAccess(approval, step, named.id) };
  }

  /** Only in format 2 and earlier, the subject's approvals can hold the sole copy of an address's account. */
  async function loadEarlierOwner(key: string, approval: Approval): Promise<PersonId | undefined> {
    const otherApprovals = (await loadApprovals(approval.subject)).map(({ state }) => state).toReversed();
    return [approval, ...otherApprovals].flatMap(matchesIn).find((match) => match.key === key && !isExternal(match.id))
      ?.id;
  }

  /**
   * Before a step names someone else, saves whose account its old address was. Only in format 2 and earlier, the step
   * can hold the sole copy. Without it, the address of a deactivated person could come back as an external approver.
   */
  async function savePreviousAddressOwner({ named }: Step, next: Step['named']): Promise<void> {
    if (named === undefined || named.key === next?.key || isExternal(named.id) || isFormer(named.id)) return;
    if ((await loadAddressOwner(store, named.key)) === undefined) await saveAddressOwner(store, named.key, named.id);
  }

  /**
   * Finds the person behind an address, unless the step already has. Jira finds only active accounts, so an earlier
   * match is kept: a deactivated person must not come back as an external approver.
   */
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
    const earlierOwner = isExternal(found) ? await loadEarlierOwner(key, approval) : undefined;
    return { id: earlierOwner ?? found, key, at: clock.now() };
  }

  async function findInField(address: string, approval: Approval, step: Step): Promise<NamedPersonResult> {
    return checkEmail('', address).length > 0
      ? { problem: 'not-one-address' }
      : { named: await resolveAddress(address, approval, step) };
  }

  /** A step that is about to open (`resolving`) always reads the profile again. */
  const isRecent = ({ status }: Step, at: Instant): boolean =>
    status !== 'resolving' && clock.now() < at + APPROVER_LOOKUP_INTERVAL_MS;

  async function findInProfile(
    approval: Approval,
    step: Step,
    { label, requester }: { label: string; requester: AccountId | undefined },
    isDaily: boolean,
  ): Promise<NamedPersonResult> {
    if (requester === undefined) return { problem: 'no-manager' };
    const previous = managerFoundFor(requester, step);
    if (previous && !isDaily && isRecent(step, previous.at)) return { named: previous };
    const found = await managers.fetchManager(requester, label);
    if (!found.ok) {
      const keepsPrevious = previous !== undefined && found.error === 'manager-unknown';
      return keepsPrevious ? { named: previous } : { problem: found.error };
    }
    const { address, account } = found.value;
    return { named: { ...(await resolveAddress(address, approval, step, account)), requester, at: clock.now() } };
  }

  /** Compares IDs, and then addresses without their `+tag`, so that no ineligible person gets in under an alias. */
  async function checkExclusion(person: PersonId, ineligible: readonly PersonId[]): Promise<NamingProblem | undefined> {
    if (ineligible.includes(person)) return 'named-excluded';
    const all = [...new Set([person, ...ineligible])];
    const addresses = await fetchEmailAddresses(jira, all);
    if (addresses === undefined) return 'named-unchecked';
    const [address, ...ineligibleAddresses] = all.map((id) => withoutPlusTag(addresses.get(id) ?? id).toLowerCase());
    if (ineligibleAddresses.some((ineligibleAddress) => ineligibleAddress === address)) return 'named-excluded';

    // Apps and closed accounts have no address. If an active person has none, the comparison was incomplete.
    const withoutAddress = all.flatMap((id) => (isExternal(id) || addresses.has(id) ? [] : [id]));
    if (withoutAddress.length === 0) return undefined;
    const active = await profiles.fetchActiveStatus(withoutAddress, undefined, WITH_CUSTOMERS);
    return [...active.values()].includes(true) ? 'named-unchecked' : undefined;
  }

  /** Reports an active account that can't open the subject. The step itself lists a deactivated one as inactive. */
  async function checkAccess(approval: Approval, step: Step, person: PersonId): Promise<NamingProblem | undefined> {
    if (isExternal(person)) return undefined;
    const mayBeOutsider = step.outsiders && (await outsiders.findEligible(approval, step, [person])).length > 0;
    if (mayBeOutsider) return undefined;
    // Unknown access mustn't stall the step. A seat grants no access: messages and decisions check it themselves.
    if ((await access.fetchAccess(approval.subject, person)) !== 'no') return undefined;
    const active = await profiles.fetchActiveStatus([person], undefined, WITH_CUSTOMERS);
    return active.get(person) ? 'named-without-access' : undefined;
  }

  return {
    /** `isDaily` is set for the routine lookup of an open step, which reads the Slack profile again. */
    find: async (approval: Approval, step: Step, state: SubjectState, isDaily?: boolean): Promise<NamedPersonResult> =>
      (await unlessRefused(find(approval, step, state, isDaily))) ?? { named: step.named, problem: 'named-unchecked' },
  };
}
