import type { Notification } from '../delivery/core/model';

/** Data about a notification that only its engine has. */
export type NotificationAbout = {
  /** The present name of the subject; without it, the name from when the notification was created. */
  readonly subject?: string;
  /** What it is, in place of the name of its kind. Set for all that is not about an approval. */
  readonly label?: string;
  readonly definitionName?: string;
  /** What a notice says or an effect changes, in words. */
  readonly topic?: string;
};

export type EngineSettings = {
  /** By the key of the notification. */
  describe(notifications: readonly Notification[]): Promise<ReadonlyMap<string, NotificationAbout>>;
  /** Names of definitions in use that reach people only by email. */
  needingMail(): Promise<readonly string[]>;
};
