import type { Clock, Log } from '../../base/ports';
import { isAskedToWait, type RetryDecision, stallEndsAt } from '../../base/runtime/judge';
import type { AccountId } from '../../base/shared/brand';
import { ConflictError, describeError } from '../../base/shared/errors';
import type { WallClock } from '../../base/time/wall-clock';
import {
  type ClaimedDigest,
  DEACTIVATED,
  type Digest,
  finishDigest,
  markDigestDelivered,
  markDigestFailed,
  nextDigestStep,
} from '../core/digest/digest';
import { nextDayAfter } from '../core/digest/plan';
import { type MechanismPolicy, routeFor } from '../core/mechanism';
import { STALLED } from '../core/stall';
import type { Outages } from '../delivery/failures/outages';
import { type PreferenceStore, quietHoursEnd, type StoredPreferences } from '../delivery/preferences';
import { attempt } from '../delivery/sending/attempt';
import { toWrite } from '../delivery/store';
import { type DigestContent, isEmpty } from './content';
import { digestKey, toDigestRow } from './history';

export type DigestDeps = {
  clock: Clock;
  log: Log;
  preferences: Pick<PreferenceStore, 'loadVersioned' | 'replace'>;
  loadWallClock: () => Promise<WallClock>;
  policy: () => Promise<MechanismPolicy | undefined>;
  outages: Pick<Outages, 'stalledSince' | 'noteGivenUp'>;
  /** Asks for another run. The retry of a failed post is due within seconds, so it can't wait for the sweep. */
  retryIn: (account: AccountId, delayMs: number) => void;
  /** Throws if Jira doesn't answer. */
  isActive: (account: AccountId) => Promise<boolean>;
  buildContent: (account: AccountId, timeZone: string) => Promise<DigestContent>;
  /** `post` and `email` throw errors that `judge` understands. */
  post: (content: DigestContent) => Promise<void>;
  /** The mail service sends only one email for each `key`. */
  email: (content: DigestContent, key: string) => Promise<void>;
};

type ClaimedPreferences = StoredPreferences & { readonly account: AccountId; readonly digest: ClaimedDigest };
type DigestChange = (digest: ClaimedDigest) => Digest;
/** `change` records the result. It is a function, so that it can be applied again after a conflicting write. */
type SendResult = { readonly change: DigestChange; readonly sent?: DigestContent };
type DigestUpdate = { readonly latest: StoredPreferences; readonly digest: Digest; readonly sent?: DigestContent };

/** One pass for Slack, one for email, and one to check that nothing is left to do. */
const MAX_PASSES = 3;
const MAX_WRITE_ATTEMPTS = 5;

/**
 * Sends one person's digest if it is due. The digest's state is part of their preferences. Each pass claims it there
 * with a conditional write, tries one route, and stores the outcome. `core/digest/digest.ts` has the rules.
 */
export function createDigests(deps: DigestDeps) {
  const { clock, log, preferences, loadWallClock, outages, isActive, buildContent, post, email } = deps;

  async function run(account: AccountId): Promise<void> {
    for (let pass = 0; pass < MAX_PASSES; pass += 1) {
      const claimed = await claimDigest(account);
      if (claimed === undefined) return;
      const after = await storeOutcome(claimed, await trySending(claimed));
      if (hasRunEnded(after)) return;
    }
  }

  /** The write that claims a digest also plans the next one, so a second run finds nothing to do. */
  async function claimDigest(account: AccountId): Promise<ClaimedPreferences | undefined> {
    const latest = await preferences.loadVersioned(account);
    if (latest?.preferences.digest?.status !== 'planned') return undefined;
    const at = clock.now();
    const { timeZone, digest, mechanism } = latest.preferences;
    const nextAt = nextDayAfter(await loadWallClock(), digest.plan, timeZone, at);
    const route = routeFor(mechanism, await deps.policy());
    const step = nextDigestStep(digest, at, { nextAt, route, quietUntil: quietHoursEnd(latest.preferences, at) });
    if (step.type === 'nothing') return undefined;

    const stored = await save(account, { latest, digest: step.digest });
    if (stored === undefined) return undefined;
    if (step.type === 'act') return { ...stored, account, digest: step.digest };
    logIfEnded(account, step.digest);
    return undefined;
  }

  /** Repeats the attempt while the verdict is `again`. */
  async function trySending({ account, preferences: { timeZone }, digest }: ClaimedPreferences): Promise<SendResult> {
    const { since, claim } = digest.run;
    const message = { key: digestKey(account, since), createdAt: since, claim, rateLimits: 'not-counted' } as const;
    for (let { attempts } = digest.run; ; attempts += 1) {
      const result = await attempt(clock, { ...message, attempts, waitingSince: since }, () =>
        send(account, timeZone, digest),
      );
      if (result.ok) return result.value;

      const { error, at } = result.error;
      const verdict = await giveUpIfStalled(digest, result.error.verdict);
      log.warn('digest-failed', { account, doing: claim.doing, attempts, verdict, ...describeError(error) });
      if (verdict.type === 'again') continue;
      requestRetry(account, digest, verdict);
      return { change: (current) => markDigestFailed({ ...current, run: { ...current.run, attempts } }, verdict, at) };
    }
  }

  function requestRetry(account: AccountId, { run: { claim } }: ClaimedDigest, verdict: RetryDecision): void {
    if (claim.doing === 'post' && verdict.type === 'later' && verdict.failed)
      deps.retryIn(account, verdict.dueAt - clock.now());
  }

  /** Gives up on a post if Slack has asked Baton to wait, and has accepted no post for too long. */
  async function giveUpIfStalled(
    { run: { claim, since } }: ClaimedDigest,
    verdict: RetryDecision,
  ): Promise<RetryDecision> {
    const isWaiting = claim.doing === 'post' && isAskedToWait(verdict);
    const stalledSince = isWaiting ? outages.stalledSince() : undefined;
    if (stalledSince === undefined || clock.now() < stallEndsAt(stalledSince, { createdAt: since })) return verdict;
    await outages.noteGivenUp(undefined, since);
    return { type: 'give-up', reason: STALLED };
  }

  async function send(
    account: AccountId,
    timeZone: string,
    { run: { claim, since } }: ClaimedDigest,
  ): Promise<SendResult> {
    const at = clock.now();
    if (!(await isActive(account))) {
      return { change: (current) => finishDigest(current, { at, status: 'not-sent', reason: DEACTIVATED }) };
    }
    const content = await buildContent(account, timeZone);
    if (isEmpty(content)) return { change: (current) => finishDigest(current, { at, status: 'nothing-to-tell' }) };
    if (claim.doing === 'post') await post(content);
    else await email(content, `digest-${account}-${since}`);
    return { change: (current) => markDigestDelivered(current, at), sent: content };
  }

  /**
   * Applies the change to the latest stored state, since the owner may have saved another plan in the meantime.
   * Retries, so that a brief store failure does not leave a delivered post without an outcome.
   */
  async function storeOutcome(claimed: ClaimedPreferences, { change, sent }: SendResult): Promise<Digest> {
    let latest: StoredPreferences = claimed;
    for (let writeAttempt = 1; writeAttempt <= MAX_WRITE_ATTEMPTS; writeAttempt += 1) {
      const digest = applyChange(latest, claimed, change);
      const result = await trySaving(claimed.account, { latest, digest, sent }, writeAttempt);
      if (result === 'written') {
        logIfEnded(claimed.account, digest);
        return digest;
      }
      latest = result;
    }
    throw new ConflictError('a digest keeps changing');
  }

  /** If the write has to be retried, returns the preferences to base the retry on. */
  async function trySaving(
    account: AccountId,
    update: DigestUpdate,
    writeAttempt: number,
  ): Promise<'written' | StoredPreferences> {
    try {
      if ((await save(account, update)) !== undefined) return 'written';
      return (await preferences.loadVersioned(account)) ?? update.latest;
    } catch (error) {
      if (writeAttempt === MAX_WRITE_ATTEMPTS) throw error;
      log.warn('digest-outcome-not-stored', { account, attempt: writeAttempt, ...describeError(error) });
      return update.latest;
    }
  }

  /** Returns undefined after a conflict. The write that ends a digest also adds its row to the history. */
  function save(account: AccountId, { latest, digest, sent }: DigestUpdate): Promise<StoredPreferences | undefined> {
    const row = toDigestRow(account, { before: latest.preferences.digest, after: digest, sent });
    return preferences.replace(account, withDigest(latest, digest), row && [toWrite(row)]);
  }

  function logIfEnded(account: AccountId, digest: Digest): void {
    if (hasRunEnded(digest)) log.info('digest-ended', { account, digest: digest.status, ...digest.last });
  }

  return { run };
}

const hasRunEnded = (digest: Digest): boolean => digest.status !== 'planned' || digest.run === undefined;

const withDigest = ({ version, preferences }: StoredPreferences, digest: Digest): StoredPreferences => ({
  version,
  preferences: { ...preferences, digest },
});

/**
 * Applies the change if this run still holds the claim, which its `until` identifies. Otherwise, as when the owner has
 * turned the digest off meanwhile, the stored state stays and only gets the outcome.
 */
function applyChange(
  { preferences: { digest } }: StoredPreferences,
  claimed: ClaimedPreferences,
  change: DigestChange,
): Digest {
  const { claim } = claimed.digest.run;
  if (digest?.status === 'planned' && digest.run?.claim?.until === claim.until) {
    return change({ ...digest, run: { ...digest.run, claim: digest.run.claim } });
  }
  const { last } = change(claimed.digest);
  return { ...(digest ?? { status: 'off' }), ...(last === undefined ? {} : { last }) };
}
