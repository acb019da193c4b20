import type { Adf } from '../atlassian/adf';
import { textToAdf } from '../atlassian/adf-text';
import type { Body } from '../confluence/body';
import { MACRO_STORAGE } from '../confluence/macro';
import { describeBudget, describeRelease } from '../world/content/descriptions';
import { HANDBOOK_BLOCKS } from '../world/content/pages';
import { body } from '../world/content/storage';
import { AMOUNT } from '../world/definitions';
import { accountId } from '../world/world';
import { type Colleague, FINANCE, HANDBOOK, STUCK_REQUEST } from './company';
import { PAST_DEFINITIONS } from './definitions';
import { idIn, type Moment, type Stage, type Subject, sequence } from './stage';

/** What happens to an approval, some working hours after the previous event. */
type Turn = { after: number } & (
  | { type: 'approve' | 'reject'; by: Colleague; comment?: string }
  | { type: 'edit'; text: string }
);

/** `ago` is in working hours. `asks` names the approver of a direct request. */
type Request = { ago: number; by: Colleague; title: string; text: string; turns: readonly Turn[] } & (
  | { type: 'budget'; amount: number }
  | { type: 'handbook' | 'goLive' }
  | { type: 'direct'; asks: Colleague }
);

const yes = (by: Colleague, after: number, comment?: string): Turn => ({ type: 'approve', by, after, comment });
const no = (by: Colleague, after: number, comment: string): Turn => ({ type: 'reject', by, after, comment });
const edit = (after: number, text: string): Turn => ({ type: 'edit', after, text });

type Row<Detail> = readonly [ago: number, by: Colleague, title: string, detail: Detail, ...turns: Turn[]];

/** Finance is the slow step. Lena's last day ends 32 working hours ago. */
const BUDGETS: readonly Row<number>[] = [
  [151, 'ines', 'Packing tape for the spring', 640, yes('dev', 19.5)],
  [143.4, 'sam', 'Load testing service', 2_400, yes('lena', 5.1), yes('dev', 27.3)],
  [133.2, 'nora', 'Headsets for the service desk', 890, yes('dev', 12.4)],
  [126.8, 'raj', 'Team offsite', 14_000, yes('lena', 7.3), no('dev', 30.6, 'Not in this year’s budget.')],
  [118.5, 'omar', 'Spare keyboards', 420, yes('dev', 21.7)],
  [109.9, 'ines', 'Shelving for aisle 7', 6_300, yes('lena', 2.5), yes('dev', 41.2), yes('ada', 1.7)],
  [101.3, 'yuki', 'Status page subscription', 350, yes('dev', 9.6)],
  [87.1, 'priya', 'Usability study', 950, yes('dev', 25.9)],
  [76.3, 'raj', 'Security training', 700, yes('dev', 33.5, 'Please book it this quarter.')],
  [62.7, 'nora', 'First aid course', 780, yes('dev', 20.4)],
  [55.4, 'priya', 'Trade fair booth', 8_900, yes('lena', 6.6)],
  [52.2, 'yuki', 'Backup storage', 7_200, yes('lena', 1.2), yes('dev', 46.5)],
  [46.9, 'ines', STUCK_REQUEST, 18_000],
  [36.8, 'sam', 'Forklift service', 850],
  [34.5, 'priya', 'Accounting software', 2_700],
  [4.3, 'omar', 'Toner for the label printers', 260],
];

const PAGES: readonly Row<string>[] = [
  [148.1, 'hana', 'Onboarding', 'Every new colleague gets a buddy and a tour of the warehouse.', yes('lena', 6.4)],
  [122.6, 'hana', 'Data retention', 'We keep orders for 6 years.', yes('lena', 10.2), edit(96, 'We keep them for 10.')],
  [97.4, 'omar', 'Pets at work', 'Dogs are welcome on every floor.', no('lena', 5.7, 'Not in the warehouse, please.')],
  [41.6, 'hana', 'Gifts from suppliers', 'Gifts worth more than 30 euros go into the yearly raffle.'],
];

const GO_LIVES: readonly Row<string>[] = [
  [82.4, 'priya', 'Release search 1.7', 'Search now forgives typos.', yes('raj', 1.6)],
  [35.7, 'sam', 'Release cart 3.1', 'Gift wrapping as an option in the cart.'],
  [20.3, 'priya', 'Release search 1.8', 'Filters for size and color.', edit(3.5, 'Filters for size and price.')],
];

const DIRECT_REQUESTS: readonly Row<Colleague>[] = [[5.2, 'ada', 'Move the packing tables', 'ines']];

const requestsOf = <Detail, Rest>(rows: readonly Row<Detail>[], rest: (detail: Detail) => Rest) =>
  rows.map(([ago, by, title, detail, ...turns]) => ({ ago, by, title, turns, ...rest(detail) }));

const REQUESTS: readonly Request[] = [
  ...requestsOf(BUDGETS, (amount) => ({ type: 'budget' as const, amount, text: 'The best of three offers.' })),
  ...requestsOf(PAGES, (text) => ({ type: 'handbook' as const, text })),
  ...requestsOf(GO_LIVES, (text) => ({ type: 'goLive' as const, text })),
  ...requestsOf(DIRECT_REQUESTS, (asks) => ({ type: 'direct' as const, asks, text: 'Agreed with the shift leads.' })),
];

const DIRECT_DEFINITION = 'def-direct';

/** Saves the definitions, and returns what happens to the approvals. */
export async function planApprovals(stage: Stage): Promise<Moment[]> {
  const save = async (definition: object) => idIn(await stage.asAdmin('definitions/save', { definition }));
  const ids = {
    budget: await save(PAST_DEFINITIONS.budget),
    handbook: await save(PAST_DEFINITIONS.handbook),
    goLive: await save(PAST_DEFINITIONS.goLive),
    direct: DIRECT_DEFINITION,
  };
  return REQUESTS.flatMap((request) => momentsOf(stage, request, ids[request.type]));
}

function momentsOf(stage: Stage, request: Request, definitionId: string): Moment[] {
  const requester = accountId(request.by);
  let subject: Subject;
  let approvalId: string;

  async function start(): Promise<void> {
    subject = await createSubject(stage, request);
    const chosen = request.type === 'direct' ? [{ step: 0, people: [accountId(request.asks)] }] : undefined;
    approvalId = idIn(await stage.inPanel(subject, requester, 'approvals/start', { definitionId, chosen }));
  }

  function take(turn: Turn): unknown {
    switch (turn.type) {
      case 'approve':
      case 'reject': {
        const decision = { approvalId, decision: turn.type, comment: turn.comment };
        return stage.inPanel(subject, accountId(turn.by), 'approvals/decide', decision);
      }
      case 'edit':
        return subject.kind === 'page'
          ? stage.confluence.edit(subject.id, bodyOf(request, turn.text), requester)
          : stage.jira.edit(subject.id, { fields: { description: descriptionOf(request, turn.text) } }, requester);
    }
  }

  const sequels = request.turns.map((turn) => ({ after: turn.after, act: () => take(turn) }));
  return sequence({ ago: request.ago, act: start }, sequels);
}

const bodyOf = ({ title }: Request, text: string): Body => body(text, ...(HANDBOOK_BLOCKS[title] ?? []), MACRO_STORAGE);

function descriptionOf(request: Request, text: string): Adf {
  if (request.type === 'budget') return describeBudget(text, request.amount);
  return request.type === 'goLive' ? describeRelease(text) : textToAdf(text);
}

async function createSubject({ jira, confluence }: Stage, request: Request): Promise<Subject> {
  const { title, text } = request;
  const by = accountId(request.by);
  async function workItem(key: string, more: object = {}): Promise<Subject> {
    const fields = {
      project: { key },
      issuetype: { name: 'Task' },
      summary: title,
      description: descriptionOf(request, text),
    };
    return { kind: 'work-item', id: (await jira.create({ ...fields, ...more }, by)).id };
  }

  switch (request.type) {
    case 'handbook':
      return { kind: 'page', id: confluence.create({ spaceId: HANDBOOK.id, title, text: bodyOf(request, text), by }) };
    case 'budget':
      return workItem(FINANCE.key, { [AMOUNT]: request.amount });
    case 'goLive':
      // Without an assignee, SHOP's rules would offer it to someone.
      return workItem('SHOP', { assignee: { accountId: by } });
    case 'direct':
      return workItem('WARE');
  }
}
