import type { Tone } from '../../base/shared/text/closed-states';

/** Text whose people, days, and times are filled in for the reader. */
export type SignOffText = readonly (
  | string
  | { readonly person: string }
  | { readonly day: number }
  | { readonly time: number }
)[];

export type SignOffRow = {
  step: string;
  /** Omitted in a row about the step itself, such as an approval at the deadline. */
  person?: string;
  /** The approver for whom `person` decided as a delegate. */
  inPlaceOf?: string;
  decision: string;
  at?: number;
  /** Set while the person's decision is pending and has a deadline. */
  dueAt?: number;
  /** `YYYY-MM-DD`. Set if the due date has no time. */
  dueOn?: string;
};

/** One approval, as it applies to the text on the reader's screen. */
export type SignOff = {
  id: string;
  tone: Tone;
  headline: string;
  validUntil?: number;
  notes: readonly SignOffText[];
  rows: readonly SignOffRow[];
  /** How the macro shows the rows. Exports always have the table. */
  layout: 'table' | 'list' | 'none';
  links: readonly { label: string; url: string }[];
  /** The definition and the requester. */
  origin: SignOffText;
  /** `decide` opens the byline's dialog. */
  action?: 'decide' | 'resubmit' | 'request';
  /** The step that `resubmit` submits again. */
  returned?: { approvalId: string; definitionName: string; subjectTitle?: string; step: number };
};

export type SignOffsView = {
  /** Never empty: a page without approvals gets one entry saying that it has none. */
  signOffs: readonly SignOff[];
  /** The version of the page that the view is about. */
  pageVersion?: number;
  /** Set if Baton didn't load the approvals, because a crowd is reading the page. */
  deferredAt?: number;
};
