import { describe, expect, it } from 'vitest';
import { createJira } from '../../../src/clients/atlassian/jira/jira';
import { listFieldChoices } from '../../../src/site/subjects/fields/field-choices';
import { createFieldList } from '../../../src/site/subjects/fields/field-list';
import { toFieldValue } from '../../../src/site/subjects/writing/set-field';
import { fakeClock } from '../../support/fake-ports';
import { lacksRecordings, readRecordings } from '../../support/recordings';
import { replaying } from './replay';

const SITES = readRecordings<unknown[]>('jira-fields').map(({ body }) => body);

/** The recordings have no list of spaces, so each space's key is its ID. */
function choicesOn(site: number, spaces?: string[]) {
  const spaceOf = (id: string) => ({ id, key: id, name: id });
  const jira = {
    fetchFields: createJira(replaying('jira-fields', { field: SITES[site] })).fetchFields,
    fetchProject: async (id: string) => spaceOf(id),
    fetchProjectsById: async (ids: readonly string[]) => ids.map(spaceOf),
  };
  const store = { getMany: async () => new Map(), setMany: async () => undefined };
  return listFieldChoices(createFieldList({ jira, store, clock: fakeClock() }), spaces);
}
const offeredOn = async (...given: Parameters<typeof choicesOn>) =>
  (await choicesOn(...given)).filter(({ uses }) => uses.length > 0);

describe.skipIf(lacksRecordings)('a recorded list of fields', () => {
  it.each([0, 1, 2])('offers no two fields that look the same on site %i', async (site) => {
    const names = (await offeredOn(site)).map(({ name }) => name.toLowerCase());

    expect(names.length).toBeGreaterThan(50);
    expect(names).toEqual([...new Set(names)]);
  });

  it('offers a space only its own Approvers and the site’s', async () => {
    const approvers = async (spaces?: string[]) =>
      (await offeredOn(1, spaces)).filter(({ name }) => /^Approvers\b/.test(name));
    const all = await approvers();
    const space = all.find((each) => each.space)?.space ?? '';

    expect(all).toHaveLength(10);
    expect((await approvers([space])).map(({ name }) => name).sort()).toEqual(['Approvers', `Approvers (${space})`]);
  });

  it.each([
    ['start test show watch table', ['Organizations', 'Priority']],
    ['start test show watch', ['Parent', 'Sprint', 'Request language', 'Original estimate', 'Alliance']],
    ['start test watch', ['Linked Issues']],
    ['start test show', ['Status']],
    ['test show watch', ['Development', 'Satisfaction', 'Open forms']],
    ['test', ['Status Category', 'Updated']],
    [
      '',
      ['Rank', 'Approvals', 'Time to resolution', '[CHART] Time in Status', 'Delivery progress', 'Votes', 'Comment'],
    ],
  ])('offers for "%s": %j', async (uses, names) => {
    const all = [...(await choicesOn(0)), ...(await choicesOn(1)), ...(await choicesOn(2))];

    for (const name of names) expect(all.find((each) => each.name === name)?.uses.join(' '), name).toBe(uses);
  });

  it('says how an action sets a field', async () => {
    const editable = await createJira(replaying('jira-other')).fetchEditableFields('1');
    const written = (id: string, text: string) => editable[id] && toFieldValue(editable[id], text);

    expect(written('customfield_10043', '12')).toEqual({ ok: true, value: 12 });
    expect(written('customfield_10035', 'German')?.ok).not.toBe(true);
  });
});
