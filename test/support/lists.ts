import { buttonsOf, wordsOf } from './slack-reading';
import { PEOPLE, type PersonName, type Story, TEAM } from './story';

type Block = { readonly block_id?: string };
type List = { readonly blocks: readonly Block[] };

const linesIn = ({ blocks }: List) => blocks.filter(({ block_id }) => block_id?.startsWith('line '));

/** The newest list that the person has in Slack. */
export function listTo(story: Story, to: PersonName) {
  const list = story.messages(to).findLast((each) => linesIn(each).length > 0);
  if (list === undefined) throw new Error(`${to} has no list`);
  const lines = linesIn(list).map((block) => ({
    block,
    blockId: block.block_id,
    text: wordsOf({ blocks: [block] }),
    button: buttonsOf({ blocks: [block] })[0],
  }));
  return { ...list, title: wordsOf(list).split('\n')[0], lines };
}

/** The line that names this title. */
export function lineAbout(story: Story, to: PersonName, title: string) {
  const line = listTo(story, to).lines.find(({ text }) => text.includes(`${title}>`));
  if (line === undefined) throw new Error(`the list has no line about ${title}`);
  return line;
}

/** Presses the button of that line. */
export async function pressLine(story: Story, by: PersonName, title: string): Promise<void> {
  const { channel, ts } = listTo(story, by);
  const { blockId, button } = lineAbout(story, by, title);
  story.sandbox.clock.advance(1_000);
  await story.sandbox.slack.click({
    team: TEAM,
    channel,
    ts,
    user: PEOPLE[by].slack,
    actionId: button?.action_id ?? '',
    blockId,
  });
  await story.sandbox.drain();
}
