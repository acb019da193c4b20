import { expect, it } from 'vitest';
import { DIRECT } from '../../../../src/approvals/core/direct';
import type { Approval } from '../../../../src/approvals/core/model';
import { forwardedKey } from '../../../../src/approvals/notify/keys';
import { listEntryIn } from '../../../../src/approvals/notify/planning/list-entry';
import { listView } from '../../../../src/approvals/notify/slack/view';
import { LIST_TOPICS, type PlannedNotification } from '../../../../src/messaging/core/model';
import { listContent, renderListMail } from '../../../../src/messaging/digest/list-message';
import { inMail } from '../../../support/approval-messages';
import { ADA, BEN, CLEO, definition, groupStep, RITA, userStep } from '../../../support/builders';
import { staffing } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { approvalOf, closedApproval, peopleOf, played } from '../../../support/running-approvals';

const KINDS = ['overdue', ...LIST_TOPICS] as const;
const PEOPLE = peopleOf([RITA, ADA, BEN, CLEO], { [RITA]: 'Rita', [ADA]: 'Ada', [BEN]: 'Ben', [CLEO]: 'Cleo' });
const ADVICE = /^(Ask|Select|Open|Add|Choose|Request|Edit|Then|To) |(you|admin) can /i;
/** In a single email, this takes the place of the button. */
const BUTTON_HINT = /^You can select Request (again|now) in/;

const open = played(definition({ owner: ADA, steps: [userStep([BEN])] })).next;
const direct: Approval = { ...open, definition: { ...open.definition, id: DIRECT, owner: RITA } };
const stuck = played(definition({ owner: ADA, steps: [groupStep()] }), staffing([], { problem: 'group-hidden' })).next;
const lapsed = closedApproval({ validUntil: START, validity: 'lapsed' });
const outdated = closedApproval({ outdatedAt: START });
const rejectedEdit = { ...approvalOf({ decisions: [[BEN, 'reject']] }), afterEdit: { editors: [] } } as Approval;

const notice = (topic: string): PlannedNotification => ({ kind: 'notice', step: 0, round: 0, recipient: RITA, topic });

/** Each state with all the advice that Rita gets about it. */
const CASES: Record<(typeof KINDS)[number], readonly [Approval, advice: readonly string[], PlannedNotification?][]> = {
  overdue: [
    [direct, ['Under Approvals, you can send a reminder, reassign the approval, or cancel the request.']],
    [
      open,
      [
        'Under Approvals, you can send a reminder or cancel the request.',
        'To reassign the approval, ask Ada, who owns the definition, or another admin.',
      ],
    ],
  ],
  deadlock: [
    [
      stuck,
      [
        'A Jira admin can give Baton the “Browse users and groups” permission.',
        'Ask Ada, who owns the definition, or another admin.',
      ],
    ],
  ],
  renewing: [[closedApproval({ validUntil: START, notRenewed: 'definition-archived' }), []]],
  lapsed: [
    [lapsed, ['Request approval again if you still need it.']],
    [{ ...lapsed, listing: { replacedBy: open.id } }, []],
    [{ ...lapsed, startObstacle: 'direct-off' }, ['Select Request approval under Approvals, and choose a definition.']],
  ],
  'edit-waiting': [[outdated, []]],
  outdated: [
    [outdated, ['Request approval again for the new version.']],
    [
      { ...outdated, startObstacle: 'definition-archived' },
      ['Select Request approval under Approvals, and choose another one.'],
    ],
  ],
  'content-changed': [[closedApproval(), []]],
  'not-approved': [
    [rejectedEdit, ['Edit the page, or restore the approved text.', 'Request approval again when it’s ready.']],
  ],
  'cannot-check': [[closedApproval(), ['A Jira admin can let Baton browse the work item.']]],
  handover: [
    [
      { ...open, outdatedAt: START },
      ['A Jira admin can replace them in Baton’s settings, under People.'],
      { ...forwardedKey(notice('outdated'), CLEO), isHandover: true },
    ],
  ],
  news: [[closedApproval(), [], { ...notice('news'), recipient: CLEO }]],
};

const adviceIn = (text: string): readonly string[] =>
  text
    .split(/(?<=\.) |\n/)
    .filter((sentence) => sentence.endsWith('.') && ADVICE.test(sentence) && !BUTTON_HINT.test(sentence))
    .toSorted();

it.each(KINDS.flatMap((kind) => CASES[kind].map(([approval, advice, row]) => ({ kind, approval, advice, row }))))(
  'gives the advice of the single notice, once, in a list of the kind $kind: $advice',
  async ({ kind, approval, advice, row = notice(kind) }) => {
    const entry = listEntryIn(listView(approval), row);
    if (entry === undefined) throw new Error('the notice has no line');
    const content = listContent(entry, [entry, entry, entry, entry], { at: START });

    const list = renderListMail(content, { row, people: PEOPLE }, 'https://example.com/my-work');
    const single = await inMail(approval, row);

    expect(entry.topic ?? 'overdue').toBe(kind);
    expect({ list: adviceIn(list.text), single: adviceIn(single.text) }).toEqual({
      list: advice.toSorted(),
      single: advice.toSorted(),
    });
  },
);

it('keeps the advice on a line whose reader may not see the subject, but names no one to ask', () => {
  const entry = listEntryIn(listView(stuck), { ...forwardedKey(notice('deadlock'), CLEO), isHandover: true });

  expect(JSON.stringify(entry?.facts)).toContain(ADA);
  expect(JSON.stringify(entry?.unnamed?.facts)).toContain('A Jira admin can replace them');
  expect(JSON.stringify(entry?.unnamed?.facts)).not.toContain(ADA);
});
