import { kindOf, type SourceType } from './source-kinds';

type AskingStep = {
  readonly asks: { readonly type: SourceType };
  readonly deadline?: { readonly onExpiry?: string };
  readonly outsiders?: unknown;
};

/**
 * Whether Baton may start a new approval with these steps automatically when an approved page is edited. No person asks
 * for that approval, so no step may approve at its deadline, or show the page to external approvers or outsiders.
 */
export const canRenewEdits = (steps: readonly AskingStep[]): boolean =>
  !steps.some((step) => approvesAtDeadline(step) || sharesOutside(step));

const approvesAtDeadline = ({ deadline }: AskingStep): boolean => deadline?.onExpiry === 'approve';

const sharesOutside = ({ asks, outsiders }: AskingStep): boolean => kindOf(asks).isExternal || Boolean(outsiders);
