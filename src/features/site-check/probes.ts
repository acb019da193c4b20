import * as z from 'zod/mini';
import { type AuditEntry, createAudit } from '../../base/runtime/audit';
import type { AccountId, Instant } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { unlessRefused } from '../../base/shared/errors';
import { asRecord } from '../../base/shared/parse';
import { refreshStateFieldId } from '../../site/subjects/fields/state-field-id';
import type { Services } from '../module';
import { failed, notChecked, works } from './core/results';
import type { Recorder } from './reads/recorder';
import { NAMED_FIELDS, type Samples } from './reads/samples';
import type { CheckResult, SiteFault } from './state';

export type ProbeDeps = Pick<Services, 'jira' | 'store' | 'clock' | 'moduleId'> & {
  recorder: Recorder;
  samples: Samples;
};

/**
 * Tests that Baton can look up users, groups, roles, and email addresses. Without an admin, it looks up its own
 * account, which can detect a refusal but not a withheld address.
 */
export async function probePeople(
  { recorder: { record }, jira: cachedJira, clock }: ProbeDeps,
  admin: AccountId | undefined,
): Promise<CheckResult> {
  const fail = (fault: SiteFault): CheckResult => failed(fault, clock.now());
  if (!(await record(({ jira }) => jira.mayBrowseUsers()))) return fail('users-hidden');
  const account = admin ?? (await cachedJira.fetchOwnAccount());
  const lookups = [
    record(({ jira }) => jira.fetchProfiles([account])),
    record(({ jira }) => jira.mayReadGroups()),
    record(({ jira }) => jira.mayReadRoles()),
    record(({ jira }) => jira.fetchEmails([account])),
  ] as const;
  // If one fails, the answers of the others are still recorded.
  await Promise.allSettled(lookups);
  const [profiles, mayReadGroups, mayReadRoles, emails] = await Promise.all(lookups);
  if (profiles.length === 0) return fail('users-hidden');
  if (mayReadGroups === false) return fail('groups-hidden');
  if (mayReadRoles === false) return fail('roles-hidden');
  if (emails === undefined) return fail('addresses-refused');
  if (admin !== undefined && !emails.has(admin)) return fail('address-missing');
  // Undefined means that the site has no group or space to test with.
  return mayReadGroups && mayReadRoles ? works(clock.now()) : notChecked('no-space');
}

/** Looks for the field "Baton approval" anew, and keeps its ID. Jira may list it to an admin, but not to Baton. */
export async function probeStateField(deps: ProbeDeps, admin: AccountId | undefined): Promise<CheckResult | undefined> {
  const { recorder, clock } = deps;
  const forApp = await recorder.record(({ jira }) => jira.fetchFieldsAsApp());
  const forAdmin = admin === undefined ? [] : await recorder.record(({ jira }) => jira.fetchFields());
  const { id, isListed } = await refreshStateFieldId(deps, [...forApp, ...forAdmin]);
  if (isListed) return works(clock.now());
  // The daily run lacks the admin's list, so it keeps the last result for a field that was found before.
  if (admin === undefined && id !== undefined) return undefined;
  return failed('field-unlisted', clock.now());
}

const named = z.object({ id: z.string(), name: z.string() });

/**
 * Tests that Jira, which translates names, gives Baton the same ones as a person. It reads one work item as the app and
 * as the current person, and asks for the same language both times.
 */
export async function probeNames({ recorder: { record }, samples, clock }: ProbeDeps): Promise<CheckResult> {
  const [appItem] = await samples.recentWorkItems();
  const [userItem] = await record(({ jira }) => jira.fetchWorkItemsAsUser(appItem ? [appItem.id] : [], NAMED_FIELDS));
  const matches = NAMED_FIELDS.flatMap((field) => {
    const forApp = named.safeParse(appItem?.fields[field]).data;
    const forUser = named.safeParse(userItem?.fields[field]).data;
    const isSameValue = forApp !== undefined && forApp.id === forUser?.id;
    return isSameValue ? [forApp.name === forUser.name] : [];
  });
  if (matches.length === 0) return notChecked('no-work-item');
  return matches.includes(false) ? failed('names-differ', clock.now()) : works(clock.now());
}

/** Checks a page that the current person can open, inside a folder if there is one. */
export async function probePageAccess(
  { recorder: { record }, samples, clock }: ProbeDeps,
  admin: AccountId,
): Promise<CheckResult> {
  // The admin can open these pages, so each answer should be true. Undefined means that Confluence refused to say.
  const mayRead = (id: string) => record(({ confluence }) => confluence.mayRead(id, admin));
  const inFolder = await unlessRefused(samples.adminPageInFolder());
  const page = inFolder ?? (await unlessRefused(samples.adminPageOutsideFolder()));
  if (page === undefined) return notChecked('no-page');

  const answer = await mayRead(page.id);
  if (answer === false) return failed('checks-wrong', clock.now());
  if (answer === undefined) {
    const other = await samples.adminPageOutsideFolder();
    const isOnlyInFolders = other !== undefined && (await mayRead(other.id)) !== undefined;
    return failed(isOnlyInFolders ? 'folders-hidden' : 'checks-refused', clock.now());
  }
  if (inFolder === undefined) return { status: 'works', at: clock.now(), isBelowFolder: false };
  const restrictions = await unlessRefused(record(({ confluence }) => confluence.fetchViewRestrictions(page.id)));
  if (restrictions === undefined) return failed('folders-hidden', clock.now());
  return { status: 'works', at: clock.now(), isBelowFolder: true };
}

/** Other changes, such as comments and links, update a work item without the event that Baton listens to. */
const REPORTED_FIELDS = ['summary', 'description', 'status', 'assignee', 'priority', 'labels'];
const RECENT_MS = 2 * DAY_MS;

/** The times of the latest changes that Jira should have reported, including Baton's own. */
export async function fetchRecentJiraChanges({ samples, clock }: ProbeDeps): Promise<readonly Instant[]> {
  const times = (await samples.recentWorkItems()).flatMap(({ fields, history }) => [
    Date.parse(String(fields.created)),
    ...(history?.changes ?? [])
      .filter((change) => change.items.some(({ field }) => REPORTED_FIELDS.includes(field)))
      .map(({ at }) => at),
  ]);
  return times.filter((at) => clock.now() - at < RECENT_MS);
}

const RECENT_ENTRIES = 25;

/** Looks for the last click in the audit log, because click handling has no time or budget to record anything else. */
export async function findLastSlackClick({ store, clock }: ProbeDeps): Promise<AuditEntry | undefined> {
  const range = { from: clock.now() - 7 * DAY_MS, to: clock.now() };
  const query = { index: 'by-time', range, descending: true, limit: RECENT_ENTRIES } as const;
  const { entries } = await createAudit({ store }).loadPage(query);
  return entries.find(({ event, context }) => (event.via ?? asRecord(context).via) === 'slack');
}
