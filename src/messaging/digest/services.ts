import type { Host } from '../../base/ports';
import { runEach } from '../../base/runtime/background/run-each';
import { type AccountId, accountsAmong } from '../../base/shared/brand';
import { lazily } from '../../base/shared/lazily';
import { loadWallClock } from '../../base/time/wall-clock';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { MailApi } from '../../clients/mail/mail-api';
import type { SlackClient } from '../../clients/slack/client';
import type { Directory } from '../../site/people/directory';
import type { Profiles } from '../../site/people/profiles';
import type { SubjectAccess } from '../../site/subjects/access/access';
import type { Homes } from '../../site/subjects/homes';
import { peopleIn } from '../core/inbox';
import { createOutages } from '../delivery/failures/outages';
import { createInboxLoader } from '../delivery/inbox';
import { createPreferences } from '../delivery/preferences';
import { createEmailSender, createSlackSender } from '../delivery/sending/senders';
import { WORDING, wordingIn } from '../templates/store';
import type { Connection, Connections } from '../workspaces/connections';
import { type DigestContent, groupedByDue, SHOWN_IN_DIGEST } from './content';
import { createDigests } from './digests';
import { createDigestMail } from './mail';
import { createDigestPost } from './slack';
import { digestsTask } from './tasks';

export type DigestServices = Host & {
  profiles: Profiles;
  directory: Directory;
  connections: Connections;
  clientOf: (connection: Connection) => SlackClient;
  jira: Jira;
  mail: MailApi;
  access: Pick<SubjectAccess, 'fetchAccess'>;
  inboxes: Parameters<typeof createInboxLoader>[0];
  homes: Pick<Homes, 'resolveHome'>;
};

/** Sends the digests of these people, if they are due. */
export async function sendDigests(deps: DigestServices, accounts: readonly AccountId[]): Promise<void> {
  const { store, clock, log, profiles, directory, connections, clientOf, jira, mail, homes } = deps;
  const loadInbox = createInboxLoader(deps.inboxes, deps.access);
  const outages = createOutages(deps, 'slack');
  // Read Slack's outage state along with the wording, so that tracking outages costs no extra call.
  const wording = lazily(async () => {
    const values = await store.getMany([WORDING, outages.ref]);
    outages.learn(values);
    return wordingIn(values, log);
  });

  async function buildContent(account: AccountId, timeZone: string): Promise<DigestContent> {
    const [inbox, wallClock] = await Promise.all([
      loadInbox(account, { tasks: SHOWN_IN_DIGEST, requests: 0 }),
      loadWallClock(),
    ]);
    const at = clock.now();
    const { tasks, groups } = groupedByDue(
      inbox.tasks.filter(({ isPaused }) => !isPaused),
      wallClock.endOfDay(timeZone, at),
    );
    // The digest links to My work in a product that the reader has. A visible work item, one with a key, proves that
    // they have Jira. Otherwise that takes a lookup, which an empty digest skips because it isn't sent.
    const seesWorkItem = tasks.some(({ subject }) => subject.kind === 'work-item' && subject.key !== '');
    const opensJira = seesWorkItem || tasks.length === 0;
    const home = await homes.resolveHome(account, opensJira ? 'work-item' : undefined);
    const namedAccounts = accountsAmong(peopleIn(groups.flatMap((group) => group.tasks)));
    const accounts = [...new Set([account, ...namedAccounts])];
    const people = await directory.find(accounts);
    await directory.throwIfUnavailable(accounts, people);
    return {
      account,
      at,
      timeZone,
      tasks,
      groups,
      requests: inbox.requests.filter(({ waitsForOthers, isPaused }) => waitsForOthers && !isPaused),
      people,
      pageUrl: home.url,
      isWithoutJira: home.product === 'confluence',
      wording: await wording(),
    };
  }

  const retryDelaysMs = new Map<AccountId, number>();
  const digests = createDigests({
    clock,
    log,
    preferences: createPreferences(deps),
    loadWallClock,
    outages,
    retryIn: (account, delayMs) => retryDelaysMs.set(account, delayMs),
    policy: async () => (await connections.all()).mechanism,
    isActive: async (account) => (await profiles.fetchByIds([account])).get(account)?.active === true,
    buildContent,
    post: createDigestPost(createSlackSender({ connections, clientOf, outages })),
    email: createDigestMail(createEmailSender({ jira, mail })),
  });
  await runEach(log, 'digest', accounts, digests.run);
  if (retryDelaysMs.size === 0) return;

  // One task retries all failed posts, once the last of them is due.
  const longestDelayMs = Math.max(...retryDelaysMs.values());
  const delaySeconds = Math.max(1, Math.ceil(longestDelayMs / 1_000));
  await deps.queue.push(
    'commands',
    digestsTask.of({ type: 'digests', digests: [...retryDelaysMs.keys()] }),
    delaySeconds,
  );
}
