/** Limits of Block Kit that Baton's messages can reach. https://docs.slack.dev/reference/block-kit/blocks */
export const LIMITS = {
  headerText: 150,
  sectionText: 3_000,
  sectionFields: 10,
  fieldText: 2_000,
  contextElements: 10,
  menuOptions: 5,
  blocks: 50,
  /** Slack has refused 11,341 characters in all blocks together. https://github.com/slackapi/bolt-js/issues/2867 */
  messageText: 10_000,
  /** Documented as characters for the `text` of an update, but Slack counts bytes. */
  textBytes: 4_000,
} as const;

/** A whole character or mrkdwn entity; neither is ever cut in half. */
const UNIT = /&(?:amp|lt|gt);|./gsu;

/** Removes invisible characters and shortens the text at a whole character or entity. */
export function clip(text: string, maxChars: number): string {
  const cleaned = stripInvisible(text);
  if (cleaned.length <= maxChars) return cleaned;
  const kept: string[] = [];
  let length = 0;
  for (const [unit] of cleaned.matchAll(UNIT)) {
    if (length + unit.length > maxChars - 1) break;
    kept.push(unit);
    length += unit.length;
  }
  return `${kept.join('')}…`;
}

/**
 * Escapes user text for mrkdwn, so that it can't mention anyone or contain links. Other characters are kept, because
 * Slack has no escapes for them, and names and commands must stay intact. Escapes before clipping.
 * https://docs.slack.dev/messaging/formatting-message-text
 */
export function escapeMrkdwn(text: string, maxChars = Number.POSITIVE_INFINITY): string {
  const escaped = stripInvisible(text).replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/>/g, '&gt;');
  return clip(escaped, maxChars);
}

/**
 * Replaces lone surrogates and control characters except line breaks, and removes marks that change the direction of
 * text.
 */
export const stripInvisible = (text: string): string =>
  text
    .replace(/\p{Surrogate}/gu, '\uFFFD')
    .replace(/\r\n?|[\u2028\u2029]/g, '\n')
    .replace(/(?!\n)\p{Cc}/gu, ' ')
    .replace(/[\u202A-\u202E\u2066-\u2069]/g, '');
