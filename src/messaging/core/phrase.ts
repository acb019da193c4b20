import type { Instant } from '../../base/shared/brand';

export type PhrasePart =
  | string
  /** `isByName` keeps Slack from showing the person as a mention in small print. */
  | { readonly person: string; readonly isByName?: boolean }
  /** `dueOn` marks a due date without a time. Until it is worded for a reader, it shows as the moment when it ends. */
  | { readonly at: Instant; readonly slackFormat?: string; readonly dueOn?: string };

/** Plain text with people and times, which each surface formats in its own way. */
export type Phrase = readonly PhrasePart[];
