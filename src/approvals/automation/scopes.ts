export const APPROVAL_SCOPES = ['approvals:read', 'approvals:write'] as const;
export type ApprovalScope = (typeof APPROVAL_SCOPES)[number];
