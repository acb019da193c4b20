import type { HomeView, ModalView } from '@slack/types';
import type { ApprovalRefusal } from '../../../src/approvals/core/command';
import type { DecisionAttempt } from '../../../src/approvals/core/deadlines/silence';
import { decide } from '../../../src/approvals/core/decide';
import type { ApprovalEvent } from '../../../src/approvals/core/event';
import type { Approval } from '../../../src/approvals/core/model';
import type { ApprovalClick } from '../../../src/approvals/core/person-command';
import { submit as addClick, refusalEvent } from '../../../src/approvals/core/submit';
import { createInbox } from '../../../src/approvals/notify/inbox';
import { approvalButtons } from '../../../src/approvals/notify/slack/actions';
import { createClickAnswers } from '../../../src/approvals/notify/slack/click-answers';
import type { SlackCommand } from '../../../src/approvals/schema/submission-schema';
import { createApprovalClicks } from '../../../src/approvals/slack/engine';
import { inboxItems } from '../../../src/approvals/slack/inbox';
import { approvalCodec } from '../../../src/approvals/store/store';
import type { Store } from '../../../src/base/ports';
import type { CommandId, StoredRecord } from '../../../src/base/runtime/record';
import {
  type AccountId,
  type PersonId,
  type SlackUserId,
  toApprovalId,
  toSlackTeamId,
  toSlackUserId,
} from '../../../src/base/shared/brand';
import { PermanentError } from '../../../src/base/shared/errors';
import { err, ok, type Result } from '../../../src/base/shared/result';
import type { OneOffMessage, SlackClient } from '../../../src/clients/slack/client';
import type { SlackPerson } from '../../../src/clients/slack/shapes';
import { type BridgeDeps, createBridge } from '../../../src/messaging/bridge/bridge';
import type { LinkedAccount, RequiredTrust } from '../../../src/messaging/bridge/clicks/senders';
import { createTargets, type TargetDeps } from '../../../src/messaging/bridge/clicks/target';
import type { SlackEngine } from '../../../src/messaging/bridge/engine';
import { createPauseTexts } from '../../../src/messaging/bridge/pause';
import { type SlackTask, slackTask } from '../../../src/messaging/bridge/requests/tasks';
import type { SlackBehavior } from '../../../src/messaging/core/delivery';
import type { DigestPlan } from '../../../src/messaging/core/digest/digest';
import type { Notification } from '../../../src/messaging/core/model';
import type { Preferences } from '../../../src/messaging/core/quiet';
import { createInboxLoader } from '../../../src/messaging/delivery/inbox';
import { createNotificationStore } from '../../../src/messaging/delivery/store';
import type { Connections } from '../../../src/messaging/workspaces/connections';
import type { ConnectionEvent } from '../../../src/messaging/workspaces/events';
import { type Connection, DEFAULT_BEHAVIOR, type SlackSecrets } from '../../../src/messaging/workspaces/model';
import { DEFAULT_SETTINGS } from '../../../src/messaging/workspaces/settings';
import type { DelegationEdit, DelegationRule } from '../../../src/site/people/core/delegation';
import { type People, TRUSTS } from '../../../src/site/people/core/model';
import { BEN, CLEO, notification, RITA } from '../../support/builders';
import { EVERYONE_SEES, fakeClock, fakeLog } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { ALL_REQUESTABLE } from '../../support/requestable';
import { approvalOf, peopleOf, storedOf } from '../../support/running-approvals';
import { clickPayload, formOf, MESSAGE, NOW, PERSON, SECRET, signed, TEAM, TOKEN } from '../../support/slack-requests';

export const team = toSlackTeamId(TEAM);
export const user = toSlackUserId(PERSON);
export const posted = { team, user, posted: MESSAGE };
export const BOT = toSlackUserId('U0BATON01');

export const connection: Connection = {
  team,
  teamName: 'Lighthouse',
  name: 'Lighthouse',
  isDefault: true,
  state: { status: 'healthy' },
  scopes: [],
  botUser: BOT,
  botToken: 'xoxb-1',
  installedAt: NOW,
};
export const connected: SlackSecrets = {
  signingSecrets: [{ secret: SECRET, since: NOW }],
  connections: [connection],
  parked: [],
  settings: DEFAULT_SETTINGS,
};

/** A workspace member as Slack returns it. */
export const member = (more: Partial<SlackPerson> = {}): SlackPerson => ({
  id: user,
  team,
  kind: 'member',
  deleted: false,
  stranger: false,
  name: 'ben',
  fullName: undefined,
  picture: undefined,
  email: undefined,
  emailConfirmed: true,
  timeZone: 'Europe/Berlin',
  enterprise: undefined,
  ...more,
});

export type Setting = {
  /** Baton is still reading the list of Slack members. */
  stillLooking?: boolean;
  approval?: Approval;
  row?: Partial<Notification>;
  secrets?: SlackSecrets;
  behavior?: SlackBehavior;
  mayAct?: readonly RequiredTrust[];
  isLinkedTwice?: true;
  links?: Readonly<Record<string, LinkedAccount>>;
  /** The only workspace whose users Baton can match. */
  knownOnlyIn?: Connection['team'];
  /** The only workspace in which no link contradicts the match. Defaults to `knownOnlyIn`. */
  trustedOnlyIn?: Connection['team'];
  people?: People;
  person?: SlackPerson | undefined;
  personFails?: Error;
  peopleFail?: Error;
  /** The approval at the time of writing, if it changed after reading. */
  meanwhile?: Approval;
  refusal?: ApprovalRefusal;
  /** The approval was deleted after the click. */
  isGone?: boolean;
  handleFails?: Error;
  handleHangs?: boolean;
  readFails?: Error;
  enqueueFails?: Error;
  /** How long reading takes. */
  readMs?: number;
  /** How long opening a modal takes. */
  openMs?: number;
  openFails?: Error;
  updateFails?: Error;
  publishFails?: Error;
  /** Runs just before App Home is published for the first time. */
  beforePublished?: () => Promise<unknown>;
  postFails?: Error;
  ephemeralFails?: Error;
  replies?: boolean;
  /** Another write to the row comes first. */
  rowMoved?: boolean;
  started?: readonly Approval[];
  /** Engines besides approvals, and the store with their records and messages. */
  store?: Store;
  engines?: readonly (SlackEngine & Parameters<typeof createInboxLoader>[0][number])[];
  /** Comments, keyed by the sequence number of their decision. */
  comments?: ReadonlyMap<number, string>;
  inbox?: readonly Notification[];
  others?: readonly Approval[];
  preferences?: Preferences;
  rules?: readonly DelegationRule[];
  saves?: Result<unknown, { type: 'faults'; faults: readonly { field: string; problem: string }[] } | { type: 'gone' }>;
};

export const BEN_LINKED: LinkedAccount = { account: BEN, trust: 'email-match' };

/** Sets up the bridge with the real approval rules. `did` lists the bridge's calls in order. */
export function givenBridge(setting: Setting = {}) {
  const { row: changes = {}, approval = approvalOf(), secrets = connected, replies: replying = true } = setting;
  const clock = fakeClock(NOW);
  const log = fakeLog();
  const store = setting.store ?? createMemoryStore({ clock });
  const realRows = createNotificationStore(store);
  const row = notification({
    key: TOKEN,
    recipient: BEN,
    slack: posted,
    progress: { status: 'sent' },
    shown: 2,
    ...changes,
  });
  const stored: StoredRecord<Approval, ApprovalEvent> = { ...storedOf(approval), sequence: 50 };
  let present = setting.meanwhile === undefined ? stored : { ...stored, state: setting.meanwhile };
  const did: string[] = [];
  const handled: { what: SlackCommand; command: CommandId; attempts: number | undefined }[] = [];
  const waiting: ApprovalClick[] = [];
  const attempts: DecisionAttempt[] = [];
  const tasks: SlackTask[] = [];
  const written: Notification[] = [];
  const told: string[] = [];
  const opened: ModalView[] = [];
  const shown: ModalView[] = [];
  const homes: { user: SlackUserId; view: HomeView; hash: string | undefined }[] = [];
  const readOut: string[] = [];
  const posts: { to: string; message: OneOffMessage }[] = [];
  const saved: unknown[] = [];
  const events: ConnectionEvent[] = [];
  const links = new Map(Object.entries(setting.links ?? { [PERSON]: BEN_LINKED }));

  const client: Pick<SlackClient, 'openView' | 'updateView' | 'publishHome' | 'post' | 'postEphemeral' | 'fetchUser'> =
    {
      async openView(_trigger, view) {
        did.push('open view');
        clock.advance(setting.openMs ?? 0);
        if (setting.openFails !== undefined) throw setting.openFails;
        opened.push(view);
        return { id: 'V1', hash: '1.a' };
      },
      async updateView({ hash }, view) {
        did.push(`fill view ${hash}`);
        if (setting.updateFails !== undefined) throw setting.updateFails;
        shown.push(view);
        return { id: 'V1', hash: '1.b' };
      },
      async publishHome(to, view, hash) {
        did.push('publish home');
        if (setting.publishFails !== undefined) throw setting.publishFails;
        if (homes.length === 0) await setting.beforePublished?.();
        if (hash !== undefined && hash !== `2.${homes.length}`) throw new PermanentError('hash_conflict');
        homes.push({ user: to, view, hash });
        return { id: 'V2', hash: `2.${homes.length}` };
      },
      async post(to, message) {
        did.push('post');
        if (setting.postFails !== undefined) throw setting.postFails;
        posts.push({ to, message });
        return MESSAGE;
      },
      async postEphemeral(_channel, _user, { text }) {
        if (setting.ephemeralFails !== undefined) throw setting.ephemeralFails;
        told.push(text);
      },
      async fetchUser(_user, timeoutMs = Number.POSITIVE_INFINITY) {
        did.push(timeoutMs < 3_000 ? 'ask slack' : 'ask slack for too long');
        if (setting.personFails !== undefined) throw setting.personFails;
        return 'person' in setting ? setting.person : member();
      },
    };

  async function read() {
    did.push('read');
    clock.advance(setting.readMs ?? 0);
    if (setting.readFails !== undefined) throw setting.readFails;
  }

  const value = { ...approvalCodec.write(stored), version: stored.version };
  const inboxOf = createInbox({
    ...ALL_REQUESTABLE,
    clock,
    notifications: { loadOpenRequests: async () => setting.inbox ?? [row] },
    queries: {
      loadListed: async (ids) =>
        [present.state, ...(setting.others ?? [])]
          .filter((each) => ids.includes(each.id))
          .map((each) => storedOf(each)),
      listOpenRequests: async () => setting.started ?? [],
    },
    remarks: { loadChangeRequestComment: async () => undefined, loadComments: async () => new Map() },
  });
  const noDialog = () => Promise.reject(new Error('the journeys test the dialog'));
  const connections = {
    all: async () =>
      ({ settings: { ...DEFAULT_BEHAVIOR, ...setting.behavior } }) as Awaited<ReturnType<Connections['all']>>,
  };
  const clicks = createApprovalClicks({
    connections,
    upkeep: { readAndRefresh: noDialog, extendLimitsForPause: async (record) => record },
    reading: { read: noDialog },
    directory: { find: noDialog },
    people: { trust: { loadKnownAccount: async () => undefined } },
    retryAction: () => Promise.reject(new Error('no action has failed')),
    requestAgain: () => Promise.reject(new Error('no approval has ended')),
    store,
    clock,
    correlation: 'correlation-1',
    approvals: {
      async load(id) {
        did.push('load');
        return id === present.state.id && !setting.isGone ? present : undefined;
      },
      noteRefused: async (_stored, attempt) => void attempts.push(attempt),
      queueCheck: async () => void did.push('queue check'),
      async submit(_stored, click, maxAttempts) {
        const { id, correlation, command: what } = click;
        did.push(what.type);
        handled.push({ what, command: { id, correlation }, attempts: maxAttempts });
        if (setting.handleFails !== undefined) throw setting.handleFails;
        if (setting.handleHangs) await new Promise(() => {});
        if (waiting.some((each) => each.id === id)) return { approval: present.state, isRepeated: true };
        const result = addClick(present.state, [], click);
        if (result.ok && setting.refusal === undefined) waiting.push(click);
        return { approval: present.state, refusal: setting.refusal ?? (result.ok ? undefined : result.error) };
      },
    },
    access: EVERYONE_SEES,
    loadComments: async () => setting.comments ?? new Map(),
  });

  const isKnownIn = (at: Connection['team']) => at === (setting.knownOnlyIn ?? at);
  const inbox = async (account: AccountId) =>
    inboxItems(await inboxOf(account), account, { fetchAccess: async () => 'no' }, DEFAULT_BEHAVIOR);
  const approvals = { ...approvalButtons, ...clicks, entity: approvalCodec.entity, inbox };
  const engines = [approvals, ...(setting.engines ?? [])];
  const notifications: TargetDeps['notifications'] = {
    ref: realRows.ref,
    load: realRows.load,
    parse: (key, stored) => (key === TOKEN ? row : realRows.parse(key, stored)),
    async replace(next) {
      did.push('write row');
      written.push(next);
      return setting.rowMoved ? undefined : next;
    },
  };
  const deps: BridgeDeps = {
    loadInbox: createInboxLoader(engines, EVERYONE_SEES),
    pause: createPauseTexts({ quota: { pausedUntil: async () => undefined, stoppedUntil: async () => undefined } }),
    clock,
    correlation: 'correlation-1',
    log,
    connections: {
      async all() {
        did.push('secret');
        return secrets;
      },
      async findByTeam(id) {
        return (await this.all()).connections.find((each) => each.team === id);
      },
    },
    // The fake has every method that the tests call.
    clientOf: () => client as SlackClient,
    async reply(url, text, { more = [], spoken = [] } = {}) {
      if (url === undefined) return false;
      did.push('reply');
      readOut.push(...spoken);
      told.push([text, ...more].join('\n'));
      return replying;
    },
    async replaceOriginal() {
      did.push('show progress');
      return 'sent';
    },
    queue: { push: async () => void did.push('queue redraw') },
    renderCopy: async () => undefined,
    requestRedraw: async () => {},
    store: {
      ...store,
      async getMany(refs) {
        if (refs.some(({ entity }) => entity !== undefined)) await read();
        const own = new Map(Object.entries({ [TOKEN]: 'the row', [idOf(TOKEN)]: value, [approval.id]: value }));
        const found = refs.flatMap(({ key }) => (own.has(key) ? [[key, own.get(key)] as const] : []));
        return new Map([...(await store.getMany(refs)), ...found]);
      },
    },
    engines,
    find: async (token) => targets.find(token),
    loadLogger: async () => log,
    requestForm: {
      fill: async (_sender, _view, { id }) => void did.push(`fill request ${id}`),
      respond: () => Promise.reject(new Error('the journeys test this form')),
    },
    async enqueue(task) {
      did.push(`enqueue ${task.type}`);
      if (setting.enqueueFails !== undefined) throw setting.enqueueFails;
      tasks.push(slackTask.schema.parse({ type: 'slack', slack: JSON.parse(JSON.stringify(task)) }).slack);
    },
    behavior: async () => setting.behavior ?? DEFAULT_BEHAVIOR,
    async resolveAccount(at, of) {
      did.push('account');
      const linked = isKnownIn(at) ? links.get(of) : undefined;
      return linked === undefined ? err(setting.stillLooking ? 'still-looking' : 'not-linked') : ok(linked.account);
    },
    checkTrust: async (account, at, of) => ({
      trust: at === (setting.trustedOnlyIn ?? setting.knownOnlyIn ?? at) ? trustIn(links, account, of) : undefined,
      mayAct: setting.mayAct ?? TRUSTS,
      isLinkedTwice: setting.isLinkedTwice,
    }),
    async resolveLink(_team, of) {
      did.push('link');
      return links.get(of);
    },
    issueLinkCode: async () => ({
      code: 'K7Q-42P',
      homes: [{ product: 'jira', url: 'https://lighthouse.example/link?a=1&b=2' }],
      expiresAt: NOW + 600_000,
    }),
    lookUp: (ids) => deps.known(ids),
    async known(ids) {
      did.push(`names ${ids.length}`);
      if (setting.peopleFail !== undefined) throw setting.peopleFail;
      return setting.people ?? peopleOf([RITA, BEN, CLEO], {}, team);
    },
    delegations: {
      loadRules: async () => new Map([[BEN, setting.rules ?? []]]),
      async save(whose: unknown, draft: DelegationEdit, by: AccountId) {
        saved.push({ whose, draft, by });
        return setting.saves ?? ok(true);
      },
      async setAway(whose, until) {
        saved.push({ whose, until });
        return setting.saves ?? ok(true);
      },
      cancelPlanned: async () => err({ type: 'gone' }),
      async setBack(whose) {
        saved.push({ whose, back: true });
        return setting.saves ?? ok(true);
      },
      async remove(whose, ruleId) {
        saved.push({ whose, remove: ruleId });
        return setting.saves === undefined ? ok(true) : err({ type: 'gone' });
      },
    },
    async delegationsChanged(whose) {
      did.push(`delegations of ${whose} changed`);
    },
    ownSettings: {
      load: async () => setting.preferences,
      async setQuietHours(whose, { timeZone, quietHours }) {
        const preferences = { timeZone, ...(quietHours === undefined ? {} : { quietHours }) };
        saved.push({ whose, preferences });
        return { ...setting.preferences, ...preferences };
      },
      async setDigest(whose, { timeZone, plan }) {
        if (timeZone === 'Nowhere/Land') return err('unknown-time-zone');
        saved.push({ whose, digest: plan, timeZone });
        const digest = plan === undefined ? ({ status: 'off' } as const) : planned(plan);
        return ok({ ...setting.preferences, timeZone, digest });
      },
    },
    async connectionChanged(event) {
      events.push(event);
    },
  };
  const targets = createTargets({
    log,
    store: deps.store,
    engines,
    notifications,
    async refreshRow() {
      did.push('refresh');
    },
  });
  const bridge = createBridge(deps);

  const send = (payload: object) => bridge.interactions(signed(formOf(payload)));
  const click = (payload: object = {}) => send(clickPayload(payload));
  const submit = (form: string, values: object, more: object = {}) => send(submission(form, values, more));
  const pressAtHome = (action: string, value: string = TOKEN) => send(homePayload(action, value));
  const command = (text: string, more: Record<string, string> = {}) =>
    bridge.commands(signed(new URLSearchParams({ ...COMMAND, text, ...more }).toString()));
  const event = (about: object, more: object = {}) => bridge.events(signed(JSON.stringify(envelope(about, more))));
  const drain = async () => {
    for (const task of tasks.splice(0)) await bridge.runTask(task);
  };
  /** Processes the stored clicks as the relay does when the facts are unchanged. */
  async function check() {
    const answers = createClickAnswers({ bridge, clock, connections });
    for (const each of waiting.splice(0)) {
      if (each.command.type === 'reassign-in-slack') throw new Error('no approval is reassigned');
      const now = { at: clock.now(), sequence: present.sequence + 1 };
      const decided = decide(present.state, each.command, now);
      if (!decided.ok) throw new Error(decided.error);
      present = { ...present, state: decided.value.next };
      await answers.confirmApplied(each, present.state);
    }
  }
  /** Answers the stored clicks as the relay does after their check has refused them. */
  async function refuseWaiting(because: ApprovalRefusal) {
    const outbox = waiting.splice(0).map((each) => ({
      event: refusalEvent(each, because),
      at: clock.now(),
      sequence: present.sequence + 1,
      correlation: each.correlation,
    }));
    await createClickAnswers({ bridge, clock, connections }).sendRefusals(present.state, outbox);
  }
  const seen = { did, handled, attempts, tasks, written, told, opened, shown, homes, posts, readOut, saved, events };
  const actions = { send, click, submit, pressAtHome, command, event, drain, check, present: () => present.state };
  return { bridge, engines, clock, log, row, ...seen, ...actions, refuseWaiting };
}

/** The record id in a token. In these tests, it always refers to the test's approval. */
const idOf = (token: string) => token.split(':')[0] ?? '';

/** Prefers an account link over a match by email address. */
function trustIn(
  links: ReadonlyMap<string, LinkedAccount>,
  account: PersonId,
  of: SlackUserId,
): RequiredTrust | undefined {
  const link = links.get(of);
  if (link !== undefined) return link.account === account ? link.trust : undefined;
  const isElsewhere = [...links.values()].some((each) => each.account === account && each.trust !== 'email-match');
  return isElsewhere ? undefined : 'email-match';
}

const planned = (plan: DigestPlan) => ({ status: 'planned', plan, nextAt: NOW + 1_000 }) as const;

export const refused = (code: string) => new PermanentError(code);

const { actions: _actions, container: _container, response_url: _url, ...outer } = clickPayload();

/** The payload of a submitted form. https://docs.slack.dev/reference/interaction-payloads/view-interactions-payload */
export const submission = (form: string, values: object, more: object = {}) => ({
  ...outer,
  type: 'view_submission',
  view: {
    id: 'V1',
    team_id: TEAM,
    app_installed_team_id: TEAM,
    type: 'modal',
    callback_id: form,
    private_metadata: TOKEN,
    hash: '1.b',
    state: { values },
    ...more,
  },
  response_urls: [],
});

export const homePayload = (action: string, value: string) => ({
  ...outer,
  container: { type: 'view', view_id: 'V2' },
  view: { id: 'V2', team_id: TEAM, type: 'home', app_installed_team_id: TEAM, hash: '2.a' },
  actions: [
    {
      type: 'button',
      action_id: action,
      block_id: 'a',
      value,
      action_ts: '1791792000.000300',
      text: { type: 'plain_text' },
    },
  ],
});

export const entered = {
  text: (value: string | null) => ({ type: 'plain_text_input', value }),
  option: (value: string) => ({
    type: 'radio_buttons',
    selected_option: { value, text: { type: 'plain_text', text: 'a' } },
  }),
  options: (...values: string[]) => ({ type: 'checkboxes', selected_options: values.map((value) => ({ value })) }),
  person: (id: string) => ({ type: 'users_select', selected_user: id }),
  date: (day: string) => ({ type: 'datepicker', selected_date: day }),
  time: (time: string | null) => ({ type: 'timepicker', selected_time: time }),
};

const COMMAND = {
  token: 'an old verification token',
  team_id: TEAM,
  team_domain: 'lighthouse',
  channel_id: 'C1',
  user_id: PERSON,
  command: '/baton',
  api_app_id: 'A0BATON01',
  response_url: 'https://hooks.slack.com/commands/1',
  trigger_id: '1.2',
};

export const envelope = (event: object, more: object = {}) => ({
  token: 'an old verification token',
  team_id: TEAM,
  api_app_id: 'A0BATON01',
  event,
  type: 'event_callback',
  event_id: 'Ev0001',
  event_time: NOW / 1_000,
  authorizations: [{ enterprise_id: null, team_id: TEAM, user_id: BOT, is_bot: true, is_enterprise_install: false }],
  ...more,
});

export const otherApproval = (name: string, more: Parameters<typeof approvalOf>[0] = {}): Approval => ({
  ...approvalOf(more),
  id: toApprovalId(name),
});
