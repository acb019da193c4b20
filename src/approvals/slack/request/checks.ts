import { type AccountId, type SlackUserId, toSlackUserId } from '../../../base/shared/brand';
import { TransientError } from '../../../base/shared/errors';
import { inParallel } from '../../../base/shared/parallel';
import { err, ok, type Result } from '../../../base/shared/result';
import type { SlackClient } from '../../../clients/slack/client';
import type { Services } from '../../../features/module';
import { createSenders } from '../../../messaging/bridge/clicks/senders';
import type { SlackOrigin } from '../../../messaging/bridge/requests/parse';
import { mismatchOf } from '../../../site/people/core/identity';
import type { SubjectState } from '../../../site/subjects/core/model';
import type { Reference } from '../../../site/subjects/core/reference';

type Deps = Pick<Services, 'clientOf' | 'connections' | 'people' | 'jira' | 'subjects' | 'rights'>;

/** A subject that the requester can open. */
export type AccessibleSubject = { readonly requester: AccountId; readonly state: SubjectState };

const LINK_FIRST = 'Type `/baton link` in any channel to link your Atlassian account, then try again.';
const NOT_LINKED = `Baton doesn’t know which Atlassian account is yours. ${LINK_FIRST}`;
const NOT_TRUSTED = `Only people with a linked account can request approval from Slack. ${LINK_FIRST}`;
const SIGN_IN = 'An admin has turned off acting from Slack. Open the work item or page, and request approval there.';
const INACTIVE = 'Your Atlassian account isn’t active, so you can’t request approval.';

const notFound = ({ kind }: Reference): string =>
  kind === 'page'
    ? 'Baton can’t find this page, or you can’t open it. Check the link, or request approval in Confluence.'
    : 'Baton can’t find this work item, or you can’t open it. Check the key, or request approval in Jira.';

/** The error names Jira, so that the person is told that Jira isn't responding. */
const stillLooking = (): TransientError => new TransientError('jira person-not-resolved');

/** Checks the sender's account, and that it can open the subject. The refusal is mrkdwn. */
export async function admit(
  deps: Deps,
  sender: SlackOrigin,
  reference: Reference,
): Promise<Result<AccessibleSubject, string>> {
  const { connections, jira, subjects, rights } = deps;
  if (!(await connections.all()).settings.actWithoutLogin) return err(SIGN_IN);
  const account = await accountOfSender(deps, sender);
  if (!account.ok) return account;
  const requester = account.value;
  // The account comes first, so that this refusal doesn't reveal whether the subject exists.
  const active = await rights.accountRightsOf(requester);
  if (!active.ok && active.error === 'inactive') return err(INACTIVE);

  const url = await jira.siteUrl();
  const { host } = new URL(url);
  if ((reference.host ?? host) !== host) return err(`This link leads to another site. Baton works with ${host} here.`);
  const state = await subjects.read({ kind: reference.kind, id: reference.id, url });
  const mayOpen = state !== undefined && (await rights.rightsOf(state.subject, requester)).ok;
  return mayOpen ? ok({ requester, state }) : err(notFound(reference));
}

async function accountOfSender({ clientOf, people }: Deps, sender: SlackOrigin): Promise<Result<AccountId, string>> {
  const { linkOf, accountOf, trustOf } = people.trust;
  const found = await accountOf(sender.team, sender.user);
  if (!found.ok && found.error === 'still-looking') throw stillLooking();
  if (!found.ok) return err(NOT_LINKED);
  const trusted = await createSenders({ clientOf, linkOf, accountOf, trustOf }).trusted(sender, found.value);
  if (trusted.ok) return found;
  return err(trusted.error === 'link-not-trusted' ? NOT_TRUSTED : NOT_LINKED);
}

const MAX_CONCURRENT = 5;

export type RequesterWorkspace = { readonly team: SlackOrigin['team']; readonly client: Pick<SlackClient, 'userById'> };

/** Finds the accounts of the chosen Slack users. Fails with a plain-text message naming anyone who can't be asked. */
export async function accountsOfChosen(
  deps: Pick<Deps, 'people'>,
  workspace: RequesterWorkspace,
  users: readonly string[],
): Promise<Result<readonly AccountId[], string>> {
  const found = await inParallel(MAX_CONCURRENT, users, (user) =>
    accountOfChosen(deps, workspace, toSlackUserId(user)),
  );
  const problems = found.flatMap((each) => (each.ok ? [] : [each.error]));
  if (problems.length === 0) return ok(found.flatMap((each) => (each.ok ? [each.value] : [])));
  return err(`${[...new Set(problems)].slice(0, MAX_NAMED).join(' ')} Choose someone else.`);
}

const MAX_NAMED = 3;

async function accountOfChosen(
  { people }: Pick<Deps, 'people'>,
  { team, client }: RequesterWorkspace,
  user: SlackUserId,
): Promise<Result<AccountId, string>> {
  const member = await client.userById(user);
  if (member === undefined) return err('Baton can’t find one of these people in Slack.');
  const name = member.fullName ?? member.name ?? 'One of these people';
  const mismatch = mismatchOf(member, team);
  if (mismatch === 'slack-bot') return err(`${name} is an app, and can’t approve.`);
  if (mismatch === 'slack-deactivated') return err(`${name} is deactivated, and can’t approve.`);

  // A guest has an account only through a link.
  const found = await people.trust.accountOf(team, user);
  if (found.ok) return found;
  if (found.error === 'still-looking') throw stillLooking();
  if (mismatch === 'slack-elsewhere') return err(`${name} isn’t a member of this workspace.`);
  return err(
    mismatch === 'slack-guest'
      ? `${name} is a guest without a linked Atlassian account.`
      : `Baton can’t find an Atlassian account for ${name}.`,
  );
}
