import type { AccountId } from '../../base/shared/brand';
import { lazilyFor } from '../../base/shared/lazily';
import { inParallel } from '../../base/shared/parallel';
import type { SubjectState } from '../../site/subjects/core/model';
import type { Approval, Step } from '../core/model';
import { isReplacedIn } from '../core/steps/succession';
import { unlessRefused } from '../definition/space/spaces';
import { emptyStateOf } from '../process/approver-lookup';
import type { ApprovalServices } from '../services';

type Deps = Pick<ApprovalServices, 'approverLookup' | 'lists' | 'subjects'>;

/** `maybe` includes `surely`, plus the steps that Jira or Confluence gave no answer for. */
type Finding = { readonly surely: readonly Step[]; readonly maybe: readonly Step[] };

/** Determines who an approval's later steps would ask now. Reads are cached for the invocation. */
export function createLaterSteps({ approverLookup, lists, subjects }: Deps) {
  const fetchGroupsOnce = lazilyFor((person: AccountId) => unlessRefused(lists.fetchGroups(person, 0)));
  const fetchState = lazilyFor(
    ({ subject }: Approval): Promise<SubjectState | undefined> => unlessRefused(subjects.read(subject)),
    ({ id }) => id,
  );

  /** Undefined if it is unknown whether the step names the person. */
  async function isNamedInStep(approval: Approval, step: Step, person: AccountId): Promise<boolean | undefined> {
    const isOnSubject = step.asks.type === 'field' || step.asks.type === 'page-owner';
    const state = isOnSubject ? await fetchState(approval) : emptyStateOf(approval);
    const named = state && (await unlessRefused(approverLookup.fetchPrincipals(approval, step, state, 0)));
    if (named === undefined || named.isCut) return undefined;
    if (named.users.includes(person)) return true;
    return named.groups.length > 0 && (await fetchGroupsOnce(person))?.some((id) => named.groups.includes(id));
  }

  return {
    fetchState,

    /** Which of these steps name the person. */
    async findStepsNaming(approval: Approval, steps: readonly Step[], person: AccountId): Promise<Finding> {
      const asking = steps.filter((step) => !isReplacedIn(step, person));
      const answers = await inParallel(1, asking, (step) => isNamedInStep(approval, step, person));
      return {
        surely: asking.filter((_, index) => answers[index] === true),
        maybe: asking.filter((_, index) => answers[index] !== false),
      };
    },
  };
}
