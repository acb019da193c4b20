/**
 * `unknown` means that Baton couldn't find out from the product. The subject's title and text are hidden unless access
 * is `yes`.
 */
export type Access = 'yes' | 'no' | 'unknown';

/** `outside` means that the reader can't open the subject, and is shown what an external approver is. */
export type ReaderAccess = Access | 'outside';

export type UnknownAccessReason =
  /** Baton lacks the permission "Browse users and groups". */
  | 'users-hidden'
  | 'subject-hidden'
  /** Confluence doesn't list the members of the space's roles, teams or access classes, or the list is too long. */
  | 'members-unlisted'
  | 'refused';

export type AccessFinding = 'yes' | 'no' | UnknownAccessReason;
