import type { Block, SlackView } from '../../../sandbox/slack/model';
import type { InboxEntry, InboxView, WatchResponse } from '../../../src/app/contract';
import { actionsOf, buttonsOf, wordsOf } from '../../support/slack-reading';
import { accepted, type Place } from '../../support/story';
import { callOn, openApproval, openPanel, type Person, placeAt, type Site, type Visit } from './site';

/** Reads what My work has under "To do", and App Home under "Waiting for you". */

export type List = 'My work' | 'App Home';

export type Item = {
  readonly list: List;
  readonly reader: Person;
  readonly place: Place;
  readonly task: Task;
  readonly text: string;
  /** Follows the item's link. In App Home, approvals of one definition can't be told apart, so the oldest comes first. */
  open(): Promise<readonly Visit[]>;
  /** Uses the item's first button, if it has its own, and fills in any form. In a vote, that is the first option. */
  readonly click?: () => Promise<unknown>;
};

/** People go by an item's sentence, so one that names no action gets none. The first match counts. */
const SENTENCES = [
  ['ask for access', /for access, or (an admin )?to choose someone else/],
  ['replace the requester', /under People/],
  ['cancel', /cancel it/i],
  ['vouch', /If you agree with/],
  ['unblock', /is stuck/],
  ['close the vote', /Close the vote/],
  ['answer', /Answer it/],
  ['resubmit', /submit again/],
  ['admit Baton', /Add Baton|let Baton browse/],
  ['request again', /request approval again/i],
] as const;

export type Task = (typeof SENTENCES)[number][0] | 'decide' | 'nothing';

const taskIn = (sentence: string): Task => SENTENCES.find(([, words]) => words.test(sentence))?.[0] ?? 'nothing';

export const COMMENT = 'Agreed';

/**
 * Fifty colleagues who edit and ask within a minute use up the store's limit, and the updates of their messages keep it
 * used up for some minutes. The reader then tries again, as told.
 */
async function openMyWork(site: Site, reader: Person, triesLeft = 10) {
  const answer = await callOn<WatchResponse<InboxView>>(site, reader, 'my-approvals', 'inbox/watch');
  if (answer.ok || triesLeft === 1 || !answer.error.includes('per-minute limit')) return answer;
  await site.sandbox.travel(60_000);
  return openMyWork(site, reader, triesLeft - 1);
}

/** A person for whom App Home doesn't work, as in a workspace that isn't connected, uses My work. */
export async function readList(site: Site, reader: Person, preferred: List): Promise<readonly Item[]> {
  const { view } = accepted(await openMyWork(site, reader));
  if (view === undefined) throw new Error(`My work shows ${reader.name} nothing`);
  // App Home takes far longer to simulate, and must have nothing that My work lacks.
  if (view.approvals.length === 0) return [];
  const home = preferred === 'App Home' ? await openHome(site, reader) : undefined;
  if (home !== undefined) return tasksAt(home).map((blocks) => toHomeItem(site, reader, home, blocks));
  return view.approvals.map((entry) => toWorkItem(site, reader, entry));
}

const TASK_OF_ROW = { decide: 'decide', resubmit: 'resubmit', 'close-vote': 'close the vote' } as const;
const taskOfRow = (task: InboxEntry['task']): Task =>
  task.type === 'follow-up' ? taskIn(task.text) : TASK_OF_ROW[task.type];

function toWorkItem(site: Site, reader: Person, entry: InboxEntry): Item {
  const { approvalId, definitionName, step, subject, task } = entry;
  const place = placeAt(site, subject.url);
  const item: Item = {
    list: 'My work',
    reader,
    place,
    // The page adds whom to ask for access to a hidden row.
    task: entry.isHidden ? 'ask for access' : taskOfRow(task),
    text: `${subject.title} ${definitionName} ${task.type === 'follow-up' ? task.text : ''}`,
    open: () => openApproval(site, reader, place, approvalId),
  };
  if (task.type !== 'decide' || task.kinds.length === 0) return item;
  const input = { approvalId, step, seen: task.content, ...consentAmong(task.kinds) };
  return { ...item, click: () => callOn(site, reader, 'my-approvals', 'approvals/decide', input) };
}

export const consentAmong = (kinds: readonly string[]): object =>
  kinds.includes('vote')
    ? { decision: 'vote', options: [0], comment: COMMENT }
    : { decision: 'approve', comment: COMMENT };

const FIRST_BUTTONS = ['approve', 'approve-form', 'vote-form', 'answer-question', 'request-again'];
const HEADING = 'Waiting for you';

function slackUsersOf({ sandbox }: Site, { email }: Person): readonly { team: string; user: string }[] {
  return sandbox.slack
    .workspaces()
    .flatMap(({ teamId, authorized, members }) =>
      members
        .filter((each) => authorized && each.email === email && !each.deactivated)
        .map(({ userId }) => ({ team: teamId, user: userId })),
    );
}

async function openHome(site: Site, reader: Person): Promise<SlackView | undefined> {
  const { slack } = site.sandbox;
  for (const user of slackUsersOf(site, reader)) {
    const before = slack.home(user);
    await site.sandbox.drain();
    const { home } = slack.open(user);
    if (home !== undefined && home.hash !== before?.hash && wordsOf(home).includes(HEADING)) return home;
  }
  return undefined;
}

/** The blocks of each approval under the first heading. Each ends with its buttons. */
function tasksAt({ blocks }: SlackView): readonly (readonly Block[])[] {
  const [start = 0, end] = blocks.flatMap(({ type }, index) => (type === 'header' ? [index] : []));
  const tasks: Block[][] = [[]];
  for (const block of blocks.slice(start + 1, end)) {
    if (block.type === 'divider') tasks.push([]);
    else tasks.at(-1)?.push(block);
    if (block.type === 'actions') tasks.push([]);
  }
  return tasks.filter((task) => task.at(-1)?.type === 'actions' && wordsOf({ blocks: task }).includes('Requested by'));
}

function toHomeItem(site: Site, reader: Person, home: SlackView, blocks: readonly Block[]): Item {
  const text = wordsOf({ blocks });
  const sentence = text.match(/^.*(Your turn|passed to you|Ask an admin).*$/gm)?.join(' ');
  const place = placeAt(site, buttonsOf({ blocks }).find(({ url }) => url !== undefined)?.url ?? '');
  const actionId = actionsOf({ blocks }).find((id) => FIRST_BUTTONS.includes(id));
  return {
    list: 'App Home',
    reader,
    place,
    task: sentence === undefined ? 'decide' : taskIn(sentence),
    text: text.replaceAll('\n', ' · '),
    open: async () =>
      (await openPanel(site, reader, place))
        .filter(({ approval }) => approval.isDirect || text.includes(approval.definitionName))
        .toReversed(),
    click:
      actionId === undefined
        ? undefined
        : () => clickAtHome(site, home, { actionId, blockId: blocks.at(-1)?.block_id }),
  };
}

async function clickAtHome(
  { sandbox }: Site,
  { team, user }: SlackView,
  button: { actionId: string; blockId?: string },
): Promise<void> {
  const { slack } = sandbox;
  const { home, views } = slack.open({ team, user });
  // The page is published again after each click, and may have lost the item.
  const row = home?.blocks.filter(({ block_id }) => block_id === button.blockId) ?? [];
  if (home === undefined || !actionsOf({ blocks: row }).includes(button.actionId)) return;
  await slack.click({ viewId: home.id, user, ...button });
  await sandbox.drain();
  const form = slack.open({ team, user }).views.at(-1);
  if (form?.submit === undefined || form.id === views.at(-1)?.id) return;
  const inputs = form.blocks.filter(({ type }) => type === 'input');
  await slack.submit({
    viewId: form.id,
    user,
    values: Object.fromEntries(inputs.map((input) => [input.block_id, valueFor(input)])),
  });
  await sandbox.drain();
}

function valueFor({ element }: Block): string | readonly string[] {
  const { type } = Object(element);
  if (type === 'plain_text_input') return COMMENT;
  return type === 'checkboxes' || type === 'multi_static_select' ? ['0'] : '0';
}
