import { fillStore } from './fill-store';
import type { Story } from './story';

/** `of` is the ID of an assigned work item. The copy has its holder, unless `holder` names another account. */
type Copy = { readonly of: string; readonly holder?: string };

/** Copies work items and their assignments, which is much faster than routing each. Returns the new IDs. */
export async function copyWork({ sandbox, stored }: Story, copies: readonly Copy[]): Promise<readonly string[]> {
  const records = new Map(stored('assignment').map(({ key, value }) => [key, JSON.stringify(value)]));
  const made = copies.map(({ of, holder }) => {
    const { original, copy } = sandbox.jira.copyUnseen(of, holder);
    const json = (records.get(`asg-${of}`) ?? '')
      .replaceAll(`"${of}"`, `"${copy.id}"`)
      .replaceAll(`${original.key}"`, `${copy.key}"`)
      .replaceAll(`"${original.assignee}"`, `"${copy.assignee}"`);
    return { id: copy.id, row: { entityName: 'assignment', key: `asg-${copy.id}`, value: JSON.parse(json) } };
  });
  await fillStore(
    sandbox,
    made.map(({ row }) => row),
  );
  return made.map(({ id }) => id);
}
