/**
 * How many pasted names one call looks up. Each takes up to two searches for people, and Jira answers 100 of those in
 * a second. So a page starts at most one call in a second.
 */
export const MAX_NAMES_AT_ONCE = 40;

/** No person, address, or group has a longer name. */
export const MAX_NAME_CHARS = 255;
