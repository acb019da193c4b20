import type { SandboxOptions } from '../../sandbox/model';
import { CUSTOMER, SERVICE_SPACE } from '../../sandbox/world/service-desk';
import type { World } from '../../sandbox/world/world';
import { account, SUPPORT_GROUP, slackUser, worldWith } from './help-desk';
import { openServiceDesk, withServiceSpace } from './service-desk';
import { clickFor } from './slack-reading';
import { accepted, TEAM } from './story';

export const ADDRESS_FIELD = 'customfield_10106';
export const FROM_FIELD = { type: 'field', field: { id: ADDRESS_FIELD, name: 'Manager email' } };
export const FROM_PROFILE = { type: 'manager', field: 'Manager' };
export const OUTSIDE_STEP = {
  name: 'Manager',
  asks: FROM_FIELD,
  quorum: { type: 'all' },
  outsiders: { domains: ['lighthouse.example'] },
};
/** The support group has this role in the service space. */
export const SUPPORT_ROLE = { id: '10200', name: 'Support' };
export const CONTENT = 'Mine is five years old.';

/** Olga has an account without a license, Uma is a portal customer, and Pat has no account. All are in Slack. */
export const OUTSIDERS = {
  olga: { id: account('olga'), email: 'olga@lighthouse.example' },
  uma: { id: CUSTOMER.accountId, email: CUSTOMER.email },
  pat: { id: 'mailto:pat@lighthouse.example', email: 'pat@lighthouse.example' },
};
export type OutsiderName = keyof typeof OUTSIDERS;

export const adfOf = (text: string): object => ({
  type: 'doc',
  version: 1,
  content: [{ type: 'paragraph', content: [{ type: 'text', text }] }],
});

export async function openOutsiders(
  { fields, ...options }: SandboxOptions & Pick<World, 'fields'> = {},
  colleagues: readonly string[] = [],
) {
  const world = withServiceSpace(worldWith(['ana', 'eva', 'lea', 'olga', 'uma', 'pat', ...colleagues]));
  const people = world.people.filter(({ accountId }) => ![account('uma'), account('pat')].includes(accountId));
  const actors = [{ projectId: SERVICE_SPACE.id, groupId: SUPPORT_GROUP.id }];
  const roles = [...world.roles, { ...SUPPORT_ROLE, id: Number(SUPPORT_ROLE.id), actors }];
  const desk = await openServiceDesk({
    ...options,
    agents: ['ana'],
    world: { ...world, fields, roles, people: [...people, CUSTOMER] },
  });
  desk.sandbox.jira.setLicense(account('olga'), false);
  desk.sandbox.slack.changeMember(TEAM, slackUser('uma'), { email: OUTSIDERS.uma.email });
  return desk;
}

export type Asking = {
  step?: object;
  later?: readonly object[];
  terms?: object;
  fields?: object;
  colleagues?: readonly string[];
  before?: (desk: Awaited<ReturnType<typeof openOutsiders>>) => unknown;
};

/** Ben asks for approval of a request that Eva has reported, and whose field has the outsider's address. */
export async function askOutsider(
  name: OutsiderName,
  { step, later = [], terms, fields, colleagues, before }: Asking = {},
) {
  const desk = await openOutsiders({}, colleagues);
  const { story, sandbox, after } = desk;
  const [{ email }, user] = [OUTSIDERS[name], slackUser(name)];
  await before?.(desk);
  const definition = {
    name: 'Hardware order',
    scope: { type: 'chosen', projects: ['HELP'] },
    steps: [{ ...OUTSIDE_STEP, ...step }, ...later],
    terms: { ...terms },
  };
  const definitionId = accepted(await story.admin('definitions/save', { definition })).id;
  const id = await desk.report({
    summary: 'A laptop',
    description: adfOf(CONTENT),
    customfield_10103: 424242,
    [ADDRESS_FIELD]: email,
    ...fields,
  });
  const place = { kind: 'work-item', id } as const;
  accepted(
    await after(
      story.at(place, 'approvals/start', 'ben', { definitionId, requestId: 'start-0001', note: 'SECRET note' }),
    ),
  );

  const screen = () => sandbox.slack.open({ team: TEAM, user });
  const direct = () => desk.messages(name).filter(({ channel }) => channel.startsWith('D'));
  const message = (n = -1) => direct().at(n) ?? { blocks: [], channel: '', ts: '' };
  const mails = () => sandbox.mail.all().filter(({ to }) => to.address === email);
  const link = () =>
    mails()
      .flatMap(({ text }) => /https:\S+\/public\/\S+/.exec(text) ?? [])
      .at(-1) ?? '';
  async function visit(form?: string) {
    const headers = { 'content-type': 'application/x-www-form-urlencoded' };
    const response = await after(
      sandbox.webTrigger(link(), form ? { method: 'POST', headers, body: form } : { method: 'GET' }),
    );
    return { status: response.status, html: await response.text() };
  }
  return {
    ...desk,
    id,
    place,
    definition,
    definitionId,
    screen,
    direct,
    message,
    mails,
    link,
    visit,
    approval: () => story.approval('ada', place),
    edit: (changed: Record<string, unknown>) => after(sandbox.jira.edit(id, { fields: changed }, account('eva'))),
    /** Returns the answer that only the outsider sees. */
    async click(action: string, { channel, ts, blocks } = message()) {
      await after(sandbox.slack.click({ team: TEAM, channel, ts, user, ...clickFor({ blocks }, action) }));
      return screen()
        .conversations.flatMap(({ messages }) => messages)
        .findLast(({ ephemeralTo }) => ephemeralTo)?.text;
    },
    /** Everything on every surface, with the earlier versions of each message. */
    async everything(): Promise<string> {
      await after(sandbox.slack.home({ team: TEAM, user }));
      await desk.type(name, 'list');
      return JSON.stringify([screen(), mails(), link() && (await visit())]);
    },
  };
}
export type AskedOutsider = Awaited<ReturnType<typeof askOutsider>>;
