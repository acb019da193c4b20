/** Direct requests all have the same definition, so a sentence names their subject instead. */
export type ApprovalNames = { definitionName: string; subjectTitle?: string; isDirect?: boolean };

/** What a person approves or rejects. */
export const nameInDecision = ({ definitionName, subjectTitle, isDirect }: ApprovalNames): string =>
  isDirect && subjectTitle ? subjectTitle : definitionName;

/** The approval itself. With the title alone, Delete would seem to delete the page. */
export const theApproval = ({ definitionName, subjectTitle, isDirect }: ApprovalNames): string =>
  isDirect && subjectTitle ? `the request for “${subjectTitle}”` : `“${definitionName}”`;
