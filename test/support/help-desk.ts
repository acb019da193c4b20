import type { SandboxOptions } from '../../sandbox/sandbox';
import { defaultWorld, type World } from '../../sandbox/world/world';
import type { Answer, AssignmentAction, AssignmentView, Phrase } from '../../src/app/contract';
import { nomineeOf } from '../../src/assignments/core/assignment';
import { assignmentCodec } from '../../src/assignments/store/store';
import { asRecord } from '../../src/base/shared/parse';
import { confirming } from './confirming';
import { buttonsOf } from './slack-reading';
import { accepted, openStory, RELEASES, TEAM } from './story';

export const account = (name: string) => `712020:${name}-4f0b-4b51-9d2c-7c1e5a6b0000`;
export const nameOf = (id: unknown) => /^712020:(\w+)-/.exec(String(id))?.[1];
export const slackUser = (name: string) => `U1${name.toUpperCase().padEnd(7, 'X')}`;

/** A time in Berlin in December 2026. The 14th is a Monday. */
export const berlin = (day: number, time: string) => Date.parse(`2026-12-${day}T${time}:00+01:00`);
export const OFFICE_HOURS = {
  timeZone: 'Europe/Berlin',
  hours: [1, 2, 3, 4, 5].map((day) => ({ day, from: '09:00', to: '17:00' })),
};
/** A group with Ana and Bert. */
export const SUPPORT_GROUP = { id: '5c0de0a1-6f35-4b2e-9d0c-1c6f9f2d7a77', name: 'support' };

export function worldWith(names: readonly string[]): World {
  const card = (name: string) => ({
    name: name.replace(/^./, (first) => first.toUpperCase()),
    email: `${name}@lighthouse.example`,
  });
  const join = (workspace: World['workspaces'][number]) => ({
    ...workspace,
    members: [...workspace.members, ...names.map((name) => ({ ...card(name), userId: slackUser(name) }))],
    channels: workspace.channels.map((each) => ({ ...each, members: [...each.members, ...names.map(slackUser)] })),
  });
  return {
    ...defaultWorld,
    people: [
      ...defaultWorld.people,
      ...names.map((name) => ({ ...card(name), accountId: account(name), admin: false, active: true })),
    ],
    groups: [...defaultWorld.groups, { ...SUPPORT_GROUP, members: ['ana', 'bert'].map(account) }],
    workspaces: defaultWorld.workspaces.map((each) => (each.teamId === TEAM ? join(each) : each)),
  };
}

export const read = (phrase: Phrase = []) =>
  phrase.map((part) => (typeof part === 'string' ? part : (nameOf(asRecord(part).person) ?? '<time>'))).join('');

/**
 * Opens a sandbox with help desk agents. Ties between agents are broken by name order. Lea leads the pools, and Eva is
 * not in any pool. Work items are identified by ID.
 */
export async function openHelpDesk({
  agents = ['ana', 'bert', 'chloe'],
  ...options
}: SandboxOptions & { agents?: readonly string[] } = {}) {
  const story = await openStory({
    world: worldWith([...agents, 'eva', 'lea']),
    startAt: berlin(14, '09:30'),
    ...options,
  });
  const { sandbox } = story;
  let requests = 0;

  /** Waits for the action, then advances the clock by the few seconds that the router needs to react. */
  async function after<T>(action: T): Promise<Awaited<T>> {
    const result = await action;
    await sandbox.travel(10_000);
    return result;
  }

  async function call<T>(by: string, functionKey: string, payload: unknown = {}, id?: string) {
    const [module, extension] = id === undefined ? ['my-approvals', {}] : ['approval-panel', { issue: { id } }];
    return (await sandbox.invoke({
      module,
      functionKey,
      payload,
      accountId: account(by),
      context: { extension },
    })) as Answer<T>;
  }

  const create = async (fields: object = {}, by = 'eva') => {
    const all = {
      project: { key: 'SHOP' },
      issuetype: { name: 'Bug' },
      summary: 'Voucher is applied twice',
      ...fields,
    };
    return (await sandbox.jira.create(all, account(by))).id;
  };
  const state = (id: string) =>
    assignmentCodec.parse(story.stored('assignment').find(({ key }) => key === `asg-${id}`)?.value).state;
  const screen = (name: string) => sandbox.slack.open({ team: TEAM, user: slackUser(name) });
  const seenBy = (name: string) => screen(name).conversations.flatMap(({ messages }) => messages);
  const messages = (name: string) => seenBy(name).filter(({ ephemeralTo }) => ephemeralTo === undefined);
  const view = async (id: string, by = 'eva') =>
    accepted(await call<AssignmentView | null>(by, 'assignments/view', {}, id));

  return {
    story,
    sandbox,
    after,
    call,
    create,
    state,
    view,
    messages,
    report: (fields: object = {}, by = 'eva') => after(create(fields, by)),
    until: (at: number) => sandbox.travel(at - sandbox.clock.now()),

    /** Saves a pool of all agents, unless `draft` says otherwise, and returns its id. */
    async pool(draft: object = {}, id?: string) {
      const pool = {
        name: 'Support',
        lead: account('lea'),
        people: agents.map((name) => ({ id: account(name) })),
        ...draft,
      };
      const version = id && accepted(await story.admin('pools/get', { id })).version;
      return accepted(await after(confirming((shown) => story.admin('pools/save', { id, version, pool, ...shown }))))
        .id;
    },
    async rules(rules: readonly object[], { space = 'SHOP', statusMap = {} } = {}) {
      const { version } = accepted(await story.admin('routing/get', { space })).space;
      const named = rules.map((rule, n) => ({ name: `Rule ${n + 1}`, strategy: 'round-robin', ...rule }));
      accepted(await after(story.admin('routing/save', { space, version, table: { rules: named, statusMap } })));
    },
    /** Saves a schedule with one around-the-clock layer for each person. */
    async onCall(poolId: string, ...names: readonly string[]) {
      const layers = names.map((name) => ({ people: [account(name)], start: '2026-12-07', handOver: '09:00' }));
      accepted(await after(story.admin('schedule/save', { poolId, rotation: { timeZone: 'Europe/Berlin', layers } })));
    },

    act(id: string, by: string, action: AssignmentAction, more: object = {}) {
      requests += 1;
      return after(
        call<AssignmentView>(by, 'assignments/act', { action, requestId: `request-${requests}`, ...more }, id),
      );
    },
    /** Presses a button in the person's newest message, and returns the reply that only they can see. */
    async press(by: string, actionId: string) {
      const { channel = '', ts = '' } = messages(by).at(-1) ?? {};
      await after(sandbox.slack.click({ team: TEAM, channel, ts, user: slackUser(by), actionId }));
      return seenBy(by).findLast(({ ephemeralTo }) => ephemeralTo !== undefined)?.text;
    },
    submit: (by: string, values: Readonly<Record<string, unknown>>) =>
      after(sandbox.slack.submit({ viewId: screen(by).views.at(-1)?.id ?? '', user: slackUser(by), values })),
    type: (by: string, text: string) =>
      after(sandbox.slack.command({ team: TEAM, channel: RELEASES, user: slackUser(by), command: '/baton', text })),

    asked: (id: string) => nameOf(nomineeOf(state(id))),
    assignee: (id: string) => nameOf(sandbox.jira.workItem(id)?.assignee),
    /** Messages about work, excluding shift messages and the daily summary. */
    told: (name: string) =>
      messages(name)
        .map(({ text }) => text)
        .filter((text) => !/^(You’re on call|On-call|Team summary)/.test(text)),
    /** The buttons in the person's newest message, excluding link buttons. */
    buttons: (name: string) =>
      buttonsOf(messages(name).at(-1) ?? { blocks: [] }).flatMap(({ url, action_id }) => (url ? [] : [action_id])),
    load(name: string) {
      const row = story.stored('worker').find(({ key }) => key === account(name));
      return [asRecord(asRecord(row?.value.data).worker).open ?? []].flat().length;
    },
    /** The panel's note on each candidate. */
    notes: async (id: string, by = 'eva') =>
      Object.fromEntries(
        (await view(id, by))?.explanation?.candidates.map(({ person, note }) => [nameOf(person), note]) ?? [],
      ),
    audit: (id: string) =>
      story
        .stored('audit')
        .filter(({ value }) => value.record === `asg-${id}`)
        .sort((one, other) => one.key.localeCompare(other.key))
        .map(({ value }): Record<string, unknown> => ({ ...asRecord(asRecord(value.data).event), at: value.at })),
  };
}
