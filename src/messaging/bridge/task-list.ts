import type { PersonId, SlackTeamId } from '../../base/shared/brand';
import type { People } from '../../site/people/core/model';
import { linkToSubject, sentenceIn, when } from '../blocks/elements';
import { escapeMrkdwn } from '../blocks/limits';
import { countText } from '../core/count-text';
import { EMPTY_INBOX_TEXT, type InboxOf, peopleIn, type Task } from '../core/inbox';
import type { Senders } from './clicks/senders';
import type { PauseTexts } from './pause';
import type { Reply } from './requests/reply';
import type { SlackTask } from './requests/tasks';
import { refusedText } from './words';

type Deps = {
  senders: Pick<Senders, 'linkOf'>;
  inboxOf: InboxOf;
  knownIn: (team: SlackTeamId, ids: readonly PersonId[]) => Promise<People>;
  reply: Reply;
  pause: Pick<PauseTexts, 'hiddenItems'>;
};
type ListTask = Extract<SlackTask, { type: 'list' }>;

const MAX_SHOWN_TASKS = 20;

/**
 * Answers `/baton list` from a queued task, because the person's access must first be checked in Jira and Confluence.
 */
export async function sendTaskList(deps: Deps, task: ListTask): Promise<void> {
  const [text, ...more] = await sectionsFor(deps, task);
  await deps.reply(task.responseUrl, text, { more });
}

async function sectionsFor(
  { senders, inboxOf, knownIn, pause }: Deps,
  { team, user }: ListTask,
): Promise<[string, ...string[]]> {
  const linked = await senders.linkOf(team, user);
  if (linked === undefined) return [refusedText('not-linked')];
  const { tasks } = await inboxOf(linked.account, { tasks: MAX_SHOWN_TASKS, requests: 0 });
  if (tasks.length === 0) return [EMPTY_INBOX_TEXT];
  const shown = tasks.slice(0, MAX_SHOWN_TASKS);
  const more = tasks.length - shown.length;
  const people = await knownIn(team, peopleIn(shown));
  const paused = await pause.hiddenItems();
  return [
    `*Waiting for you: ${countText(tasks)}*`,
    ...(paused === undefined ? [] : [paused]),
    ...shown.map((each) => lineOf(each, people)),
    ...(more > 0 ? [`… and ${more} more`] : []),
  ];
}

function lineOf(task: Task, people: People): string {
  const { title, dueAt, lines } = task;
  const due = dueAt === undefined ? '' : `, due ${when(dueAt)}`;
  const about = `• ${linkToSubject(task)}: ${escapeMrkdwn(title, 80)}${due}`;
  return [about, ...lines.map((line) => sentenceIn(people, line))].join('\n');
}
