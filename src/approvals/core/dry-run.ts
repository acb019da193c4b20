import type { AccountId } from '../../base/shared/brand';
import type { Delivery } from '../../messaging/core/delivery';
import type { AbsenceEnd } from '../../site/people/core/absence';
import type { Staffing } from './command';
import type { StartRefusal } from './commands/start';
import type { ExcludedPerson, Step, StepClock } from './model';

/**
 * Why a step would be stuck from the start. `holders-unlisted` only warns that some people won't be asked: they have
 * the step's space permission through a team or class whose members Baton can't see. `unchecked` means that
 * Baton ran out of time before it could look up the step.
 */
export type DryRunProblem = NonNullable<Staffing['problem']> | 'quorum-out-of-reach' | 'holders-unlisted' | 'unchecked';

export type DryRunStep = {
  readonly step: Step;
  /** Steps with the same number run at the same time. */
  readonly group: number;
  /** The delivery set by the step or the definition. Defaults to the site's setting. */
  readonly delivery?: Delivery;
  /** The step's condition in words, with the values that skip the step. */
  readonly condition?: string;
  /** Why this row of the step's table applies. */
  readonly row?: string;
  /** `absence` is set if no one stands in for the person. */
  readonly people: readonly (Staffing['people'][number] & {
    readonly absence?: AbsenceEnd;
    readonly isInstead?: true;
  })[];
  /** Approvers who can't open the subject. */
  readonly cannotOpen?: readonly AccountId[];
  readonly excluded: readonly ExcludedPerson[];
  readonly problem?: DryRunProblem;
  /** Why the moderator couldn't break a tie, if that is their task. */
  readonly moderatorExclusion?: ExcludedPerson['because'];
  /** Computed as if the step opened now. */
  readonly clock?: StepClock;
};

/** A step that is left out asks no one, so nothing about it is missing. */
export const asUnchecked = (found: DryRunStep): DryRunStep =>
  found.step.status === 'left-out' ? found : { ...found, people: [], excluded: [], problem: 'unchecked' };

/** The result of simulating a definition on a subject, without storing or sending anything. */
export type DryRun = {
  readonly refused?: StartRefusal | 'out-of-scope';
  /** Whether the definition has a start condition, and whether the subject meets it. */
  readonly automatic: { readonly defined: boolean; readonly applies: boolean };
  /** Set if the definition has a rule. If that `applies`, there are no `steps`. `text` can contain a `personToken`. */
  readonly rule?: { readonly applies: boolean; readonly text: string };
  readonly steps: readonly DryRunStep[];
  /** Says that a channel will hear of the outcome. */
  readonly newsNote?: string;
};
