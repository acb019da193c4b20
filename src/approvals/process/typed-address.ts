import { createHash } from 'node:crypto';
import { toExternalId } from '../../base/shared/brand';
import { oneAddressIn } from '../../site/people/core/addresses';
import type { SubjectState } from '../../site/subjects/core/model';
import type { Approval, Step } from '../core/model';
import { typedIn } from '../core/steps/outsiders';

/** Empty unless the field holds exactly one address. */
export const addressIn = (step: Step, state: SubjectState): string => oneAddressIn(typedIn(step, state) ?? '') ?? '';

/** Identifies an address without storing it. */
export const addressKeyOf = (address: string): string =>
  createHash('sha256').update(toExternalId(address)).digest('base64url').slice(0, 16);

export const addressKeysIn = ({ steps }: Approval, state: SubjectState): readonly string[] =>
  steps.map((step) => addressKeyOf(addressIn(step, state)));
