import { parseAdf } from '../../sandbox/atlassian/adf';
import { adfToText } from '../../sandbox/atlassian/adf-text';
import { readManifest } from '../../sandbox/forge/manifest';
import type { Sandbox, SandboxOptions } from '../../sandbox/sandbox';
import { presentWorld } from '../../sandbox/world/present';
import { CUSTOMER, withCustomer } from '../../sandbox/world/service-desk';
import { defaultWorld } from '../../sandbox/world/world';
import type { Answer, PortalStatus } from '../../src/app/contract';
import { accepted, openStory, PEOPLE, step } from './story';

type Options = Pick<SandboxOptions, 'port' | 'license' | 'manifest'> & {
  by?: string;
  terms?: object;
  steps?: readonly object[];
};

/** A request that has started the approval Hardware, which Ada owns. Cleo has Slack, but no Jira. */
export async function raiseInPortal({
  by = CUSTOMER.accountId,
  terms,
  steps = [step(['ben'], { allow: { requestChanges: true } })],
  port,
  license,
  manifest,
}: Options = {}) {
  const story = await openStory({ world: withCustomer(defaultWorld), port, license, manifest });
  const { sandbox } = story;
  sandbox.jira.setLicense(PEOPLE.cleo.accountId, false);
  const startWhen = { op: 'is', fact: 'label', values: ['hardware'] };
  const definitionId = await story.define('Hardware', steps, { startWhen, terms: { portal: true, ...terms } });
  const { id, key } = sandbox.jira.raise('SHOP', { summary: 'A laptop', labels: ['hardware'] }, by);
  await story.settle(1);

  const place = { kind: 'work-item', id } as const;
  return { story, sandbox, definitionId, key, place, ...portalOf(sandbox, key, by) };
}

type Visit = { accountId?: string; request?: string; functionKey?: string; payload?: object };

/** The portal's calls on one request, made by `by` unless a visit names someone else. */
export function portalOf(sandbox: Sandbox, key: string, by: string = CUSTOMER.accountId) {
  const status = ({ accountId = by, request = key, functionKey = 'portal/status', payload }: Visit = {}) =>
    sandbox.invoke({
      module: 'portal-request',
      functionKey,
      payload,
      accountId,
      context: {
        accountType: accountId === CUSTOMER.accountId ? 'customer' : 'unlicensed',
        extension: { request: { key: request } },
      },
    }) as Promise<Answer<PortalStatus>>;
  return {
    status,
    entry: async (visit?: Visit) => accepted(await status(visit)).approvals[0],
    async reply(input: { id?: string; text: string; requestId?: string }, visit?: Visit) {
      const payload = { requestId: 'reply-0001', ...input };
      const answer = await status({ ...visit, functionKey: 'portal/reply', payload });
      await sandbox.drain();
      return answer;
    },
  };
}

/** The comments that a request's customer can read. */
export const publicComments = (sandbox: Sandbox, id: string): readonly string[] =>
  (sandbox.jira.workItem(id)?.comments ?? []).flatMap(({ body, properties }) => {
    const text = parseAdf(body);
    return text === undefined || 'sd.public.comment' in properties ? [] : [adfToText(text, () => undefined)];
  });

export const hasPortalSection = (sandbox: Sandbox): boolean =>
  presentWorld(sandbox, readManifest()).surfaces.some(({ key, isShown }) => key === 'portal-request' && isShown);
