import { type Claim, isHeld, takeClaim } from '../../../base/runtime/claim';
import type { RetryDecision } from '../../../base/runtime/judge';
import type { Instant } from '../../../base/shared/brand';
import type { DeliveryRoute } from '../mechanism';
import type { Reason } from '../model';
import { NOT_SEEN } from '../next-action';
import { hasWaitedInVain } from '../waiting';

/**
 * The states of one person's daily digest, which `messaging/digest/digests.ts` stores and acts on. A due digest starts
 * a run, which tries Slack and email in the order that its reader prefers. Each attempt first takes a claim, a short
 * lease that keeps other invocations from sending it too.
 */

/** `at` is `HH:MM` in the person's time zone; `days` are 1 (Monday) to 7. */
export type DigestPlan = { readonly at: string; readonly days: readonly number[] };

/** How the last digest ended: `reason` says why Slack could not be used, `mail` why email could not. */
export type DigestOutcome = {
  readonly at: Instant;
  /** `sent` is in Slack, and `fallen-back` by email, even by choice. `not-seen` means that no confirmation came. */
  readonly status: 'sent' | 'fallen-back' | 'nothing-to-tell' | 'not-seen' | 'not-sent';
  readonly reason?: Reason;
  readonly mail?: Reason;
};

/** A digest that is being sent. `since` is when it became due, and also serves as its ID. */
export type DigestRun = {
  readonly since: Instant;
  readonly attempts: number;
  readonly retryAt: Instant;
  /** Set while the run waits for a service that is down. */
  readonly waitsFor?: Reason;
  /**
   * Set while the digest goes by email because the reader prefers that. A reader who chose "both" gets it only in
   * Slack.
   */
  readonly route?: Exclude<DeliveryRoute, 'both'>;
  /** Why Slack cannot be used. Once set, the digest goes by email. */
  readonly fallback?: Reason;
  /** Why email, the reader's preferred route, failed. Once set, the digest goes to Slack. */
  readonly mail?: Reason;
  readonly claim?: Claim<'post' | 'email'>;
};

type DigestHistory = { readonly last?: DigestOutcome };
/** A digest that is turned on. `nextAt` is when its next run starts, and `run` is set until the current one ends. */
export type PlannedDigest = DigestHistory & {
  readonly status: 'planned';
  readonly plan: DigestPlan;
  readonly nextAt: Instant;
  readonly run?: DigestRun;
};

export type Digest =
  | (DigestHistory & { readonly status: 'off' })
  | PlannedDigest
  /** The person cannot be reached. Nothing is sent until they save the digest again. */
  | (DigestHistory & { readonly status: 'suspended'; readonly plan: DigestPlan; readonly reason: Reason });

export type ClaimedDigest = PlannedDigest & { readonly run: DigestRun & { readonly claim: Claim<'post' | 'email'> } };
const isClaimed = (digest: PlannedDigest): digest is ClaimedDigest => digest.run?.claim !== undefined;

export type DigestStep =
  | { readonly type: 'nothing' }
  /** Store the digest; there is nothing to send now. */
  | { readonly type: 'store'; readonly digest: Digest }
  /** Store the digest with its new claim, and then send it. */
  | { readonly type: 'act'; readonly digest: ClaimedDigest };

/** When the sweep next has to check the digest. */
export function digestDueOf(digest: Digest | undefined): Instant | undefined {
  if (digest?.status !== 'planned') return undefined;
  const { run, nextAt } = digest;
  return run === undefined ? nextAt : Math.min(nextAt, run.claim?.until ?? run.retryAt);
}

/**
 * Decides the digest's next step. The write that claims a digest also moves `nextAt` to a later day, so that a person
 * gets at most one digest a day. A new digest replaces one that is still waiting.
 */
export function nextDigestStep(
  digest: Digest | undefined,
  at: Instant,
  { nextAt, quietUntil, route }: { nextAt: Instant; quietUntil: Instant | undefined; route?: DeliveryRoute },
): DigestStep {
  if (digest?.status !== 'planned' || isHeld(digest.run?.claim, at)) return { type: 'nothing' };
  // The claim expired without an outcome, so the digest may have been sent.
  const unclaimed = isClaimed(digest) ? markDigestFailed(digest, { type: 'unknown' }, at) : digest;
  if (unclaimed.status !== 'planned') return { type: 'store', digest: unclaimed };

  const current = unclaimed.nextAt <= at ? startRun(unclaimed, at, nextAt, route) : unclaimed;
  const { run } = current;
  const isAttemptDue = run !== undefined && run.retryAt <= at;
  if (!isAttemptDue) return current === digest ? { type: 'nothing' } : { type: 'store', digest: current };
  if (quietUntil !== undefined && quietUntil > at && !isInProgress(run)) {
    return { type: 'store', digest: { ...current, run: { ...run, retryAt: quietUntil, waitsFor: undefined } } };
  }
  const claim = takeClaim(operationOf(run), at);
  return { type: 'act', digest: { ...current, run: { ...run, attempts: run.attempts + 1, claim } } };
}

const operationOf = ({ fallback, route }: DigestRun): 'post' | 'email' =>
  fallback === undefined && route === undefined ? 'post' : 'email';

const startRun = (
  digest: PlannedDigest,
  at: Instant,
  nextAt: Instant,
  route: DeliveryRoute | undefined,
): PlannedDigest => ({
  ...digest,
  nextAt,
  run: { since: digest.nextAt, attempts: 0, retryAt: at, route: route === 'both' ? undefined : route },
});

/** Whether at least one attempt to send the digest has started. */
export const isInProgress = ({ claim, attempts, fallback, mail }: DigestRun): boolean =>
  claim !== undefined || attempts > 0 || (fallback ?? mail) !== undefined;

/** Ends the run. Suspends the digest if the outcome shows that the next one couldn't reach the person either. */
export function finishDigest(digest: PlannedDigest, last: DigestOutcome): Digest {
  const { run: _, ...rest } = digest;
  const reason = unreachableReason(last);
  return reason === undefined ? { ...rest, last } : { status: 'suspended', plan: rest.plan, reason, last };
}

export function markDigestDelivered(digest: ClaimedDigest, at: Instant): Digest {
  const { fallback, mail, claim } = digest.run;
  const last: DigestOutcome =
    claim.doing === 'post' ? { at, status: 'sent', mail } : { at, status: 'fallen-back', reason: fallback };
  return finishDigest(digest, last);
}

/** Applies the verdict for a failed attempt. A digest that may have arrived is never resent by the same route. */
export function markDigestFailed(
  digest: ClaimedDigest,
  verdict: Exclude<RetryDecision, { type: 'again' }>,
  at: Instant,
): Digest {
  const { claim: _, ...run } = digest.run;
  switch (verdict.type) {
    case 'later': {
      // Being asked to wait is no failure, so it takes back the attempt that the claim counted.
      const attempts = verdict.failed ? run.attempts : run.attempts - 1;
      return { ...digest, run: { ...run, retryAt: verdict.dueAt, attempts, waitsFor: verdict.waitsFor } };
    }
    case 'unknown':
      return giveUpRoute(digest, NOT_SEEN, at);
    case 'give-up':
      if (hasWaitedInVain(verdict.reason))
        return finishDigest(digest, { at, status: 'not-sent', reason: verdict.reason });
      return giveUpRoute(digest, verdict.reason, at);
  }
}

/** Switches between Slack and email, or ends the digest if no route is left. */
function giveUpRoute(digest: ClaimedDigest, reason: Reason, at: Instant): Digest {
  const { since, claim, route, fallback, mail } = digest.run;
  const restarted = { since, attempts: 0, retryAt: at };
  const canTrySlack = route === 'email-first';
  if (canTrySlack) return { ...digest, run: { ...restarted, mail: reason } };
  const hasPostFailed = claim.doing === 'post';
  const canTryEmail = hasPostFailed && mail === undefined;
  if (canTryEmail) return { ...digest, run: { ...restarted, fallback: reason } };

  const slackReason = hasPostFailed ? reason : fallback;
  const mailReason = hasPostFailed ? mail : reason;
  const mayHaveArrived = slackReason === NOT_SEEN || mailReason === NOT_SEEN;
  return finishDigest(digest, {
    at,
    status: mayHaveArrived ? 'not-seen' : 'not-sent',
    reason: slackReason,
    mail: mailReason,
  });
}

/** The Atlassian account is no longer active. */
export const DEACTIVATED: Reason = 'deactivated';
/** Failures that are specific to one person. Problems with a workspace or an email service may resolve themselves. */
const PERSONAL_SLACK_FAILURES: ReadonlySet<Reason> = new Set([
  'no-email',
  'no-slack-user',
  'slack-deactivated',
  'slack-bot',
  'slack-elsewhere',
  'slack-guest',
  'slack-user-taken',
  'slack-email-unconfirmed',
  'user_not_found',
  'user_disabled',
]);
const NO_EMAIL_ROUTE: ReadonlySet<Reason> = new Set(['no-email', 'no-mail-api']);

function unreachableReason({ status, reason, mail = '' }: DigestOutcome): Reason | undefined {
  if (status !== 'not-sent' || reason === undefined) return undefined;
  if (reason === DEACTIVATED) return reason;
  const hasNoRoute = PERSONAL_SLACK_FAILURES.has(reason) && NO_EMAIL_ROUTE.has(mail);
  return hasNoRoute ? reason : undefined;
}

/** Outcomes in which the digest reached, or may have reached, the person. */
const DELIVERED: ReadonlySet<DigestOutcome['status']> = new Set(['sent', 'fallen-back', 'not-seen']);

export const lastDeliveredAt = (digest: Digest | undefined): Instant | undefined =>
  digest?.last !== undefined && DELIVERED.has(digest.last.status) ? digest.last.at : undefined;
