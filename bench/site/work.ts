import { account, slackUser } from '../../test/support/help-desk';
import { actionsOf, clickFor } from '../../test/support/slack-reading';
import { accepted, TEAM } from '../../test/support/story';
import type { Company, Review, Subject } from './company';

/** An approval to be requested. */
export type Wanted = { readonly subject: Subject; readonly review: Review };

/** The person's Slack message about a subject, if it has this button. */
export function messageWith({ sandbox }: Company, to: string, { name }: Subject, action: string) {
  const isAbout = new RegExp(`${name}\\b`);
  return sandbox.slack
    .open({ team: TEAM, user: slackUser(to) })
    .conversations.flatMap(({ messages }) => messages)
    .findLast((each) => isAbout.test(each.text) && actionsOf(each).includes(action));
}

export const offeredTo = (company: Company, item: Subject): string | undefined =>
  company.poolOf(item.name.split('-')[0] ?? '').find((person) => messageWith(company, person, item, 'accept'));

/** Presses a button in the person's Slack message about a subject. */
export async function press(company: Company, by: string, subject: Subject, action: string): Promise<void> {
  const message = messageWith(company, by, subject, action);
  if (message === undefined) throw new Error(`${by} has no button "${action}" for ${subject.name}`);
  await company.sandbox.slack.click({
    team: TEAM,
    channel: message.channel,
    ts: message.ts,
    user: slackUser(by),
    ...clickFor(message, action),
  });
}

/** Creates a work item in one of the spaces. */
export async function report({ sandbox, oneOf, anyone }: Company, spaces: readonly string[]): Promise<Subject> {
  const fields = {
    project: { key: oneOf(spaces) },
    issuetype: { name: oneOf(['Bug', 'Task']) },
    priority: { name: oneOf(['High', 'Medium', 'Medium', 'Low']) },
    summary: 'Voucher is applied twice',
  };
  const { id, key } = await sandbox.jira.create(fields, account(anyone()));
  return { kind: 'work-item', id, name: key };
}

function nomineeOf(company: Company, item: Subject): string {
  const nominee = offeredTo(company, item);
  if (nominee === undefined) throw new Error(`${item.name} was not offered`);
  return nominee;
}

/** Accepts the offer of a work item, and returns who did. */
export async function accept(company: Company, item: Subject): Promise<string> {
  const nominee = nomineeOf(company, item);
  await press(company, nominee, item, 'accept');
  return nominee;
}

/** Declines the offer of a work item, which then goes to the next person. */
export async function decline(company: Company, item: Subject): Promise<void> {
  const { slack } = company.sandbox;
  const nominee = nomineeOf(company, item);
  await press(company, nominee, item, 'reassign');
  await company.sandbox.drain();
  const user = slackUser(nominee);
  const viewId = slack.open({ team: TEAM, user }).views.at(-1)?.id ?? '';
  await slack.submit({ viewId, user, values: { reason: 'Needs payments access' } });
}

export function writePage({ sandbox, oneOf, anyone }: Company, title: string): void {
  const spaceId = oneOf(sandbox.world.spaces).id;
  sandbox.confluence.create({ spaceId, title, text: 'What we discussed.', by: account(anyone()) });
}

/** Starts an approval with its label, or in the panel if it has none. Returns the requester. */
export async function request(company: Company, { subject, review: { id, label } }: Wanted): Promise<string> {
  const { story, call } = company;
  const by = company.anyone();
  if (label === undefined) {
    const input = { definitionId: id, requestId: `request-${subject.id}`, readsRightsLater: true };
    accepted(await call(by, subject, 'approvals/list'));
    accepted(await call(by, subject, 'approvals/preview', { definitionId: id }));
    accepted(await call(by, subject, 'approvals/start', input));
  } else if (subject.kind === 'page') await story.labelPage(subject.id, account(by), label);
  else await story.labelItem(subject.id, account(by), { add: label });
  return by;
}

/** Changes a text that no rule or condition reads. */
export async function editText({ sandbox, anyone, oneOf }: Company, { kind, id }: Subject): Promise<void> {
  const [by, text] = [account(anyone()), `Reworded at ${sandbox.clock.now()}`];
  if (kind === 'page') return sandbox.confluence.edit(id, text, by);
  const description = { type: 'doc', version: 1, content: [{ type: 'paragraph', content: [{ type: 'text', text }] }] };
  await sandbox.jira.edit(id, { fields: oneOf([{ summary: text }, { description }]) }, by);
}
