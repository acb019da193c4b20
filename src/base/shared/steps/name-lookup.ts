/**
 * How many pasted names one call looks up. Each takes up to three searches for people, and Jira answers 100 of those in
 * a second. So a page starts at most one call in a second.
 */
export const MAX_NAMES_AT_ONCE = 30;

/** No person, address, or group has a longer name. */
export const MAX_NAME_CHARS = 255;

const WITH_ADDRESS = /^(.*?) ?[<(](?:mailto:)?([^\s<>()@]+@[^\s<>()]+)[>)]$/;
const ADDRESS = /^[^\s@]+@[^\s@]+$/;

/** Reads `ada@example.com`, or `Ada Lee <ada@example.com>`, whose `label` is the name. Undefined for any other text. */
export function readAddress(text: string): { readonly address: string; readonly label?: string } | undefined {
  const [, label, address] = WITH_ADDRESS.exec(text) ?? [];
  if (address !== undefined) return { address, label: label?.replace(/^"(.*)"$/, '$1') || undefined };
  return ADDRESS.test(text) ? { address: text } : undefined;
}
