import { describe, expect, it } from 'vitest';
import { triggerOf } from '../../../src/approvals/core/content/trigger';
import { datedByUpdates } from '../../../src/assignments/core/jira/changelog';
import { createJira } from '../../../src/clients/atlassian/jira/jira';
import { type Condition, outcomeOf } from '../../../src/site/subjects/core/condition';
import { toWorkItemEdit } from '../../../src/site/subjects/events/work-item-edit';
import { createWorkItemAdapter } from '../../../src/site/subjects/reading/work-item';
import { lacksRecordings, readRecordings } from '../../support/recordings';
import { answerTo, replaying } from './replay';

type Entry = { field: string; toString: string | null };
type Change = { id: string; items: Entry[] };
type Item = { key: string; fields: object; changelog?: { total: number; histories: Change[] } };

const ITEMS = readRecordings<Item>('jira-work-items').map(({ body }) => body);
const HOOKS = readRecordings<{ issue: Item; changelog?: Change }>('jira-webhooks').map(({ body }) => body);
const itemOf = (key: string) => ITEMS.find((each) => each.key === key);

async function read(item: Partial<Item> | undefined) {
  const jira = createJira(replaying('jira-other', { 'issue/1': { changelog: { total: 0, histories: [] }, ...item } }));
  const story = await createWorkItemAdapter(jira).readWithHistory('1', undefined);
  if (story === undefined) throw new Error('the work item wasn’t read');
  return story;
}

const on = (field: string, value?: string): Condition =>
  value ? { op: 'is', fact: `field:${field}`, values: [value] } : { op: 'exists', fact: `field:${field}` };

/** The entries of the change that made the condition true. */
async function entriesThatStart(item: Partial<Item> | undefined, startWhen: Condition) {
  const trigger = triggerOf({ scope: { type: 'global' }, startWhen, steps: [] }, await read(item));
  return item?.changelog?.histories.find(({ id }) => id === trigger?.id)?.items.map(({ field }) => field);
}

describe.skipIf(lacksRecordings)('a recorded work item', () => {
  it.each(ITEMS)('has its space and status, and shows no raw data in a custom field: $key', async (item) => {
    const { facts, content } = (await read(item)).state;
    const custom = Object.entries(content.parts).filter(([id]) => id.startsWith('customfield_'));

    expect([facts.project, facts['id:status']]).toEqual([[item.key.split('-')[0]], [expect.stringMatching(/^\d+$/)]]);
    expect(custom.filter(([, text]) => /[{}]|\w: \w/.test(text))).toEqual([]);
    expect(Object.keys(facts).filter((fact) => /^unknown:field:customfield_(?!10000)/.test(fact))).toEqual([]);
  });

  it.each([
    ['Development without code', 'EE-1', 'customfield_10000', ''],
    ['Development with a commit', 'EE-3', 'customfield_10000', '1 commit'],
    ['an empty Parent Link', 'NTEST-3051', 'customfield_10018', ''],
    ['an estimate', 'EE-25', 'timeoriginalestimate', '4h'],
    ['a sum of estimates', 'EE-1', 'aggregatetimeoriginalestimate', '21h'],
    ['a sprint', 'K5-2', 'customfield_10020', 'K5 Sprint 1'],
    ['a parent', 'NTEST-3085', 'parent', 'NTEST-3084'],
    ['a due date', 'BTS-1', 'duedate', 'May 7, 2025'],
    ['an option', 'KP-19', 'customfield_10038', 'App 3'],
    ['rich text', 'KP-19', 'environment', expect.stringMatching(/^Lorem Ipsum/)],
  ])('shows %s', async (_what, key, field, shown) => {
    const { facts, content } = (await read(itemOf(key))).state;

    expect([content.parts[field], outcomeOf(on(field), facts)]).toEqual([shown, shown !== '']);
  });

  it.each([
    ['EE-25', on('parent', 'EE-1'), /^Parent$/],
    ['K5-2', on('parent', 'K5-1'), /^(IssueParentAssociation|Epic Link)$/],
    ['EE-25', on('timeoriginalestimate', '14400'), /^timeoriginalestimate$/],
    ['EE-2', on('customfield_10015', '2020-06-12'), /^Start date$/],
    ['EE-1', on('customfield_10020'), /^Sprint$/],
    ['EE-1', on('resolutiondate'), /^resolution$/],
  ])('finds the change of %s that made %j true', async (key, condition, entry) => {
    expect(await entriesThatStart(itemOf(key), condition)).toContainEqual(expect.stringMatching(entry));
  });

  it.each(['K5-2', 'K5-3'])('dates the last edit of %s by `updated`, although Jira logged it later', async (key) => {
    const { past } = await read(itemOf(key));
    const latest = Date.parse(Object(itemOf(key)?.fields).updated);

    expect(past[0]?.at).toBeGreaterThan(latest);
    expect(datedByUpdates(past, { earlier: [], latest })[0]?.at).toBe(latest);
  });

  it('finds each recorded link in the changelog', async () => {
    const { values } = answerTo<{ values: Change[] }>('jira-other', 'changelog').body;
    const keys = ['EE-3582', 'EE-3330', 'EE-2880'];
    const fields = { issuelinks: keys.map((key) => ({ id: key, outwardIssue: { key } })) };
    const item = { ...itemOf('EE-1'), fields, changelog: { total: values.length, histories: values } };

    for (const key of [...keys, undefined])
      expect(await entriesThatStart(item, on('issuelinks', key))).toEqual(['Link']);
  });

  it.each([
    ['Component', ['components']],
    ['Fix Version', ['fixVersions']],
    ['Attachment', ['attachment']],
    ['labels', ['labels']],
    ['person26 - Number Field', ['customfield_10072']],
    // The entry lacks the ID of its field, so any field may have changed.
    ['Sprint', undefined],
  ])('knows which fields an event about %s has changed', (name, fields) => {
    const hook = HOOKS.find(({ changelog }) => changelog?.items.map(({ field }) => field).join() === name);

    expect(hook && [toWorkItemEdit({ ...hook, eventType: 'avi:jira:updated:issue' }).fields]).toEqual([fields]);
  });
});
