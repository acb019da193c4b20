import { defaultWorld } from '../sandbox/world/world';
import type { ApprovalList, ApprovalRow } from '../src/app/contract';
import { hideFromOthers, openFilledSite, subjectAt } from '../test/support/filled-site';
import { account, openHelpDesk } from '../test/support/help-desk';
import { accepted, openStory, type PersonName, type Story } from '../test/support/story';
import { atMost, counted, type Section } from './budget';
import { round } from './table';
import { measured } from './usage';

const ASSIGNED = 1_000;
const EXPORTED = 200;
const EXPORT_POINTS = 120;
const SPACES = 300;

const pointsOf = async ({ sandbox }: Story, act: () => Promise<unknown>): Promise<number> =>
  (await measured(sandbox, act)).usage.points;

/** Turns routing on in a space whose work items are all assigned, and leaves them alone. Returns REST points. */
export async function simulateAssignedWork(
  items: number,
): Promise<Record<'turningOn' | 'savingAgain' | 'day' | 'compareNow' | 'load', number>> {
  const desk = await openHelpDesk();
  const { story, sandbox } = desk;
  for (let n = 1; n <= items; n += 1) {
    await desk.create({ assignee: { accountId: account('ana') } });
    if (n % 20 === 0) await sandbox.travel(1_000);
  }
  await story.hours(1);
  const pool = await desk.pool();
  const save = (name: string) => pointsOf(story, () => desk.rules([{ name, pool }]).then(() => story.settle(10)));
  const [turningOn, savingAgain] = [await save('Everything'), await save('All work')];
  const load = desk.load('ana');
  await story.hours(25);
  const day = await pointsOf(story, () => story.hours(24));
  const compareNow = await pointsOf(story, () => story.admin('reconciliation/start').then(() => story.settle(7)));
  await sandbox.close();
  return { turningOn, savingAgain, day, compareNow, load };
}

/** Reads all open approvals, as Export CSV does. */
export async function exportAll(
  story: Story,
  by: PersonName,
  from: 'own' | 'inConfluence' = 'own',
): Promise<{ rows: readonly ApprovalRow[]; points: number }> {
  const rows: ApprovalRow[] = [];
  const points = await pointsOf(story, async () => {
    let cursor: string | undefined;
    do {
      story.sandbox.clock.advance(15_000);
      const page = accepted(await story[from]<ApprovalList>('all/approvals', by, { isExport: true, cursor }));
      rows.push(...page.rows);
      cursor = page.cursor;
    } while (cursor !== undefined);
  });
  return { rows, points };
}

export async function countAssignedWork(): Promise<readonly Section[]> {
  const { turningOn, savingAgain, day, compareNow } = await simulateAssignedWork(ASSIGNED);
  const lines = [
    counted('turning routing on', turningOn),
    counted('saving the rules again', savingAgain),
    counted('an idle day, for each work item', round(day / ASSIGNED)),
    counted('Compare now, for each work item', round(compareNow / ASSIGNED)),
  ];
  return [{ title: `REST points for a space with ${ASSIGNED} open, assigned work items`, lines }];
}

export async function countExport(): Promise<readonly Section[]> {
  const story = await openFilledSite({ approvals: EXPORTED, subjects: EXPORTED, shape: (_, { pending }) => pending });
  const [inJira, inConfluence] = [await exportAll(story, 'cleo'), await exportAll(story, 'cleo', 'inConfluence')];
  for (let n = 0; n < EXPORTED; n += 99) hideFromOthers(story, subjectAt(n));
  const withHidden = await exportAll(story, 'cleo');
  await story.sandbox.close();
  const lines = [
    atMost('in Jira', inJira.points, EXPORT_POINTS),
    atMost('in Confluence', inConfluence.points, EXPORT_POINTS),
    atMost('in Jira, with every 99th subject hidden', withHidden.points, EXPORT_POINTS),
  ];
  return [{ title: `REST points for an export of ${EXPORTED} approvals`, lines }];
}

export async function countSpaceFilter(): Promise<readonly Section[]> {
  const withCopies = <Space>(all: readonly Space[]): Space[] => [
    ...all,
    ...all
      .slice(0, 1)
      .flatMap((first) =>
        Array.from({ length: SPACES }, (_, n) => ({ ...first, id: `${70_000 + n}`, key: `T${n}`, name: `Team ${n}` })),
      ),
  ];
  const { projects, spaces } = defaultWorld;
  const story = await openStory({
    world: { ...defaultWorld, projects: withCopies(projects), spaces: withCopies(spaces) },
  });
  const search = (from: 'own' | 'inConfluence') =>
    pointsOf(story, async () => accepted(await story[from]('all/spaces', 'ada', { search: 'Team' })));
  const lines = [counted('in Jira', await search('own')), counted('in Confluence', await search('inConfluence'))];
  await story.sandbox.close();
  return [{ title: `REST points for a search in the Space filter, with ${SPACES} spaces in each product`, lines }];
}
