import { actionsOf } from '../../support/slack-reading';
import { toPost } from '../outsiders';
import { COMMENT } from './lists';
import type { Site } from './site';
import { count } from './tally';

/** People without a list use their newest message about each approval, by email or in Slack. */
export async function answerMessages(site: Site): Promise<void> {
  await followLinks(site);
  await site.sandbox.drain();
  await clickInSlack(site);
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
      ({ email, deleted }) => !deleted && !hasList(site, email) && !leavers.includes(email),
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
