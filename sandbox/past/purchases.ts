import { AMOUNT } from '../world/definitions';
import { CATEGORY, DEPARTMENT } from '../world/purchases';
import { accountId, slackUserId } from '../world/world';
import { type Colleague, FINANCE } from './company';
import type { Moment, Stage } from './stage';

/** The company's purchase matrix, for a visitor to try in Finance. No chapter and no past request uses it. */

const asking = (person: Colleague) => ({ type: 'user', people: [accountId(person)] });
const amount = (op: 'at-least' | 'below', value: number) => ({ op, fact: `field:${AMOUNT}`, value });
const step = (name: string, asks: object, more: object) => ({ name, asks, quorum: { type: 'any' }, ...more });

/** The other departments go to Dev. */
const BUDGET_OWNERS: readonly (readonly [Colleague, ...string[]])[] = [
  ['raj', 'Engineering', 'IT'],
  ['priya', 'Marketing', 'Sales'],
  ['ines', 'Warehouse', 'Facilities'],
  ['nora', 'Customer service'],
  ['sam', 'Design', 'Product'],
];
const CFO = asking('ada');
/** Everyone reports to Tom, who has no manager. */
const MANAGER = slackUserId('tom');

const PURCHASE_BY_DEPARTMENT = {
  name: 'Purchase by department',
  description: 'Nothing below 500. The manager, the budget owner from 5,000, IT for software, and the CFO from 25,000.',
  scope: { type: 'chosen', projects: [FINANCE.key] },
  steps: [
    step('Manager', { type: 'manager', field: 'Manager' }, { instead: CFO }),
    step(
      'Budget',
      {
        type: 'table',
        fact: `field:${DEPARTMENT.id}`,
        rows: BUDGET_OWNERS.map(([owner, ...values]) => ({ values, asks: asking(owner) })),
        otherwise: asking('dev'),
      },
      { when: amount('at-least', 5_000), instead: CFO },
    ),
    step('IT', asking('yuki'), { when: { op: 'is', fact: `field:${CATEGORY.id}`, values: ['Software'] } }),
    step('CFO', CFO, { when: amount('at-least', 25_000) }),
  ],
  terms: { approveWhen: amount('below', 500) },
};

export function planPurchases({ asAdmin, slack, world }: Stage): Moment {
  async function act(): Promise<void> {
    for (const { teamId: team, members } of world.workspaces.slice(0, 1)) {
      const reports = members.filter(({ userId }) => userId !== MANAGER);
      for (const { userId: user } of reports) slack.setManager({ team, user, manager: MANAGER });
    }
    // As a file, it gets the editor's defaults.
    await asAdmin('definitions/save', { definition: JSON.stringify(PURCHASE_BY_DEPARTMENT) });
  }
  return { ago: 1, act };
}
