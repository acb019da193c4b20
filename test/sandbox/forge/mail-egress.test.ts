import { expect, it } from 'vitest';
import { createEgress } from '../../../sandbox/forge/egress';
import type { RunningInvocation } from '../../../sandbox/forge/gate';
import { parseManifest } from '../../../sandbox/forge/manifest';
import { createMeter } from '../../../sandbox/forge/meter';
import { MANIFEST } from './fake-app';

const HOSTS = ['api.postmarkapp.com', 'api.sendgrid.com', 'api.eu.sendgrid.com', 'api.resend.com'];

/** Creates an invocation's `fetch`, with fake mail APIs that respond with the requested host. */
function given(declared: readonly string[], { withMail = true } = {}) {
  const addresses = declared.map((host) => `{ address: ${host} }`).join(', ');
  const manifest = parseManifest(MANIFEST.replace('backend: [', `backend: [${addresses}${addresses && ', '}`));
  const record = createMeter().begin({
    id: 'i',
    function: 'f',
    module: 'm',
    lineage: 'i',
    memoryMB: 256,
    startedAt: 0,
  });
  const live: RunningInvocation = {
    ...{ id: 'i', record, accountId: undefined, lineage: 'i', death: undefined, calls: 0, ended: false },
    end: () => {},
    check: () => {},
  };
  const mailApi = { fetch: async (request: Request) => new Response(new URL(request.url).hostname) };
  const labels: string[] = [];
  const egress = createEgress({
    manifest,
    gate: {
      pass: (_live, { label, effect }) => {
        labels.push(label);
        return effect();
      },
    },
    slack: { fetch: async () => new Response('slack') },
    ...(withMail && { mailApi }),
    slackApiUrl: undefined,
  });
  return { fetch: egress(live), labels, record };
}

it.each(HOSTS)('routes a request for %s to the emulated mail API', async (host) => {
  const { fetch, labels, record } = given(HOSTS);

  const answer = await (await fetch(`https://${host}/emails`, { method: 'POST', body: '{}' })).text();

  expect(answer).toBe(host);
  expect(labels).toEqual([`egress:${host}`]);
  expect(record).toMatchObject({ egress: 1, slackCalls: 0 });
});

it('blocks a mail API that the manifest does not declare', async () => {
  const { fetch } = given(['api.resend.com']);

  await expect(fetch('https://api.sendgrid.com/v3/mail/send')).rejects.toThrow('not included');
});

it('answers "not emulated" if the sandbox has no mail API', async () => {
  const { fetch } = given(HOSTS, { withMail: false });

  await expect(fetch('https://api.resend.com/emails')).rejects.toThrow('not emulated');
});
