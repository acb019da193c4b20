import { APP_COMMAND } from '../../../base/app-names';
import { type AccountId, type Instant, toSlackUserId } from '../../../base/shared/brand';
import { TransientError } from '../../../base/shared/errors';
import { inChunks, inParallelUpTo } from '../../../base/shared/parallel';
import { err, ok, type Result } from '../../../base/shared/result';
import type { Services } from '../../../features/module';
import { createSenders } from '../../../messaging/bridge/clicks/senders';
import type { SlackOrigin } from '../../../messaging/bridge/requests/parse';
import { mismatchOf } from '../../../site/people/core/identity';
import type { SlackPair } from '../../../site/people/core/model';
import type { SubjectState } from '../../../site/subjects/core/model';
import type { Reference } from '../../../site/subjects/core/reference';

/** Checks the people in the `/baton request` form: its sender, and the approvers whom they choose. */

type Deps = Pick<Services, 'clock' | 'clientOf' | 'connections' | 'people' | 'jira' | 'subjects' | 'rights'>;

/** A subject that the requester can open. */
export type AccessibleSubject = { readonly requester: AccountId; readonly state: SubjectState };

const LINK_FIRST = `Type \`${APP_COMMAND} link\` in any channel to link your Atlassian account, then try again.`;
const NOT_LINKED = `Baton doesn’t know which Atlassian account is yours. ${LINK_FIRST}`;
const NOT_TRUSTED = `Only people with a linked account can request approval from Slack. ${LINK_FIRST}`;
const SIGN_IN = 'An admin has turned off acting from Slack. Open the work item or page, and request approval there.';
const INACTIVE = 'Your Atlassian account isn’t active, so you can’t request approval.';

const notFound = ({ kind }: Reference): string =>
  kind === 'page'
    ? 'Baton can’t find this page, or you can’t open it. Check the link, or request approval in Confluence.'
    : 'Baton can’t find this work item, or you can’t open it. Check the key, or request approval in Jira.';

/** Throws the reason for an unanswered lookup: a rate limit, a failure of Slack, or else one of Jira. */
async function throwLookupFailure({ people }: Deps, pair: SlackPair): Promise<never> {
  const retryAfterMs = await people.trust.askedWaitMs();
  if (retryAfterMs !== undefined) throw new TransientError('lookup ratelimited', { retryAfterMs });
  // Called only to throw Slack's error, if Slack is the one that fails.
  await people.fetchMember(pair);
  throw new TransientError('jira person-not-resolved');
}

/** Checks the sender's account, and that it can open the subject. The refusal is mrkdwn. */
export async function admit(
  deps: Deps,
  sender: SlackOrigin,
  reference: Reference,
): Promise<Result<AccessibleSubject, string>> {
  const { connections, jira, subjects, rights } = deps;
  if (!(await connections.all()).settings.actWithoutLogin) return err(SIGN_IN);
  const account = await resolveSenderAccount(deps, sender);
  if (!account.ok) return account;
  const requester = account.value;
  // The account comes first, so that this refusal doesn't reveal whether the subject exists.
  const active = await rights.checkAccountRights(requester);
  if (!active.ok && active.error === 'inactive') return err(INACTIVE);

  const url = await jira.fetchSiteUrl();
  const { host } = new URL(url);
  if ((reference.host ?? host) !== host) return err(`This link leads to another site. Baton works with ${host} here.`);
  const state = await subjects.read({ kind: reference.kind, id: reference.id, url });
  const mayOpen = state !== undefined && (await rights.checkRights(state.subject, requester)).ok;
  return mayOpen ? ok({ requester, state }) : err(notFound(reference));
}

async function resolveSenderAccount(deps: Deps, sender: SlackOrigin): Promise<Result<AccountId, string>> {
  const { clientOf, connections, people } = deps;
  const { resolveLink, resolveAccount, checkTrust } = people.trust;
  const found = await resolveAccount(sender.team, sender.user);
  if (!found.ok && found.error === 'still-looking') return throwLookupFailure(deps, sender);
  if (!found.ok) return err(NOT_LINKED);
  const trusted = await createSenders({ clientOf, connections, resolveLink, resolveAccount, checkTrust }).verifyMatch(
    sender,
    found.value,
  );
  if (trusted.ok) return found;
  return err(trusted.error === 'link-not-trusted' ? NOT_TRUSTED : NOT_LINKED);
}

const MAX_CONCURRENT = 5;

/** No lookup begins after `until`. Matches are cached, so another run continues where this one stopped. */
export type ChosenLookup = { readonly team: SlackOrigin['team']; readonly until: Instant };

/** Finds the accounts of the chosen Slack users. Fails with a plain-text message naming anyone who can't be asked. */
export async function resolveChosenAccounts(
  deps: Deps,
  { team, until }: ChosenLookup,
  users: readonly string[],
): Promise<Result<readonly AccountId[], string>> {
  const results: Result<AccountId, string>[] = [];
  for (const chunk of inChunks(MAX_CONCURRENT, users)) {
    if (deps.clock.now() > until) throw new TransientError('lookups-unfinished', { retryAfterMs: 0 });
    const pairs = chunk.map((user) => ({ team, user: toSlackUserId(user) }));
    results.push(...(await inParallelUpTo(MAX_CONCURRENT, pairs, (pair) => resolveChosenAccount(deps, pair))));
    if (results.filter((result) => !result.ok).length >= MAX_PROBLEMS_SHOWN) break;
  }
  const problems = results.flatMap((result) => (result.ok ? [] : [result.error]));
  if (problems.length === 0) return ok(results.flatMap((result) => (result.ok ? [result.value] : [])));
  return err(`${[...new Set(problems)].slice(0, MAX_PROBLEMS_SHOWN).join(' ')} Choose someone else.`);
}

const MAX_PROBLEMS_SHOWN = 3;

/** A person whom Baton knows costs no call to Slack. */
async function resolveChosenAccount(deps: Deps, pair: SlackPair): Promise<Result<AccountId, string>> {
  const { team, user } = pair;
  const found = await deps.people.trust.resolveAccount(team, user);
  if (found.ok) return found;
  if (found.error === 'still-looking') return throwLookupFailure(deps, pair);

  const member = await deps.people.fetchMember(pair);
  if (member === undefined) return err('Baton can’t find one of these people in Slack.');
  const name = member.fullName ?? member.name ?? 'One of these people';
  const mismatch = mismatchOf(member, team);
  if (mismatch === 'slack-bot') return err(`${name} is an app, and can’t approve.`);
  if (mismatch === 'slack-deactivated') return err(`${name} is deactivated, and can’t approve.`);
  if (mismatch === 'slack-elsewhere') return err(`${name} isn’t a member of this workspace.`);
  return err(
    mismatch === 'slack-guest'
      ? `${name} is a guest without a linked Atlassian account.`
      : `Baton can’t find an Atlassian account for ${name}.`,
  );
}
