type AskingStep = {
  readonly asks: { readonly type: string };
  readonly deadline?: { readonly onExpiry?: string };
  readonly outsiders?: unknown;
};

/**
 * Whether an edited page may go back to these steps by itself. An edit must not be approved by silence, or leave the
 * company, without anyone having asked for that.
 */
export const canRenewEdits = (steps: readonly AskingStep[]): boolean =>
  steps.every(
    ({ deadline, asks, outsiders }) => deadline?.onExpiry !== 'approve' && asks.type !== 'external' && !outsiders,
  );
