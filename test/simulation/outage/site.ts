import { SANDBOX_MAIL_KEY } from '../../../sandbox/mail/api';
import type { SandboxOptions } from '../../../sandbox/model';
import { openHelpDesk, slackUser, worldWith } from '../../support/help-desk';
import { wordsOf } from '../../support/slack-reading';
import { accepted, TEAM } from '../../support/story';
import type { OUTAGE_KINDS } from '../own-site-tally';
import type { Random } from '../random';
import { idsOf } from '../telling/site';

export type Service = 'Jira' | 'Confluence' | 'Slack' | 'the email service' | 'the store';
export type Situation = { readonly down: Service; readonly hasMailService: boolean };
export type Desk = Awaited<ReturnType<typeof openHelpDesk>>;

export type Day = Desk &
  Situation & {
    readonly random: Random;
    /** When the service confirms a call. A slow service still does the work, even if Baton has stopped waiting. */
    readonly answers: 'never' | 'in time' | 'too late';
    readonly withoutSlack: readonly string[];
    count(kind: (typeof OUTAGE_KINDS)[number][0]): void;
    promise(isKept: boolean, otherwise: string): void;
  };

/** Each reader is owed one message, so that no list joins two. */
export const READERS = ['ana', 'bert', 'chloe', 'dora', 'emil', 'finn', 'gus', 'hana', 'ivo', 'kim'] as const;
export type Reader = (typeof READERS)[number];
/** She has no other role, so each message to her is an alert. */
export const CONTACT = 'ada';
export const REQUESTER = 'eva';
export const LEAD = 'lea';

export async function openOutageSite(
  { hasMailService }: Situation,
  withoutSlack: readonly string[],
  { provider, ...options }: SandboxOptions & { provider: string },
): Promise<Desk> {
  const world = worldWith([...READERS, REQUESTER, LEAD]);
  const isInSlack = (user: string) => !withoutSlack.map(slackUser).includes(user);
  const workspaces = world.workspaces.map((each) => ({
    ...each,
    members: each.members.filter(({ userId }) => isInSlack(userId)),
    channels: [],
  }));
  const desk = await openHelpDesk({ ...options, world: { ...world, workspaces }, prepare: false });
  const { signingSecret } = desk.sandbox;
  accepted(await desk.story.admin('slack/connect', { botToken: workspaces[0]?.app.token, signingSecret }));
  if (hasMailService) {
    const settings = { provider, apiKey: SANDBOX_MAIL_KEY, from: 'baton@lighthouse.example' };
    accepted(await desk.story.admin('mail/save', settings));
  }
  return desk;
}

export type Arrival = { readonly at: number; readonly text: string; readonly isInSlack: boolean };

/** What has reached the person in Slack, by email, or as a mention on a page, as it read when it arrived. */
export function arrivalsFor({ sandbox, withoutSlack }: Day, name: string): readonly Arrival[] {
  const conversations = withoutSlack.includes(name)
    ? []
    : sandbox.slack.open({ team: TEAM, user: idsOf(name).slack }).conversations;
  const posts = conversations
    .flatMap(({ messages }) => messages)
    .map((message) => {
      const first = message.history[0] ?? message;
      return { at: message.postedAt, text: wordsOf(first) || first.text, isInSlack: true };
    });
  const emails = [...sandbox.mail.all(), ...sandbox.mail.ofProducts().filter(({ via }) => via === 'confluence-mention')]
    .filter(({ to }) => to.address === `${name}@lighthouse.example`)
    .map(({ at, subject, text }) => ({ at, text: `${subject}\n${text}`, isInSlack: false }));
  return [...posts, ...emails];
}
