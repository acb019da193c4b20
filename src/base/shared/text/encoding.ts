/** Whether a text has bytes that weren't valid UTF-8, such as an umlaut in Windows-1252. They are read as U+FFFD. */
export const hasLostCharacters = (text: string): boolean => text.includes('\uFFFD');

/** UTF-16 without a byte order mark is read as UTF-8, which puts a zero before or after its first letter. */
export const isMisreadUtf16 = (text: string): boolean => text.slice(0, 2).includes('\0');
