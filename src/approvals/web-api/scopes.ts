/** `list` and `comments` widen what `read` returns, and do nothing without it. */
export const APPROVAL_SCOPES = [
  'approvals:read',
  'approvals:list',
  'approvals:comments',
  'approvals:write',
  'approvals:request',
  'approvals:manage',
] as const;
export type ApprovalScope = (typeof APPROVAL_SCOPES)[number];
