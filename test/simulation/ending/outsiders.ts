import type { ListedApproval } from '../../../src/approvals/views/inbox-contract';
import { actionsOf } from '../../support/slack-reading';
import { accepted } from '../../support/story';
import { toPost } from '../outsiders';
import { COMMENT } from './lists';
import type { Site } from './site';
import { act, callOn, openApproval, type Person, placeAt } from './site';
import { count } from './tally';

/** People without a list use their newest message about each approval, by email or in Slack. */
export async function answerMessages(site: Site): Promise<void> {
  await followLinks(site);
  await site.sandbox.drain();
  await clickInSlack(site);
}

/** An email can vanish without a trace. Its requester sees under "Requested by you" who is missing, and reminds them. */
export async function remindExternals(site: Site): Promise<void> {
  for (const requester of site.colleagues) {
    const { rows } = accepted(
      await callOn<{ rows: readonly ListedApproval[] }>(site, requester, 'my-approvals', 'approvals/requested'),
    );
    for (const row of rows.filter(waitsForExternal)) await remind(site, requester, row);
  }
}

const waitsForExternal = ({ progress }: ListedApproval): boolean =>
  progress?.waitingFor.some((id) => id.startsWith('mailto:')) === true;

async function remind(site: Site, requester: Person, { approvalId, subject }: ListedApproval): Promise<void> {
  for (const visit of await openApproval(site, requester, placeAt(site, subject.url), approvalId))
    for (const step of visit.approval.may.remind)
      if (await act(visit, { type: 'remind', step })) count(site, 'reminder to an external approver');
}

const hasList = ({ colleagues }: Site, address: string | undefined): boolean =>
  colleagues.some(({ email }) => email === address);

async function followLinks(site: Site): Promise<void> {
  const { sandbox, story } = site;
  const readers = new Map<string, string>();
  for (const { to, text } of sandbox.mail.all().toReversed()) {
    const link = /https?:\/\/\S+[?&]t=\S+/.exec(text)?.[0];
    if (link !== undefined && !hasList(site, to.address)) readers.set(link, to.address);
  }
  for (const [link, reader] of readers) {
    const page = await (await sandbox.webTrigger(link, { method: 'GET' })).text();
    const decision = /name="decision" value="(approve|vote)"/.exec(page)?.[1];
    if (decision === undefined || page.includes('No answer yet.')) continue;
    const fields = { decision, comment: COMMENT, ...(decision === 'vote' && { option: '0' }) };
    const { ok, status } = await sandbox.webTrigger(link, toPost(page, fields));
    story.tell(`${reader}: ${decision} by link → ${status}`);
    if (ok) count(site, 'newest message: decide');
  }
}

/** A message loses its buttons when a newer one replaces it. */
async function clickInSlack(site: Site): Promise<void> {
  const { slack } = site.sandbox;
  const leavers = site.sandbox.jira.directory().people.flatMap(({ active, email }) => (active ? [] : [email]));
  for (const { teamId: team, members } of slack.workspaces().filter(({ authorized }) => authorized)) {
    const outsiders = members.filter(
      ({ email, deactivated }) => !deactivated && !hasList(site, email) && !leavers.includes(email),
    );
    for (const { userId: user, name } of outsiders) {
      const direct = slack
        .open({ team, user })
        .conversations.flatMap(({ kind, messages }) => (kind === 'dm' ? messages : []));
      const newest = direct.findLast((message) => actionsOf(message).includes('approve'));
      if (newest === undefined) continue;
      await slack.click({ team, user, channel: newest.channel, ts: newest.ts, actionId: 'approve' });
      site.story.tell(`${name}: approve in Slack`);
      count(site, 'newest message: decide');
    }
  }
}
