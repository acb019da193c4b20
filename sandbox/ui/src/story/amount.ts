import { AMOUNT } from '../../../world/definitions';
import { accountId } from '../../../world/world';
import { addFaults, createWorkItem } from '../api';
import { hrefOf } from '../places';
import { approving, inJira, tab, typing } from './paths';
import {
  approveStep,
  backTo,
  type Chapter,
  isReported,
  messagesTo,
  only,
  outcome,
  requestStep,
  type SandboxView,
} from './progress';

const ORDER = {
  project: { key: 'WARE' },
  issuetype: { name: 'Task' },
  summary: 'Order barcode scanners',
  [AMOUNT]: 500,
};

/** Without this fault, Baton would update Ben's message within a second, before the visitor could click. */
const EDIT_IS_LOST = { at: 'event:avi:jira:updated:issue', kind: 'lost' };
/** The hourly search for lost events would do the same, so the next one is skipped. */
const NO_SEARCH = { at: 'function:run-hourly', kind: 'death', atCall: 1, effect: 'before' };

/** An approver clicks on a message that is outdated after an edit. */
export function amountChapter(sandbox: SandboxView): Chapter {
  const order = sandbox.items.find(({ summary }) => summary === ORDER.summary);
  const approval = { definition: 'Equipment order', subject: order?.key ?? 'the order' };
  const amount = Number(order?.fields[AMOUNT]);
  const isRaised = amount >= 1_000;
  const request = JSON.stringify(messagesTo(sandbox, 'Ben', approval).at(-1) ?? '');
  const shown = /Amount: ([\d,]+)/.exec(request)?.[1];
  // The panel also notices the edit when it is loaded again.
  const isKnown = wasToldOfChange(sandbox) || request.includes('Changed since you were asked');
  const isOvertaken = shown !== undefined && Number(shown.replaceAll(',', '')) !== amount;

  async function create(): Promise<void> {
    const { key } = await createWorkItem(ORDER, accountId('ada'));
    sandbox.visit(hrefOf(key), 'Ada');
  }

  return {
    id: 'amount',
    title: 'The amount changes',
    href: order && hrefOf(order.key),
    controls: ['amount'],
    involves: only('Ben', 'Cleo'),
    steps: [
      {
        title: 'Ada orders scanners for 500.',
        hint: 'Ben approves every order. From 1,000, Cleo in Finance does too.',
        action: { label: 'Create the order', act: create },
        done: order !== undefined,
      },
      requestStep(sandbox, approval, 'The order needs approval.'),
      {
        title: 'Don’t approve yet.',
        hint: 'Jira sometimes fails to tell Baton about an edit. Make that happen.',
        action: { label: 'Lose the next event', act: () => addFaults([EDIT_IS_LOST, NO_SEARCH]) },
        done: isKnown || isOvertaken || sandbox.faults.some(({ at }) => at === EDIT_IS_LOST.at),
      },
      {
        title: 'The order grows.',
        hint: 'Change “Amount” to 50000, and select “Save”.',
        action: backTo(sandbox, order?.key),
        path: [
          tab('Work item'),
          typing(inJira('Amount'), 'Type 50000', (text) => Number(text) >= 1_000),
          inJira('Save'),
        ],
        done: isRaised && (isKnown || isOvertaken),
      },
      {
        title: 'Ben still sees the old amount.',
        hint: 'Select “Approve” in his message.',
        path: [approving('Ben', approval.subject)],
        done: isKnown,
      },
      approveStep(sandbox, approval, 'Ben', 'Baton noticed the change, and asks Ben again.'),
      approveStep(sandbox, approval, 'Cleo', 'At this amount, Finance decides too.'),
      outcome(
        'Both decided on the real amount.',
        '“History” in the panel’s menu says what changed.',
        isReported(sandbox, approval),
      ),
    ],
  };
}

const wasToldOfChange = ({ screens }: SandboxView): boolean =>
  screens
    .filter(only('Ben'))
    .flatMap(({ conversations }) => conversations.flatMap(({ messages }) => messages))
    .some(({ ephemeralTo, text }) => ephemeralTo !== undefined && text.includes('Amount changed'));
