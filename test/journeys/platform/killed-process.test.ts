import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { fakeSlack } from '../../support/fake-slack';
import { choicesOf, wordsOf } from '../../support/slack-reading';
import { PEOPLE, type PersonName, SHOP_1_NAME, TEAM } from '../../support/story';

const APPROVERS = ['ben', 'cleo'] as const;
const POST = '/api/chat.postMessage';
const UPDATE = '/api/chat.update';
/** Each start of the process takes seconds. */
const TIMEOUT_MS = 300_000;

const listed = z.object({
  value: z.object({
    definitions: z.array(z.object({ id: z.string(), name: z.string() })),
    approvals: z.array(z.looseObject({ id: z.string(), state: z.string() })),
  }),
});
const message = z.looseObject({ channel: z.string(), ts: z.string(), blocks: z.array(z.unknown()) });
const screen = z.looseObject({ conversations: z.array(z.looseObject({ messages: z.array(message) })) });
const mails = z.array(z.looseObject({ to: z.looseObject({ accountId: z.string().optional() }) }));
const workItems = z.array(
  z.looseObject({ key: z.string(), comments: z.array(z.unknown()), properties: z.record(z.string(), z.unknown()) }),
);

type Baton = Awaited<ReturnType<typeof runBaton>>;

// One build is quicker than compiling the source at each start.
beforeAll(() => void execFileSync(process.execPath, ['sandbox/build.js', 'sandbox']));

/** `npm start` without its pages, as a process that can be killed and started again with the same database. */
async function runBaton(env: Record<string, string> = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'baton-'));
  let child: ChildProcess | undefined;
  let url = '';

  async function start(): Promise<void> {
    const started = spawn(process.execPath, ['dist/baton.js'], {
      env: { ...process.env, PORT: '0', SANDBOX_DB: join(folder, 'baton.sqlite'), ...env },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    child = started;
    url = await new Promise((resolve, reject) => {
      let output = '';
      started.stdout.on('data', (chunk: Buffer) => {
        output += String(chunk);
        const found = /Baton runs at (http:\S+)/.exec(output)?.[1];
        if (found !== undefined) resolve(found);
      });
      started.once('exit', () => reject(new Error(`the sandbox did not start: ${output}`)));
    });
  }

  /** Kills the process without closing anything, like a power failure. */
  async function kill(): Promise<void> {
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const exited = once(child, 'exit');
    child.kill('SIGKILL');
    await exited;
  }

  const get = async (path: string): Promise<unknown> => (await fetch(`${url}${path}`)).json();
  async function post(path: string, body: unknown): Promise<unknown> {
    const answer = await fetch(`${url}${path}`, { method: 'POST', body: JSON.stringify(body) });
    return await answer.json();
  }
  const panel = (functionKey: string, by: PersonName, payload: unknown = {}) =>
    post('/sandbox/invoke', {
      module: 'approval-panel',
      functionKey,
      accountId: PEOPLE[by].accountId,
      payload,
      context: { extension: { issue: { id: '10001' } } },
    });
  /** A person whose panel shows an error loads it again. */
  const list = () =>
    vi.waitFor(async () => listed.parse(await panel('approvals/list', 'ada')).value, { timeout: 20_000 });

  onTestFinished(async () => {
    await kill();
    rmSync(folder, { recursive: true });
  });
  await start();
  return {
    start,
    kill,
    get,
    post,
    list,
    settle: () => post('/sandbox/travel', { advanceMs: 12 * 60_000 }),

    /** A person who sees no approval tries again with the same request. */
    async startApproval(requestId = 'the-one-start'): Promise<void> {
      const definitionId = (await list()).definitions.find(({ name }) => name === 'Release approval')?.id;
      await panel('approvals/start', 'ada', { definitionId, requestId });
    },
    async decide(by: PersonName): Promise<void> {
      const approvalId = (await list()).approvals[0]?.id;
      await panel('approvals/decide', by, { approvalId, decision: 'approve', requestId: `panel-of-${by}` });
    },
    async messages(to: PersonName) {
      const { conversations } = screen.parse(await post('/sandbox/slack/open', { team: TEAM, user: PEOPLE[to].slack }));
      return conversations.flatMap(({ messages }) => messages).filter(({ ephemeralTo }) => ephemeralTo === undefined);
    },
  };
}

async function restart(baton: Baton): Promise<void> {
  await baton.kill();
  await baton.start();
}

async function press(baton: Baton, by: PersonName): Promise<void> {
  const request = (await baton.messages(by)).find((each) => choicesOf(each).length > 0);
  if (request === undefined) return;
  const { channel, ts } = request;
  const user = PEOPLE[by].slack;
  await baton.post('/sandbox/slack/click', { team: TEAM, channel, ts, user, actionId: 'approve' });
}

it(
  'loses nothing and sends nothing twice when the process is killed at each stage of an approval',
  async () => {
    const baton = await runBaton();
    const interrupted = (act: Promise<unknown>, ms: number) => Promise.race([act.catch(() => {}), sleep(ms)]);

    await interrupted(baton.startApproval(), 20);
    await restart(baton);
    await baton.startApproval();
    await restart(baton);
    await baton.settle();
    await press(baton, 'ben');
    await restart(baton);
    await baton.settle();
    await interrupted(press(baton, 'cleo'), 10);
    await restart(baton);
    await baton.settle();
    for (const person of APPROVERS) await baton.decide(person);
    await baton.settle();

    const sent = mails.parse(await baton.get('/mail'));
    for (const person of APPROVERS) {
      const messages = await baton.messages(person);
      const mailed = sent.filter(({ to }) => to.accountId === PEOPLE[person].accountId).length;
      expect(messages.length).toBeLessThanOrEqual(1);
      expect(mailed).toBeLessThanOrEqual(1);
      expect(messages.length + mailed).toBeGreaterThan(0);
      expect(messages.flatMap(choicesOf)).toEqual([]);
      for (const each of messages) expect(wordsOf(each)).toContain(`Approved: ${SHOP_1_NAME}`);
    }
    const item = workItems.parse(await baton.get('/sandbox/jira')).find(({ key }) => key === 'SHOP-1');
    expect(item?.comments).toHaveLength(1);
    expect(item?.properties['baton-approval']).toMatchObject({ state: 'approved' });
    expect((await baton.list()).approvals).toMatchObject([{ state: 'approved' }]);
  },
  TIMEOUT_MS,
);

it(
  'falls back to email if the process is killed during a Slack post, but repeats an interrupted update',
  async () => {
    const deadly = new Set([POST, UPDATE]);
    let baton: Baton | undefined;
    const slack = await fakeSlack(async (path) => {
      if (deadly.delete(path)) await baton?.kill();
    });
    onTestFinished(slack.close);
    baton = await runBaton({ SLACK_API_URL: `${slack.origin}/api/` });

    await baton.startApproval().catch(() => {});
    await expect.poll(() => deadly.has(POST), { timeout: 20_000 }).toBe(false);
    await baton.start();
    await baton.settle();

    const posted = slack.of(POST).map(({ body }) => new URLSearchParams(body).get('channel'));
    const mailed = mails.parse(await baton.get('/mail')).map(({ to }) => to.accountId);
    const first = APPROVERS.find((person) => PEOPLE[person].slack === posted[0]);
    expect(new Set(posted).size).toBe(posted.length);
    expect(mailed).toContain(first && PEOPLE[first].accountId);
    expect(new Set(mailed).size).toBe(mailed.length);

    await baton.startApproval('another-start');
    await baton.settle();
    await baton.decide('ben').catch(() => {});
    await expect.poll(() => deadly.has(UPDATE), { timeout: 20_000 }).toBe(false);
    await baton.start();
    await baton.settle();
    await baton.decide('cleo');
    await baton.settle();

    const updates = slack.of(UPDATE).map(({ body }) => new URLSearchParams(body));
    for (const person of APPROVERS) {
      const last = updates.findLast((args) => args.get('channel') === `D-${PEOPLE[person].slack}`);
      expect(last?.get('text')).toMatch(/^Approved: .+ 2 of 2 approvals\..* You approved /);
      expect(choicesOf({ blocks: z.array(z.unknown()).parse(JSON.parse(last?.get('blocks') ?? '[]')) })).toEqual([]);
    }
  },
  TIMEOUT_MS,
);
