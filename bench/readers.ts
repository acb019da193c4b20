import { MINUTE_MS } from '../src/base/shared/durations';
import { openMacro } from '../test/support/sign-offs';
import { clickFor } from '../test/support/slack-reading';
import { openStory, PEOPLE, RETURN_POLICY, type Story, step, TEAM } from '../test/support/story';
import { atMost, counted, holds, type Section } from './budget';
import { watchStore } from './load';

const CLICKS = 10;
const SECONDS = 60;
export const ONE_APPROVER = 'One approver';
const BEN = { team: TEAM, user: PEOPLE.ben.slack };

/** With `hasChange`, the page was edited, and every reader polls for a macro that they loaded before. */
type Readers = { readers: number; processes: number; hasMacro?: boolean; hasChange?: boolean };

const CROWDS: Record<string, Readers> = {
  '5,000 people open an approved page': { readers: 5_000, processes: 40 },
  '1,000 people open a page with the macro': { readers: 1_000, processes: 15, hasMacro: true },
  '1,000 open macros hear of an edit': { readers: 1_000, processes: 15, hasMacro: true, hasChange: true },
};

export async function countReaders(): Promise<readonly Section[]> {
  const sections: Section[] = [];
  for (const [title, crowd] of Object.entries(CROWDS)) {
    const { decided, units, refused } = await playReaders(crowd);
    sections.push({
      title: `${title} in a minute, on ${crowd.processes} processes`,
      lines: [
        holds('clicks in Slack that count', decided, `all ${CLICKS}`, decided === CLICKS),
        counted('units read in that minute', units),
        atMost("calls refused by the store's limits", refused, 0),
      ],
    });
  }
  return sections;
}

/** Spreads the readers over one minute, in which Ben approves ten work items in Slack. */
async function playReaders({ readers, processes, hasMacro, hasChange }: Readers) {
  const story = await openStory({ processes });
  const { sandbox } = story;
  await story.define(ONE_APPROVER, [step(['ben'])], { terms: { undoMinutes: 0 } });
  await story.start(ONE_APPROVER, { place: RETURN_POLICY });
  await story.decide('ben', 'approve', { place: RETURN_POLICY });
  const requests = [];
  for (let nth = 0; nth < CLICKS; nth += 1) requests.push(await askBen(story, `Order ${nth}`));
  const poll = hasChange ? await editOpenPage(story) : {};
  await sandbox.travel(MINUTE_MS - (sandbox.clock.now() % MINUTE_MS));

  const store = watchStore(story);
  let served = 0;
  for (let second = 1; second <= SECONDS; second += 1) {
    for (; served < (readers * second) / SECONDS; served += 1) {
      await sandbox.byline(RETURN_POLICY.id, PEOPLE.dev.accountId);
      // A macro that fails shows up among the refused calls.
      if (hasMacro) await Promise.allSettled([openMacro(story, 'dev', poll)]);
    }
    await requests.find((_, nth) => second === ((nth + 1) * SECONDS) / CLICKS)?.approve();
    await sandbox.travel(1_000);
  }
  const { busiest: units, refused } = store;

  await story.settle(2);
  const approvals = await Promise.all(requests.map(({ place }) => story.approval('ada', place)));
  await sandbox.close();
  return { decided: approvals.filter(({ state }) => state === 'approved').length, units, refused };
}

/** Returns the input with which the macro polls afterward. */
async function editOpenPage(story: Story) {
  const { version, view } = await openMacro(story, 'dev');
  await story.editPage(RETURN_POLICY.id, PEOPLE.ada.accountId, { text: 'Sixty days.' });
  await story.settle(2);
  return { version, pageVersion: view?.pageVersion };
}

/** Needs the definition `ONE_APPROVER`. Returns Ben's click, to be made later. */
export async function askBen(story: Story, summary: string) {
  const { jira, slack } = story.sandbox;
  const fields = { project: { key: 'SHOP' }, issuetype: { name: 'Task' }, summary };
  const place = { kind: 'work-item', id: (await jira.create(fields, PEOPLE.ada.accountId)).id } as const;
  await story.start(ONE_APPROVER, { place });
  await story.settle(2);
  const message = slack
    .open(BEN)
    .conversations.flatMap(({ messages }) => messages)
    .at(-1);
  if (message === undefined) throw new Error(`Ben wasn't asked about ${summary}`);
  const click = { ...BEN, channel: message.channel, ts: message.ts, ...clickFor(message, 'approve') };
  return { place, approve: () => slack.click(click) };
}
