import type { Ports } from '../../base/ports';
import type { PersonId, SlackTeamId } from '../../base/shared/brand';
import type { People } from '../../site/people/core/model';
import { taskDueText } from '../blocks/deadline';
import { linkToSubject, sentenceIn } from '../blocks/elements';
import { escapeMrkdwn } from '../blocks/limits';
import { spokenTask } from '../blocks/spoken-task';
import { countText, EMPTY_INBOX_TEXT, type InboxLoader, type OpenTask, peopleIn } from '../core/inbox';
import { createOutages } from '../delivery/failures/outages';
import type { Senders } from './clicks/senders';
import type { PauseTexts } from './pause';
import type { SlackReply } from './requests/reply';
import type { SlackTask } from './requests/tasks';
import { NO_LIST_WITHOUT_LINK } from './words';

type Deps = Pick<Ports, 'store' | 'clock' | 'log'> & {
  senders: Pick<Senders, 'resolveLink'>;
  loadInbox: InboxLoader;
  fetchPeople: (team: SlackTeamId, ids: readonly PersonId[]) => Promise<People>;
  /** Reads only the cache. */
  loadKnownPeople: Deps['fetchPeople'];
  reply: SlackReply;
  pause: Pick<PauseTexts, 'hiddenItems'>;
};
type ListTask = Extract<SlackTask, { type: 'list' }>;

const MAX_SHOWN_TASKS = 20;

/**
 * Answers `/baton list` from a queued task, because the person's access must first be checked in Jira and Confluence.
 */
export async function sendTaskList(deps: Deps, task: ListTask): Promise<void> {
  const { paragraphs, spoken } = await buildList(deps, task);
  const [text, ...more] = paragraphs;
  const outages = createOutages(deps, 'slack');
  const sent = { team: task.team, surface: 'reply', kind: 'list' } as const;
  await deps.reply(task.responseUrl, text, {
    more,
    spoken,
    onAccepted: () => outages.noteAccepted(sent),
    onRefused: (error) => outages.noteRefusal(sent, error),
  });
}

type List = { readonly paragraphs: readonly [string, ...string[]]; readonly spoken?: readonly string[] };

async function buildList(deps: Deps, { team, user }: ListTask): Promise<List> {
  const { senders, loadInbox, fetchPeople, loadKnownPeople, pause } = deps;
  const linked = await senders.resolveLink(team, user);
  if (linked === undefined) return { paragraphs: [NO_LIST_WITHOUT_LINK] };
  const { tasks } = await loadInbox(linked.account, { tasks: MAX_SHOWN_TASKS, requests: 0 });
  if (tasks.length === 0) return { paragraphs: [EMPTY_INBOX_TEXT] };
  const shown = tasks.slice(0, MAX_SHOWN_TASKS);
  const people = await fetchPeople(team, peopleIn(shown));
  const needsZone = shown.some(({ dueOn }) => dueOn !== undefined);
  const timeZone = needsZone
    ? (await loadKnownPeople(team, [linked.account])).get(linked.account)?.timeZone
    : undefined;
  const title = `Waiting for you: ${countText(tasks)}`;
  const paused = [(await pause.hiddenItems()) ?? []].flat();
  const more = tasks.length > shown.length ? [`… and ${tasks.length - shown.length} more`] : [];
  return {
    paragraphs: [`*${title}*`, ...paused, ...shown.map((task) => lineOf(task, people, timeZone)), ...more],
    spoken: [title, ...paused, ...shown.map((task) => spokenTask(task, people, timeZone)), ...more],
  };
}

function lineOf(task: OpenTask, people: People, timeZone: string | undefined): string {
  const { title, lines } = task;
  const due = taskDueText(task, timeZone);
  const headline = `• ${linkToSubject(task)}${title && `: ${escapeMrkdwn(title, 80)}`}${due ? `, ${due}` : ''}`;
  return [headline, ...lines.map((line) => sentenceIn(people, line))].join('\n');
}
