/** How many pasted names one call looks up. Each takes up to three searches in Jira, and a call has 25 seconds. */
export const MAX_NAMES_AT_ONCE = 100;

/** No person, address, or group has a longer name. */
export const MAX_NAME_CHARS = 255;
