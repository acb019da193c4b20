import * as z from 'zod/mini';
import { type AuditEntry, createAudit } from '../../base/ledger/audit';
import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { PermanentError } from '../../base/shared/errors';
import { asRecord } from '../../base/shared/parse';
import type { RecentPage } from '../../clients/atlassian/confluence/probes';
import type { Services } from '../module';
import { failed, notChecked, works } from './core/results';
import type { CheckResult, SiteFault } from './state';

export type ProbeDeps = Pick<Services, 'jira' | 'confluence' | 'store' | 'clock'>;

/**
 * Tests that Baton can look up users, groups, roles, and email addresses. Without an admin, it looks up its own
 * account, which can detect a refusal but not a withheld address.
 */
export async function probePeople({ jira, clock }: ProbeDeps, admin: AccountId | undefined): Promise<CheckResult> {
  const fail = (fault: SiteFault): CheckResult => failed(fault, clock.now());
  if (!(await jira.mayBrowseUsers())) return fail('users-hidden');
  const account = admin ?? (await jira.fetchOwnAccount());
  const [profiles, mayReadGroups, mayReadRoles, emails] = await Promise.all([
    jira.fetchProfiles([account]),
    jira.mayReadGroups(),
    jira.mayReadRoles(),
    jira.fetchEmails([account]),
  ]);
  if (profiles.length === 0) return fail('users-hidden');
  if (mayReadGroups === false) return fail('groups-hidden');
  if (mayReadRoles === false) return fail('roles-hidden');
  if (emails === undefined) return fail('addresses-refused');
  if (admin !== undefined && !emails.has(admin)) return fail('address-missing');
  // Undefined means that the site has no group or space to test with.
  return mayReadGroups && mayReadRoles ? works(clock.now()) : notChecked('no-space');
}

const NAMED_FIELDS = ['issuetype', 'status', 'priority'];
const named = z.object({ id: z.string(), name: z.string() });

/**
 * Tests that Jira, which translates names, gives Baton the same ones as a person. It reads one work item as the app and
 * as the current person, and asks for the same language both times.
 */
export async function probeNames({ jira, clock }: ProbeDeps): Promise<CheckResult> {
  // Jira refuses a search without a condition.
  const search = { jql: 'created >= -10000d ORDER BY updated DESC', fields: NAMED_FIELDS, limit: 1 };
  const [appItem] = (await jira.searchWorkItems(search)).items;
  const [userItem] = appItem === undefined ? [] : await jira.fetchWorkItemsAsUser([appItem.id], NAMED_FIELDS);
  const matches = NAMED_FIELDS.flatMap((field) => {
    const forApp = named.safeParse(appItem?.fields[field]).data;
    const forUser = named.safeParse(userItem?.fields[field]).data;
    const isSameValue = forApp !== undefined && forApp.id === forUser?.id;
    return isSameValue ? [forApp.name === forUser.name] : [];
  });
  if (matches.length === 0) return notChecked('no-work-item');
  return matches.includes(false) ? failed('names-differ', clock.now()) : works(clock.now());
}

const MAX_PAGES_TRIED = 3;

/** Checks a page that the current person can open, plus a page inside a folder if there is one. */
export async function probePageAccess(
  { confluence, clock }: ProbeDeps,
  admin: AccountId,
  pages: readonly RecentPage[],
): Promise<CheckResult> {
  async function findOpenablePage(candidates: readonly RecentPage[]): Promise<string | undefined> {
    for (const { id } of candidates.slice(0, MAX_PAGES_TRIED)) {
      if ((await confluence.fetchPageTitleAsUser(id)) !== undefined) return id;
    }
    return undefined;
  }

  const outsideFolder = await findOpenablePage(pages.filter(({ isInFolder }) => !isInFolder));
  const inFolder = await findOpenablePage(pages.filter(({ isInFolder }) => isInFolder));
  const ids = [outsideFolder, inFolder].filter((id) => id !== undefined);
  if (ids.length === 0) return notChecked('no-page');

  // The admin can open these pages, so each answer should be true. Undefined means that Confluence refused to say.
  const answers = await Promise.all(ids.map((id) => confluence.mayRead(id, admin)));
  if (answers[0] === undefined) return failed('checks-refused', clock.now());
  if (answers.includes(false)) return failed('checks-wrong', clock.now());
  const restrictions =
    inFolder === undefined ? [] : await confluence.fetchViewRestrictions(inFolder).catch(ignoreRefusal);
  if (answers.includes(undefined) || restrictions === undefined) return failed('folders-hidden', clock.now());
  return { status: 'works', at: clock.now(), isBelowFolder: inFolder !== undefined };
}

function ignoreRefusal(error: unknown): undefined {
  if (error instanceof PermanentError) return undefined;
  throw error;
}

/** Other changes, such as comments and links, update a work item without the event that Baton listens to. */
const REPORTED_FIELDS = ['summary', 'description', 'status', 'assignee', 'priority', 'labels'];

/** The times of the latest changes that Jira should have reported, including Baton's own. */
export async function fetchRecentJiraChanges({ jira }: ProbeDeps): Promise<readonly Instant[]> {
  const search = { jql: 'updated >= -2d ORDER BY updated DESC', fields: ['created'], changelog: true, limit: 3 };
  const { items } = await jira.searchWorkItems(search);
  return items.flatMap(({ fields, history }) => [
    Date.parse(String(fields.created)),
    ...(history?.changes ?? [])
      .filter((change) => change.items.some(({ field }) => REPORTED_FIELDS.includes(field)))
      .map(({ at }) => at),
  ]);
}

const RECENT_ENTRIES = 25;

/** Looks for the last click in the audit log, because click handling has no time or budget to record anything else. */
export async function findLastSlackClick({ store, clock }: ProbeDeps): Promise<AuditEntry | undefined> {
  const range = { from: clock.now() - 7 * DAY_MS, to: clock.now() };
  const query = { index: 'by-time', range, descending: true, limit: RECENT_ENTRIES } as const;
  const { entries } = await createAudit({ store }).loadPage(query);
  return entries.find(({ event, context }) => (event.via ?? asRecord(context).via) === 'slack');
}
