import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { ApprovalRow, BulkResult } from '../../src/app/contract';
import { toDefinitionId } from '../../src/base/shared/brand';
import { describeResults } from '../../static/app/src/all-approvals/bulk/result-text';
import { runInChunks } from '../../static/app/src/all-approvals/bulk/run';
import { formatAge, formatWait } from '../../static/app/src/all-approvals/duration';
import { cellsOf } from '../../static/app/src/all-approvals/list/csv-cells';
import { stateOf, taskOf } from '../../static/app/src/all-approvals/list/row-text';
import { headlineOf, rowsOf } from '../../static/app/src/all-approvals/times/rows';
import { saveCsv } from '../../static/app/src/lists/export';
import { allApprovalsTexts, bulkTexts } from '../../static/app/src/texts/all-approvals';
import { definitionListTexts } from '../../static/app/src/texts/definition-list';
import { listTexts } from '../../static/app/src/texts/lists';
import { stepTimesTexts } from '../../static/app/src/texts/step-times';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../support/builders';

const NOW = 100 * DAY_MS;

const row = (n: number): ApprovalRow => ({
  approvalId: `apr-${n}`,
  subject: { kind: 'work-item', id: String(n), key: `FIN-${n}`, title: 'Forklift', url: '' },
  space: 'jira:FIN',
  definition: { id: 'def-1', name: 'Purchase' },
  requester: 'rita',
  startedAt: 0,
  state: 'waiting',
  reassign: [],
});
const rows = (count: number) => Array.from({ length: count }, (_, n) => row(n));

it.each([
  [{ count: 3, isCut: false }, ['3 open', '3 open', '3']],
  [{ count: 3, isCut: true }, ['3 or more', '3+ open', '3+']],
  [{ count: 0, isCut: true }, ['Show list', 'Show list', undefined]],
])('shows the count %o only if it is known, for a definition, a step, and a list', ({ count, isCut }, shown) => {
  const labels = [definitionListTexts.list.openCount, stepTimesTexts.open, listTexts.count];

  expect(labels.map((labelOf) => labelOf(count, isCut))).toEqual(shown);
});

it('says when a row’s approval is final', () => {
  const { label } = stateOf({ ...row(1), state: 'provisional', by: 'people', finalAt: Date.now() + MINUTE_MS });

  expect(label).toMatch(/^Approved, final .*\d:\d\d/);
});

it('says that the people in a stuck row aren’t its approvers', () => {
  const open = { task: 'unblock', steps: [], stepCount: 1 } as unknown as Parameters<typeof taskOf>[0];

  expect(taskOf(open)).toContain('not to decide');
});

it('exports how a vote ended, and times only in UTC', () => {
  const votes = [[{ person: 'cleo' }, ' broke the tie']];
  const closed = { outcome: 'approved', at: NOW, by: ['cleo'], steps: [], votes, isArchived: false } as const;
  const provisional = { ...row(1), state: 'provisional', by: 'people', finalAt: Date.UTC(2099, 0, 2), closed } as const;

  const cells = cellsOf(provisional, { nameOf: (id) => id.toUpperCase() }, 'https://site.example');

  expect(Object.fromEntries(allApprovalsTexts.csv.columns.map((column, n) => [column, cells[n]]))).toMatchObject({
    State: 'Not final yet',
    'Vote result': 'CLEO broke the tie',
    'Final at (UTC)': '2099-01-02 00:00:00',
  });
});

describe('the result of a bulk action', () => {
  const done = { outcome: 'done' } as const;
  const recent = { outcome: 'skipped', because: 'reminded-recently', remindedAt: NOW - 20 * MINUTE_MS } as const;
  const closed = { outcome: 'skipped', because: 'closed', text: 'The approval has ended.' } as const;
  const failed = { outcome: 'failed', text: 'Jira didn’t answer.' } as const;

  it.each<[readonly Omit<BulkResult, 'approvalId'>[], string]>([
    [[done, recent], 'Sent 1 reminder. FIN-1 had one 20 minutes ago.'],
    [[{ ...recent, remindedAt: NOW + 5 }], 'Sent no reminders. FIN-0 had one just now.'],
    [[recent, done, recent, done], 'Sent 2 reminders. FIN-0 and FIN-2 each had one in the last hour.'],
    [
      [...Array(6).fill(closed), failed],
      'Sent no reminders. Skipped FIN-0, FIN-1, FIN-2, and 3 more. The approval has ended. Couldn’t finish FIN-6. Jira didn’t answer.',
    ],
  ])('is written in full sentences: %#', (outcomes, text) => {
    const results = outcomes.map((each, n) => ({ ...each, approvalId: `apr-${n}` }));
    const job = { rows: rows(results.length), describeDone: bulkTexts.reminded };
    expect(describeResults(job, results, NOW).join(' ')).toBe(text);
  });

  it('names an approval that was reassigned in only some of its steps', () => {
    const results = [{ ...done, approvalId: 'apr-0', because: 'other-person', text: 'Tom is an approver.' } as const];
    const job = { rows: rows(1), describeDone: (count: number) => bulkTexts.reassigned(count, 'Tom') };
    expect(describeResults(job, results, NOW).join(' ')).toBe(
      'Reassigned 1 approval to Tom. Couldn’t reassign every step of FIN-0. Tom is an approver.',
    );
  });

  it('keeps completed results when a later call fails, and stops sending', async () => {
    const sent: number[] = [];
    async function send(some: readonly ApprovalRow[]) {
      if (sent.push(some.length) > 1) throw new Error('offline');
      return { ok: true, value: some.map(({ approvalId }) => ({ approvalId, ...done })) } as const;
    }
    const results = await runInChunks({ rows: rows(60), send }, () => undefined);
    expect(sent).toEqual([25, 25]);
    expect(results.map(({ outcome }) => outcome)).toEqual([...Array(25).fill('done'), ...Array(35).fill('failed')]);
  });
});

function givenDownloads(): { download: string } {
  const link = { download: '', click: () => undefined };
  vi.useFakeTimers().stubGlobal('document', { createElement: () => link });
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  return link;
}

it('keeps what an uncapped export has fetched when it must wait, and then goes on to the end', async () => {
  const link = givenDownloads();
  const progress = { onProgress: () => undefined, signal: new AbortController().signal };
  let calls = 0;
  async function read(cursor = '0') {
    calls += 1;
    if (calls === 56) return { ok: false, error: 'Wait.' };
    const rows = Array.from({ length: 100 }, (_, n) => ({ approvalId: `${cursor}-${n}` }));
    return { ok: true, value: { rows, cursor: cursor === '59' ? undefined : `${Number(cursor) + 1}` } };
  }
  const uncapped = { describe: ({ length }) => `Has ${length}.`, describeRest: () => 'Come back.' };

  const [part] = await Promise.all([
    saveCsv({ fileName: 'year', read, toLines: async () => [], uncapped }, progress),
    vi.runAllTimersAsync(),
  ]);
  expect([part.value.warning, link.download]).toEqual([
    `${listTexts.csv.kept(5_500)} Wait. Come back.`,
    'year-partial.csv',
  ]);

  const [whole] = await Promise.all([part.value.resume(progress), vi.runAllTimersAsync()]);
  expect([whole.value, link.download]).toEqual([{ rows: 6_000, note: 'Has 6000.' }, 'year.csv']);
});

it('gives every reason why an export is incomplete', async () => {
  const link = givenDownloads();
  const page = { rows: rows(1), cursor: 'more', backfill: { percent: 50 }, warning: 'Jira didn’t answer.' };

  const exported = saveCsv(
    { fileName: 'approvals', read: async () => ({ ok: true, value: page }), toLines: async () => [] },
    { onProgress: () => undefined, signal: new AbortController().signal },
  );
  await vi.runAllTimersAsync();

  const warning = `${listTexts.csv.incomplete} ${page.warning} ${listTexts.csv.cut(1)}`;
  expect(await exported).toEqual({ ok: true, value: { rows: 1, warning } });
  expect(link.download).toBe('approvals-partial.csv');
});

describe('the headline of Where time goes', () => {
  const step = (name: string, days: number, decided: number) => ({
    index: 0,
    name,
    isFormer: false,
    decided,
    open: 0,
    medianMs: decided === 0 ? undefined : days * DAY_MS,
    mostMs: decided < 10 ? undefined : 2 * days * DAY_MS,
  });
  const headline = (...steps: readonly ReturnType<typeof step>[]) =>
    headlineOf(rowsOf({ definitions: [{ id: toDefinitionId('def-1'), name: 'Purchase', steps }] }));

  it('names the slowest step', () => {
    expect(headline(step('Manager', 1, 3), step('Finance', 3.5, 2))).toEqual({
      title: 'Purchase waits longest at Finance: typically 3.5 days',
    });
  });

  it('doesn’t call a single slow decision typical', () => {
    expect(headline(step('Finance', 2, 10), step('CFO', 20, 1))).toEqual({
      title: 'Purchase waits longest at Finance: typically 2 days',
      aside: 'CFO in Purchase took longer, but was decided only once.',
    });
  });

  it('is omitted if nothing was decided', () => expect(headline(step('Manager', 0, 0))).toBeUndefined());
});

it.each([
  [20_000, '1 minute', '20 seconds'],
  [HOUR_MS - 1, '59 minutes', '1 hour'],
  [18.2 * HOUR_MS, '18 hours', '18 hours'],
  [DAY_MS - 1, '23 hours', '1 day'],
  [1.94 * DAY_MS, '1 day', '1.9 days'],
])('writes %d ms as the age "%s" and the wait "%s"', (ms, age, wait) => {
  expect([formatAge(ms), formatWait(ms)]).toEqual([age, wait]);
});
