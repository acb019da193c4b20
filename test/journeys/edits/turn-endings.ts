import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { accountId } from '../../../sandbox/world/world';
import { DAY_MS } from '../../../src/base/shared/durations';
import type { Name } from '../../support/company';
import { asking, askQuestion, EVERYONE, goAway, type Options, PAGE, type Policy, RENEWING } from './policy';

/** Every turn, with every way in which it ends or passes to someone else. */

type Deed = (policy: Policy) => unknown;
/** `to` is the person to whom the turn passes. */
type Ending = readonly [how: string, deed: Deed, to?: Name];
/** `begin` follows Rita's request. `label` heads the messages that ask `who` to act. */
type Turn = { task: string; who: Name; label: string; options?: Options; begin: Deed[]; endings: Ending[] };

const CLEO = accountId('cleo');
const approve: Deed = (policy) => policy.decide('ben');
const edit: Deed = (policy) => policy.edit('dev', 950);
const renew: Deed = (policy) => policy.renew();
const hide: Deed = (policy) => policy.restrictTo(...EVERYONE);
const days =
  (count: number): Deed =>
  (policy) =>
    policy.days(count);
/** From 8:00 to 11:00, so that whole days later a scheduled notice is in working hours. */
const untilLateMorning: Deed = (policy) => policy.sandbox.clock.advance(DAY_MS / 8);
const archiveDefinition =
  (archived: boolean): Deed =>
  ({ asAdmin, definitionId: id }) =>
    asAdmin('definitions/archive', { id, archived });
const presses = (who: Name): Ending => [`${who} selects Request again`, (policy) => policy.press(who, 'request-again')];

const replaced = (who: Name): Ending => [
  `an admin replaces ${who}`,
  async ({ asAdmin, newest }) => {
    const places = [{ kind: 'approval', id: (await newest()).id }];
    await asAdmin('replacement/start', {
      person: accountId(who),
      to: accountId('lea'),
      reason: 'Moved',
      places,
      requestId: 'replace-1',
    });
  },
  'lea',
];

const DECIDED: Ending = ['the approver decides', approve];
const REASSIGNED: Ending = [
  'the seat is reassigned',
  (policy) => policy.act('ada', 'reassign', { step: 0, from: accountId('ben'), to: accountId('eva'), reason: 'Busy' }),
];
const CANCELLED: Ending = ['the approval is cancelled', (policy) => policy.act('ada', 'cancel')];
const RESTARTED: Ending = ['the approval is restarted', (policy) => policy.act('ada', 'restart')];
export const REQUESTED: Ending = ['someone makes a new request', (policy) => policy.start('eva')];
const RESTORED: Ending = ['the edit is undone', (policy) => policy.edit('dev', 150)];
const UNDONE: Ending = ['the decision is undone', (policy) => policy.call('ben', 'approvals/withdraw')];
const TRASHED: Ending = ['the page is deleted', ({ sandbox }) => sandbox.confluence.trash(PAGE.id, CLEO)];
const SHOWN: Ending = ['the restriction is lifted', (policy) => policy.restrictTo().then(() => policy.days(1))];
const DELETED: Ending = [
  'the approval is deleted',
  (policy) => policy.wait(10).then(() => policy.act('ada', 'delete')),
];
const ARCHIVED: Ending[] = [
  DELETED,
  ['the approval is archived', (policy) => policy.wait(10).then(() => policy.act('ada', 'archive'))],
  ['the definition is archived', archiveDefinition(true)],
];
const WHILE_OPEN = [CANCELLED, RESTARTED, TRASHED];
const AFTER_EDIT: Ending[] = [
  ...ARCHIVED,
  TRASHED,
  RESTORED,
  REQUESTED,
  ['the page is archived', ({ sandbox }) => sandbox.confluence.archive(PAGE.id, true, CLEO)],
];
const UNDOABLE = { undoMinutes: 5 };
const VOTE = { options: [{ name: 'Yes' }, { name: 'No' }], moderator: accountId('ana') };

export const TURNS: Turn[] = [
  {
    task: 'decide',
    who: 'ben',
    label: 'Approval requested',
    begin: [],
    endings: [...WHILE_OPEN, DECIDED, REASSIGNED, replaced('ben')],
  },
  {
    task: 'close-vote',
    who: 'ana',
    label: 'Vote ready to close',
    options: { step: { vote: VOTE, allow: {} } },
    begin: [(policy) => policy.decide('ben', 'vote', { options: [0] })],
    endings: [
      ...WHILE_OPEN,
      UNDONE,
      replaced('ana'),
      ['the page is edited', edit],
      ['she closes it', (policy) => policy.act('ana', 'close-vote', { step: 0 })],
    ],
  },
  {
    task: 'answer',
    who: 'rita',
    label: 'Question from an external approver',
    options: { step: { asks: { type: 'external', emails: ['pat@partner.example'] } } },
    begin: [askQuestion],
    endings: [
      ...WHILE_OPEN,
      replaced('rita'),
      [
        'she answers',
        async ({ act, newest }) =>
          act('rita', 'answer', { question: (await newest()).questions?.[0]?.id, comment: 'Yes' }),
      ],
    ],
  },
  {
    task: 'resubmit',
    who: 'rita',
    label: 'Changes requested',
    begin: [(policy) => policy.decide('ben', 'request-changes'), days(4)],
    endings: [
      ...WHILE_OPEN,
      UNDONE,
      replaced('rita'),
      ['she submits again', (policy) => policy.act('rita', 'resubmit', { step: 0 })],
    ],
  },
  {
    task: 'unblock',
    who: 'rita',
    label: 'Approval stuck',
    options: { step: { asks: asking('cleo'), exclude: ['last-editor'] } },
    begin: [],
    endings: [
      ...WHILE_OPEN,
      replaced('rita'),
      [
        'an approver is added',
        (policy) => policy.act('ada', 'add-approver', { step: 0, who: accountId('eva'), reason: 'Stuck' }),
      ],
    ],
  },
  {
    task: 'chase',
    who: 'rita',
    label: 'Approval overdue',
    options: { step: { deadline: { dueInMinutes: 60, onExpiry: 'wait' } } },
    begin: [untilLateMorning, days(9)],
    endings: [
      ...WHILE_OPEN,
      DECIDED,
      replaced('rita'),
      ['the due date moves', (policy) => policy.act('ada', 'move-due-date', { dueOn: '2026-12-01' })],
    ],
  },
  {
    task: 'cover-absence',
    who: 'rita',
    label: 'Approver not available',
    begin: [goAway],
    endings: [...WHILE_OPEN, DECIDED, REASSIGNED, replaced('rita'), ['the approver is back', days(4)]],
  },
  { task: 'lift-hold', who: 'rita', label: 'Access needed', begin: [hide, days(2)], endings: [CANCELLED, SHOWN] },
  {
    task: 'replace-outdated',
    who: 'rita',
    label: 'Approval outdated',
    options: { changes: { onChange: 'mark' } },
    begin: [edit],
    endings: [...WHILE_OPEN, RESTORED, REQUESTED, presses('rita'), replaced('rita')],
  },
  {
    task: 'replace-outdated',
    who: 'dev',
    label: 'Approval outdated',
    options: { terms: UNDOABLE },
    begin: [approve, edit],
    endings: [...AFTER_EDIT, UNDONE, presses('dev'), presses('rita')],
  },
  {
    task: 'replace-outdated',
    who: 'cleo',
    label: 'Approval outdated',
    options: { startsByLabel: true },
    begin: [approve, edit],
    endings: [
      presses('cleo'),
      ['the page passes to the requester', (policy) => policy.edit('cleo', 950, { owner: accountId('ada') }), 'ada'],
      ['the page gets a new owner', (policy) => policy.edit('cleo', 950, { owner: accountId('lea') }), 'lea'],
    ],
  },
  {
    task: 'renew',
    who: 'dev',
    label: 'Your edit needs approval',
    options: { ...RENEWING, terms: UNDOABLE },
    begin: [approve, edit],
    endings: [...AFTER_EDIT, UNDONE, presses('dev'), ['Baton asks the approvers', renew]],
  },
  {
    task: 'revise',
    who: 'cleo',
    label: 'Not approved',
    options: { ...RENEWING, terms: UNDOABLE },
    begin: [approve, edit, renew, (policy) => policy.decide('ben', 'reject')],
    endings: [
      ...AFTER_EDIT,
      UNDONE,
      presses('cleo'),
      presses('dev'),
      ['the page is edited', (policy) => policy.edit('eva', 200)],
    ],
  },
  {
    task: 'revise',
    who: 'dev',
    label: 'Not approved',
    options: { ...RENEWING, step: { deadline: { dueInMinutes: 60 } } },
    begin: [approve, edit, renew, days(1)],
    endings: [RESTORED, TRASHED, presses('dev')],
  },
  {
    task: 'allow-check',
    who: 'rita',
    label: 'Baton can’t check this page',
    begin: [approve, hide, edit, (policy) => policy.newest()],
    endings: [...ARCHIVED, SHOWN],
  },
  {
    task: 'replace-expired',
    who: 'rita',
    label: 'Expired undecided',
    options: { step: { deadline: { dueInMinutes: 60 } } },
    begin: [days(1)],
    endings: [presses('rita'), REQUESTED, DELETED],
  },
  {
    task: 'replace-lapsed',
    who: 'rita',
    label: 'No longer valid',
    options: { terms: { validity: { days: 1 } } },
    begin: [untilLateMorning, approve, days(2)],
    endings: [presses('rita'), REQUESTED, DELETED],
  },
  {
    task: 'replace-ending',
    who: 'rita',
    label: 'Renewal needed',
    options: { terms: { validity: { days: 9, renewDaysBefore: 8 } } },
    begin: [untilLateMorning, approve, archiveDefinition(true), days(2), archiveDefinition(false)],
    endings: [DELETED, ['a new request is approved', (policy) => policy.start().then(() => approve(policy))]],
  },
  // Only the stored rows know of a fault of delivery.
  {
    task: 'fault',
    who: 'rita',
    label: 'Access needed',
    begin: [CANCELLED[1], shutOutApprover, (policy) => policy.start()],
    endings: [...WHILE_OPEN, REASSIGNED, replaced('rita')],
  },
  {
    task: 'fault',
    who: 'rita',
    label: 'Still marked as approved',
    options: { terms: { onApproved: [{ type: 'add-label', label: 'ok' }] } },
    begin: [
      approve,
      ({ sandbox }) => sandbox.confluence.restrict(PAGE.id, undefined, CLEO, { users: [CLEO, accountId('dev')] }),
      edit,
    ],
    endings: [SHOWN],
  },
];

function shutOutApprover({ sandbox }: Policy): void {
  const users = [APP_ACCOUNT.accountId, ...EVERYONE.filter((each) => each !== 'ben').map(accountId)];
  sandbox.confluence.restrict(PAGE.id, { users }, CLEO);
  sandbox.clock.advance(DAY_MS);
}
