import type { Sandbox, SandboxOptions } from '../../sandbox/sandbox';
import type { SlackMessage } from '../../sandbox/slack/model';
import { accountId, defaultWorld, person, slackUserId, type World } from '../../sandbox/world/world';
import type { Answer } from '../../src/app/contract';
import { HOUR_MS, MINUTE_MS } from '../../src/base/shared/durations';
import { openSandbox } from './open-sandbox';
import { actionsOf, clickFor, wordsOf } from './slack-reading';
import { accepted, type Place, TEAM } from './story';

/** Made-up colleagues, all in Slack. Ada is the Jira admin. */
const NAMES = {
  ada: 'Ada Brook',
  ana: 'Ana Lopez',
  ben: 'Ben Castle',
  cleo: 'Cleo Dale',
  dev: 'Dev Ellis',
  eva: 'Eva Stone',
  lea: 'Lea Frank',
  rita: 'Rita Moss',
};
export type Name = keyof typeof NAMES;
export const CUSTOMER = accountId('kim');
export const CHANNEL = 'C0TEAM001';

/** Routing and lists wait a few seconds for more events. */
const REACTION_MS = 20_000;
/** Long enough for the time to undo, and for an offer to expire. */
const EXACT_MS = 36 * MINUTE_MS;
/** Long enough for a scheduled message, which waits a minute for others to join its list. */
const RUN_MS = 3 * MINUTE_MS;
const OFFICE_HOURS: readonly number[] = [8, 9, 10, 11, 12, 13, 14, 15, 16, 17];

/** `time` is like `Oct 12 09:30`, in UTC. Every story begins on Monday, October 12, 2026, at 8:00. */
export const instantOf = (time: string): number => Date.parse(`${time.replace(/ (?=\S+$)/, ' 2026 ')} UTC`);

export type Company = ReturnType<typeof companyIn>;
export type Scene = readonly [time: string, play: () => Promise<unknown>];

/** Opens a sandbox, which the caller has to close. `content` has the spaces, pages, groups, and further people that the story needs. */
export async function createCompany(content: Partial<World>, options: SandboxOptions = {}): Promise<Company> {
  const sandbox = await openSandbox({ world: companyWorldWith(content), ...options });
  return companyIn(sandbox);
}

/** An independent copy of the company's site as it is now, which the caller has to close. */
export const copyCompany = async ({ sandbox, countRequests }: Company): Promise<Company> =>
  companyIn(await openSandbox({ from: sandbox.snapshot() }), countRequests());

export function companyWorldWith({ people: others = [], ...content }: Partial<World>): World {
  const people = Object.entries(NAMES).map(([who, name]) => person(who, name, { admin: who === 'ada' }));
  const members = Object.entries(NAMES).map(([who, name]) => ({
    userId: slackUserId(who),
    name,
    email: person(who, name).email,
  }));
  const workspaces = defaultWorld.workspaces.slice(0, 1).map((workspace) => ({
    ...workspace,
    members,
    channels: [
      { id: CHANNEL, name: 'team', members: [...members.map((each) => each.userId), workspace.app.botUserId] },
    ],
  }));
  const customer = { ...person('kim', 'Kim Buyer'), type: 'customer' as const };
  return {
    ...defaultWorld,
    people: [...people, customer, ...others],
    workspaces,
    workItems: [],
    pages: [],
    ...content,
  };
}

function companyIn(sandbox: Sandbox, earlierRequests = 0) {
  const { clock, slack } = sandbox;
  /** What people did, for their transcripts. */
  const diary: { at: number; who: Name; what: string }[] = [];
  /** Each message as it was when one of its buttons was pressed. */
  const pressed: SlackMessage[] = [];
  let requests = earlierRequests;

  const note = (who: Name, what: string) => void diary.push({ at: clock.now(), who, what });
  const slackOf = (who: Name) => slack.open({ team: TEAM, user: slackUserId(who) });

  async function invoke<T>(module: string, functionKey: string, who: Name, payload: object, extension = {}) {
    const call = { module, functionKey, payload, accountId: accountId(who), context: { extension } };
    const value = accepted((await sandbox.invoke(call)) as Answer<T>);
    await sandbox.drain();
    return value;
  }

  const findButton = (who: Name, about: string, action: string) =>
    slackOf(who)
      .conversations.flatMap(({ messages }) => messages)
      .toSorted((one, other) => one.postedAt - other.postedAt)
      .findLast((message) => actionsOf(message).includes(action) && wordsOf(message).includes(about));

  /** Types a text into the open form, or chooses its option with that index. */
  async function fillIn(who: Name, answer: string | number): Promise<void> {
    const view = slackOf(who).views.at(-1);
    const fields = (view?.blocks ?? []).map((block) => ({ id: String(block.block_id), ...Object(block).element }));
    const field = fields.find(({ type, options }) =>
      typeof answer === 'number' ? options : type === 'plain_text_input',
    );
    if (view === undefined || field === undefined) throw new Error(`${who} has no field for ${answer}`);
    const values = { [field.id]: field.options?.[answer].value ?? answer };
    await slack.submit({ viewId: view.id, user: slackUserId(who), values });
    await sandbox.drain();
  }

  /** Runs the first minutes to the second. After them, Baton runs only briefly at these hours, which is much quicker. */
  async function waitUntil(at: number, hours: readonly number[]): Promise<void> {
    if (at < clock.now()) throw new Error(`${new Date(at).toUTCString()} has passed`);
    await sandbox.travel(Math.min(EXACT_MS, at - clock.now()));
    while (clock.now() < at) {
      clock.advance(Math.min(HOUR_MS - (clock.now() % HOUR_MS), at - clock.now()));
      const isRunning = clock.now() === at || hours.includes(new Date(clock.now()).getUTCHours());
      if (isRunning) await sandbox.travel(Math.min(RUN_MS, at - clock.now()));
    }
  }

  return {
    sandbox,
    diary,
    pressed,
    note,
    slackOf,
    invoke,
    findButton,
    countRequests: () => requests,
    asAdmin: <T>(call: string, payload: object = {}) => invoke<T>('settings', call, 'ada', payload),
    inMyWork: <T>(who: Name, call: string, payload: object = {}) => invoke<T>('my-approvals', call, who, payload),

    inPanel<T>({ kind, id }: Place, who: Name, call: string, input: object = {}) {
      requests += 1;
      const payload = { ...input, requestId: `request-${requests}` };
      return kind === 'page'
        ? invoke<T>('approval-byline', call, who, payload, { content: { id, type: 'page' } })
        : invoke<T>('approval-panel', call, who, payload, { issue: { id } });
    },

    /** Presses a button in the newest message that has it and the words `about`. `answer` goes into its form. */
    async press(who: Name, about: string, action: string, answer?: string | number): Promise<void> {
      const message = findButton(who, about, action);
      if (message === undefined) throw new Error(`${who} has no button ${action} for ${about}`);
      pressed.push(message);
      const { channel, ts } = message;
      await slack.click({ team: TEAM, channel, ts, user: slackUserId(who), ...clickFor(message, action) });
      await sandbox.drain();
      if (answer !== undefined) await fillIn(who, answer);
    },

    /** Plays the scenes in the order of their times. */
    async play(scenes: readonly Scene[], end: string, hours = OFFICE_HOURS): Promise<void> {
      for (const [time, scene] of scenes.toSorted(([one], [other]) => instantOf(one) - instantOf(other))) {
        await waitUntil(instantOf(time), hours);
        await scene();
        await sandbox.travel(REACTION_MS);
      }
      await waitUntil(instantOf(end), hours);
    },
  };
}
