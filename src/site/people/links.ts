import * as z from 'zod/mini';
import type { Clock, EntityWrite, Store, StoreRef } from '../../base/ports';
import { type AuditEntry, toAuditWrite } from '../../base/runtime/audit';
import { type KeptTaskPorts, queueKeptTask } from '../../base/runtime/background/kept-tasks';
import { keyPart, retryOnConflict, writeNext } from '../../base/runtime/document';
import { type AccountId, toAccountId, toSlackTeamId, toSlackUserId } from '../../base/shared/brand';
import { withoutNewer } from '../../base/shared/newer-rows';
import { inChunks, inParallel, inParallelUpTo, inSequence } from '../../base/shared/parallel';
import { readOrThrow } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import { aliasesOf, decideLink, isSamePair, type LinkRefusal, slackUserKey } from './core/identity';
import type { KnownWorkspace, Link, SlackPair } from './core/model';
import { relinkedTask } from './tasks';

/**
 * A link says that an Atlassian account and a Slack user are the same person, whatever their emails are. It is stored
 * in two rows, its "ends", so that it can be found by either.
 */

const teamId = z.pipe(z.string(), z.transform(toSlackTeamId));
const userId = z.pipe(z.string(), z.transform(toSlackUserId));
const link = z.lazy(() =>
  z.object({
    account: z.pipe(z.string(), z.transform(toAccountId)),
    team: teamId,
    user: userId,
    trust: z.enum(['verified', 'admin']),
    since: z.number(),
    by: z.pipe(z.string(), z.transform(toAccountId)),
  }),
);
const record = z.lazy(() =>
  z.object({ version: z.number(), data: z.object({ v: z.literal(1), link: z.optional(link) }) }),
);

/** One side of a link: the account or the Slack user. Version 0 means that it is not stored yet. */
export type LinkEnd = { readonly key: string; readonly version: number; readonly link: Link | undefined };

/** The index partition that `list` reads. Only the account's end is in it, so that each link appears once. */
export const LISTED = 'accounts';
const UNLISTED = 'none';

export const accountKey = (account: AccountId): string => `account:${keyPart(account)}`;
export const userKey = ({ team, user }: SlackPair): string => `user:${keyPart(`${team}:${user}`)}`;
export const linkRef = (key: string): StoreRef => ({ entity: 'link', key });

export function parseEnd(key: string, value: unknown): LinkEnd {
  if (value === undefined) return { key, version: 0, link: undefined };
  const { version, data } = readOrThrow(record, value, 'stored link');
  return { key, version, link: data.link };
}

/** Whether a link was removed from this side. Also true if a link was started but never completed. */
const wasUnlinked = ({ version, link }: LinkEnd): boolean => version > 0 && link === undefined;

/** What the ends of a Slack user's aliases say together. An account has one link, so two links name two accounts. */
export function parseUserEnds(
  aliases: readonly SlackPair[],
  values: ReadonlyMap<string, unknown>,
): { readonly links: readonly Link[]; readonly wasUnlinked: boolean } {
  const ends = aliases.map(userKey).map((key) => parseEnd(key, values.get(key)));
  return { links: ends.flatMap(({ link }) => link ?? []), wasUnlinked: ends.some(wasUnlinked) };
}

/** Removing a link leaves an empty record behind, which only shows that a link once existed. */
export function toEndWrite({ key, version }: LinkEnd, next: Link | undefined): Required<EntityWrite> {
  const list = next !== undefined && key === accountKey(next.account) ? LISTED : UNLISTED;
  const value = { version: version + 1, list, since: next?.since ?? 0, data: { v: 1, link: next } };
  return { entity: 'link', key, value, ifVersion: version };
}

type Deps = {
  store: Store;
  clock: Clock;
  correlation: string;
  /** Drops cached data about these people. */
  forget: (ids: readonly AccountId[], pairs: readonly SlackPair[]) => Promise<void>;
  scheduleRelink: ScheduleRelink;
  knownWorkspaces: () => Promise<readonly KnownWorkspace[]>;
};

type WantedLink = Omit<Link, 'since'>;
type LinkResult = Result<{ readonly link: Link; readonly changed: boolean }, LinkRefusal>;
/** The account's side is the first entry in `ends`. */
type LinkChange = {
  readonly ends: readonly { readonly end: LinkEnd; readonly next: Link | undefined }[];
  readonly by: AccountId;
  readonly event: AuditEntry['event'];
};

const PAGE_SIZE = 100;
/** A link takes up to four of a commit's 25 writes. */
const LINKS_PER_COMMIT = 5;
/** Each new end takes a call of its own, so a file of 500 links takes 1,300. This uses under half of the store's rate. */
const COMMITS_AT_ONCE = 20;

/**
 * Manages links between accounts and Slack users. Both sides are written in one commit, so neither can end up with two
 * links.
 */
export function createLinks({ store, clock, correlation, forget, scheduleRelink, knownWorkspaces }: Deps) {
  async function loadEnds(keys: readonly string[]): Promise<readonly LinkEnd[]> {
    const values = await store.getMany(keys.map(linkRef));
    return keys.map((key) => parseEnd(key, values.get(key)));
  }

  async function loadByAccounts(ids: readonly AccountId[]): Promise<ReadonlyMap<AccountId, Link>> {
    const ends = await loadEnds([...new Set(ids)].map(accountKey));
    return new Map(ends.flatMap(({ link }) => (link === undefined ? [] : [[link.account, link] as const])));
  }

  async function loadByUser(pair: SlackPair): Promise<Link | undefined> {
    return parseEnd(userKey(pair), await store.getEntity('link', userKey(pair))).link;
  }

  /** Keyed by `workspace:user`. Of two links, it returns the one from another workspace, which reveals the conflict. */
  async function loadByUsers(pairs: readonly SlackPair[]): Promise<ReadonlyMap<string, Link>> {
    const workspaces = await knownWorkspaces();
    const keys = new Set(pairs.flatMap((pair) => aliasesOf(pair, workspaces)).map(userKey));
    const values = await store.getMany([...keys].map(linkRef));
    return new Map(
      pairs.flatMap((pair) => {
        const link = parseUserEnds(aliasesOf(pair, workspaces), values).links.at(-1);
        return link === undefined ? [] : [[slackUserKey(pair), link] as const];
      }),
    );
  }

  async function link(wanted: WantedLink): Promise<LinkResult> {
    const [result] = await linkAll([wanted]);
    if (result === undefined) throw new TypeError('each link has a result');
    return result;
  }

  /** Returns one result for each link. No two of them may name the same account or Slack user. */
  async function linkAll(all: readonly WantedLink[]): Promise<readonly LinkResult[]> {
    await scheduleRelink(all.map(({ account }) => account));
    const results = await inParallelUpTo(COMMITS_AT_ONCE, inChunks(LINKS_PER_COMMIT, all), (some) =>
      retryOnConflict('link', () => tryToLink(some)),
    );
    return results.flat();
  }

  /** Returns undefined if another write came first. */
  async function tryToLink(some: readonly WantedLink[]): Promise<readonly LinkResult[] | undefined> {
    const workspaces = await knownWorkspaces();
    const keysOf = (wanted: WantedLink) => [accountKey(wanted.account), ...aliasesOf(wanted, workspaces).map(userKey)];
    const values = await store.getMany(some.flatMap(keysOf).map(linkRef));
    const plans = await inSequence(some, (wanted) =>
      planLink(
        wanted,
        keysOf(wanted).map((key) => parseEnd(key, values.get(key))),
      ),
    );
    const changes = plans.flatMap(({ change }) => change ?? []);
    const isStored = changes.length === 0 || (await commitChanges(changes));
    return isStored ? plans.map(({ result }) => result) : undefined;
  }

  /** `stored` are the account's end, and then those of the Slack user. Also unlinks the account's previous Slack user. */
  async function planLink(
    wanted: WantedLink,
    stored: readonly LinkEnd[],
  ): Promise<{ readonly result: LinkResult; readonly change?: LinkChange }> {
    const [accountEnd, userEnd] = bothEnds(stored);
    const userLinks = stored.slice(1).flatMap(({ link }) => link ?? []);
    const ofUser = userLinks.find(({ account }) => account !== wanted.account) ?? userLinks[0];
    const decided = decideLink({ ofAccount: accountEnd.link, ofUser }, wanted);
    if (!decided.ok) return { result: decided };
    if (decided.value === 'unchanged' && accountEnd.link !== undefined)
      return { result: ok({ link: accountEnd.link, changed: false }) };

    const next = { ...wanted, since: clock.now() };
    const oldLink = accountEnd.link;
    const hasMoved = oldLink !== undefined && !isSamePair(oldLink, wanted);
    const oldUserEnds = hasMoved ? await loadEnds([userKey(oldLink)]) : [];
    const ends = [
      { end: accountEnd, next },
      { end: userEnd, next },
      ...oldUserEnds.map((end) => ({ end, next: undefined })),
    ];
    const event = { type: 'person.linked', ...auditedChange(accountEnd.link, next) };
    return { result: ok({ link: next, changed: true }), change: { ends, by: wanted.by, event } };
  }

  async function unlink(account: AccountId, by: AccountId): Promise<Result<Link, 'not-linked'>> {
    await scheduleRelink([account]);
    return retryOnConflict('link', async () => {
      const [accountEnd] = await loadEnds([accountKey(account)]);
      if (accountEnd?.link === undefined) return err('not-linked');
      const userEnds = await loadEnds([userKey(accountEnd.link)]);
      const ends = [accountEnd, ...userEnds].map((end) => ({ end, next: undefined }));
      const event = { type: 'person.unlinked', ...auditedChange(accountEnd.link, undefined) };
      const written = await commitChanges([{ ends, by, event }]);
      return written ? ok(accountEnd.link) : undefined;
    });
  }

  /** Returns false if another write came first. */
  async function commitChanges(changes: readonly LinkChange[]): Promise<boolean> {
    const ends = changes.flatMap((change) => change.ends);
    for (const { end } of ends) {
      if (end.version > 0) continue;
      // Create an empty row first, because a commit can check a version but can't require that a key is new.
      const blank = toEndWrite(end, undefined).value;
      if (!(await writeNext(store, { entity: 'link', key: end.key, version: 0 }, blank))) return false;
    }
    if ((await store.commit(changes.flatMap(toWrites))) === 'conflict') return false;

    const links = ends.flatMap(({ end, next }) => [end.link ?? [], next ?? []].flat());
    const workspaces = await knownWorkspaces();
    const aliases = links.flatMap((link) => aliasesOf(link, workspaces));
    const pairs = [...new Map(aliases.map((alias) => [userKey(alias), alias])).values()];
    await forget([...new Set(links.map((link) => link.account))], pairs);
    return true;
  }

  function toWrites({ ends, by, event }: LinkChange): readonly EntityWrite[] {
    const writes = ends.map(({ end, next }) => toEndWrite({ ...end, version: Math.max(end.version, 1) }, next));
    const [accountWrite] = writes;
    if (accountWrite === undefined) throw new TypeError('a link has two ends');
    const auditFields = { record: accountWrite.key, sequence: accountWrite.ifVersion, at: clock.now(), actor: by };
    return [...writes, toAuditWrite({ ...auditFields, list: 'settings', correlation, event })];
  }

  /** Returns one page of links, newest first. Recent changes may be missing, because the index lags behind. */
  async function list(cursor?: string): Promise<{ links: readonly Link[]; cursor: string | undefined }> {
    const newest = { index: 'by-list', partition: [LISTED], descending: true, limit: PAGE_SIZE };
    const page = await store.query({ entity: 'link', ...newest, cursor });
    const links = withoutNewer(page.rows, ({ key, value }) => parseEnd(key, value)).flatMap((end) => end.link ?? []);
    return { links, cursor: page.cursor };
  }

  return { loadByAccounts, loadByUser, loadByUsers, link, linkAll, unlink, list };
}

export type Links = ReturnType<typeof createLinks>;

function bothEnds(ends: readonly LinkEnd[]): readonly [LinkEnd, LinkEnd] {
  const [first, second] = ends;
  if (first === undefined || second === undefined) throw new TypeError('a link has two ends');
  return [first, second];
}

const auditedChange = (before: Link | undefined, after: Link | undefined) => ({
  account: (after ?? before)?.account,
  before: before && auditedLink(before),
  after: after && auditedLink(after),
});

const auditedPair = z.lazy(() => z.optional(z.object({ team: teamId, user: userId })));
const auditedPairs = z.lazy(() =>
  z.object({ type: z.enum(['person.linked', 'person.unlinked']), before: auditedPair, after: auditedPair }),
);

/** The keys of the Slack users' ends that an audit event names. Empty for an event that isn't about a link. */
export function userKeysIn(event: unknown): readonly string[] {
  const { before, after } = auditedPairs.safeParse(event).data ?? {};
  return [before, after].filter((pair) => pair !== undefined).map(userKey);
}

const auditedLink = ({ team, user, trust }: Link) => ({ team, user, trust });

/** Longer than an invocation can run, so by then the link has either been written or never will be. */
const RELINK_DELAY_SECONDS = 30;
const ACCOUNTS_PER_TASK = 25;

/**
 * Moves open requests to a person's new Slack user. The task is queued before the link is written, so that a crash
 * can't skip it. If no new link is written, the task changes nothing.
 */
export function createRelinkScheduler(ports: KeptTaskPorts) {
  return async function scheduleRelink(accounts: readonly AccountId[]): Promise<void> {
    await inParallel(inChunks(ACCOUNTS_PER_TASK, accounts), (relinked) =>
      queueKeptTask(ports, relinkedTask.of({ type: 'relinked', relinked }), RELINK_DELAY_SECONDS),
    );
  };
}

export type ScheduleRelink = ReturnType<typeof createRelinkScheduler>;
