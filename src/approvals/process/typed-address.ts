import { addressKeyOf } from '../../site/people/address-owners';
import { oneAddressIn } from '../../site/people/core/addresses';
import type { SubjectState } from '../../site/subjects/core/model';
import type { Approval, Step } from '../core/model';
import { typedIn } from '../core/steps/outsiders';

/** Empty unless the field holds exactly one address. */
export const addressIn = (step: Step, state: SubjectState): string => oneAddressIn(typedIn(step, state) ?? '') ?? '';

export const addressKeysIn = ({ steps }: Approval, state: SubjectState): readonly string[] =>
  steps.map((step) => addressKeyOf(addressIn(step, state)));
