/**
 * The fixed scopes of a site's unnamed token. This list must never grow, because the token would gain the new scope
 * without an admin's consent.
 */
export const UNNAMED_SCOPES = ['approvals:read', 'approvals:write'] as const;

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
