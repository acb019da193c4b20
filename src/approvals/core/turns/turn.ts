import type { Instant, PersonId } from '../../../base/shared/brand';

/** What an approval can wait for. */
export type TurnTask =
  | 'decide'
  | 'close-vote'
  | 'answer'
  /** Make the changes that an approver asked for, and submit again. */
  | 'resubmit'
  /** Get a stuck step moving. */
  | 'unblock'
  /** Follow up with approvers whom Baton has stopped reminding. */
  | 'chase'
  /** Wait for an approver who is away, or ask someone else. */
  | 'cover-absence'
  /** Let Baton read the subject of an open approval (`lift-hold`), or of an approved one (`allow-check`). */
  | 'lift-hold'
  | 'allow-check'
  /** Baton is about to ask the approvers about an edit. This turn is Baton's, and its people are only told. */
  | 'renew'
  /** Improve an edit that wasn't approved, or take it back. */
  | 'revise'
  /** Cancel an outdated request that a newer one has replaced, or whose page is archived. */
  | 'cancel-needless'
  /** Request approval again: after an edit, a missed deadline, a renewal that couldn't start, or the validity's end. */
  | 'replace-outdated'
  | 'replace-expired'
  | 'replace-ending'
  | 'replace-lapsed';

export type ApprovalTurn = {
  readonly who: PersonId;
  readonly task: TurnTask;
  /** 0 if the turn is about the whole approval. */
  readonly step: number;
  readonly since: Instant;
  /** Tells apart the questions, absences, or ballots of one step. */
  readonly key?: number;
  /** Set if the person needs no notice, because they began the turn themselves or hear of it in another way. */
  readonly isSilent?: boolean;
  /** Set if someone else is responsible too, so that no one has to stand in for this person. */
  readonly isShared?: boolean;
  /** Set if the turn was meant for someone else, who can't act or whom an admin has replaced. */
  readonly passed?: { readonly from: PersonId; readonly to: 'stand-in' | 'successor' };
};
