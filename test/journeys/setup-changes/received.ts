import type { SlackMessage } from '../../../sandbox/slack/model';
import type { Site, Work } from './site';

/** What the stand-ins for Slack and email have received. Nothing here asks Baton. */

export type Received = { readonly at: number; readonly text: string };

/** `user` is the reader's Slack user in the message's workspace. */
export type Post = Received & { readonly message: SlackMessage; readonly user: string; readonly isDirect: boolean };

/** A person is an account ID, or else ends in the address of an external approver. */
const addressOf = ({ sandbox }: Site, person: string): string =>
  sandbox.world.people.find(({ accountId }) => accountId === person)?.email ?? person.replace(/^\w+:/, '');

/** Baton's messages about the work that the person can read in any workspace, oldest first. */
export function postsTo(site: Site, person: string, { name }: Work): readonly Post[] {
  const { slack, world } = site.sandbox;
  const users = world.workspaces.flatMap(({ teamId: team, members }) =>
    members.filter(({ email }) => email === addressOf(site, person)).map(({ userId: user }) => ({ team, user })),
  );
  return users
    .flatMap(({ team, user }) =>
      slack.open({ team, user }).conversations.flatMap(({ kind, messages }) =>
        messages
          .filter(({ botId, ephemeralTo }) => botId !== undefined && ephemeralTo === undefined)
          .map((message) => {
            const text = JSON.stringify([message.text, message.blocks]);
            return { at: message.postedAt, text, message, user, isDirect: kind === 'dm' };
          }),
      ),
    )
    .filter(({ text }) => text.includes(name))
    .toSorted((one, other) => one.at - other.at);
}

export const emailsTo = (site: Site, person: string, { name }: Work): readonly Received[] =>
  site.sandbox.mail
    .all()
    .filter(({ to }) => to.address === addressOf(site, person))
    .map(({ at, subject, text }) => ({ at, text: `${subject}\n${text}` }))
    .filter(({ text }) => text.includes(name));

export const messagesTo = (site: Site, person: string, work: Work): readonly Received[] => [
  ...postsTo(site, person, work),
  ...emailsTo(site, person, work),
];

export const everyoneOn = ({ sandbox }: Site): readonly string[] =>
  sandbox.world.people.map(({ accountId }) => accountId);

/** The people who have got a new message about the work since `since`. */
export const toldSince = (site: Site, work: Work, since: number): readonly string[] =>
  everyoneOn(site).filter((person) => messagesTo(site, person, work).some(({ at }) => at >= since));

/** The reply to the latest click in the conversation of this post, which only its reader sees. */
export const lastReplyTo = ({ sandbox }: Site, { message: { team, channel }, user }: Post): string | undefined =>
  sandbox.slack.messages(team).findLast((each) => each.channel === channel && each.ephemeralTo === user)?.text;
