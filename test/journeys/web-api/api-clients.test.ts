import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join, resolve } from 'node:path';
import { ok } from '@oazapfts/runtime';
import { generateSource } from 'oazapfts';
import { expect, it, onTestFinished } from 'vitest';
import { openApi } from '../../support/api-client';
import { assertDocumentedEvent } from '../../support/documented-api';
import { account, openHelpDesk } from '../../support/help-desk';
import { addWebhook, eventsAt } from '../../support/webhooks';

/** Opens a sandbox on a port, with SHOP-3 not yet routed. Signatures are valid only close to the real time. */
async function given() {
  const desk = await openHelpDesk({ port: 0, startAt: Date.now() - 60_000 });
  onTestFinished(() => desk.sandbox.close());
  await desk.report();
  await desk.rules([{ pool: await desk.pool() }]);
  return { desk, ...(await openApi(desk.story)), webhookSecret: await addWebhook(desk.story) };
}

/** Writes a file inside the project, so that its imports resolve. */
function scratchFile(name: string, text: string): string {
  const folder = mkdtempSync(resolve('.scratch-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

async function freePort(): Promise<string> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = Object(server.address());
  await once(server.close(), 'close');
  return String(port);
}

it('serves a client generated from docs/openapi.yaml, and sends webhooks that match that file', async () => {
  const { desk, url, secret } = await given();
  const client = await import(scratchFile('client.ts', await generateSource('docs/openapi.yaml')));
  Object.assign(client.defaults, { baseUrl: url, headers: { authorization: `Bearer ${secret}` } });
  const call = async (name: string, ...input: unknown[]) => Object(await desk.after(ok(client[name](...input))));

  const start = { definition: 'Release approval', subject: { kind: 'work-item', key: 'SHOP-1' } };
  const { approval } = (await call('startApproval', 'k1', start)).approval;
  await desk.story.decide('ben', 'approve');
  await call('cancelApproval', approval, 'k2');
  expect(await call('readApproval', approval)).toMatchObject({ approval: { state: 'cancelled' } });
  expect(await call('listApprovals', { workItem: 'SHOP-1' })).toMatchObject({ approvals: [{ approval }] });

  const { assignment } = (await call('requestAssignment', 'k3', { workItem: 'SHOP-3' })).assignment;
  await call('declineAssignment', assignment, 'k4', { person: account('ana') });
  await call('acceptAssignment', assignment, 'k5', { person: account('bert') });
  await call('reassignAssignment', assignment, 'k6', { pool: 'Support', reason: 'Out of office' });
  expect(await call('listAssignments', 'offered', { person: account('chloe') })).toMatchObject({
    assignments: [{ state: 'reassigned' }],
  });
  await call('releaseAssignment', assignment, 'k7');
  expect(await call('readAssignment', 'SHOP-3')).toMatchObject({ assignment: { state: 'unassigned' } });

  await desk.story.settle();
  const events = eventsAt(desk.sandbox);
  expect(events.map(({ type }) => type)).toEqual(expect.arrayContaining(['decision.made', 'assignment.released']));
  for (const event of events) assertDocumentedEvent(event);
});

it('verifies a webhook with the script in docs/reference/api.md', async () => {
  const { desk, post, webhookSecret } = await given();
  const { assignment } = await post('/v1/assignments', { workItem: 'SHOP-3' });
  await desk.sandbox.travel(30_000);
  const [{ headers, body }] = desk.sandbox.receiver.all();
  const [, script = ''] = /```js\n(.+?)\n```/s.exec(readFileSync('docs/reference/api.md', 'utf8')) ?? [];
  const env = { BATON_SECRET: webhookSecret, PORT: await freePort() };
  const receiver = spawn(process.execPath, [scratchFile('receive.mjs', script)], { env });
  onTestFinished(() => void receiver.kill());
  await once(receiver.stdout, 'data');
  const printed = once(receiver.stdout, 'data');
  const deliver = async (text: string): Promise<number> =>
    (await fetch(`http://127.0.0.1:${env.PORT}`, { method: 'POST', headers, body: text })).status;

  expect([await deliver(body.replace('SHOP-3', 'SHOP-4')), await deliver(body)]).toEqual([401, 204]);
  expect(String(await printed)).toBe(`${JSON.parse(body).type} ${assignment.assignment}\n`);
});
