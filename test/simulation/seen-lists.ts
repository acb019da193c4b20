import { z } from 'zod';
import type { SlackMessage } from '../../sandbox/slack/slack';
import { type Records, recordsIn, type StoredRow } from './records';
import { HIDDEN, messagesIn, type SeenMessage, stepNameIn, type Version } from './slack-message';
import type { Stage } from './stage';

/** A line of a list. It reads like a message of its own, so that the promises for messages can judge it. */
export type SeenLine = SeenMessage & {
  readonly blockId: string;
  readonly text: string;
  readonly approvalId: string;
  /** There are several if the reader was asked in two steps. */
  readonly rows: readonly StoredRow[];
};
export type SeenList = SeenMessage & {
  readonly title: string;
  readonly row: StoredRow | undefined;
  readonly lines: readonly SeenLine[];
};

const LISTED = [
  'approvals? ((still )?needs?|is|are) ',
  'of your requests (is|are) overdue',
  'of your edits needs? approval',
  'approved (page|item)s? (was|were) edited',
  'edits? (wasn’t|weren’t) approved',
  '(?<=check \\d+ )approval',
];
export const LIST_TITLE = new RegExp(`^(?:Baton can’t check )?(\\d+) (${LISTED.join('|')})`);

export const firstTextOf = (seen: SeenMessage): string => seen.versions()[0]?.text ?? '';

/** A list that Slack has lost is posted again, with what is left. */
export const isFirstPost = ({ row, ts }: SeenList): boolean => ts === (row?.lost[0]?.ts ?? ts);

const lineBlock = z.object({
  block_id: z.string().startsWith('line '),
  text: z.object({ text: z.string() }),
  accessory: z.object({ action_id: z.string(), value: z.string().optional() }).optional(),
});
type LineBlock = z.infer<typeof lineBlock>;

const linesIn = (blocks: readonly unknown[]): readonly LineBlock[] =>
  blocks.flatMap((each) => lineBlock.safeParse(each).data ?? []);

/** The lists in Slack. A line names no definition, so the records say which approval it is about. */
export function listsIn({ sandbox, plans }: Stage): readonly SeenList[] {
  const lists = messagesIn(sandbox).filter((seen) => LIST_TITLE.test(firstTextOf(seen)));
  if (lists.length === 0) return [];
  const records = recordsIn(sandbox);
  return lists.flatMap((seen) =>
    sandbox.slack
      .messages(seen.team)
      .filter(({ channel, ts }) => channel === seen.channel && ts === seen.ts)
      .map((message) => readList(seen, message, { records, plans })),
  );
}

function readList(
  seen: SeenMessage,
  message: SlackMessage,
  { records, plans }: { records: Records; plans: Stage['plans'] },
): SeenList {
  const blocks = linesIn(message.blocks);
  const row = records.rows.find(({ key }) => blocks[0]?.block_id.endsWith(` ${key}`));
  const members = (row?.lines?.members ?? []).flatMap(([key]) => records.rows.filter((each) => each.key === key));
  // A line stays when the retention period deletes its row, so its place follows from the list's own keys.
  const ids = [...new Set((row?.lines?.members ?? []).map(([key]) => key.split(':')[0]))];
  const lines = blocks.map((block, index): SeenLine => {
    const approvalId = ids[index] ?? '';
    const rows = members.filter((each) => each.approvalId === approvalId);
    const { definition } = records.approvals.find(({ key }) => key === approvalId)?.approval ?? {};
    const plan = plans.find(({ name }) => name === definition?.name);
    const { action_id: id, value: token } = block.accessory ?? {};
    const { step = 0 } = rows.find(({ key }) => key === token) ?? rows[0] ?? {};
    return {
      ...seen,
      blockId: block.block_id,
      text: block.text.text,
      approvalId,
      rows,
      plan: plan?.name ?? '',
      step: plan === undefined ? '' : stepNameIn(plan, step),
      headline: headlineOf(block),
      isHidden: HIDDEN.test(asMessage(block)),
      buttons: id === undefined ? [] : [id],
      choices: id === 'withdraw' ? [{ id, value: token ?? '' }] : [],
      token,
      versions: () => versionsOf(seen, message, block.block_id),
    };
  });
  return { ...seen, title: message.text.split('\n')[0] ?? '', row, lines };
}

/** The state that follows the link, in bold. An open line has none, but may have the mark "Changed". */
const headlineOf = ({ text }: LineBlock): string => /^<[^>]*> · \*(?!Changed\*)(.+)\*/.exec(text.text)?.[1] ?? '';

const asMessage = (block: LineBlock): string =>
  `${headlineOf(block) || 'Open'}: ${/\|([^>]*)>/.exec(block.text.text)?.[1]} ${JSON.stringify(block)}`;

/** Leaves out the updates that changed only other lines. */
const versionsOf = (seen: SeenMessage, message: SlackMessage, blockId: string): readonly Version[] => {
  const times = seen.versions().map(({ from }) => from);
  return [...message.history, message]
    .flatMap(({ blocks }, index) =>
      linesIn(blocks)
        .filter(({ block_id }) => block_id === blockId)
        .map((block) => ({ from: times[index] ?? 0, text: asMessage(block) })),
    )
    .filter(({ text }, index, all) => text !== all[index - 1]?.text);
};
