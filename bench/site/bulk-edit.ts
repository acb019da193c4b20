import { MINUTE_MS } from '../../src/base/shared/durations';
import { account } from '../../test/support/help-desk';
import { atMost, counted, holds, type Section } from '../budget';
import { watchStore } from '../load';
import { sum } from '../usage';
import { openCompany } from './company';
import { createTimeline } from './timeline';
import { openPanel } from './viewers';
import { editText } from './work';

const EDITS = 2_000;
const DEFINITIONS = 100;
/** One edit in this many adds a label that starts an approval. */
const STARTS_EVERY = 50;
const LOADS = 60;
/** Long enough for all of Forge's retries of an event. */
const RECOVERY_MS = 40 * MINUTE_MS;

/** Half of the edits change a text. The other half add a label, and conditions read labels. */
export async function countBulkEdit(): Promise<readonly Section[]> {
  const company = await openCompany({ definitions: DEFINITIONS, items: EDITS + LOADS });
  const { sandbox, story, takeSubject, anyone, oneOf } = company;
  // The store's limits apply to each minute of the clock, so the edits must fall within one.
  await sandbox.travel(2 * MINUTE_MS - (sandbox.clock.now() % MINUTE_MS));
  const labels = company.definitions.flatMap(({ label }) => label ?? []);
  const timeline = createTimeline(sandbox);
  const store = watchStore(story);

  for (let nth = 0; nth < EDITS; nth += 1) {
    const item = takeSubject('work-item');
    const add = nth % STARTS_EVERY === 0 ? oneOf(labels) : 'next-quarter';
    timeline.after((nth * MINUTE_MS) / EDITS, 'edits', () =>
      nth % 2 === 0 ? story.labelItem(item.id, account(anyone()), { add }) : editText(company, item),
    );
  }
  let failedPanels = 0;
  for (let nth = 1; nth <= LOADS; nth += 1) {
    timeline.after((nth * MINUTE_MS) / LOADS - 1, 'loads', () =>
      openPanel(company, takeSubject('work-item'), anyone()).catch(() => {
        failedPanels += 1;
      }),
    );
  }
  // The sandbox keeps only its latest invocations, so the timeline has to count retries often.
  for (let ms = MINUTE_MS; ms < RECOVERY_MS; ms += 5_000) timeline.after(ms, 'background', () => {});
  await timeline.play(RECOVERY_MS);

  const [started, due] = [story.stored('approval').length, EDITS / STARTS_EVERY];
  await sandbox.close();
  return [
    {
      title: `${EDITS} edits in a minute, half of them to labels, with ${DEFINITIONS} automatic definitions`,
      lines: [
        holds('approvals started', started, `${due}`, started === due),
        atMost(`panels that failed to load, of ${LOADS}`, failedPanels, 0),
        counted("calls refused by the store's limits", store.refused),
        counted("most of the store's 4,000 units used in a minute", store.busiest),
        counted('REST points', sum(timeline.charges.map(({ invocation }) => invocation)).points),
      ],
    },
  ];
}
