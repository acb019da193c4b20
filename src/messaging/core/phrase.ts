import type { Instant } from '../../base/shared/brand';

export type PhrasePart =
  | string
  /** `isByName` keeps Slack from showing the person as a mention in small print. */
  | { readonly person: string; readonly isByName?: boolean }
  /** `day` is shown instead of the time. A text in another language shows `date`, which is `YYYY-MM-DD`. */
  | { readonly at: Instant; readonly slackFormat?: string; readonly day?: string; readonly date?: string };

/** Plain text with people and times, which each surface formats in its own way. */
export type Phrase = readonly PhrasePart[];
