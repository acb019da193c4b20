/**
 * The scopes of a site's one token without a name, whose scopes no admin chose. It would gain any scope that is added
 * here, so this list must never grow.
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
