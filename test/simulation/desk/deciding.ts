import type { SlackMessage } from '../../../sandbox/slack/model';
import { slackUser } from '../../support/help-desk';
import { actionsOf, clickFor, wordsOf } from '../../support/slack-reading';
import { TEAM } from '../../support/story';
import { signedAt } from '../clicking';
import { toPost } from '../outsiders';
import {
  canOpen,
  type DeskDay,
  type DeskRequest,
  isEntitled,
  presentContentOf,
  type Visitor,
  withPlainNumbers,
} from './site';

type Choice = 'approve' | 'reject' | 'withdraw';
type Answering = (day: DeskDay, request: DeskRequest, by: Visitor, choice: Choice) => Promise<void>;

function note(day: DeskDay, request: DeskRequest, by: Visitor, choice: Choice, shown: string): void {
  const consent = {
    by,
    shown: withPlainNumbers(shown),
    at: day.sandbox.clock.now(),
    isEntitled: isEntitled(day, request, by),
    isInFlight: true,
  };
  day.log.tell(`  ${by} selects ${choice} on ${request.versions.filter((each) => shown.includes(each)).join(' ')}`);
  if (choice === 'approve') request.consents.push(consent);
  if (choice === 'withdraw') day.count('undo by an outsider');
  else if (!consent.isEntitled) day.count('decision of a person who isn’t entitled');
}

export const messageWith = (
  day: DeskDay,
  { title }: DeskRequest,
  to: Visitor,
  choice: Choice,
): SlackMessage | undefined =>
  day.messages(to).findLast((each) => wordsOf(each).includes(title) && actionsOf(each).includes(choice));

/** Returns a click on the message as it is now, which can be made at any later time. */
export function clickOn(
  day: DeskDay,
  request: DeskRequest,
  by: Visitor,
  choice: Choice,
): (() => Promise<void>) | undefined {
  const { sandbox } = day;
  const message = messageWith(day, request, by, choice);
  if (message === undefined) return undefined;
  const { channel, ts } = message;
  const click = sandbox.slack.requestOfClick({
    team: TEAM,
    channel,
    ts,
    user: slackUser(by),
    ...clickFor(message, choice),
  });
  // A message that links to Jira quotes nothing, because its reader has the content there.
  const inJira = [request.title, ...presentContentOf(request)].join(' ');
  const shown = wordsOf(message).includes('/browse/') ? inJira : wordsOf(message);
  return async () => {
    note(day, request, by, choice, shown);
    if (!canOpen(day, request, by)) day.count('decision of an outsider in Slack');
    if (!shown.includes(request.text) || messageWith(day, request, by, choice) === undefined)
      day.count('click of an outsider on a stale message');
    const { url, headers, body } = signedAt(click, sandbox.clock.now(), sandbox.signingSecret);
    await sandbox.webTrigger(url, { method: 'POST', headers, body });
  };
}

export const inSlack: Answering = async (day, request, by, choice) => clickOn(day, request, by, choice)?.();

async function load(day: DeskDay, by: Visitor, link: string, init: ReturnType<typeof toPost>): Promise<string> {
  const html = await (await day.sandbox.webTrigger(link, init)).text();
  day.pages.push({ reader: by, html });
  return html;
}

/** Opens the link in one of the person's emails. */
export async function openLink(day: DeskDay, request: DeskRequest, by: Visitor) {
  const links = day
    .mails(by)
    .flatMap(({ text }) => (text.includes(request.title) && /https:\S+\/public\/\S+/.exec(text)) || []);
  if (links.length === 0) return undefined;
  const link = day.random.pick(links);
  return { link, page: await load(day, by, link, { method: 'GET' }) };
}

/** Submits the page behind a link if it has the button. */
export const byLink: Answering = async (day, request, by, choice) => {
  const opened = await openLink(day, request, by);
  if (!opened?.page.includes(`value="${choice}"`)) return;
  const { link, page } = opened;
  async function submit(): Promise<void> {
    note(day, request, by, choice, page);
    day.count('decision of an outsider by link');
    const comment = day.marker('WORDS');
    const isWarned = choice === 'reject' && page.includes('everyone on this request can read your comment');
    request.words[isWarned ? 'public' : 'internal'].push(comment);
    await load(day, by, link, toPost(page, { decision: choice, comment }));
  }
  day.staleClicks.push(submit);
  await submit();
};
