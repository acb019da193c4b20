import { copyWork } from '../../test/support/held-work';
import { account } from '../../test/support/help-desk';
import { type Company, SIZE, times } from './company';
import { accept, report } from './work';

const OPEN_PER_PERSON = 4;

export const wantedOpen = ({ scale }: Company): number => OPEN_PER_PERSON * SIZE.people * scale;

export const countOpen = ({ story }: Company): number =>
  story.stored('assignment').filter(({ value }) => value.state !== 'closed').length;

/** The work goes to people outside the pools, so that the pools have room for the new work of the hour. */
function holdersOf({ staff, routedSpaces, poolOf }: Company): readonly string[] {
  const members = new Set(routedSpaces.flatMap(poolOf));
  return staff.filter((name) => !members.has(name)).map(account);
}

/** Routes a work item in each routed space, which is then accepted, handed on, and started. Returns their IDs. */
export async function createModels(company: Company): Promise<readonly string[]> {
  const { sandbox, desk } = company;
  const [holder = ''] = holdersOf(company);
  const ids: string[] = [];
  for (const space of company.routedSpaces) {
    const item = await desk.after(report(company, [space]));
    await desk.after(accept(company, item));
    await sandbox.jira.assign(item.id, holder, holder);
    await desk.after(sandbox.jira.start(item.id, holder));
    ids.push(item.id);
  }
  return ids;
}

/** Copies the models until the site has four open assignments for each person. A person's copies are in one space. */
export async function fillOpenWork(company: Company, models: readonly string[]): Promise<void> {
  const holders = holdersOf(company);
  const missing = Math.max(0, wantedOpen(company) - countOpen(company));
  const copies = times(missing, (nth) => {
    const person = Math.floor((nth * holders.length) / missing);
    return { of: models[person % models.length] ?? '', holder: holders[person] };
  });
  await copyWork(company.story, copies);
}
