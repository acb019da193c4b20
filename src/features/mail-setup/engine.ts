import type { Lazy } from '../module';

export type EngineWithMail = {
  /** The names of the engine's active settings that need an email service to reach people. */
  readonly listNeedingMail: Lazy<readonly string[]>;
};
