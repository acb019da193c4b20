export type WebhookDraft = { id: string; name: string; url: string; events: readonly string[] };

export type WebhookView = WebhookDraft & {
  isPaused: boolean;
  /** The webhook's events include only what this admin may see. */
  owner: string;
  /** The events that have not been delivered yet. `isCut` is true if there are more than `count`. */
  waiting: { count: number; isCut: boolean };
  /** The events that failed for good, and that no admin has resent or dismissed. `reason` is that of the latest. */
  missed?: { count: number; isCut: boolean; reason: string };
  sentAt?: number;
  /** When an event was last withheld because the owner can't open its subject. Shown for a week. */
  withheldAt?: number;
  /** Set if the last attempt failed, or the owner is no longer an admin. */
  failure?: { since: number; reason: string };
};

/** The event types of one engine, each with its description. */
export type EventGroup = { name: string; events: Readonly<Record<string, string>> };

export type WebhooksView = { webhooks: readonly WebhookView[]; groups: readonly EventGroup[]; max: number };
