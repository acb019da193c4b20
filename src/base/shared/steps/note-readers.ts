/** For the request forms of a definition, which is the only way to ask someone from outside. */
export const NOTE_READERS =
  'External approvers, and approvers who can’t open the work item or page, don’t see the note.';
