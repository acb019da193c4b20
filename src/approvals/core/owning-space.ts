import { kindOf } from '../../base/shared/steps/source-kinds';
import type { Subject } from '../../site/subjects/core/model';
import type { Space } from '../../site/subjects/core/spaces';
import type { OwningSpace } from '../schema/definition-contract';
import type { DefinitionDraft, Scope } from './definition';
import { scopeOfOne } from './scope';

export type { OwningSpace } from '../schema/definition-contract';

/** An owning space is one whose admins manage a definition. Other definitions belong to the site. */

type SpaceId = Pick<OwningSpace, 'product' | 'id'>;

/** Why a space's definition may not start on a subject, act on it, or share its content. */
export const SPACE_REFUSALS = ['outside-space', 'owner-without-access', 'external-not-allowed'] as const;
export type SpaceRefusal = (typeof SPACE_REFUSALS)[number];

/** Keys don't identify a space: they can be equal in both products, renamed, or reused. Undefined means the site. */
export const isSameSpace = (one: SpaceId | undefined, other: SpaceId | undefined): boolean =>
  one?.product === other?.product && one?.id === other?.id;

export const subjectKindOf = ({ product }: Pick<OwningSpace, 'product'>): Subject['kind'] =>
  product === 'jira' ? 'work-item' : 'page';

export const locationOf = (space: Pick<OwningSpace, 'product' | 'id' | 'key'>): Space => ({
  kind: subjectKindOf(space),
  container: space.key,
  containerId: space.id,
});

export const scopeOf = (space: OwningSpace): Scope => scopeOfOne(locationOf(space));

export const spaceText = ({ product, key }: Pick<OwningSpace, 'product' | 'key'>): string =>
  `${product === 'jira' ? 'Jira' : 'Confluence'} space ${key}`;

/** Outsiders count too, because they also see content without having access to it. */
export const hasExternalApprovers = ({ steps }: Pick<DefinitionDraft, 'steps'>): boolean =>
  steps.some(({ asks, outsiders }) => kindOf(asks).isExternal || outsiders !== undefined);

/** The limit for a definition's name. The suffix is cut so that it leaves room for the name itself. */
const MAX_NAME_CHARS = 100;
const MAX_SUFFIX_CHARS = 40;

/** Proposes a name such as “Review (HR)”. The key of a personal space is an account ID, so its name is used. */
export function nameInSpace(name: string, space: OwningSpace): string {
  const isPersonalSpace = space.key.startsWith('~');
  const suffix = ` (${(isPersonalSpace ? space.name : space.key).slice(0, MAX_SUFFIX_CHARS)})`;
  return name.endsWith(suffix) ? name : `${name.trim().slice(0, MAX_NAME_CHARS - suffix.length)}${suffix}`;
}
