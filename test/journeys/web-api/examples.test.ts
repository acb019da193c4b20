import { exec } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { companyWorld } from '../../../sandbox/world/service-desk';
import { EXAMPLES, toCurl } from '../../../static/app/src/settings/web-api/examples';
import { openApi } from '../../support/api-client';
import { openStory } from '../../support/story';

/** The company of `npm start`, and a shell that has its address and a token. */
async function openShell(time: string, past: boolean) {
  const story = await openStory({ world: companyWorld, past, port: 0, startAt: Date.parse(time) });
  const { sandbox } = story;
  onTestFinished(() => sandbox.close());
  await sandbox.drain();
  const { url, secret } = await openApi(story);

  async function run(command: string, variables: object = {}) {
    const env = { PATH: process.env.PATH, BATON_URL: url, BATON_TOKEN: secret, ...variables };
    const { stdout } = await promisify(exec)(command, { env });
    await sandbox.travel(5_000);
    expect(JSON.parse(stdout), command).toMatchObject({ ok: true });
    return JSON.parse(stdout);
  }
  return { sandbox, url, run };
}

it.each([
  ['2026-10-12T10:00Z', true],
  ['2026-10-14T17:58Z', false],
  ['2026-10-18T03:00Z', false],
])('runs the manual’s commands as they are written, at %s', async (time, past) => {
  const { sandbox, run } = await openShell(time, past);
  const commands = readFileSync('docs/reference/api.md', 'utf8').match(/curl "[^`]+/g) ?? [];
  const [start, readApproval, route, readAssignment, accept, listPeriod, ...untested] = commands;
  expect(untested).toEqual([]);

  const { approval } = await run(start);
  expect(await run(readApproval, { ID: approval.approval })).toMatchObject({ approval: { holds: false } });

  expect(sandbox.jira.workItem('HELP-1')?.properties['baton-assignment']).toBeUndefined();
  await run(route);
  const { offer } = (await run(readAssignment)).assignment;
  await run(accept, { PERSON: offer.to });
  expect(sandbox.jira.workItem('HELP-1')?.assignee).toBe(offer.to);

  const { approvals: closed } = await run(listPeriod);
  expect(closed.length > 0).toBe(past);
});

it('gets an offer with the commands that the settings show', async () => {
  const { url, run } = await openShell('2026-10-17T23:00Z', true);
  const answers = [];

  for (const example of EXAMPLES) answers.push(await run(toCurl(url, example)));

  expect(answers.at(-1).assignment.offer.to).toEqual(expect.any(String));
});
