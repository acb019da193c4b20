import type { Ports } from '../../../base/ports';
import { asRecord } from '../../../base/shared/parse';
import type { Subjects } from '../../../site/subjects/subjects';

/**
 * Forge environments on one site, such as development and production, share a subject's properties, but not their
 * approvals. So a property that names an approval also names its environment, or the others would take it for a copy's.
 * An installation's ID wouldn't do: after installing again, Baton has to clear the marks that it left.
 */

export type EnvironmentDeps = Pick<Ports, 'tenant'>;

type PropertyWriter = Pick<Subjects, 'putProperty'>;

export const withEnvironment = (subjects: PropertyWriter, { tenant }: EnvironmentDeps): PropertyWriter => ({
  async putProperty(subject, key, value) {
    const property = asRecord(value);
    if (property.approval === undefined) return subjects.putProperty(subject, key, value);
    return subjects.putProperty(subject, key, { ...property, environment: (await tenant()).environmentId });
  },
});

/** A property that names no environment counts as this one's. */
export async function isOfOtherEnvironment({ tenant }: EnvironmentDeps, property: unknown): Promise<boolean> {
  const { environment } = asRecord(property);
  return typeof environment === 'string' && environment !== (await tenant()).environmentId;
}

/** The approval that the property names, unless another environment wrote it. */
export async function readOwnApprovalId(deps: EnvironmentDeps, property: unknown): Promise<unknown> {
  return (await isOfOtherEnvironment(deps, property)) ? undefined : asRecord(property).approval;
}
