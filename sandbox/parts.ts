import { BROKEN_MS, openAssumptions } from './assumptions';
import { createQuota, type Quota } from './atlassian/quota';
import type { StoredClock } from './clock';
import { type ConfluenceTwin, createConfluenceTwin } from './confluence/confluence';
import type { Documents } from './documents';
import type { Faults } from './faults';
import type { Durations } from './forge/durations';
import { createEgressGrants, type EgressGrants } from './forge/egress-grants';
import type { AppModule } from './forge/functions';
import type { Turnstile } from './forge/gate';
import { createHost, type Host } from './forge/host';
import { createKvs, type Kvs, parseEntities } from './forge/kvs/kvs';
import type { Manifest } from './forge/manifest';
import { createRandom } from './forge/random';
import { digest, type License, moduleIdOf, type Site, toSite } from './forge/site';
import { createJiraTwin, type JiraTwin } from './jira/jira';
import { createMailApi } from './mail/api';
import { createMailbox, type Mailbox } from './mail/mailbox';
import { createReceiver, type Receiver } from './receiver';
import { createSlackTwin, type SlackTwin, type SlackUrls } from './slack/slack';
import type { World } from './world/world';

export type Parts = {
  world: World;
  seed: number;
  random: () => number;
  signingSecret: string;
  site: Site;
  host: Host;
  kvs: Kvs;
  quota: Quota;
  jira: JiraTwin;
  confluence: ConfluenceTwin;
  slack: SlackTwin;
  mail: Mailbox;
  egress: EgressGrants;
  receiver: Receiver;
};

export type PartsDeps = {
  manifest: Manifest;
  documents: Documents;
  clock: StoredClock;
  manualClock: boolean;
  durations(): Durations | undefined;
  faults: Faults;
  env: Readonly<Record<string, string>>;
  origin(): string;
  app?: AppModule;
  processes?: number;
  turnstile?: Turnstile;
  indexLagMs?: number;
  license?: License;
  wake(): void;
  changed(): void;
  log(line: string): void;
};

/** The web triggers that serve as request URLs of the Slack app. */
const INTERACTIVITY = 'slack-interactions';
const SLACK_TRIGGERS = {
  events: 'slack-events',
  commands: 'slack-commands',
  options: 'slack-options',
  redirect: 'slack-oauth',
};

/** Creates the emulated products and the host. Their state is in `documents`. */
export function createParts(deps: PartsDeps, { world, seed }: { world: World; seed: number }): Parts {
  const { manifest, documents, clock, faults, env } = deps;
  const random = createRandom(seed);
  const signingSecret = env.SLACK_SIGNING_SECRET ?? digest(`signing secret ${seed}`).slice(0, 32);
  const clientId = env.SLACK_CLIENT_ID ?? '7012.2609';
  const clientSecret = env.SLACK_CLIENT_SECRET ?? digest(`client secret ${seed}`).slice(0, 32);
  const shared = { documents, clock, siteUrl: world.site.url };
  const interactivity = manifest.webTriggers.find(({ key }) => key === INTERACTIVITY) ?? manifest.webTriggers[0];

  /** Returns the optional request URLs for which the manifest declares a web trigger. */
  function optionalUrls(): Omit<Partial<SlackUrls>, 'interactivity'> {
    const present = Object.entries(SLACK_TRIGGERS).filter(([, key]) =>
      manifest.webTriggers.some((each) => each.key === key),
    );
    return Object.fromEntries(present.map(([name, key]) => [name, host.webTriggers.urlOf(key)]));
  }

  const site = { ...toSite(world.site, manifest.appId), license: deps.license };
  const mail = createMailbox(shared);
  const jira = createJiraTwin({
    ...shared,
    mailbox: mail,
    emit: (event, properties) => host.event(event, properties),
    indexed: manifest.entityProperties,
    appFields: manifest.customFields.map(({ key, name }) => ({ name, type: moduleIdOf(site, key) })),
    validate: (call) => host.validate(call),
  });
  const confluence = createConfluenceTwin({
    ...shared,
    mailbox: mail,
    indexed: manifest.contentProperties,
    emit: (event) => host.event(event),
  });
  const slack = createSlackTwin({
    ...shared,
    faults,
    credentials: () => ({ clientId, clientSecret, signingSecret }),
    urls: () => ({ interactivity: host.webTriggers.urlOf(interactivity?.key ?? INTERACTIVITY), ...optionalUrls() }),
    deliver: async (request) => host.webTriggers.call(await toCall(request)),
  });
  const assumptions = openAssumptions(documents);
  const kvs = createKvs({
    database: documents.database,
    clock,
    faults,
    random: createRandom(seed + 1),
    entities: parseEntities(manifest.storage),
    indexLagMs: () => (assumptions.isBroken('index') ? BROKEN_MS.index : (deps.indexLagMs ?? 0)),
  });
  const quota = createQuota(deps);
  const products = { jira, confluence };
  const mailApi = createMailApi({ mailbox: mail, documents, clock });
  const egress = createEgressGrants(deps);
  const receiver = createReceiver(deps);
  const granted = { domains: egress.domains, fetch: receiver.fetch };
  const host: Host = createHost({ ...deps, site, kvs, quota, products, slack, mailApi, granted });

  return {
    world,
    seed,
    random,
    signingSecret,
    site,
    host,
    kvs,
    quota,
    jira,
    confluence,
    slack,
    mail,
    egress,
    receiver,
  };
}

async function toCall(request: Request) {
  const { pathname, search } = new URL(request.url);
  const body = await request.text();
  return { method: request.method, target: `${pathname}${search}`, headers: [...request.headers], body };
}

export function seedParts({ jira, confluence, slack, world }: Parts): void {
  jira.seed(world);
  confluence.seed(world);
  slack.seed(world.workspaces);
}
