/** The most steps that a definition can have. In an approval, each row of a table that applies counts as one. */
export const MAX_STEPS = 50;
