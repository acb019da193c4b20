/** The caller of a product's API: the app with its granted scopes, a user, or an anonymous caller. */
export type Caller =
  | { type: 'app'; scopes: readonly string[] }
  | { type: 'user'; accountId: string; scopes?: readonly string[] }
  | { type: 'anonymous' };

/**
 * An emulator of one product. It responds as documented, or throws `not emulated: …`; it never guesses. The app's
 * calls and HTTP requests on loopback use the same `fetch`.
 */
export type Twin = {
  fetch(request: Request, caller: Caller): Promise<Response>;
  /** Deletes all data. */
  reset(): void;
};

/** A product event in the format in which Forge sends it to triggers. */
export type ProductEvent = { eventType: string } & Record<string, unknown>;

/** Response header with the call's REST points. The host counts them and removes the header. */
export const POINTS_HEADER = 'x-sandbox-points';

/** Thrown for features that the sandbox doesn't emulate. */
export class NotEmulatedError extends Error {
  override readonly name = 'NotEmulatedError';
  constructor(what: string) {
    super(`not emulated: ${what}`);
  }
}

/** The properties of an event's work item. Triggers get only the values that they ask for. */
export type EventProperties = readonly { key: string; value: unknown }[];
