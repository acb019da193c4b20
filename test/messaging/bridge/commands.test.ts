import { describe, expect, it } from 'vitest';
import { checkBlocks } from '../../../sandbox/slack/blocks';
import { PermanentError } from '../../../src/base/shared/errors';
import { NEVER } from '../../../src/base/time/instant';
import { rule } from '../../site/people/given-delegations';
import { BEN, CLEO, notification } from '../../support/builders';
import { approvalOf } from '../../support/running-approvals';
import { BOT, givenBridge, otherApproval } from './given-bridge';
import { textsOf } from './view-limits';

type Answer = { status: number; body: string };

function textIn({ body }: Answer): string {
  const said: { response_type: string; text: string; blocks: unknown } = JSON.parse(body);
  expect(said.response_type).toBe('ephemeral');
  let next = 0;
  expect(checkBlocks(said.blocks, () => `b${++next}`)).toMatchObject({ ok: true });
  return textsOf(said.blocks).join('\n');
}

async function listIn({ command, drain, told }: ReturnType<typeof givenBridge>, text = 'list'): Promise<string> {
  expect(await command(text)).toMatchObject({ status: 200, body: '' });
  await drain();
  return told.join();
}

describe('/baton list', () => {
  it('replies from the queue with the tasks and their links', async () => {
    expect(await listIn(givenBridge())).toContain(
      '• <https://lighthouse.example/browse/OPS-1|OPS-1 · Open the new bridge>: Release',
    );
  });

  it('marks an overdue task', async () => {
    const waiting = approvalOf();
    const clock = { dueAt: 1, onExpiry: 'wait', remindAt: [], reminded: 0, escalations: [], escalated: 0 } as const;
    const steps = waiting.steps.map((step) => ({ ...step, clock: { ...clock, overdue: { reminded: 0 } } }));

    expect(await listIn(givenBridge({ approval: { ...waiting, steps } }))).toContain('Release, overdue since <!date');
  });

  it('makes the tasks available to screen readers', async () => {
    const bridge = givenBridge();

    await listIn(bridge);

    expect(bridge.readOut).toEqual([
      'Waiting for you: 1 approval',
      expect.stringMatching(/^OPS-1 Open the new bridge: /),
    ]);
  });

  it('shows an empty state when no tasks are waiting', async () => {
    const { command } = givenBridge({ approval: approvalOf({ decisions: [[BEN, 'reject']] }) });

    expect(textIn(await command('list'))).toBe('Nothing is waiting for you.');
  });

  it('shows twenty tasks and a count of the rest', async () => {
    const many = Array.from({ length: 23 }, (_, n) => otherApproval(`apr-many-${n}`));
    const inbox = many.map(({ id }, n) => notification({ key: `${id}:${n}`, record: id, recipient: BEN }));
    const bridge = givenBridge({ others: many, inbox });

    const text = await listIn(bridge);

    expect(text.match(/^• /gm)).toHaveLength(20);
    expect(text).toContain('… and 3 more');
  });

  it('escapes titles and URLs', async () => {
    const title = '|<https://evil.example|x> <!channel> *b* & <@U1>';
    const url = 'https://lighthouse.example/a|b>c<d?x=1&y=2';
    const bridge = givenBridge({ approval: approvalOf({ subject: { title, url } }) });

    const [, line = ''] = (await listIn(bridge)).split('\n');

    expect(line.match(/[<>|]/g)).toEqual(['<', '|', '>']);
    expect(line).toContain('<https://lighthouse.example/a%7Cb%3Ec%3Cd?x=1&amp;y=2|');
  });

  it('tells an unlinked person how to link their account', async () => {
    const { command } = givenBridge({ links: {} });

    expect(textIn(await command('list'))).toMatch(/can’t list them here.*If you have .*\/baton link.*don’t need one/s);
  });
});

describe('/baton link', () => {
  it('shows a code and where to enter it', async () => {
    const text = textIn(await givenBridge().command('link'));

    expect(text).toContain(
      '<https://lighthouse.example/link?a=1&amp;b=2/settings/link/K7Q-42P|Link your Atlassian account>',
    );
    expect(text).toContain('`K7Q-42P`');
    expect(text).toContain('for 10 minutes');
  });
});

describe.each([
  ['Away until  20 Oct', { until: Date.UTC(2026, 9, 19, 22) }],
  ['back on 2026-10-20', { until: Date.UTC(2026, 9, 19, 22) }],
  ['back', { back: true }],
])('/baton %s', (text, change) => {
  const behavior = { actWithoutLogin: false, actionButtons: true };

  it('saves the change without a login, notifies the engines and refreshes App Home', async () => {
    const { command, saved, tasks } = givenBridge({ behavior });

    await command(text);

    expect(saved).toEqual([{ whose: BEN, ...change }]);
    expect(tasks).toMatchObject([{ type: 'delegations', whose: BEN }, { type: 'home' }]);
  });

  it.each([
    ['without a link', { links: {} }, '/baton link'],
    ['without a trusted link', { mayAct: ['verified'] as const }, 'Only people with a linked account'],
    [
      'during a delegation if decisions need a login',
      { behavior, rules: [rule(BEN, [CLEO], { from: 0, until: NEVER })] },
      'in Jira',
    ],
  ])('is refused %s', async (_name, setting, words) => {
    const { command, saved } = givenBridge(setting);

    expect(textIn(await command(text))).toContain(words);
    expect(saved).toEqual([]);
  });
});

describe('/baton', () => {
  it.each(['help', 'HELP', 'dance', 'list-all', '🚀', '__proto__'])('shows help for “%s”', async (text) => {
    const { command, did } = givenBridge();

    expect(textIn(await command(text))).toContain('*What you can type*');
    expect(did).toEqual(['secret']);
  });

  it('quotes an unknown word safely', async () => {
    const { command } = givenBridge();

    expect(textIn(await command('Dance now'))).toMatch(/^Baton does not know “dance”\./);
    expect(textIn(await command('<!channel>'))).not.toContain('<!');
    expect(textIn(await command('help'))).not.toContain('does not know');
    expect(await listIn(givenBridge(), '')).not.toContain('does not know');
  });

  it.each(['', '  ', 'list', ' LIST ', 'list please'])(
    'lists the waiting tasks when the command text is “%s”',
    async (text) => {
      expect(await listIn(givenBridge(), text)).toContain('*Waiting for you: 1 approval*');
    },
  );

  it('refuses bots and disconnected workspaces', async () => {
    const { command, did } = givenBridge();

    expect(textIn(await command('list', { team_id: 'T0OTHER' }))).toContain('no longer connected');
    expect(textIn(await command('list', { user_id: BOT }))).toContain('Apps cannot decide');
    expect(did).not.toContain('link');
  });

  it('acknowledges an invalid command', async () => {
    const { command } = givenBridge();

    expect(await command('list', { team_id: '' })).toEqual({ status: 200, body: '' });
  });
});

describe('/baton request', () => {
  it('opens the modal before it reads anything', async () => {
    const { command, did } = givenBridge();

    expect(await command('request shop-12', { trigger_id: 'trigger-1' })).toMatchObject({ status: 200, body: '' });
    expect(did).toEqual(['secret', 'open view', 'fill request SHOP-12']);
  });

  it('asks the person to try again if the trigger has expired', async () => {
    const { command } = givenBridge({ openFails: new PermanentError('expired_trigger_id') });

    expect(textIn(await command('request SHOP-12'))).toContain('Try again');
  });

  it('is listed in the help', async () => {
    expect(textIn(await givenBridge().command('help'))).toContain('`/baton request SHOP-12`');
  });
});
