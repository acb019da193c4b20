import { createHash } from 'node:crypto';
import { toExternalId } from '../../base/shared/brand';
import type { SubjectState } from '../../site/subjects/core/model';
import type { Approval, Step } from '../core/model';
import { typedIn } from '../core/steps/outsiders';

/** Mail programs copy an address as `Name <address>` or as a link. The result may be no valid address. */
export const addressIn = (step: Step, state: SubjectState): string =>
  (typedIn(step, state) ?? '').replace(/^[^<>@]*<(.*)>$/, '$1').replace(/^mailto:/i, '');

/** Identifies an address without storing it. */
export const addressKeyOf = (address: string): string =>
  createHash('sha256').update(toExternalId(address)).digest('base64url').slice(0, 16);

export const addressKeysIn = ({ steps }: Approval, state: SubjectState): readonly string[] =>
  steps.map((step) => addressKeyOf(addressIn(step, state)));
