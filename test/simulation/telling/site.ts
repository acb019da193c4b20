import type { Snapshot } from '../../../sandbox/documents';
import type { Fault } from '../../../sandbox/faults';
import type { SandboxOptions } from '../../../sandbox/model';
import type { SlackMessage } from '../../../sandbox/slack/model';
import { POLICIES } from '../../../sandbox/world/pages';
import type { Answer } from '../../../src/app/contract';
import { account, slackUser } from '../../support/help-desk';
import { adfOf, openOutsiders } from '../../support/outsiders';
import { accepted, PEOPLE, type PersonName, type Place, RELEASES, TEAM } from '../../support/story';
import { addEnding } from '../ending/ending';
import { prepareOwnSite } from '../own-site';
import type { NEWS_KINDS, QUESTION_KINDS } from '../own-site-tally';
import { createDayRandom, type Random } from '../random';
import { repeatably } from '../repeatable';
import type { Verdict } from '../verdict';

/** The site of the days with questions and with news. Each title, question, and answer occurs nowhere else. */

export type Outcome = Pick<Verdict, 'broken' | 'tally'>;
type Kind = (typeof QUESTION_KINDS | typeof NEWS_KINDS)[number][0];

export type Day = Awaited<ReturnType<typeof openOutsiders>> & {
  readonly random: Random;
  marker(prefix: string): string;
  count(kind: Kind, times?: number): void;
  promise(isKept: boolean, otherwise: string): void;
  /** Gives the day an ending, which begins with the site as it is now. */
  keepForEnding(): void;
};
export type Subject = { readonly place: Place; readonly title: string };

export const ADA = PEOPLE.ada.accountId;
export const TEXT = 'The first wording.';
export const CHANNEL = { id: RELEASES, name: 'releases' };
const MINUTES_TO_RECOVER = 20;

export const judgeOnOwnSite = (
  play: (day: Day) => Promise<void>,
  seed: number,
  app: SandboxOptions['app'],
): Promise<Outcome> =>
  repeatably(seed, async () => {
    const desk = await openOutsiders({ seed, app }, ['yuki']);
    const records = prepareOwnSite(desk.sandbox);
    accepted(await desk.story.admin('slack/confirm-channel', { teamId: TEAM, channel: RELEASES }));
    const broken = new Set<string>();
    const tally = new Map<Kind, number>();
    let markers = 100;
    let leftOpen: Snapshot | undefined;
    await play({
      ...desk,
      random: createDayRandom(seed),
      marker(prefix) {
        markers += 1;
        return `${prefix}${markers}`;
      },
      count: (kind, times = 1) => tally.set(kind, (tally.get(kind) ?? 0) + times),
      promise: (isKept, otherwise) => isKept || broken.add(otherwise),
      keepForEnding() {
        leftOpen = desk.sandbox.snapshot();
      },
    }).finally(() => desk.sandbox.close());
    const outcome = records.addTo({ broken: [...broken], tally });
    return leftOpen === undefined ? outcome : addEnding(outcome, leftOpen, { seed, app });
  });

const isInDefaultWorld = (name: string): name is PersonName => name in PEOPLE;

export const idsOf = (name: string): { readonly accountId: string; readonly slack: string } =>
  isInDefaultWorld(name) ? PEOPLE[name] : { accountId: account(name), slack: slackUser(name) };

export async function createSubject(day: Day, kind: Place['kind'], fields: object = {}): Promise<Subject> {
  const title = day.marker('Title');
  const id =
    kind === 'page'
      ? day.sandbox.confluence.create({ spaceId: POLICIES, title, text: TEXT, by: ADA })
      : await day.report({ summary: title, description: adfOf(TEXT), ...fields });
  return { title, place: { kind, id } };
}

/** Acts in the panel or the byline, and leaves the work that follows in the queues. */
export async function actInPanel(day: Day, { kind, id }: Place, by: string, action: object): Promise<Answer<unknown>> {
  const { id: approvalId } = await day.story.approval('ada', { kind, id });
  const answer = await day.sandbox.invoke({
    module: kind === 'page' ? 'approval-byline' : 'approval-panel',
    functionKey: 'approvals/act',
    payload: { approvalId, action, requestId: day.marker('action-') },
    accountId: idsOf(by).accountId,
    context: { extension: kind === 'page' ? { content: { id, type: 'page' } } : { issue: { id } } },
  });
  return answer as Answer<unknown>;
}

/** Lets time pass with faults, and then without. None of these faults excuses a lost or a repeated message. */
export async function passWithFaults({ sandbox, story, random }: Day, minutes: number): Promise<void> {
  const faults: Fault[] = [
    { at: 'queue:deliver:*', kind: random.pick(['duplicate', 'reorder'] as const), times: 20 },
    { at: 'slack:chat.*', kind: 'rate-limited', skip: random.int(0, 3) },
    { at: 'kvs:transaction', kind: 'conflict', skip: random.int(0, 5) },
    { at: random.pick(['jira:GET *', 'confluence:*']), kind: 'server-error', skip: random.int(0, 6) },
  ];
  sandbox.faults.add(random.some(faults, random.int(0, 2)));
  await story.settle(minutes);
  sandbox.faults.clear();
  await story.settle(MINUTES_TO_RECOVER);
}

export const screenOf = ({ sandbox }: Day, name: string): ReturnType<Day['sandbox']['slack']['open']> =>
  sandbox.slack.open({ team: TEAM, user: idsOf(name).slack });

const isLasting = ({ ephemeralTo }: SlackMessage): boolean => ephemeralTo === undefined;

export const directMessagesTo = (day: Day, name: string): readonly SlackMessage[] =>
  screenOf(day, name).conversations.flatMap(({ kind, messages }) => (kind === 'dm' ? messages.filter(isLasting) : []));

export const postsInChannels = ({ sandbox }: Day): readonly SlackMessage[] =>
  sandbox.slack.messages(TEAM).filter((message) => message.channel.startsWith('C') && isLasting(message));

/** A Slack message includes its earlier versions. */
export const mentions = (seen: unknown, marker: string): boolean => JSON.stringify(seen).includes(marker);
