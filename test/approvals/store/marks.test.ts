import { describe, expect, it } from 'vitest';
import { DIRECT } from '../../../src/approvals/core/direct';
import type { Approval } from '../../../src/approvals/core/model';
import { needsNewApproval } from '../../../src/approvals/core/verdict/follow-up';
import { rankedStageOf, stageOf } from '../../../src/approvals/core/verdict/listing';
import { hasStaleListings } from '../../../src/approvals/core/verdict/series';
import { createListQueries } from '../../../src/approvals/store/list-queries';
import { ADA, cancelBy, decision, page, RITA, workItem } from '../../support/builders';
import { ADMIN, shelving } from '../../support/commands';
import { played } from '../../support/running-approvals';
import { ALONE, APPROVED, givenLists, idOf, numbered, PENDING } from '../overview/search/given-lists';

const PAGE = page({ id: '1' });
const CANCELLED = played(ALONE, cancelBy(RITA)).next;
const REJECTED = played(ALONE, decision(ADA, 'reject')).next;
const DELETED = played(ALONE, decision(ADA), shelving(ADMIN, 'deleted')).next;
const ARCHIVED = played(ALONE, decision(ADA), shelving(ADMIN)).next;
const direct = (like: Approval, series?: number): Approval => ({
  ...like,
  definition: { ...like.definition, id: DIRECT },
  line: series === undefined ? undefined : idOf(series),
});

describe('marking a subject’s approvals', () => {
  it.each<[string, readonly Approval[], readonly string[]]>([
    ['a newer one replaces an approved one', [APPROVED, PENDING], ['replaced', 'waiting']],
    ['a replaced one is no longer outdated', [{ ...APPROVED, outdatedAt: 1 }, APPROVED], ['replaced', 'approved']],
    ['a canceled one replaces nothing', [APPROVED, CANCELLED], ['approved', 'cancelled']],
    ['a deleted one still replaces', [APPROVED, DELETED], ['replaced', 'unlisted']],
    ['an archived one still replaces', [APPROVED, ARCHIVED], ['replaced', 'archived']],
    ['a pending one stays open', [PENDING, PENDING], ['waiting', 'waiting']],
    ['direct requests stand side by side', [direct(APPROVED), direct(APPROVED)], ['approved', 'approved']],
    ['a restart replaces its direct request', [direct(APPROVED), direct(PENDING, 0)], ['replaced', 'waiting']],
  ])('sets the stages so that %s', async (_rule, approvals, stages) => {
    const { save, marksOn, rowOf } = givenLists();
    for (const [n, each] of approvals.entries()) await save(numbered(n, each));

    await marksOn().update(PAGE);

    expect(approvals.map((_, n) => rowOf(n).stage)).toEqual(stages);
  });

  const valid = { ...APPROVED, validity: 'renewing', validUntil: 1 } as Approval;
  const lapsed = { ...valid, validity: 'lapsed' } as Approval;
  const EXPIRED = { ...CANCELLED, status: 'expired', cancelled: undefined } as Approval;

  // Each entry has the approval's stage, and after a slash the stage of its row on the space's page.
  it.each<[string, readonly Approval[], string, string | undefined]>([
    ['is open', [valid, PENDING], 'approved waiting/approved', 'approved'],
    ['is open after the lapse', [lapsed, PENDING], 'lapsed waiting/lapsed', 'lapsed'],
    ['is open after an edit', [{ ...valid, outdatedAt: 1 }, PENDING], 'replaced waiting/waiting', undefined],
    ['is approved', [valid, APPROVED], 'replaced approved/approved', undefined],
    ['is rejected', [valid, REJECTED], 'replaced rejected/rejected', undefined],
    ['is unanswered', [valid, EXPIRED], 'approved/approved expired', 'approved'],
    ['is unanswered at the lapse', [lapsed, EXPIRED], 'lapsed/lapsed expired', 'lapsed'],
    ['is unanswered before an edit', [{ ...valid, outdatedAt: 1 }, EXPIRED], 'outdated/outdated expired', 'outdated'],
    ['is repeated', [valid, EXPIRED, PENDING], 'approved expired waiting/approved', 'approved'],
    ['is unanswered twice', [valid, EXPIRED, EXPIRED], 'approved/approved expired expired', 'approved'],
  ])('lists a series by its verdict if its renewal %s', async (_what, approvals, stages, renewedState) => {
    const { save, marksOn } = givenLists();
    const series = approvals.map((each, n) => ({ ...numbered(n, each), follows: n > 0 ? idOf(n - 1) : undefined }));
    for (const each of series) await save(each);

    const marked = await marksOn().update(PAGE);

    expect(marked.map((each) => [stageOf(each), rankedStageOf(each) ?? []].flat().join('/')).join(' ')).toBe(stages);
    expect(marked.at(-1)?.listing?.renews?.state).toBe(renewedState);
    expect(marked.slice(1, -1).filter(needsNewApproval)).toEqual([]);
    expect([hasStaleListings(series, []), hasStaleListings(marked, [])]).toEqual([true, false]);
  });

  const about = (like: Approval, text: string, version: number): Approval => ({
    ...direct(like),
    basis: { ...like.basis, digest: text, version },
    steps: [],
  });
  const outdated = { ...about(APPROVED, 'old', 1), outdatedAt: 1 };

  it.each<[string, readonly Approval[], readonly string[]]>([
    ['drops an outdated one for a newer one', [outdated, about(APPROVED, 'new', 2)], ['approved']],
    ['drops a rejection of earlier text', [about(REJECTED, 'old', 1), about(PENDING, 'new', 2)], ['waiting']],
    ['keeps one of two outdated ones', [outdated, outdated], ['outdated']],
    ['keeps an outdated one if the newer is canceled', [outdated, direct(CANCELLED)], ['outdated']],
    ['drops a closed one beside a definition’s approval', [outdated, APPROVED], ['approved']],
    [
      'keeps a rejection of the same text',
      [about(REJECTED, 'old', 1), about(APPROVED, 'old', 2)],
      ['rejected', 'approved'],
    ],
    ['keeps a rejection of later text', [about(REJECTED, 'new', 2), outdated], ['rejected', 'outdated']],
  ])('among direct requests, %s', async (_rule, approvals, rows) => {
    const { save, marksOn, stateOf } = givenLists();
    for (const [n, each] of approvals.entries()) await save(numbered(n, each));

    await marksOn().update(PAGE);

    expect(approvals.flatMap((_, n) => rankedStageOf(stateOf(n)) ?? [])).toEqual(rows);
  });

  it('lists a long series of approvals as one row, which refers to the most recent approved one', async () => {
    const { save, marksOn } = givenLists();
    for (let n = 0; n < 30; n += 1) await save(numbered(n, n < 28 ? APPROVED : PENDING));

    const rows = (await marksOn().update(PAGE)).filter(rankedStageOf);

    expect(rows).toMatchObject([{ id: idOf(29), listing: { earlier: { id: idOf(27) } } }]);
  });

  it('writes nothing for a first approval, or when it runs again', async () => {
    const { save, store, marksOn } = givenLists();
    let commits = 0;
    const marks = marksOn(
      store.through(async ({ operation }, effect) => {
        if (operation === 'commit') commits += 1;
        return effect();
      }),
    );

    await save(numbered(0, APPROVED));
    await marks.update(PAGE);
    expect(commits).toBe(0);
    await save(numbered(1, PENDING));
    await marks.update(PAGE);
    await marks.update(PAGE);
    expect(commits).toBe(1);
  });

  /** Lets `other` run completely between the reads and the first write of one marking. */
  async function raced({ store, marksOn }: ReturnType<typeof givenLists>, other: () => Promise<unknown>) {
    let isFirst = true;
    const slow = store.through(async ({ operation }, effect) => {
      if (operation === 'commit' && isFirst) {
        isFirst = false;
        await other();
      }
      return effect();
    });
    await marksOn(slow).update(PAGE);
  }

  it('doesn’t mark an approval whose successor is canceled at the same moment', async () => {
    const lists = givenLists();
    await lists.save(numbered(0, APPROVED));
    await lists.save({ ...numbered(1, PENDING), listing: { earlier: { id: idOf(0) } } });

    await raced(lists, () => lists.save(numbered(1, CANCELLED)));

    expect([0, 1].map((n) => stageOf(lists.stateOf(n)))).toEqual(['approved', 'cancelled']);
  });

  it('keeps the mark if another approval starts while the mark is being removed', async () => {
    const lists = givenLists();
    await lists.save({ ...numbered(0, APPROVED), listing: { replacedBy: idOf(1) } });
    await lists.save(numbered(1, CANCELLED));

    await raced(lists, async () => {
      await lists.save(numbered(2, PENDING));
      await lists.marksOn().update(PAGE);
    });

    expect(lists.stateOf(0).listing).toEqual({ replacedBy: idOf(2), setAside: 'replaced' });
  });

  it('keeps a decision that is stored while index attributes are being added to an old approval', async () => {
    const lists = givenLists();
    await lists.saveOld(numbered(0, PENDING));

    await raced(lists, () => lists.save(numbered(0, APPROVED)));

    expect([lists.stateOf(0).status, lists.rowOf(0).stage]).toEqual(['approved', 'approved']);
  });

  it('is needed only while the stored listings disagree with the verdict', async () => {
    const { save, marksOn } = givenLists();
    const series = [numbered(0, APPROVED), numbered(1, PENDING)];
    for (const each of series) await save(each);

    expect([hasStaleListings(series.slice(0, 1)), hasStaleListings(series, [])]).toEqual([false, true]);
    expect(hasStaleListings(await marksOn().update(PAGE))).toBe(false);
  });
});

it('lists a space’s open approvals, and distinguishes Jira and Confluence spaces with the same key', async () => {
  const { save, store } = givenLists();
  const stuck = { ...PENDING, unreadable: { since: 1, checkedAt: 1 } };
  for (const [n, each] of [PENDING, stuck, APPROVED].entries()) await save(numbered(n, each, String(n)));
  await save({ ...numbered(3, PENDING), subject: workItem({ container: PAGE.container }) });
  const { approvals, isCut } = await createListQueries({ store }).listOpenInSpace(PAGE);

  expect([approvals.map(({ subject }) => subject.id).sort(), isCut]).toEqual([['0', '1'], false]);
});
