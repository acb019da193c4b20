import type { SandboxOptions } from '../../sandbox/model';
import { DAY_MS } from '../../src/base/shared/durations';
import { fillStore, type Row } from './fill-store';
import { idOf } from './filled-space';
import { pageIdAt, worldWithHandbook } from './handbook';
import { openStory, PEOPLE, type Story, step } from './story';

const BEN = PEOPLE.ben.accountId;
const PICTURE = '<ac:image><ri:attachment ri:filename="0.png" /></ac:image>';

/** Opens a site with many approved pages, oldest first. Every third one shows a picture, and has five files. */
export async function openApprovedPages(
  { pages, apartMs }: { pages: number; apartMs: number },
  options: SandboxOptions = {},
) {
  const story = await openStory({ ...options, world: worldWithHandbook(2) });
  const { confluence, clock } = story.sandbox;
  // The backfill ends at once on an empty site. Later, it would take these approvals for an earlier version's.
  await story.hours(1);
  const ids = [pageIdAt(0), pageIdAt(1)];
  for (let n = 0; n < 5; n += 1) confluence.attach(pageIdAt(1), `${n}.png`, BEN);
  await story.editPage(pageIdAt(1), BEN, { text: PICTURE });
  await story.define('Handbook', [step(['ben'])], { terms: { undoMinutes: 0, changes: { onChange: 'mark' } } });
  const [plain, withFiles] = [await approve(story, pageIdAt(0)), await approve(story, pageIdAt(1))];

  const rows: Row[] = [];
  while (ids.length < pages) {
    const model = ids.length % 3 === 2 ? withFiles : plain;
    clock.advance(apartMs);
    const id = confluence.duplicate(model.id);
    ids.push(id);
    rows.push(...model.rowsFor(id));
  }
  await fillStore(story.sandbox, rows);
  // The searches for new and edited pages read each page once.
  clock.advance(DAY_MS);
  await story.settle(2 + pages / 200);
  await story.hours(5);
  return { story, ids };
}

async function approve(story: Story, id: string) {
  const place = { kind: 'page', id } as const;
  const { id: approval } = await story.start('Handbook', { place });
  await story.decide('ben', 'approve', { place });
  await story.settle(1);
  const json = JSON.stringify(
    ['approval', 'subject']
      .flatMap((entityName) => story.stored(entityName).map(({ key, value }) => ({ entityName, key, value })))
      .filter(({ key }) => key === approval || key === `page:${id}`),
  );
  const rowsFor = (other: string): readonly Row[] =>
    JSON.parse(json.replaceAll(approval, idOf(other)).replaceAll(new RegExp(`\\b${id}\\b`, 'g'), other));
  return { id, rowsFor };
}
