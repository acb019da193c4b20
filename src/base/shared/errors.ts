export type InputIssue = {
  readonly field: string;
  readonly problem: string;
  /** The period of a saved entry that is in the way. A form names its days in `timeZone`. */
  readonly overlaps?: {
    readonly from: number;
    readonly until: number;
    readonly isOpenEnded?: true;
    readonly timeZone?: string;
  };
};

const toMessage = (what: string, issues: readonly InputIssue[]) =>
  `${what}: ${issues.map(({ field, problem }) => `${field} ${problem}`).join('; ')}`;

/** The input is invalid, and nothing was written. */
export class InvalidInputError extends Error {
  override readonly name = 'InvalidInputError';
  readonly issues: readonly InputIssue[];
  constructor(what: string, issues: readonly InputIssue[], options?: ErrorOptions) {
    super(toMessage(what, issues), options);
    this.issues = issues;
  }
}

/** Stored data or a response that this version of Baton cannot read. */
export class UnreadableError extends Error {
  override readonly name = 'UnreadableError';
  readonly issues: readonly InputIssue[];
  readonly what: string;
  constructor(what: string, issues: readonly InputIssue[], options?: ErrorOptions) {
    super(toMessage(what, issues), options);
    this.what = what;
    this.issues = issues;
  }
}

/** A stored row whose `v` is higher than any that this version of Baton knows. */
export class NewerFormatError extends UnreadableError {}

/** A failure that a retry may fix. `retryAfterMs` is the delay that the remote service asked for. */
export class TransientError extends Error {
  override readonly name = 'TransientError';
  readonly retryAfterMs: number | undefined;
  constructor(code: string, options?: ErrorOptions & { retryAfterMs?: number }) {
    super(code, options);
    this.retryAfterMs = options?.retryAfterMs;
  }
}

/** Jira, Confluence or Forge's store gave no answer, or a server error. A write may still have taken effect. */
export class UnavailableError extends TransientError {
  readonly service: 'jira' | 'confluence' | 'store';
  constructor(service: UnavailableError['service'], code: string, options?: ErrorOptions & { retryAfterMs?: number }) {
    super(code, options);
    this.service = service;
  }
}

/** Jira or Confluence didn't answer a write, which it may still carry out. */
export class UnansweredWriteError extends UnavailableError {}

/** The store answered a batch, but couldn't read one of its keys. */
export class KeyNotReadError extends UnavailableError {
  constructor(code: string) {
    super('store', code);
  }
}

/** The request had no effect, so even one that must not arrive twice can be repeated. */
export class NotSentError extends TransientError {}

/** The function is about to end, so the request wasn't sent. No service has failed, and a new run can go on at once. */
export class OutOfTimeError extends NotSentError {
  constructor() {
    super('out-of-time', { retryAfterMs: 1_000 });
  }
}

/** The request wasn't sent, because the product's slow answers have used up the function's time. */
export class TooSlowError extends UnavailableError {}

export const wasNotSent = (error: unknown): boolean => error instanceof NotSentError || error instanceof TooSlowError;

/** Atlassian's hourly quota is used up, so Baton calls neither Jira nor Confluence before `until`. */
export class PausedError extends NotSentError {
  readonly until: number;
  /** A longer delay than `retryAfterMs`, for work that no one is waiting for. */
  readonly backgroundRetryAfterMs: number;
  constructor(until: number, delays: { retryAfterMs: number; backgroundRetryAfterMs: number }) {
    super('quota-rate-limited', { retryAfterMs: delays.retryAfterMs });
    this.until = until;
    this.backgroundRetryAfterMs = delays.backgroundRetryAfterMs;
  }
}

/** A failure that a retry cannot fix. `code` is the remote service's error code. */
export class PermanentError extends Error {
  override readonly name = 'PermanentError';
  readonly code: string;
  readonly #explanation: string | undefined;
  constructor(code: string, options?: ErrorOptions & { explanation?: string }) {
    super(code, options);
    this.code = code;
    this.#explanation = options?.explanation;
  }

  /** The service's own message. It may quote content, so it isn't exposed as a property that could be logged. */
  get explanation(): string | undefined {
    return this.#explanation;
  }
}

/** Returns undefined if the remote service refuses the call. Still throws on an outage. */
export async function unlessRefused<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof PermanentError) return undefined;
    throw error;
  }
}

/** Returns undefined if the call fails in a way that a retry could fix, such as an outage. Still throws on a refusal. */
export async function unlessTransient<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof TransientError) return undefined;
    throw error;
  }
}

export const unlessRefusedOrTransient = <T>(call: Promise<T>): Promise<T | undefined> =>
  unlessRefused(unlessTransient(call));

/** Returns undefined if the remote service refuses the call, or gives an answer that Baton can't read. */
export async function unlessRefusedOrUnreadable<T>(read: Promise<T>): Promise<T | undefined> {
  try {
    return await read;
  } catch (error) {
    if (error instanceof PermanentError || error instanceof UnreadableError) return undefined;
    throw error;
  }
}

/** Returns the parsed row in a list, or an empty list if it is unreadable. For `flatMap`. */
export function skipUnreadable<T>(parse: () => T): readonly T[] {
  try {
    return [parse()];
  } catch (error) {
    if (error instanceof UnreadableError) return [];
    throw error;
  }
}

/** Confluence is optional: the site doesn't have it, or no admin has connected Baton to it. */
export class NotConnectedError extends PermanentError {
  constructor() {
    super('confluence-not-connected');
  }
}

/** A list's cursor has expired, or never came from that list. */
export class StaleCursorError extends PermanentError {
  constructor() {
    super('stale-cursor');
  }
}

/** The request was sent but no response was received, so it may have taken effect. */
export class UnknownOutcomeError extends Error {
  override readonly name = 'UnknownOutcomeError';
}

/** The same for a request to Jira that must not be repeated, so that the failure isn't put down to another service. */
export class UnconfirmedByJiraError extends UnknownOutcomeError {}

/** Every attempt conflicted with another write. */
export class ConflictError extends Error {
  override readonly name = 'ConflictError';
}

type ErrorDescription = { error: string; code?: unknown; fields?: readonly string[]; stack?: readonly string[] };

/**
 * Describes an error for the log by its class, and by its code, the invalid fields, or else where it was thrown. Omits
 * any text that could contain personal data.
 */
export const describeError = (error: unknown): ErrorDescription => {
  if (!(error instanceof Error)) return { error: typeof error };
  if (error instanceof InvalidInputError || error instanceof UnreadableError) {
    return { error: error.name, fields: error.issues.map(({ field }) => field) };
  }
  if ('code' in error) return { error: error.name, code: error.code };
  if (OWN_ERRORS.has(error.name)) return { error: error.name, code: error.message };
  return { error: error.name, stack: stackFramesOf(error) };
};

/** A stack begins with the message, which can have lines that look like frames. Without that beginning, none is safe. */
function stackFramesOf(error: Error): readonly string[] {
  const heading = `${String(error)}\n`;
  if (!error.stack?.startsWith(heading)) return [];
  return error.stack.slice(heading.length).match(/(?<=^ {4}at ).+/gm) ?? [];
}

const OWN_ERRORS = new Set(['TransientError', 'UnknownOutcomeError', 'ConflictError']);
