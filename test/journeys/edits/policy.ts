import { onTestFinished } from 'vitest';
import type { SandboxOptions } from '../../../sandbox/sandbox';
import { POLICIES } from '../../../sandbox/world/pages';
import { accountId, type World } from '../../../sandbox/world/world';
import type { ApprovalView, InboxEntry, SubjectView } from '../../../src/app/contract';
import { DAY_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { type Company, copyCompany, createCompany, type Name } from '../../support/company';
import { productEdits } from '../../support/product-edits';
import { actionsOf, wordsOf } from '../../support/slack-reading';

export const PAGE = { kind: 'page', id: '50001' } as const;
/** The ID of a second space. */
export const PUBLISHED = '70077';
const TITLE = 'Travel policy';
export const textWith = (limit: number): string => `Hotels may cost ${limit} euros a night.`;
export const asking = (...people: Name[]) => ({ type: 'user', people: people.map(accountId) });

export type Options = {
  changes?: object;
  step?: object;
  terms?: object;
  scope?: object;
  startsByLabel?: boolean;
  people?: World['people'];
  manifest?: SandboxOptions['manifest'];
};
export const RENEWING: Options = { changes: { renew: true } };
export type Policy = ReturnType<typeof policyIn>;

export const openPolicy = async (options?: Options): Promise<Policy> => closedAfterTest(await createPolicy(options));

export const openCopyOf = async (policy: Policy): Promise<Policy> =>
  closedAfterTest(policyIn(await copyCompany(policy), policy));

function closedAfterTest(policy: Policy): Policy {
  onTestFinished(() => policy.sandbox.close());
  return policy;
}

/** Cleo owns a page with the limit 150. Ada, the admin, owns a definition that asks Ben, and asks again after an edit. */
export async function createPolicy({ changes, step, terms, scope, startsByLabel, people, manifest }: Options = {}) {
  const company = await createCompany(
    {
      people,
      spaces: [
        { id: POLICIES, key: 'POL', name: 'Handbook', admins: [accountId('ana')] },
        { id: PUBLISHED, key: 'PUB', name: 'Published', admins: [] },
      ],
      pages: [{ id: PAGE.id, spaceId: POLICIES, title: TITLE, text: textWith(150), author: accountId('cleo') }],
    },
    manifest ? { manifest } : {},
  );
  const definition = {
    name: 'Policy',
    scope,
    startWhen: startsByLabel ? { op: 'is', fact: 'label', values: ['policy'] } : undefined,
    steps: [{ name: 'Review', asks: asking('ben'), quorum: { type: 'any' }, allow: { requestChanges: true }, ...step }],
    terms: { undoMinutes: 0, changes: { onChange: 'ask-again', ...changes }, ...terms },
  };
  const { id: definitionId } = await company.asAdmin<{ id: string }>('definitions/save', { definition });
  return policyIn(company, { definition, definitionId });
}

type SavedDefinition = { definition: Record<string, unknown>; definitionId: string };

function policyIn(company: Company, { definition, definitionId }: SavedDefinition) {
  const { sandbox, inPanel } = company;
  const edits = productEdits(sandbox);
  const wait = (minutes: number) => sandbox.travel(minutes * MINUTE_MS);
  const approvals = async (who: Name = 'ada') => (await inPanel<SubjectView>(PAGE, who, 'approvals/list')).approvals;
  const newest = async (who?: Name) => (await approvals(who))[0] as ApprovalView;
  const messages = (who: Name) =>
    company
      .slackOf(who)
      .conversations.flatMap((each) => each.messages)
      .filter(({ ephemeralTo }) => ephemeralTo === undefined)
      .map((each) => ({ label: wordsOf(each).split(/[:\n]/)[0], words: wordsOf(each), buttons: actionsOf(each) }));

  async function call(who: Name, name: string, input: object = {}) {
    sandbox.clock.advance(1_000);
    return inPanel<ApprovalView>(PAGE, who, name, { approvalId: (await newest()).id, ...input });
  }

  return {
    ...company,
    ...edits,
    definition,
    definitionId,
    wait,
    approvals,
    newest,
    messages,
    call,
    labels: (who: Name) => messages(who).map(({ label }) => label),
    last: (who: Name) => messages(who).at(-1),
    states: async () => (await approvals()).map(({ state }) => state),
    byline: async () => (await sandbox.byline(PAGE.id, accountId('cleo'))).title,
    list: (who: Name) => company.inMyWork<InboxEntry[]>(who, 'approvals/inbox'),
    tasks: async (who: Name) =>
      (await company.inMyWork<InboxEntry[]>(who, 'approvals/inbox')).map(({ task }) => task.type),
    decide: (who: Name, decision = 'approve', more: object = {}) =>
      call(who, 'approvals/decide', { decision, comment: 'Too much.', ...more }),
    act: (who: Name, type: string, more: object = {}) => call(who, 'approvals/act', { action: { type, ...more } }),
    /** Lets the renewal after an edit start, and send its requests. */
    renew: () => wait(37),
    loseEvents: () => sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 1_000 }]),

    /** Rita asks, unless Ada's label does. */
    async start(who: Name = 'rita', input: object = {}): Promise<void> {
      sandbox.clock.advance(1_000);
      if (definition.startWhen) await edits.labelPage(PAGE.id, accountId('ada'), 'policy');
      else await inPanel(PAGE, who, 'approvals/start', { definitionId, ...input });
    },

    async edit(who: Name, limit: number, more: object = {}): Promise<void> {
      sandbox.clock.advance(1_000);
      await edits.editPage(PAGE.id, accountId(who), { text: textWith(limit), ...more });
    },

    async press(who: Name, action: string, comment?: string): Promise<void> {
      sandbox.clock.advance(1_000);
      await company.press(who, TITLE, action, comment);
    },

    async days(days: number): Promise<void> {
      for (let day = 0; day < days; day += 1) {
        sandbox.clock.advance(DAY_MS);
        await wait(3);
      }
    },

    /** Hides the page from Baton, and from anyone who isn't named. */
    async restrictTo(...people: Name[]): Promise<void> {
      const readers = people.length === 0 ? undefined : { users: people.map(accountId) };
      sandbox.confluence.restrict(PAGE.id, readers, accountId('cleo'));
      await sandbox.drain();
    },
  };
}

export const EVERYONE: Name[] = ['ada', 'ben', 'cleo', 'dev', 'eva', 'lea', 'rita'];

export async function openApproved(options?: Options): Promise<Policy> {
  const policy = await openPolicy(options);
  await policy.start();
  await policy.decide('ben');
  return policy;
}

export async function askQuestion({ sandbox }: Policy): Promise<void> {
  const link = /https:\S+\/public\/\S+/.exec(sandbox.mail.all()[0]?.text ?? '')?.[0] ?? '';
  const body = new URLSearchParams({ decision: 'ask', seen: '1', question: 'With breakfast?' }).toString();
  await sandbox.webTrigger(link, {
    method: 'POST',
    headers: { 'content-type': 'application/x-www-form-urlencoded' },
    body,
  });
}

export const goAway = ({ inMyWork, sandbox: { clock } }: Policy) =>
  inMyWork('ben', 'delegations/save', {
    from: clock.now(),
    until: clock.now() + 3 * DAY_MS,
    definitions: 'all',
    to: [],
  });
