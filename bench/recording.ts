import type { AppModule } from '../sandbox/forge/functions';
import { parseJson } from '../sandbox/json';
import { createSandbox, type Sandbox } from '../sandbox/sandbox';
import { handlers } from '../test/support/handlers';
import { PEOPLE, type Story, storyOf, TEAM } from '../test/support/story';

/** A response from the sandbox's store. */
export type StoreAnswer = {
  readonly path: string;
  readonly asked: string;
  readonly status: number;
  readonly body: unknown;
};

/** A recorded request from Slack and the store's responses during its handling. It is signed again on replay. */
export type Recorded = {
  readonly name: string;
  readonly handler: 'slackInteractions' | 'slackCommands' | 'slackEvents';
  readonly contentType: string;
  readonly body: string;
  readonly isForged: boolean;
  readonly store: readonly StoreAnswer[];
};
export type Recording = {
  readonly secret: string;
  readonly requests: readonly Recorded[];
  /** A click on a button that opens a form. Only the cold race plays it. */
  readonly formOpening: Recorded;
};

const BEN = { team: TEAM, user: PEOPLE.ben.slack };
const LARGE_BYTES = 30_000;

type CapturedRequest = Pick<Recorded, 'handler' | 'body'>;

/** Records a click, a command, a form and an event in a sandbox, and derives two more requests from them. */
export async function record(): Promise<Recording> {
  const captured: CapturedRequest[] = [];
  const sandbox = await createSandbox({ log: () => {}, app: capturingApp(captured) });
  const story = storyOf(sandbox);
  const store = recordStore(sandbox);
  await prepare(story);

  async function recordOne(name: string, act: () => Promise<unknown>): Promise<Recorded> {
    captured.length = 0;
    store.length = 0;
    await act();
    const [first] = captured;
    if (first === undefined) throw new Error(`no request came of: ${name}`);
    const contentType = first.handler === 'slackEvents' ? 'application/json' : 'application/x-www-form-urlencoded';
    return { name, ...first, contentType, isForged: false, store: [...store] };
  }

  const click = await recordOne('a click on a button in a direct message', () => press(story, 'approve'));
  const command = await recordOne('a slash command', () =>
    sandbox.slack.command({ ...BEN, channel: 'C0RELEASE', command: '/baton', text: 'list' }),
  );
  await story.start('Commented');
  const formOpening = await recordOne('a click that opens a form', () => press(story, 'approve-form'));
  const view = sandbox.slack.open(BEN).views.at(-1);
  const form = await recordOne('a form that is sent', () =>
    sandbox.slack.submit({ viewId: view?.id ?? '', user: BEN.user, values: { comment: 'Tested on staging.' } }),
  );
  const event = await recordOne('an event', async () => {
    sandbox.slack.home(BEN);
    await sandbox.slack.deliverEvents();
  });
  await sandbox.close();

  const forged = { ...click, name: 'a click with a forged signature', isForged: true };
  const large = { ...click, name: 'a click on a message of 30 KB', body: withLargeMessage(click.body) };
  return { secret: sandbox.signingSecret, requests: [click, command, form, event, forged, large], formOpening };
}

async function prepare(story: Story): Promise<void> {
  const asks = { type: 'user', people: [PEOPLE.ben.accountId, PEOPLE.cleo.accountId] };
  await story.define('Commented', [{ name: 'Both', asks, quorum: { type: 'all' }, comment: 'always' }]);
  await story.start('Release approval');
}

/** Clicks a button without running the queued work that follows. */
async function press({ sandbox, message }: Story, actionId: string): Promise<void> {
  const { channel, ts } = message('ben');
  await sandbox.slack.click({ ...BEN, channel, ts, actionId });
}

/** Wraps the app to record the requests to its web triggers. */
function capturingApp(captured: CapturedRequest[]): AppModule {
  const hearing =
    (handler: Recorded['handler'], handle: (request: unknown) => unknown) => (request: { body: string }) => {
      captured.push({ handler, body: request.body });
      return handle(request);
    };
  return {
    ...handlers,
    slackInteractions: hearing('slackInteractions', handlers.slackInteractions),
    slackCommands: hearing('slackCommands', handlers.slackCommands),
    slackEvents: hearing('slackEvents', handlers.slackEvents),
  };
}

function recordStore(sandbox: Sandbox): StoreAnswer[] {
  const answers: StoreAnswer[] = [];
  const { handle } = sandbox.kvs;
  sandbox.kvs.handle = async (installation, path, asked) => {
    const answer = await handle(installation, path, asked);
    answers.push({ path, asked: JSON.stringify(asked), status: answer.status, body: parseJson(answer.text ?? '') });
    return answer;
  };
  return answers;
}

/** A click's payload contains the whole message, which may have many long blocks. */
function withLargeMessage(body: string): string {
  const payload = JSON.parse(new URLSearchParams(body).get('payload') ?? '{}');
  const text = { type: 'mrkdwn', text: 'Everything that was tested, and by whom. '.repeat(15) };
  const section = { type: 'section', text };
  const blocks = Array.from({ length: Math.ceil(LARGE_BYTES / JSON.stringify(section).length) }, () => section);
  return new URLSearchParams({
    payload: JSON.stringify({ ...payload, message: { ...payload.message, blocks } }),
  }).toString();
}
