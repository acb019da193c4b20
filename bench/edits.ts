import { POLICIES } from '../sandbox/world/pages';
import { accountId } from '../sandbox/world/world';
import type { GalleryItem } from '../src/app/contract';
import { HOUR_MS, MINUTE_MS } from '../src/base/shared/durations';
import { type Company, createCompany, type Name } from '../test/support/company';
import { lacksRecordings, readRecordings } from '../test/support/recordings';
import { atMost, counted, holds, type Section } from './budget';

/** `edits` are seconds since the start, the page, and the editor. */
type Rhythm = { edits: readonly (readonly [number, number, number])[] };

const EDITORS = ['dev', 'eva', 'rita', 'cleo'] as const;
/** Ada, Ana, and Ben administer the space, Lea is responsible, and Cleo owns the pages. */
const APPROVERS = ['ben', 'lea', 'cleo'] as const;
const EVERYONE: readonly Name[] = ['ada', 'ana', 'ben', 'lea', ...EDITORS];
const PAGES = Array.from({ length: 10 }, (_, n) => ({
  id: `${50_001 + n}`,
  spaceId: POLICIES,
  title: `Policy ${n + 1}`,
  text: 'How we work.',
  author: accountId('cleo'),
}));
/** Approvers answer once the pages have been left alone for this long. */
const ANSWER_MS = HOUR_MS;

export async function countRealEdits(): Promise<readonly Section[]> {
  if (lacksRecordings) return [];
  const edits = readRecordings<Rhythm>('edit-rhythm')[0]?.body.edits ?? [];
  const [policy, review] = [await replay('Policy page', edits), await replay('Yearly page review', edits)];
  const lines = [
    atMost('new messages under “Policy page”', policy.messages, 260),
    counted('of them to the admin, who is one of the approvers', policy.toAdmin),
    holds('pages that are approved again without a request by hand', policy.approved, '10', policy.approved === 10),
    atMost('new messages under “Yearly page review”', review.messages, 10),
  ];
  return [{ title: `${edits.length} recorded edits of ten approved pages`, lines }];
}

async function replay(example: string, edits: Rhythm['edits']) {
  const admins = ['ana', 'ben'].map(accountId);
  const company = await createCompany({
    spaces: [{ id: POLICIES, key: 'POL', name: 'Handbook', admins }],
    pages: PAGES,
  });
  const { sandbox } = company;
  await putUnder(company, example);
  await approveAll(company);
  const before = { all: countMessages(company, EVERYONE), admin: countMessages(company, ['ada']) };

  const start = sandbox.clock.now();
  for (const [index, [seconds, page, editor]] of edits.entries()) {
    sandbox.clock.advance(Math.max(1, start + seconds * 1_000 - sandbox.clock.now()));
    sandbox.confluence.edit(
      `${50_000 + page}`,
      `How we work, edit ${index}.`,
      accountId(EDITORS[editor - 1] ?? 'rita'),
    );
    const pauseMs = ((edits[index + 1]?.[0] ?? Number.POSITIVE_INFINITY) - seconds) * 1_000;
    await sandbox.drain();
    await sandbox.travel(Math.min(pauseMs, 40 * MINUTE_MS));
    if (pauseMs >= ANSWER_MS) await approveAll(company);
  }
  await sandbox.travel(HOUR_MS);

  let approved = 0;
  for (const { id } of PAGES) approved += Number((await sandbox.byline(id, accountId('ada'))).title === 'Approved');
  const [messages, toAdmin] = [
    countMessages(company, EVERYONE) - before.all,
    countMessages(company, ['ada']) - before.admin,
  ];
  await sandbox.close();
  return { messages, toAdmin, approved };
}

async function putUnder({ asAdmin, invoke, sandbox }: Company, example: string): Promise<void> {
  const form = (await asAdmin<readonly GalleryItem[]>('definitions/gallery')).find(
    ({ title }) => title === example,
  )?.form;
  const asks = { type: 'user', people: [accountId('lea')] };
  const steps = form?.steps.map((step) => (step.asks.type === 'user' ? { ...step, asks } : step));
  const definition = { ...form, name: 'Handbook', steps, scope: { type: 'chosen', projects: [], spaces: ['POL'] } };
  const { id: definitionId } = await asAdmin<{ id: string }>('definitions/save', { definition });
  const run = { definitionId, ids: PAGES.map(({ id }) => id), perDay: 20 };
  await invoke('space-approvals', 'existing/start', 'ada', run, { space: { id: POLICIES, key: 'POL' } });
  await sandbox.travel(10 * MINUTE_MS);
}

async function approveAll({ inMyWork, sandbox }: Company): Promise<void> {
  for (const who of APPROVERS) {
    for (const { approvalId } of await inMyWork<readonly { approvalId: string }[]>(who, 'approvals/inbox'))
      await inMyWork(who, 'approvals/decide', { approvalId, decision: 'approve', requestId: `${who}-${approvalId}` });
    await sandbox.travel(5 * MINUTE_MS);
  }
}

const countMessages = ({ slackOf }: Company, people: readonly Name[]): number =>
  people
    .flatMap((who) => slackOf(who).conversations.flatMap(({ messages }) => messages))
    .filter(({ ephemeralTo }) => ephemeralTo === undefined).length;
