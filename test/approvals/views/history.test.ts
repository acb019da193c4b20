import { describe, expect, it } from 'vitest';
import type { ApprovalEvent } from '../../../src/approvals/core/event';
import { readHistory, toAuditEntry } from '../../../src/approvals/store/entries';
import { toHistoryView } from '../../../src/approvals/views/history-view';
import type { AuditEntry } from '../../../src/base/runtime/audit';
import { csvText } from '../../../src/base/shared/text/csv';
import { toCsvRows } from '../../../static/app/src/approval/history-csv';
import { textOf } from '../../../static/app/src/approval/history-text';
import { ADA, BEN, cancelBy, decision, RITA, step, vote } from '../../support/builders';
import { reassignment, reminder } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { type Dated, replayed, startedApproval, storedOf } from '../../support/running-approvals';

const idsAsNames = { nameOf: (id: string) => id };

/** The first `relayed` events are in the audit log; the others are still waiting in the record. */
function given(commands: readonly Dated[], relayed = 0) {
  const { next, events } = replayed(startedApproval([step()]), commands);
  const numbered = events.map((event, n) => ({ sequence: n + 1, at: START + n, correlation: `cor-${n + 1}`, event }));
  const stored = { ...storedOf(next), sequence: events.length, outbox: numbered.slice(relayed) };
  const log = new Map(numbered.slice(0, relayed).map((each) => [each.sequence, toAuditEntry(stored, each)]));
  const read = async (_record: string, wanted: readonly number[]): Promise<ReadonlyMap<number, AuditEntry>> =>
    new Map([...log].filter(([sequence]) => wanted.includes(sequence)));
  return { stored, read };
}

async function linesOf(commands: readonly Dated[], relayed = 0): Promise<readonly string[]> {
  const { stored, read } = given(commands, relayed);
  const { entries } = toHistoryView(stored.state, await readHistory(stored, read), { admin: false, isVisible: true });
  return entries.map(({ text }) => text.map((part) => (typeof part === 'string' ? part : part.person)).join(''));
}

describe('the history of an approval', () => {
  it('lists all events in order, whether or not they have been relayed', async () => {
    const commands = [decision(ADA), reminder({ id: RITA }), decision(BEN, 'reject', 'Too early.')];

    const lines = await linesOf(commands);

    expect(lines).toEqual([
      'rita started the approval',
      'Asked in “Review”: ada, ben',
      'ada approved in “Review”, in Slack',
      'rita reminded everyone who hadn’t decided in “Review”',
      'ben rejected in “Review”, in Slack',
      '“Review” was rejected, because enough approvers had decided',
      'The approval ended: rejected',
      'The outcome is final: rejected',
    ]);
    expect(await linesOf(commands, 4)).toEqual(lines);
    expect(await linesOf(commands, 8)).toEqual(lines);
  });

  it('includes the comments on decisions and the reasons for reassignments', async () => {
    const { stored, read } = given([reassignment(ADA, RITA), decision(BEN, 'reject', 'Too early.'), cancelBy(RITA)], 9);

    const { entries } = toHistoryView(stored.state, await readHistory(stored, read), { admin: true, isVisible: true });

    expect(entries.flatMap(({ remark }) => remark ?? [])).toEqual(['On leave.', 'Too early.']);
  });

  it('shows correlation IDs only to administrators', async () => {
    const { stored, read } = given([]);
    const page = await readHistory(stored, read);

    expect(toHistoryView(stored.state, page, { admin: true, isVisible: true }).entries[0]).toMatchObject({
      correlation: 'cor-1',
    });
    expect(
      toHistoryView(stored.state, page, { admin: false, isVisible: true }).entries[0]?.correlation,
    ).toBeUndefined();
  });

  it('is returned in pages of at most 50 entries', async () => {
    const many = Array.from({ length: 60 }, () => [decision(ADA), { type: 'withdraw', by: ADA } as const]).flat();
    const { stored, read } = given(many, 70);

    const numbers: number[] = [];
    for (let from: number | undefined = 1; from !== undefined;) {
      const { entries: happenings, next } = await readHistory(stored, read, from);
      expect(happenings.length).toBeLessThanOrEqual(50);
      numbers.push(...happenings.map(({ sequence }) => sequence));
      from = next;
    }

    expect(numbers).toEqual(Array.from({ length: stored.sequence }, (_, n) => n + 1));
  });

  it('escapes formulas in CSV', () => {
    const rows = toCsvRows(
      [{ sequence: 1, at: START, text: [{ person: '=1+1' }, ' “x”'], remark: '@a "b"' }],
      idsAsNames,
    );

    expect(csvText(rows, { quoteAll: true }).split('\r\n')[1]).toBe(
      `"${new Date(START).toISOString()}","'=1+1 “x”","'@a ""b""","",""`,
    );
  });
});

describe('the lines that people read', () => {
  const opened: ApprovalEvent = { type: 'step.opened', step: 0, asked: [ADA, BEN] };
  const lookup = (asked = [ADA, BEN], left: typeof asked = []): ApprovalEvent => ({
    type: 'step.staffed',
    step: 0,
    asked,
    left,
    excluded: [],
  });

  it.each<[string, readonly ApprovalEvent[], readonly string[]]>([
    ['a lookup that finds the same people', [lookup(), lookup()], []],
    ['a step that opens again', [opened], []],
    ['a new approver', [lookup([ADA, BEN, RITA])], ['Asked in “Review”: ada, ben, rita']],
    [
      'an approver who leaves and returns',
      [lookup([ADA], [BEN]), lookup()],
      ['No longer asked in “Review”: ben', 'Asked in “Review”: ada, ben'],
    ],
    [
      'a listed person whom a step leaves out as it opens',
      [
        { type: 'step.opened', step: 1 },
        { type: 'step.staffed', step: 1, asked: [ADA], left: [RITA], excluded: [{ id: RITA, because: 'requester' }] },
      ],
      [expect.stringMatching(/^Asked in .+: ada\. Not asked in .+: rita \(asked for this approval\)$/)],
    ],
    [
      'an added approver',
      [{ type: 'approver.added', step: 0, by: ADA, who: RITA, reason: '' }, lookup([ADA, BEN, RITA])],
      ['ada added rita to “Review”'],
    ],
    [
      'a reassignment',
      [{ type: 'approver.reassigned', step: 0, by: ADA, from: ADA, to: RITA, reason: '' }, lookup([BEN, RITA])],
      ['ada reassigned “Review” from ada to rita'],
    ],
    [
      'an escalation',
      [{ type: 'step.escalated', step: 0, level: 1, to: RITA }, lookup([ADA, BEN, RITA])],
      ['“Review” was escalated to rita'],
    ],
    ['Baton’s own reminder', [{ type: 'step.reminded', step: 0, number: 1, by: { type: 'system' } }], []],
    [
      'an edit',
      [
        { type: 'content.changed', meaning: 'ask-again', changes: [{ part: 'summary', before: 'Old', after: 'New' }] },
        { type: 'step.asked-again', step: 0 },
      ],
      ['The summary changed from “Old” to “New”. Everyone is asked again.'],
    ],
    [
      'a tie',
      [{ type: 'step.closed', step: 0, status: 'rejected', because: 'quorum' }],
      ['The vote in “Review” was tied, which counts as a rejection'],
    ],
  ])('tell only what is new after %s', (_, events, expected) => {
    const { next } = replayed(startedApproval([step({ vote: vote() })]), []);
    const entries = [opened, ...events].map((event, n) => ({ sequence: n + 1, at: START, correlation: '', event }));

    const view = toHistoryView(next, { entries }, { admin: false, isVisible: true });

    const lines = view.entries.filter(({ isTechnical }) => !isTechnical).map((entry) => textOf(entry, idsAsNames));
    expect(lines).toEqual(['Asked in “Review”: ada, ben', ...expected]);
    expect(view.entries).toHaveLength(entries.length);
  });
});
