import type { SandboxOptions } from '../../../sandbox/model';
import type { SlackMessage } from '../../../sandbox/slack/model';
import { DAY_MS } from '../../../src/base/shared/durations';
import { ADDRESS_FIELD, OUTSIDE_STEP, OUTSIDERS } from '../../support/outsiders';
import { actionsOf, clickFor } from '../../support/slack-reading';
import { accepted, step, TEAM } from '../../support/story';
import { ANSWER_BUTTON } from '../outsiders';
import { leaveToRequester } from './overlooked';
import {
  actInPanel,
  CHANNEL,
  createSubject,
  type Day,
  directMessagesTo,
  idsOf,
  judgeOnOwnSite,
  mentions,
  type Outcome,
  passWithFaults,
  postsInChannels,
  type Subject,
  screenOf,
} from './site';

/**
 * Ada requests, and Ben, Cleo, and Cleo's delegate Ana ask her questions. Their step also has an external approver, and
 * approves at its deadline unless it asks an outsider. No one decides.
 */

const SETTINGS = ['in direct messages', 'in a channel', 'beside an outsider'] as const;
type Request = Subject & { readonly setting: (typeof SETTINGS)[number] };
type Question = { readonly by: string; readonly text: string; answer?: string };

const EXTERNAL = 'eve@harbour.example';
const ASK_ITEM = 'ask-question';
const HOURS_TO_DECIDE = 8;

export const judgeQuestionDay = (seed: number, app?: SandboxOptions['app']): Promise<Outcome> =>
  judgeOnOwnSite(play, seed, app);

async function play(day: Day): Promise<void> {
  const { random } = day;
  const from = day.sandbox.clock.now();
  const delegation = { from, until: from + 7 * DAY_MS, definitions: 'all', to: [idsOf('ana').accountId] };
  accepted(await day.story.own('delegations/save', 'cleo', delegation));

  for (const setting of random.some(SETTINGS, SETTINGS.length)) {
    const request = await start(day, setting);
    const questions: Question[] = [];
    for (const by of random.some(['ben', 'ben', 'ana', 'cleo'], random.int(1, 3)))
      questions.push(await ask(day, request, by));
    const answered = random.some(questions, questions.length - random.int(0, 1));
    for (const question of answered) await answer(day, request, question);
    await checkSecrecy(day, request, questions);
    await day.story.settle(HOURS_TO_DECIDE * 60);
    checkReminders(day, request, questions);
    if (setting !== 'beside an outsider') await checkSilence(day, request, questions);
    await checkSecrecy(day, request, questions);
  }
  await leaveToRequester(day);
}

async function start(day: Day, setting: Request['setting']): Promise<Request> {
  const { story, random } = day;
  const hasOutsider = setting === 'beside an outsider';
  const subject = hasOutsider
    ? await createSubject(day, 'work-item', { [ADDRESS_FIELD]: random.pick(Object.values(OUTSIDERS)).email })
    : await createSubject(day, random.pick(['page', 'work-item'] as const));
  const review = {
    ...(hasOutsider ? OUTSIDE_STEP : step(['ben', 'cleo'])),
    quorum: { type: 'any' },
    deadline: {
      dueInMinutes: HOURS_TO_DECIDE * 60,
      remindBeforeMinutes: [120],
      onExpiry: hasOutsider ? 'expire' : 'approve',
    },
    delivery: setting === 'in a channel' ? { mode: 'channel', workspace: TEAM, channel: CHANNEL } : undefined,
  };
  const name = day.marker('Definition');
  await story.define(name, [review]);
  await story.start(name, { place: subject.place });
  const colleagues = hasOutsider ? ['ben', 'cleo'].map((each) => idsOf(each).accountId) : [];
  for (const who of [...colleagues, `mailto:${EXTERNAL}`])
    accepted(await actInPanel(day, subject.place, 'ada', { type: 'add-approver', step: 0, who, reason: 'Knows it' }));
  await story.settle(2);
  return { ...subject, setting };
}

async function ask(day: Day, { place, title, setting }: Request, by: string): Promise<Question> {
  const text = day.marker('Query');
  const message = [...directMessagesTo(day, by), ...postsInChannels(day)].find(
    (each) => mentions(each, title) && actionsOf(each).includes(ASK_ITEM),
  );
  day.promise(message !== undefined, `questions: ${by} can’t ask in Slack about a request ${setting}`);
  const isInSlack = message !== undefined && day.random.chance(0.5);
  if (isInSlack) await sendForm(day, message, ASK_ITEM, { by, text });
  else accepted(await actInPanel(day, place, by, { type: 'ask', step: 0, comment: text }));
  await passWithFaults(day, 1);

  day.count(isInSlack ? 'question of a colleague in Slack' : 'question of a colleague in the panel');
  day.count('question of a delegate', Number(by === 'ana'));
  day.count('question about a request in a channel', Number(mentions(postsInChannels(day), title)));
  day.count('question beside an outsider', Number(setting === 'beside an outsider'));
  const { length } = notifiedOf(day, 'ada', text);
  day.promise(length === 1, `questions: the requester got ${by}’s question ${length} times`);
  return { by, text };
}

async function answer(day: Day, { place }: Request, question: Question): Promise<void> {
  const text = day.marker('Reply');
  const inPanel = async () =>
    (await day.story.approval('dev', place)).questions?.find((each) => each.text === question.text);
  const [notice] = notifiedOf(day, 'ada', question.text);
  if (notice && day.random.chance(0.5)) await sendForm(day, notice, ANSWER_BUTTON, { by: 'ada', text });
  else
    accepted(await actInPanel(day, place, 'ada', { type: 'answer', question: (await inPanel())?.id, comment: text }));
  question.answer = text;
  await passWithFaults(day, 1);

  day.count('answer to a colleague');
  day.promise((await inPanel())?.answer?.text === text, 'questions: the panel lacks an answer');
  for (const reader of ['ben', 'cleo', 'ana']) {
    const { length } = notifiedOf(day, reader, text);
    day.promise(
      length === Number(reader === question.by),
      `questions: ${reader} got ${length} messages with the answer to ${question.by}`,
    );
  }
}

async function sendForm(day: Day, message: SlackMessage, action: string, { by, text }: Question): Promise<void> {
  const { slack } = day.sandbox;
  const { channel, ts } = message;
  const user = idsOf(by).slack;
  await day.after(slack.click({ team: TEAM, channel, ts, user, ...clickFor(message, action) }));
  const form = screenOf(day, by).views.at(-1);
  const input = form?.blocks.find(({ type }) => type === 'input');
  if (form === undefined || input === undefined) throw new Error(`${action} opened no form for ${by}`);
  await slack.submit({ viewId: form.id, user, values: { [input.block_id]: text } });
}

/** The messages that arrived with this text. An update notifies no one. */
const notifiedOf = (day: Day, name: string, text: string): readonly SlackMessage[] =>
  directMessagesTo(day, name).filter((message) => mentions(message.history[0] ?? message, text));

/** The requester gets the reminder that an asker is spared, and reads of the question when the deadline passes. */
function checkReminders(day: Day, { title }: Request, questions: readonly Question[]): void {
  const sentTo = (name: string, heading: string) =>
    notifiedOf(day, name, heading).filter((each) => mentions(each, title));
  const open = questions.filter((question) => question.answer === undefined);
  const reminders = sentTo('ada', 'Answer still needed');
  day.promise(
    reminders.length === Math.min(1, open.length),
    `questions: the requester got ${reminders.length} reminders of ${open.length} open questions`,
  );
  day.promise(!reminders.flatMap(actionsOf).includes(ANSWER_BUTTON), 'questions: a reminder outlived its approval');
  for (const { by, text } of open) {
    day.promise(sentTo(by, 'still needed').length === 0, `questions: ${by} was reminded while waiting for an answer`);
    day.promise(mentions(sentTo('ada', 'Expired'), text), 'questions: the expiry doesn’t name the open question');
  }
}

async function checkSilence(day: Day, { place }: Request, questions: readonly Question[]): Promise<void> {
  const isApproved = (await day.story.approval('ada', place)).state === 'approved';
  if (questions.every((question) => question.answer !== undefined)) {
    day.count('silence that approved after the answers');
    day.promise(isApproved, 'questions: an answered question kept silence from approving');
  } else {
    day.count('deadline with a colleague’s open question');
    day.promise(!isApproved, 'questions: silence approved over an open question');
  }
}

async function checkSecrecy(day: Day, { title }: Request, questions: readonly Question[]): Promise<void> {
  const ofExternal = await readMail(day, EXTERNAL, title);
  day.promise(ofExternal.length > 0, 'questions: the external approver wasn’t asked');
  const seenBy = {
    'a channel': postsInChannels(day),
    'an external approver': ofExternal,
    'an outsider': await readAsOutsiders(day, title),
  };
  const secrets = questions.flatMap((question) => [question.text, question.answer ?? []].flat());
  for (const [reader, seen] of Object.entries(seenBy))
    day.promise(!secrets.some((text) => mentions(seen, text)), `questions: a colleague’s words reached ${reader}`);
}

/** Their messages, App Home, dialogs, and email. */
async function readAsOutsiders(day: Day, title: string): Promise<readonly unknown[]> {
  const { slack } = day.sandbox;
  const seen: unknown[] = [];
  for (const [name, { email }] of Object.entries(OUTSIDERS)) {
    const user = idsOf(name).slack;
    for (const message of directMessagesTo(day, name).filter((each) => mentions(each, title))) {
      const { channel, ts } = message;
      await day.after(slack.home({ team: TEAM, user }));
      for (const action of actionsOf(message).filter((id) => id === 'read' || id === 'details')) {
        await day.after(slack.click({ team: TEAM, channel, ts, user, ...clickFor(message, action) }));
        seen.push(screenOf(day, name).views);
      }
    }
    seen.push(directMessagesTo(day, name), screenOf(day, name).home, await readMail(day, email, title));
  }
  return seen;
}

/** The emails about a subject, and the pages behind their links. */
async function readMail({ sandbox }: Day, address: string, title: string): Promise<readonly unknown[]> {
  const mails = sandbox.mail.all().filter((mail) => mail.to.address === address && mentions(mail, title));
  const pages: string[] = [];
  for (const link of mails.flatMap(({ text }) => /https:\S+\/public\/\S+/.exec(text) ?? []))
    pages.push(await (await sandbox.webTrigger(link, { method: 'GET' })).text());
  return [...mails, ...pages];
}
