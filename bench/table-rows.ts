import { REAL_DURATIONS } from '../sandbox/forge/durations';
import { DEPARTMENT } from '../sandbox/world/purchases';
import { accountId, defaultWorld, withColleagues } from '../sandbox/world/world';
import { MAX_TABLE_ROWS } from '../src/approvals/schema/definition-contract';
import { accepted, openStory, PEOPLE, type Place, step } from '../test/support/story';
import { atMost, counted, type Section } from './budget';
import { median, round } from './table';
import { measured } from './usage';

const FEW_ROWS = 2;
const STARTS = 30;

const UNITS = Array.from({ length: MAX_TABLE_ROWS }, (_, nth) => ({
  id: `${20_000 + nth}`,
  name: `Unit ${100 + nth}`,
  handle: `owner${100 + nth}`,
}));
const WORLD = {
  ...withColleagues(defaultWorld, UNITS),
  fieldValues: { [DEPARTMENT.id]: UNITS.map(({ id, name }) => ({ id, name })) },
};

/** A site whose definition has this many rows. Each order is for the last of them. */
async function openSite(rowCount: number) {
  const story = await openStory({ world: WORLD });
  const { sandbox } = story;
  const units = UNITS.slice(-rowCount);
  const rows = units.map(({ name, handle }) => ({
    values: [name],
    asks: { type: 'user', people: [accountId(handle)] },
  }));
  const otherwise = { type: 'user', people: [PEOPLE.cleo.accountId] };
  const asks = { type: 'table', fact: `field:${DEPARTMENT.id}`, rows, otherwise };
  const definitionId = await story.define('Purchase by unit', [
    step([], { name: 'Budget', asks, exclude: ['requester'] }),
  ]);
  sandbox.setDurations(REAL_DURATIONS);

  async function start(nth: number) {
    const fields = { summary: 'A laptop', [DEPARTMENT.id]: { id: units.at(-1)?.id } };
    const place: Place = { kind: 'work-item', id: await story.createItem(PEOPLE.ada.accountId, fields) };
    const input = { definitionId, requestId: `request-start-${nth}` };
    const began = performance.now();
    const { usage, invocations } = await measured(sandbox, async () => {
      accepted(await story.at(place, 'approvals/start', 'ada', input));
      await sandbox.drain();
    });
    return {
      processorMs: performance.now() - began,
      waitMs: invocations.find(({ about }) => about === 'approvals/start')?.ms ?? Number.NaN,
      storeCalls: usage.reads + usage.writes,
      readBytes: usage.readBytes,
      points: usage.points,
      bytes: JSON.stringify(story.stored('approval').at(-1)?.value).length,
    };
  }
  return { start, close: () => sandbox.close() };
}

type Start = Awaited<ReturnType<Awaited<ReturnType<typeof openSite>>['start']>>;

/** The two sites take turns, because a machine's speed drifts while it measures. */
export async function compareTableRows(): Promise<readonly Section[]> {
  const [small, large] = [await openSite(FEW_ROWS), await openSite(MAX_TABLE_ROWS)];
  const few: Start[] = [];
  const many: Start[] = [];
  for (let nth = 0; nth < STARTS; nth += 1) {
    few.push(await small.start(nth));
    many.push(await large.start(nth));
  }
  await Promise.all([small.close(), large.close()]);

  function compare(figure: keyof Start): { ratio: number; text: string } {
    const [ofMany, ofFew] = [median(many.map((each) => each[figure])), median(few.map((each) => each[figure]))];
    const ratio = round(ofMany / ofFew);
    return { ratio, text: `${ratio} (${round(ofMany, 0)} to ${round(ofFew, 0)})` };
  }
  function noMore(what: string, figure: keyof Start) {
    const { ratio, text } = compare(figure);
    return atMost(what, ratio, 1, text);
  }
  return [
    {
      title: `Starting an approval from a table of ${MAX_TABLE_ROWS} rows, against ${FEW_ROWS}`,
      lines: [
        noMore('bytes of the stored approval', 'bytes'),
        noMore('KVS calls', 'storeCalls'),
        noMore('REST points', 'points'),
        noMore('simulated ms until Request approval answers', 'waitMs'),
        counted('bytes read from the store', compare('readBytes').text),
        counted('real ms of the start and its messages, sandbox included', compare('processorMs').text),
      ],
    },
  ];
}
