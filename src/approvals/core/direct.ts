import { type AccountId, type DefinitionId, toDefinitionId } from '../../base/shared/brand';
import { DEFAULT_CHANGES, DEFAULT_STEP, DEFAULT_TERMS } from '../../base/shared/steps/defaults';
import { watchedParts } from '../../site/subjects/core/watched';
import type { Definition } from './definition';

/** The built-in definition is never stored among the others, so no rule, script, or file can select it. */
export const DIRECT = toDefinitionId('def-direct');
export const DIRECT_NAME = 'Direct request';

/** Compares IDs, because a saved definition may have the same name. */
export const isDirect = ({ id }: { readonly id: DefinitionId }): boolean => id === DIRECT;

export const MUST_APPROVE = ['everyone', 'anyone'] as const;
export type MustApprove = (typeof MUST_APPROVE)[number];

/** The admin's settings. `watched` lists the fields that are watched in addition to the title and the text. */
export type DirectSettings = {
  readonly isOn: boolean;
  readonly details: readonly string[];
  readonly watched: readonly string[];
};

/** `people` is the number of chosen approvers. */
type DirectRequest = { readonly requester: AccountId; readonly mustApprove: MustApprove; readonly people: number };

// The requester chooses the due date, and asks again after an edit.
const { deadline: _deadline, ...STEP_WITHOUT_DEADLINE } = DEFAULT_STEP;
const { renew: _renew, ...CHANGES_WITHOUT_RENEWAL } = DEFAULT_CHANGES;

/** The built-in definition for one request. The requester owns it, so they are notified if it gets stuck. */
export const directDefinition = (
  { details, watched, version }: Omit<DirectSettings, 'isOn'> & Pick<Definition, 'version'>,
  { requester, mustApprove, people }: DirectRequest,
): Definition => ({
  id: DIRECT,
  version,
  owner: requester,
  name: DIRECT_NAME,
  description: '',
  scope: { type: 'global' },
  steps: [
    {
      ...STEP_WITHOUT_DEADLINE,
      name: 'Approval',
      asks: { type: 'chosen' },
      quorum: { type: mustApprove === 'anyone' ? 'any' : 'all' },
      // If the only approver abstained, the request would be stuck.
      allow: { ...DEFAULT_STEP.allow, abstain: people > 1 },
    },
  ],
  terms: {
    ...DEFAULT_TERMS,
    changes: {
      ...CHANGES_WITHOUT_RENEWAL,
      // An empty list means the defaults, the title and the text. Any other list has to name them: `watchedParts([])`.
      parts: watched.length === 0 ? [] : [...new Set([...watchedParts([]), ...watched])],
    },
    details: details.length === 0 ? undefined : details,
    // Anyone can make this request, so it must not post in the site's default channel.
    delivery: { mode: 'direct' },
  },
});
