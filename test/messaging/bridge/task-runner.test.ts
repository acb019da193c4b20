import { describe, expect, it } from 'vitest';
import { err, ok } from '../../../src/base/shared/result';
import type { ClickOutcome } from '../../../src/messaging/bridge/engine';
import type { SlackTask } from '../../../src/messaging/bridge/requests/tasks';
import { RESPONSE_URL } from '../../support/slack-requests';
import { givenBridge, team, user } from './given-bridge';

const ANSWER = 'This is the answer.';

const taskFor = (id: string): SlackTask => ({
  type: 'command',
  record: 'apr-1',
  command: { id, correlation: 'correlation-1' },
  what: {},
  receivedAt: 0,
  to: { team, user, responseUrl: RESPONSE_URL },
});

describe.each<[string, ClickOutcome]>([
  ['confirmed', ok({ text: () => ANSWER })],
  ['refused', err({ code: 'closed', text: () => ANSWER, forEveryone: false })],
])('a queued click that is %s', (_, outcome) => {
  function given() {
    const made = givenBridge();
    for (const engine of made.engines) Object.assign(engine, { run: async () => outcome });
    return { ...made, run: (id: string) => made.bridge.runTask(taskFor(id)) };
  }

  it('is answered once if its task comes again, unlike a second click', async () => {
    const { run, told } = given();

    await run('click-1');
    await run('click-1');
    expect(told).toEqual([ANSWER]);

    await run('click-2');
    expect(told).toEqual([ANSWER, ANSWER]);
  });

  it('is answered once if its task runs twice at the same time', async () => {
    const { run, drain, told, posts, tasks } = given();

    await Promise.all([run('click-1'), run('click-1')]);
    await drain();

    expect([told, posts, tasks]).toEqual([[ANSWER], [], []]);
  });
});
