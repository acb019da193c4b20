import type { AccountId } from '../../base/shared/brand';
import { SKIP_CACHE } from '../../base/shared/durations';
import { unlessRefused } from '../../base/shared/errors';
import { lazilyFor } from '../../base/shared/lazily';
import { inSequence } from '../../base/shared/parallel';
import { kindOf } from '../../base/shared/steps/source-kinds';
import type { SubjectState } from '../../site/subjects/core/model';
import type { Approval, Step } from '../core/model';
import { isReplacedIn } from '../core/steps/succession';
import { emptyStateOf } from '../process/step-members';
import type { ApprovalServices } from '../services';

type Deps = Pick<ApprovalServices, 'approverLookup' | 'lists' | 'subjects'>;

/** `maybe` includes `surely`, plus the steps that Jira or Confluence gave no answer for. */
type Finding = { readonly surely: readonly Step[]; readonly maybe: readonly Step[] };

/** Determines who an approval's later steps would ask now. Reads are cached for the invocation. */
export function createLaterSteps({ approverLookup, lists, subjects }: Deps) {
  const fetchGroupsOnce = lazilyFor((person: AccountId) => unlessRefused(lists.fetchGroups(person, SKIP_CACHE)));
  const fetchState = lazilyFor(
    ({ subject }: Approval): Promise<SubjectState | undefined> => unlessRefused(subjects.read(subject)),
    ({ id }) => id,
  );

  /** Undefined if it is unknown whether the step names the person. */
  async function isNamedInStep(approval: Approval, step: Step, person: AccountId): Promise<boolean | undefined> {
    // Members depend only on the space, which the approval knows.
    const state = kindOf(step.asks).found === 'named' ? await fetchState(approval) : emptyStateOf(approval);
    const principals =
      state && (await unlessRefused(approverLookup.fetchPrincipals(approval, step, state, SKIP_CACHE)));
    if (principals === undefined || principals.isCut) return undefined;
    if (principals.users.includes(person)) return true;
    if (principals.groups.length === 0) return false;
    const personGroups = await fetchGroupsOnce(person);
    return personGroups?.some((id) => principals.groups.includes(id));
  }

  return {
    fetchState,

    /** Which of these steps name the person. */
    async findStepsNaming(approval: Approval, steps: readonly Step[], person: AccountId): Promise<Finding> {
      const candidates = steps.filter((step) => !isReplacedIn(step, person));
      const answers = await inSequence(candidates, (step) => isNamedInStep(approval, step, person));
      return {
        surely: candidates.filter((_, index) => answers[index] === true),
        maybe: candidates.filter((_, index) => answers[index] !== false),
      };
    },
  };
}
