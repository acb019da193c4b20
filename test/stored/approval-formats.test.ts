import { describe, expect, it } from 'vitest';
import { hasChangedSinceDecision, hasConsentToOtherContent } from '../../src/approvals/core/approval';
import { closingContent } from '../../src/approvals/core/content/page-versions';
import { editNewsAfter } from '../../src/approvals/core/editors/edit-news';
import type { Approval, Step } from '../../src/approvals/core/model';
import { overrulerOf } from '../../src/approvals/core/verdict/verdict';
import { pauseText } from '../../src/approvals/core/words';
import { planEditNews } from '../../src/approvals/notify/planning/edit-news';
import { approvalCodec, type StoredApproval } from '../../src/approvals/store/store';
import { upgrade } from '../../src/approvals/store/upgrade';
import { toApprovalId } from '../../src/base/shared/brand';
import { NewerFormatError, UnreadableError } from '../../src/base/shared/errors';
import { readLines, type Value } from './fixtures';

/**
 * The conversion of stored approvals. Where no stored row lacks a member, a test takes it out of the rows that have
 * it, so that the stored value shows what is right.
 */

const FILES = ['records', 'more-records', 'members', 'upgrade', 'notices', 'waiting', 'objections', 'defaults'];
const rowsIn = (files: readonly string[]): readonly Value[] =>
  files
    .flatMap((file) => readLines(`${file}.jsonl`))
    .flatMap((line) => ('entity' in line && line.entity === 'approval' ? [line.value] : []));
const rows = rowsIn(FILES);

const rawOf = (row: Value): Approval => Object(row.data).approval;
const open = (row: Value): Approval => approvalCodec.parse(row).state;
const withApproval = (row: Value, members: object): Value => ({
  ...row,
  data: { ...Object(row.data), approval: { ...rawOf(row), ...members } },
});
const withSteps = (row: Value, members: (step: Step) => object): Value =>
  withApproval(row, { steps: rawOf(row).steps.map((step) => ({ ...step, ...members(step) })) });

const inFormat = (row: Value, v: number): Value => ({ ...row, data: { ...Object(row.data), v } });
/** Rewrites the row, so that it has only what the present format has. */
const inPresentFormat = (row: Value): Value => ({ ...row, ...approvalCodec.write(approvalCodec.parse(row)) });

function rowsWhere(matches: (approval: Approval, row: Value) => boolean, among = rows): readonly Value[] {
  const found = among.filter((row) => matches(rawOf(row), row));
  expect(found).not.toEqual([]);
  return found;
}

describe('a closed page that names no archive', () => {
  it('is paused as an archived page', () => {
    // Format 3 always names the archive.
    const isOpenPage = ({ status, subject }: Approval, row: Value) =>
      status === 'pending' && subject.kind === 'page' && Object(row.data).v < 3;
    for (const row of rowsWhere(isOpenPage)) {
      const approval = open(withApproval(row, { subjectClosedAt: 1, subjectArchive: undefined }));

      expect(pauseText(approval)).toContain('This page is archived');
      expect(approval.subjectArchive).toBe('page');
    }
  });

  it('differs from a work item that is done', () => {
    const isDone = ({ subjectClosedAt, subjectArchive }: Approval) => subjectClosedAt !== undefined && !subjectArchive;

    for (const row of rowsWhere(isDone)) expect(pauseText(open(row))).toContain('This work item is closed');
  });
});

describe('a step that its deadline approved, without the content at that time', () => {
  const isApprovedBySilence = (step: Step) => step.status === 'approved' && step.because === 'expiry';
  const approvedBySilence = () => rowsWhere(({ steps }) => steps.some(isApprovedBySilence));
  const withoutBasis = (row: Value) =>
    withSteps(row, (step) => (isApprovedBySilence(step) ? { basis: undefined } : {}));
  const answersOf = (approval: Approval) => ({
    hasChanged: hasChangedSinceDecision(approval),
    closedWith: closingContent(approval).digest,
    needsNewRound: [approval.basis.digest, 'other'].map((digest) => hasConsentToOtherContent(approval, digest, -1)),
  });

  it('gets the digest that the deadline recorded', () => {
    for (const row of approvedBySilence()) {
      const approval = open(withoutBasis(row));

      expect(answersOf(approval)).toEqual(answersOf(open(row)));
      expect(approval.steps).toEqual(open(row).steps);
    }
  });

  it.each([
    ['before', -1, false],
    ['at', 0, false],
    ['after', 1, true],
  ])('tells whether an edit %s the deadline is a change since the decision', (_, offsetMs, hasChanged) => {
    const hasNoDecision = ({ approvers }: Step) => approvers.every(({ decision }) => decision === undefined);
    for (const row of rowsWhere(({ steps }) => steps.some(isApprovedBySilence) && steps.every(hasNoDecision))) {
      const { closedAt } = Object(rawOf(row).steps.find(isApprovedBySilence));
      const changed = { at: closedAt + offsetMs, digest: 'edited', changes: [] };

      expect(hasChangedSinceDecision(open(withApproval(withoutBasis(row), { changed })))).toBe(hasChanged);
    }
  });

  it('takes the content between two edits from the last decision', () => {
    const [row] = rowsWhere(({ status, steps }) => status === 'approved' && steps.some(isApprovedBySilence));
    const { closedAt, approvers } = Object(row && rawOf(row).steps.findLast(isApprovedBySilence));
    const decision = { kind: 'abstain', at: closedAt - 1, via: 'slack', sequence: 99, commented: false };
    const seats = [{ ...approvers[0], decision: { ...decision, basis: 'second' } }];
    const decided = withSteps(withoutBasis(Object(row)), (step) =>
      isApprovedBySilence(step) ? { approvers: seats } : {},
    );

    const approval = open(withApproval(decided, { changed: { at: closedAt + 1, digest: 'third', changes: [] } }));

    expect(answersOf(approval)).toMatchObject({ hasChanged: true, closedWith: 'second' });
  });
});

describe('a rejected step that doesn’t say why it closed', () => {
  const rejected = () => rowsWhere(({ status }) => status === 'rejected');
  const withoutReason = (row: Value, members: object = {}) =>
    withSteps(row, ({ status }) => (status === 'rejected' ? { because: undefined, ...members } : {}));
  const reasonsIn = ({ steps }: Approval) =>
    steps.flatMap((step) => (step.status === 'rejected' ? [step.because] : []));

  function overrulesOlderApproval(rejection: Approval): boolean {
    const older = { ...rejection, id: toApprovalId('apr-older'), status: 'pending', startedAt: 0 } as const;
    const series = [
      { ...rejection, line: 'one' },
      { ...older, line: 'one' },
    ] as const;
    return overrulerOf(series[1], series) !== undefined;
  }

  it('overrules an older approval if someone objected, or an option won', () => {
    const isByPeople = (step: Step) =>
      step.status === 'rejected' &&
      (step.winner !== undefined || step.approvers.some(({ decision }) => decision?.kind === 'reject'));
    for (const row of rowsWhere(({ steps }) => steps.some(isByPeople))) {
      const approval = open(withoutReason(row));

      expect(overrulesOlderApproval(approval)).toBe(true);
      expect(reasonsIn(approval)).toEqual(['quorum']);
    }
  });

  it('overrules nothing if no one answered', () => {
    for (const row of rejected()) {
      const approval = open(withoutReason(row, { approvers: [], winner: undefined }));

      expect(overrulesOlderApproval(approval)).toBe(false);
      expect(reasonsIn(approval)).toEqual(['expiry']);
    }
  });
});

describe('an edit without `editNews`', () => {
  const editsIn = ({ outbox }: StoredApproval) => outbox.filter(({ event }) => event.type === 'content.changed');
  const noticesFor = (stored: StoredApproval) =>
    editsIn(stored).flatMap((entry) => planEditNews(stored.state, entry).created.map(({ topic }) => topic));
  const isNextEditNews = (approval: Approval) =>
    editNewsAfter(approval, { meaning: 'tell', sequence: 99, at: Number.MAX_SAFE_INTEGER, authors: [] })?.sequence ===
    99;

  it('is still reported if its event waits in the outbox', () => {
    const waiting = rowsWhere(({ editNews }, row) => !editNews && editsIn(approvalCodec.parse(row)).length > 0);

    expect(waiting.map((row) => noticesFor(approvalCodec.parse(row)))).toEqual([
      [],
      ['asked-again'],
      ['content-changed', 'content-changed'],
      ['content-changed', 'content-changed'],
    ]);
  });

  it('counts as reported, so that the next edit is news only after another decision', () => {
    const isTelling = ({ terms }: Approval) => terms.changes.onChange === 'tell';
    for (const row of rowsWhere((each) => each.changed !== undefined && !each.editNews && isTelling(each))) {
      const approval = open(row);
      const decision = { kind: 'abstain', via: 'slack', commented: false, basis: 'edited', sequence: 98 };
      const decided = withSteps(row, ({ approvers }) => ({
        approvers: approvers.map((seat) => ({
          ...seat,
          decision: { ...decision, at: Object(approval.changed).at + 1 },
        })),
      }));

      expect([isNextEditNews(approval), isNextEditNews(open(decided))]).toEqual([false, true]);
      expect(approval.editNews).toBeDefined();
    }
  });

  it('was told to no one in format 3, so that the next edit is news', () => {
    for (const row of rowsWhere(({ status, changed, editNews }) => status === 'pending' && !!changed && !editNews)) {
      expect(isNextEditNews(open(inFormat(row, 3)))).toBe(true);
    }
  });
});

describe.each([
  ['why a step was rejected', (step: Step) => step.status === 'rejected' && step.because === 'quorum', 'because'],
  ['why a step expired', (step: Step) => step.status === 'expired', 'because'],
  ['what silence approved', (step: Step) => step.status === 'approved' && step.because === 'expiry', 'basis'],
])('a record that doesn’t say %s', (_, lacksIt, member) => {
  const complete = () => rowsWhere(({ steps }) => steps.some(lacksIt)).map(inPresentFormat);
  const incomplete = (row: Value) => withSteps(row, (step) => (lacksIt(step) ? { [member]: undefined } : {}));

  it.each([2, 3, 4, 5])('is completed in format %i', (v) => {
    for (const row of complete()) expect(open(inFormat(incomplete(row), v)).steps).toMatchObject(open(row).steps);
  });

  it('is damaged in the present format', () => {
    for (const row of complete()) expect(() => open(incomplete(row))).toThrow(UnreadableError);
  });
});

describe('an answer that doesn’t say who gave it', () => {
  const authorsIn = ({ questions = [] }: Approval) => questions.flatMap(({ answer }) => (answer ? [answer.by] : []));
  const answered = () => rowsWhere((approval) => authorsIn(approval).length > 0, rowsIn(['asking']));
  const withoutAuthors = (row: Value, ownerStandsIn?: true) =>
    withApproval(row, {
      ownerStandsIn,
      questions: rawOf(row).questions?.map((each) => ({
        ...each,
        answer: each.answer && { ...each.answer, by: undefined },
      })),
    });

  it.each([2, 5])('is the requester’s in format %i, or that of the owner who stands in', (v) => {
    for (const row of answered()) {
      const { requester, definition } = rawOf(row);
      const authorsOf = (old: Value) => new Set(authorsIn(open(inFormat(old, v))));

      expect(authorsOf(withoutAuthors(row))).toEqual(new Set([requester]));
      expect(authorsOf(withoutAuthors(row, true))).toEqual(new Set([definition.owner]));
    }
  });

  it('differs from one that does', () => {
    for (const row of answered())
      expect(authorsIn(open(withApproval(row, { requester: 'successor' })))).toEqual(authorsIn(rawOf(row)));
  });
});

describe('a renewal that didn’t start because a newer approval had replaced this one', () => {
  it.each([2, 5])('has the obstacle `has-successor` in format %i', (v) => {
    for (const row of rowsWhere((approval) => Object(approval).notRenewed === 'succeeded')) {
      const edited = { since: 1, by: [], notRenewed: { because: 'succeeded', at: 2 } };

      expect(open(inFormat(withApproval(row, { edited }), v))).toMatchObject({
        notRenewed: 'has-successor',
        edited: { notRenewed: { because: 'has-successor', at: 2 } },
      });
    }
  });
});

describe('a row that isn’t converted', () => {
  const [row = { data: {} }] = rows;

  it('is left as it is in the present format', () => {
    const present = inPresentFormat(row);

    expect(upgrade(present)).toBe(present);
  });

  it('is refused as newer in the next format', () => {
    const next = inFormat(row, Object(inPresentFormat(row).data).v + 1);

    expect(() => open(next)).toThrow(NewerFormatError);
  });

  it.each([
    ['steps', { steps: 'none' }],
    ['basis.digest', { basis: { parts: {} } }],
    ['requester', { requester: 7 }],
  ])('names its damaged member %s in an earlier format', (path, members) => {
    const issues = [expect.objectContaining({ field: `data.approval.${path}` })];

    expect(() => open(withApproval(row, members))).toThrow(expect.objectContaining({ issues }));
  });
});

it('converts every stored row without changing what was read', () => {
  for (const row of rows) {
    const before = structuredClone(row);

    expect(upgrade(row)).not.toBe(row);
    expect(row).toEqual(before);
  }
});

it('reads each converted row the same after it has been written', () => {
  for (const row of rows) {
    const stored = approvalCodec.parse(row);
    const written = JSON.parse(JSON.stringify({ ...approvalCodec.write(stored), version: stored.version }));

    expect(approvalCodec.parse(written)).toEqual(stored);
  }
});
