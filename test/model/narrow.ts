/** Searches that play a few actions each, and so can go deeper and use definitions with more to them. */
import { ben, both, cleo, type Rule, SETUPS, type Setup, type StepSetup, silent } from './setups';

export type Narrow = Setup & {
  readonly plays: NonNullable<Setup['plays']>;
  readonly depth: number;
  /** The most approvals that people start. */
  readonly most: number;
};

const DECIDE = ['start', 'approve', 'reject'] as const;
const one = { onChange: 'ignore', most: 1 } as const;
const either: StepSetup = { ...both, quorum: 'any' };
const three: StepSetup = { asks: ['ben', 'cleo', 'tom'], quorum: 'all' };
const direct: Setup = { steps: [ben], onChange: 'ask-again', undo: 5, isDirect: true };

const quorum = (rule: Rule, fail?: number): Narrow => ({
  ...one,
  steps: [{ ...three, quorum: rule, fail }],
  plays: [...DECIDE, 'abstain', 'leave', 'reassign', 'remove'],
  gifts: [['ada', 'sam']],
  depth: 4,
});

const source = (step: StepSetup, isPage = false): Narrow => ({
  ...one,
  steps: [step],
  isPage,
  plays: ['start', 'approve', 'leave', 'move', 'add', 'reassign', 'remove'],
  gifts: [['ada', 'sam']],
  depth: 4,
});

const vote = (excludes: StepSetup['excludes'], step: StepSetup = three): Narrow => ({
  ...one,
  steps: [{ ...step, excludes, vote: { tie: 'moderator', moderator: 'rita' } }],
  beginsIn: 'OTHER',
  plays: [...DECIDE, 'abstain', 'undo', 'close-vote', 'add'],
  gifts: [['ben', 'sam']],
  depth: 4,
});

const edits = (onChange: Setup['onChange'], more: Pick<Setup, 'edits' | 'ignores' | 'isPage'>): Narrow => ({
  ...more,
  steps: [both],
  onChange,
  plays: ['start', 'approve', 'edit'],
  depth: 6,
  most: 2,
});

/** The edits that a definition may watch or ignore. */
const SIDE_EDITS = ['spaces', 'field', 'file', 'number'] as const;

const deadline = (due: StepSetup['deadline']): Narrow => ({
  ...one,
  steps: [{ ...ben, deadline: due }],
  onChange: 'ask-again',
  plays: ['start', 'approve', 'edit', 'away', 'back', 'wait', 'wait-almost'],
  depth: 5,
});

/** The renewal begins days before the lapse, so its deadline comes first. One rejection doesn't end it. */
const unansweredRenewal = (does: 'expire' | 'reject'): Narrow => ({
  steps: [{ ...either, deadline: { after: 240, does } }],
  onChange: 'ignore',
  validDays: 4,
  renewDaysBefore: 2,
  opening: [{ do: 'start', by: 'rita' }, { do: 'approve', n: 0, step: 0, by: 'ben' }, { do: 'wait' }],
  plays: ['approve', 'reject', 'cancel', 'restart', 'wait'],
  depth: 4,
  most: 3,
});

/** Silence beside rejections, under one quorum. */
const overruled = (rule: Rule, more: Partial<Narrow> = {}, fail?: number): Narrow => ({
  steps: [{ ...silent, ...three, quorum: rule, fail }],
  onChange: 'ask-again',
  undo: 10,
  opening: [{ do: 'start', by: 'rita' }],
  plays: ['approve', 'reject', 'undo', 'restart', 'edit', 'wait', 'wait-almost'],
  depth: 4,
  most: 2,
  ...more,
});

const questioned = (more: Pick<Narrow, 'steps' | 'askers' | 'plays' | 'gifts'>): Narrow => ({
  ...one,
  onChange: 'ask-again',
  opening: [{ do: 'start', by: 'rita' }],
  depth: 4,
  ...more,
});

const APPROVED = [
  { do: 'start', by: 'rita' },
  { do: 'approve', n: 0, step: 0, by: 'ben' },
] as const;
/** Ben is an approver, and Tom corrects the text. */
const BEN_AND_TOM = [{ by: 'ben' }, { by: 'tom', kind: 'minor' }] as const;
const SENT_BACK = [{ do: 'edit', by: 'tom', kind: 'minor' }, { do: 'wait' }] as const;
const APPROVED_BY_BOTH = [...APPROVED, { do: 'approve', n: 0, step: 0, by: 'cleo' }] as const;
/** Eight edits, each a minute before the renewal, of which none brings back the approved text. */
const EDITED_FOR_HOURS = (['title', ...Array<'minor'>(7).fill('minor')] as const).flatMap(
  (kind) => [{ do: 'edit', by: 'tom', kind }, { do: 'wait-almost' }] as const,
);

/** Ada is an approver, and may restart or submit again because she administers Jira. */
const BY_ADMIN: Partial<Narrow> = {
  renewsAfterEdit: false,
  versions: [{ by: 'ada' }, { by: 'tom', kind: 'minor' }],
  opening: [{ do: 'start', by: 'rita' }],
  plays: ['edit', 'approve', 'request-changes', 'resubmit', 'restart'],
};

const editedPage = (step: Partial<StepSetup>, more: Partial<Narrow> = {}): Narrow => ({
  steps: [{ ...either, fail: 1, ...step }],
  onChange: 'ask-again',
  renewsAfterEdit: true,
  isPage: true,
  versions: BEN_AND_TOM,
  opening: APPROVED,
  plays: ['edit', 'wait', 'approve', 'restart'],
  depth: 4,
  most: 3,
  ...more,
});

/** Nothing was approved yet when people begin to edit. */
const FIRST_REQUEST: Partial<Narrow> = {
  opening: [{ do: 'start', by: 'rita' }],
  plays: ['edit', 'approve', 'reject', 'request-changes', 'resubmit', 'restart', 'start'],
};

const editedWorkItem = (step: Partial<StepSetup>, more: Partial<Narrow> = {}): Narrow =>
  editedPage(step, { ...FIRST_REQUEST, isPage: false, renewsAfterEdit: false, edits: ['title', 'minor'], ...more });

/** Ben and Cleo must both approve Tom's edit, and Ben has edited since he was asked. */
const askedEditor = (step: Partial<StepSetup>, more: Partial<Narrow>): Narrow =>
  editedPage(
    { quorum: 'all', ...step },
    { opening: [...APPROVED_BY_BOTH, ...SENT_BACK, { do: 'edit', by: 'ben' }], depth: 3, ...more },
  );

/** Finance is for large amounts, and outlasts a single rejection. */
const finance: StepSetup = { ...both, quorum: 'all-responded', when: 'large-amount' };
const manager: StepSetup = { asks: ['tom'], quorum: 'all' };

const emptyAmount = (steps: readonly StepSetup[], onChange: Setup['onChange']): Narrow => ({
  steps,
  onChange,
  undo: 10,
  edits: ['small', 'large'],
  opening: [{ do: 'start', by: 'rita' }],
  plays: ['approve', 'reject', 'request-changes', 'resubmit', 'undo', 'edit'],
  depth: 5,
  most: 1,
});

/** Ben owns Sales and Marketing, and Cleo owns Support. Sam takes anything else. */
const budget: StepSetup = {
  rows: [
    { values: ['Sales'], asks: ['ben'] },
    { values: ['Support'], asks: ['cleo'] },
    { values: ['Marketing'], asks: ['ben'] },
  ],
  asks: ['sam'],
  quorum: 'all',
};
/** Each row outlasts a single rejection. */
const sharedBudget: StepSetup = {
  rows: [{ values: ['Sales'], asks: ['ben', 'cleo'] }],
  asks: ['sam', 'cleo'],
  quorum: 'any',
};

const table = (steps: readonly StepSetup[], more: Partial<Narrow>): Narrow => ({
  ...one,
  steps,
  departments: [['Sales'], ['Support'], ['Sales', 'Support']],
  opening: [{ do: 'start', by: 'rita' }],
  plays: ['set-department', 'approve'],
  depth: 4,
  ...more,
});

/** One edit makes its amount small. */
const LARGE_ORDER = [
  { do: 'edit', kind: 'small' },
  { do: 'edit', kind: 'large' },
  { do: 'start', by: 'rita' },
] as const;

const rule = (more: Partial<Narrow>): Narrow => ({
  steps: [ben],
  approveWhen: 'below',
  onChange: 'ignore',
  edits: ['small', 'large'],
  plays: ['start', 'edit', 'approve', 'reject', 'request-changes', 'cancel', 'restart'],
  depth: 5,
  most: 3,
  ...more,
});

/** Ben owns the budget, and Sam is asked if no one is left. */
const instead = (step: Partial<StepSetup>, more: Partial<Narrow>): Narrow => ({
  ...one,
  steps: [{ ...ben, instead: ['sam'], ...step }],
  plays: [...DECIDE, 'abstain', 'undo'],
  depth: 4,
  ...more,
});

/** The searches about a table of approvers, Approve without asking, and If no one is left. */
export const PROCESSES = {
  'table-values': table([budget], {
    departments: [
      ['Sales'],
      ['Marketing'],
      ['Legal'],
      [],
      ['Sales', 'Marketing'],
      ['Sales', 'Support'],
      ['Sales', 'Legal'],
    ],
    opening: [],
    plays: ['start', 'set-department', 'approve'],
    depth: 5,
  }),
  'table-between-steps': table([manager, budget, { asks: ['ada'], quorum: 'all' }], {
    onChange: 'ask-again',
    plays: ['set-department', 'approve', 'edit'],
    depth: 6,
  }),
  'table-undo': table([budget], {
    onChange: 'mark',
    undo: 10,
    plays: ['set-department', 'approve', 'reject', 'request-changes', 'resubmit', 'undo', 'wait', 'restart'],
    most: 2,
  }),
  'table-objections': table([sharedBudget], {
    departments: [['Sales'], ['Legal'], ['Sales', 'Legal']],
    plays: ['set-department', 'approve', 'reject', 'undo', 'cancel', 'restart'],
    most: 2,
  }),
  'table-silence': table([{ ...sharedBudget, deadline: silent.deadline }], {
    departments: [['Sales'], ['Legal'], ['Sales', 'Legal']],
    plays: ['set-department', 'reject', 'restart', 'wait', 'wait-almost'],
    most: 2,
  }),
  'table-exclusions': table([either, { ...sharedBudget, excludes: ['requester', 'earlier-deciders'] }], {
    departments: [['Sales'], ['Legal'], ['Sales', 'Legal']],
  }),
  'table-amount': table([manager, { ...budget, when: 'large-amount' }], {
    edits: ['small', 'large'],
    opening: [],
    plays: ['start', 'set-department', 'approve', 'edit'],
    depth: 5,
  }),
  'table-people': table([budget], {
    departments: [['Sales'], ['Marketing'], ['Support'], ['Sales', 'Support']],
    plays: ['set-department', 'approve', 'reassign', 'add', 'delegate', 'leave'],
    gifts: [
      ['ada', 'tom'],
      ['ben', 'tom'],
    ],
  }),
  'table-renewal': table([budget], {
    validDays: 2,
    renewDaysBefore: 1,
    opening: APPROVED,
    plays: ['set-department', 'approve', 'wait'],
  }),

  rule: rule({}),
  'rule-not': rule({ approveWhen: 'not-at-least', plays: ['start', 'edit', 'approve'], depth: 4 }),
  'rule-objections': rule({
    steps: [either],
    undo: 10,
    opening: LARGE_ORDER,
    edits: ['large'],
    plays: ['start', 'edit', 'approve', 'reject', 'undo', 'cancel', 'wait'],
    depth: 4,
  }),
  'rule-forgotten-amount': rule({
    steps: [
      { ...both, quorum: 'all-responded' },
      { ...manager, when: 'large-amount' },
    ],
    onChange: 'ask-again',
    undo: 10,
    opening: [{ do: 'start', by: 'rita' }],
    plays: ['start', 'edit', 'approve', 'reject', 'request-changes', 'resubmit', 'undo'],
    depth: 4,
    most: 2,
  }),
  'rule-shelved': rule({
    steps: [{ ...ben, deadline: { after: 240, does: 'expire' } }],
    opening: LARGE_ORDER,
    edits: ['large'],
    plays: ['start', 'edit', 'reject', 'request-changes', 'wait', 'delete', 'archive'],
    depth: 4,
  }),
  'rule-table': rule({
    steps: [budget],
    departments: [['Sales'], ['Support'], ['Sales', 'Support']],
    opening: [{ do: 'start', by: 'rita' }],
    edits: ['small'],
    plays: ['start', 'edit', 'set-department', 'approve', 'request-changes', 'resubmit', 'cancel'],
    depth: 4,
    most: 2,
  }),
  'rule-watched': rule({ onChange: 'mark', edits: ['small', 'title', 'file'], plays: ['start', 'edit'], depth: 4 }),
  'rule-automatic': rule({
    isAutomatic: true,
    opening: [{ do: 'edit', kind: 'small' }, { do: 'label' }],
    plays: ['edit', 'approve', 'reject', 'request-changes', 'cancel'],
  }),
  'rule-renewal': rule({
    validDays: 2,
    renewDaysBefore: 1,
    opening: [{ do: 'edit', kind: 'small' }],
    edits: ['large'],
    plays: ['start', 'edit', 'approve', 'request-changes', 'wait'],
    depth: 6,
    most: 2,
  }),

  instead: instead({}, { requester: 'ben' }),
  'instead-unneeded': instead({}, { plays: [...DECIDE, 'abstain', 'leave', 'away'] }),
  'instead-of-author': instead(
    { quorum: 'any' },
    { reporters: ['ben', 'tom'], plays: [...DECIDE, 'abstain', 'report'] },
  ),
  'instead-beside-author': instead({}, { reporters: ['ben', 'ben'] }),
  'instead-number': instead({ ...both, quorum: { pass: 2 }, instead: ['sam', 'tom'] }, { requester: 'cleo' }),
  'instead-excluded': instead(
    { asks: ['cleo'], instead: ['cleo', 'ben'] },
    { requester: 'cleo', plays: [...DECIDE, 'delegate', 'leave'] },
  ),
  'instead-of-editor': editedWorkItem({ ...ben, quorum: 'any', fail: undefined, instead: ['cleo'] }, { depth: 3 }),
  'instead-beside-editor': editedWorkItem({ ...ben, instead: ['cleo'] }, { depth: 3 }),
  'instead-silence': instead(
    { deadline: silent.deadline },
    { requester: 'ben', plays: [...DECIDE, 'wait', 'wait-almost', 'restart'], most: 2 },
  ),
  'instead-handed-on': instead(
    {},
    {
      requester: 'ben',
      plays: [...DECIDE, 'add', 'reassign', 'remove'],
      gifts: [
        ['ada', 'tom'],
        ['sam', 'tom'],
        ['sam', 'ben'],
      ],
    },
  ),
  'instead-of-page-editor': editedPage(
    { ...ben, quorum: 'any', fail: undefined, instead: ['tom'] },
    { versions: [{ by: 'ben' }, { by: 'rita', kind: 'minor' }], depth: 3 },
  ),
  'instead-of-decider': instead(
    {},
    { steps: [either, { ...ben, excludes: ['requester', 'earlier-deciders'], instead: ['sam'] }], undo: 10, depth: 5 },
  ),
  'instead-in-table': table([{ ...budget, instead: ['ada'] }], {
    requester: 'ben',
    opening: [{ do: 'start', by: 'ben' }],
  }),
} as const satisfies Record<string, Narrow>;

export const NARROW = {
  ...PROCESSES,

  'beside-direct': {
    steps: [either],
    onChange: 'mark',
    beside: direct,
    plays: [...DECIDE, 'cancel', 'wait', 'edit'],
    depth: 6,
    most: 2,
  },
  'beside-definition': {
    steps: [ben],
    onChange: 'ignore',
    validDays: 2,
    beside: { steps: [either], onChange: 'mark' },
    plays: [...DECIDE, 'cancel', 'delete', 'wait', 'edit', 'retire'],
    depth: 5,
    most: 3,
  },

  'excluded-moderator': vote(['requester']),
  moderator: vote([], { ...three, quorum: { pass: 2 } }),
  vote: {
    ...one,
    steps: [{ ...three, quorum: { pass: 2 }, vote: { tie: 'deadlock' } }],
    onChange: 'ask-again',
    plays: [...DECIDE, 'abstain', 'undo', 'edit', 'remove'],
    depth: 4,
  },

  automatic: {
    steps: [{ ...ben, when: 'large' }],
    onChange: 'ignore',
    scope: 'HOME',
    isAutomatic: true,
    plays: ['start', 'approve', 'cancel', 'label', 'edit', 'move', 'delay'],
    depth: 7,
    most: 2,
  },
  'archived-renewal': {
    steps: [ben],
    onChange: 'ignore',
    isPage: true,
    validDays: 2,
    renewDaysBefore: 1,
    plays: ['start', 'approve', 'cancel', 'close', 'wait'],
    depth: 7,
    most: 2,
  },
  'unanswered-renewal': unansweredRenewal('expire'),
  'renewal-rejected-by-deadline': unansweredRenewal('reject'),
  renewal: {
    steps: [ben],
    onChange: 'ignore',
    scope: 'HOME',
    validDays: 2,
    renewDaysBefore: 1,
    plays: [...DECIDE, 'cancel', 'move', 'wait'],
    depth: 7,
    most: 2,
  },

  run: {
    ...one,
    steps: [
      { asks: ['sam'], from: 'page-owner', quorum: 'any' },
      { ...both, together: true },
    ],
    isPage: true,
    beginsIn: 'OTHER',
    scope: 'OTHER',
    requester: 'sam',
    isRun: true,
    plays: ['start', 'approve', 'leave', 'move', 'add', 'reassign'],
    gifts: [
      ['sam', 'tom'],
      ['sam', 'sam'],
    ],
    depth: 5,
  },
  removal: {
    ...one,
    steps: [both],
    onChange: 'ask-again',
    beginsIn: 'OTHER',
    plays: [...DECIDE, 'request-changes', 'resubmit', 'edit', 'leave', 'remove', 'restart'],
    depth: 5,
    most: 2,
  },
  'direct-removal': {
    ...direct,
    steps: [both],
    plays: ['start', 'approve', 'leave', 'remove', 'add', 'restart'],
    gifts: [
      ['rita', 'tom'],
      ['ada', 'ben'],
    ],
    depth: 4,
    most: 2,
  },
  extension: {
    ...one,
    steps: [silent],
    onChange: 'ask-again',
    beginsIn: 'OTHER',
    plays: ['start', 'move-due-date', 'shorten-due-date', 'wait', 'wait-almost', 'away', 'back', 'edit'],
    depth: 6,
  },
  replacement: {
    steps: [either, ben],
    onChange: 'ask-again',
    beginsIn: 'OTHER',
    plays: ['start', 'approve', 'edit', 'replace', 'restart', 'add'],
    gifts: [
      ['ada', 'tom'],
      ['ada', 'rita'],
      ['sam', 'tom'],
    ],
    depth: 4,
    most: 2,
  },
  'moved-replacement': {
    ...one,
    steps: [{ asks: 'role', quorum: 'all' }],
    plays: ['start', 'approve', 'replace', 'move'],
    gifts: [['ada', 'sam']],
    depth: 5,
  },
  'replaced-gift': {
    ...one,
    steps: [both],
    beginsIn: 'OTHER',
    plays: ['start', 'approve', 'reassign', 'replace', 'move'],
    gifts: [
      ['sam', 'tom'],
      ['ada', 'sam'],
    ],
    depth: 5,
  },
  slack: {
    ...one,
    steps: [both],
    plays: ['start', 'approve', 'undo', 'leave', 'reassign-in-slack'],
    gifts: [
      ['ben', 'tom'],
      ['ben', 'rita'],
      ['ben', 'cleo'],
    ],
    depth: 5,
  },
  portal: {
    steps: [ben],
    onChange: 'mark',
    isPortal: true,
    requester: 'oli',
    plays: [...DECIDE, 'request-changes', 'resubmit', 'cancel', 'restart', 'archive', 'delete', 'add'],
    gifts: [
      ['sam', 'tom'],
      ['ada', 'sam'],
    ],
    depth: 4,
    most: 2,
  },
  'new-reporter': {
    steps: [
      { ...ben, from: 'manager', excludes: [] },
      { asks: ['cleo', 'tom'], quorum: 'any' },
    ],
    onChange: 'ignore',
    undo: 10,
    isPortal: true,
    reporters: ['oli', 'tom'],
    plays: [...DECIDE, 'report', 'undo', 'wait', 'restart'],
    depth: 6,
    most: 2,
  },
  'same-manager': {
    ...one,
    steps: [{ ...ben, from: 'manager', excludes: [] }],
    isPortal: true,
    reporters: ['oli', 'ada'],
    plays: ['start', 'approve', 'request-changes', 'resubmit', 'report', 'reassign', 'add'],
    gifts: [
      ['ben', 'cleo'],
      ['ben', 'rita'],
      ['ben', 'ada'],
    ],
    depth: 5,
  },

  'minor-edits': edits('mark', { isPage: true, edits: ['title', 'minor'] }),
  'ignored-minor-edits': edits('ask-again', { isPage: true, edits: ['title', 'minor'], ignores: ['minor'] }),
  'all-watched': { ...edits('ask-again', { edits: SIDE_EDITS }), depth: 5 },
  'little-watched': edits('mark', { edits: SIDE_EDITS, ignores: SIDE_EDITS }),

  'edited-page': editedPage({}, { plays: ['edit', 'wait', 'approve', 'restart', 'start'] }),
  'edited-by-approver': editedPage(
    { excludes: ['last-editor'] },
    { plays: ['edit', 'wait', 'approve', 'restart', 'start'] },
  ),
  'edited-by-requester': editedPage({}, { versions: [{ by: 'ben' }, { by: 'rita', kind: 'minor' }] }),
  'edited-by-others': editedPage(
    { excludes: ['last-editor'] },
    {
      versions: [{ by: 'ben' }, { by: 'app', kind: 'minor' }, { by: 'guest', kind: 'spaces' }],
      plays: ['edit', 'wait', 'wait-almost', 'approve', 'leave'],
    },
  ),
  'edited-unseen': editedPage(
    {},
    {
      versions: [
        { by: 'tom', skipped: 'ben' },
        { by: 'tom', kind: 'minor' },
      ],
    },
  ),
  'edited-together': editedPage(
    {},
    {
      versions: [
        { by: 'tom', coWriter: 'ben' },
        { by: 'tom', kind: 'minor' },
      ],
    },
  ),
  'edited-file': editedPage(
    { excludes: ['last-editor'] },
    {
      versions: [
        { by: 'ben', kind: 'file' },
        { by: 'tom', kind: 'minor' },
      ],
    },
  ),
  'edited-before-approval': editedPage(
    { excludes: ['last-editor'] },
    {
      versions: [
        { by: 'tom', coWriter: 'ben' },
        { by: 'tom', kind: 'minor' },
      ],
      opening: [],
      plays: ['start', 'edit', 'approve', 'reject', 'restart'],
      depth: 5,
    },
  ),
  'edited-first': editedPage({}, FIRST_REQUEST),
  'edited-first-by-needed-approver': editedPage({ asks: ['ben'] }, FIRST_REQUEST),
  'edited-work-item': editedWorkItem({}),
  'edited-work-item-by-needed-approver': editedWorkItem({ asks: ['ben'] }),
  'edited-work-item-by-one-of-all': editedWorkItem({ quorum: 'all' }),
  'edited-work-item-by-app': editedWorkItem(
    { asks: ['ben'] },
    { versions: [{ by: 'app' }, { by: 'ben', kind: 'minor' }] },
  ),
  'edited-work-item-once-approved': editedWorkItem({ asks: ['ben'] }, { opening: APPROVED }),
  'edited-work-item-directly': editedWorkItem({}, { ...direct, isPage: false }),
  'edited-by-admin': editedPage({ asks: ['ada', 'ben'] }, { ...BY_ADMIN, opening: APPROVED }),
  'edited-by-admin-first': editedPage({ asks: ['ada', 'ben'] }, BY_ADMIN),
  'edited-by-only-approver': editedPage(
    { asks: ['ada'] },
    { ...BY_ADMIN, plays: ['edit', 'request-changes', 'resubmit', 'restart'] },
  ),
  'edited-by-needed-approver': editedPage({ asks: ['ben'] }),
  'edited-while-asked': editedPage(
    { asks: ['ben'] },
    {
      opening: [...APPROVED, ...SENT_BACK],
      plays: ['edit', 'approve', 'request-changes', 'resubmit', 'restart'],
      most: 4,
    },
  ),
  'edited-by-one-of-all': editedPage(
    { quorum: 'all' },
    {
      opening: [...APPROVED_BY_BOTH, ...SENT_BACK],
      plays: ['edit', 'approve', 'request-changes', 'resubmit', 'restart'],
    },
  ),
  'edited-by-objector': editedPage(
    { quorum: 'all' },
    {
      opening: [
        ...APPROVED_BY_BOTH,
        ...SENT_BACK,
        { do: 'reject', n: 1, step: 0, by: 'ben' },
        { do: 'edit', by: 'ben' },
      ],
      plays: ['edit', 'wait', 'approve', 'reject', 'restart'],
    },
  ),
  'edited-and-approved': editedPage(
    { quorum: 'all' },
    {
      opening: [...APPROVED_BY_BOTH, { do: 'edit', by: 'ben' }],
      plays: ['edit', 'wait', 'approve', 'restart'],
      depth: 5,
    },
  ),
  'edited-by-all': askedEditor(
    { fail: undefined },
    {
      versions: [{ by: 'cleo', kind: 'spaces' }],
      plays: ['edit', 'approve', 'reject', 'abstain', 'undo', 'restart'],
      depth: 4,
    },
  ),
  'edited-and-handed-on': askedEditor(
    {},
    {
      plays: ['approve', 'reject', 'reassign', 'reassign-in-slack', 'add', 'remove'],
      gifts: [
        ['ben', 'sam'],
        ['ada', 'sam'],
        ['ada', 'ben'],
        ['cleo', 'tom'],
      ],
    },
  ),
  'edited-and-delegated': askedEditor(
    {},
    {
      opening: [...APPROVED_BY_BOTH, { do: 'edit', by: 'ben' }, { do: 'wait' }],
      askers: ['ben'],
      plays: ['delegate', 'approve', 'reject', 'abstain', 'edit', 'ask', 'answer'],
    },
  ),
  'edited-by-voter': askedEditor(
    { fail: undefined, vote: { tie: 'first' } },
    { plays: ['approve', 'reject', 'abstain', 'undo'] },
  ),
  'edited-by-silent-approver': askedEditor(
    { deadline: silent.deadline },
    {
      opening: [...APPROVED_BY_BOTH, { do: 'edit', by: 'ben' }, { do: 'restart', n: 0, by: 'ben' }],
      plays: ['approve', 'abstain', 'away', 'wait'],
      depth: 4,
    },
  ),
  'edited-by-admin-of-all': editedPage({ asks: ['ada', 'ben'], quorum: 'all' }, BY_ADMIN),
  'edited-in-vain': editedPage(
    { deadline: { after: 240, does: 'expire' } },
    {
      opening: [...APPROVED, ...SENT_BACK],
      plays: ['edit', 'wait', 'approve', 'reject', 'request-changes', 'cancel', 'restart'],
    },
  ),
  'edited-and-returned': editedPage(
    {},
    {
      versions: [{ by: 'ben' }, { by: 'sam', kind: 'minor' }],
      opening: [...APPROVED, ...SENT_BACK],
      plays: ['edit', 'wait', 'approve', 'request-changes', 'resubmit'],
    },
  ),
  'edited-and-questioned': editedPage(
    { asks: ['ben', 'eve'] },
    {
      opening: [...APPROVED, { do: 'edit', by: 'tom' }, { do: 'restart', n: 0, by: 'rita' }],
      plays: ['open-link', 'ask', 'answer', 'approve'],
    },
  ),
  'edited-by-asker': editedPage(
    { excludes: [] },
    {
      opening: [...APPROVED, ...SENT_BACK],
      askers: ['cleo', 'ben'],
      versions: [{ by: 'ben' }],
      plays: ['ask', 'answer', 'edit'],
      depth: 3,
    },
  ),
  'edited-before-final': editedPage(
    {},
    {
      undo: 10,
      opening: [...APPROVED, { do: 'wait' }, ...SENT_BACK],
      plays: ['edit', 'wait', 'approve', 'reject', 'undo'],
    },
  ),
  'edited-for-hours': editedPage({}, { opening: [...APPROVED, ...EDITED_FOR_HOURS], depth: 2 }),
  'edited-while-valid': editedPage(
    {},
    { validDays: 2, renewDaysBefore: 1, plays: ['edit', 'wait', 'approve'], depth: 5 },
  ),
  'edited-without-renewal': editedPage({}, { renewsAfterEdit: false, plays: ['edit', 'approve', 'reject', 'restart'] }),
  'edited-under-silence': editedPage({ ...silent, excludes: [] }, { depth: 3 }),
  'edited-direct': editedPage(
    {},
    { ...direct, renewsAfterEdit: false, opening: [...APPROVED, { do: 'wait' }], depth: 3 },
  ),

  'shut-out': {
    ...SETUPS.outsiders,
    most: 1,
    plays: [...DECIDE, 'edit', 'add', 'reassign', 'move', 'secure'],
    depth: 6,
  },
  hidden: {
    ...one,
    steps: [silent, cleo],
    onChange: 'ask-again',
    undo: 10,
    plays: [...DECIDE, 'hide', 'edit', 'wait', 'wait-almost'],
    depth: 6,
  },
  closed: { ...one, steps: [silent], plays: [...DECIDE, 'close', 'wait', 'wait-almost'], depth: 6 },
  'silent-address': {
    steps: [{ ...silent, asks: ['eve'] }],
    onChange: 'ask-again',
    plays: ['start', 'restart', 'lose-mail', 'open-link', 'edit', 'wait', 'wait-almost'],
    depth: 6,
    most: 2,
  },
  question: {
    ...one,
    steps: [{ ...silent, asks: ['eve'] }],
    onChange: 'ask-again',
    undo: 10,
    opening: [
      { do: 'start', by: 'rita' },
      { do: 'open-link', by: 'eve' },
    ],
    plays: ['open-link', 'ask', 'answer', 'approve', 'undo', 'reassign', 'add', 'edit', 'wait', 'wait-almost'],
    gifts: [['ada', 'tom']],
    depth: 5,
  },
  'colleague-question': questioned({
    steps: [{ ...silent, ...either }],
    askers: ['ben'],
    plays: ['ask', 'answer', 'abstain', 'undo', 'leave', 'edit', 'wait', 'wait-almost'],
  }),
  'delegate-question': questioned({
    steps: [silent],
    askers: ['tom', 'ben'],
    plays: ['ask', 'answer', 'delegate', 'back', 'reassign', 'wait', 'wait-almost'],
    gifts: [['ada', 'tom']],
  }),
  'many-questions': questioned({
    steps: [{ asks: ['ben', 'cleo', 'rita'], quorum: 'all', excludes: [] }],
    askers: ['ben', 'cleo', 'rita'],
    plays: ['ask', 'answer', 'approve'],
  }),
  'silence-any': overruled('any'),
  'silence-all': overruled('all'),
  'silence-all-responded': overruled('all-responded'),
  'silence-number': overruled({ pass: 2 }),
  'silence-percent': overruled({ percent: 60 }),
  'silence-named': overruled({ named: ['ben'] }),
  'silence-any-of': overruled({ anyOf: [{ named: ['ben'] }, { pass: 2 }] }),
  'silence-fail': overruled('any', {}, 2),
  'silence-two-steps': overruled('all', {
    steps: [silent, { ...silent, ...cleo }],
    plays: ['start', 'approve', 'reject', 'request-changes', 'resubmit', 'restart', 'wait'],
    depth: 5,
    most: 3,
  }),
  'silence-returned': overruled('any', {
    steps: [{ ...silent, ...either }],
    plays: ['approve', 'request-changes', 'resubmit', 'undo', 'restart', 'edit', 'wait'],
    depth: 5,
  }),
  'silence-new-people': overruled('any', {
    steps: [{ ...silent, ...either }],
    plays: ['approve', 'reject', 'restart', 'edit', 'delegate', 'reassign', 'remove', 'leave', 'wait'],
    gifts: [['ada', 'sam']],
  }),
  'silence-open-requests': overruled('any', {
    steps: [{ ...silent, ...either }],
    plays: ['start', 'approve', 'reject', 'undo', 'wait'],
  }),
  'silence-open-requests-number': overruled(
    { pass: 2 },
    {
      opening: [
        { do: 'start', by: 'rita' },
        { do: 'start', by: 'rita' },
      ],
      plays: ['approve', 'reject', 'wait'],
      depth: 3,
    },
  ),
  'silence-told-elsewhere': overruled(
    { pass: 2 },
    {
      opening: [
        { do: 'start', by: 'rita' },
        { do: 'start', by: 'rita' },
        { do: 'request-changes', n: 0, step: 0, by: 'ben' },
      ],
      plays: ['approve', 'resubmit', 'undo', 'edit', 'wait'],
    },
  ),
  'silence-vote': overruled('all', {
    steps: [{ ...silent, asks: ['ben', 'cleo', 'tom', 'sam', 'ada'], vote: { tie: 'deadlock' } }],
    opening: APPROVED,
    plays: ['approve', 'reject', 'wait'],
  }),
  'silence-failed-objection': overruled('all', {
    steps: [{ ...silent, ...both }],
    plays: ['reject-unseen', 'approve', 'undo', 'edit', 'reassign', 'wait', 'wait-almost'],
    gifts: [['ada', 'sam']],
  }),
  'lost-slack': {
    ...one,
    steps: [{ ...silent, ...either }],
    plays: ['start', 'lose-slack', 'delegate', 'back', 'remove', 'wait', 'wait-almost'],
    depth: 5,
  },
  upgraded: {
    ...one,
    steps: [{ ...cleo, when: 'large' }, ben],
    undo: 10,
    plays: [...DECIDE, 'upgrade', 'edit', 'undo', 'wait'],
    depth: 6,
  },
  'empty-amount-first': emptyAmount([finance, manager], 'ask-again'),
  'empty-amount-last': emptyAmount([manager, finance], 'ignore'),
  'late-click': { ...deadline({ after: 240, does: 'expire' }), plays: ['start', 'late-click', 'edit', 'wait-almost'] },
  calendar: deadline({ after: 600, does: 'approve', counts: 'working-hours' }),
  'working-days': deadline({ after: 7_200, does: 'expire', counts: 'working-days' }),
  'rejection-label': {
    steps: [{ ...ben, deadline: { after: 240, does: 'reject' } }],
    onChange: 'ignore',
    undo: 10,
    labelsRejection: true,
    plays: [...DECIDE, 'undo', 'wait'],
    depth: 6,
    most: 2,
  },

  'all-responded': quorum('all-responded'),
  number: quorum({ pass: 2 }),
  percent: quorum({ percent: 60 }),
  named: quorum({ named: ['ben'] }),
  'any-of': quorum({ anyOf: [{ named: ['ben'] }, { pass: 2 }] }),
  fail: quorum('any', 2),

  group: source({ ...both, from: 'group' }),
  manager: source({ ...ben, from: 'manager' }),
  reporter: source({ ...ben, from: 'reporter' }),
  'page-owner': source({ ...ben, from: 'page-owner' }, true),
  'space-permission': source({ asks: 'role', from: 'space-permission', quorum: 'all' }, true),

  involved: {
    ...one,
    steps: [
      { ...both, excludes: ['assignee', 'last-editor'] },
      { ...both, excludes: ['reporter'] },
    ],
    reporters: ['ben', 'ben'],
    plays: ['start', 'approve', 'delegate', 'add', 'reassign'],
    gifts: [
      ['ada', 'ben'],
      ['ada', 'cleo'],
      ['ada', 'tom'],
    ],
    depth: 4,
  },
  'reserve-reporter': {
    ...one,
    steps: [{ ...three, quorum: 'any' }],
    reporters: ['cleo', 'tom'],
    undo: 10,
    plays: [...DECIDE, 'abstain', 'undo', 'report', 'away', 'back', 'leave', 'add'],
    gifts: [['ada', 'cleo']],
    depth: 5,
  },
  'reserve-delegate': {
    ...one,
    steps: [either],
    reporters: ['tom', 'tom'],
    plays: [...DECIDE, 'abstain', 'delegate', 'back'],
    depth: 5,
  },
  'reserve-writers': {
    ...one,
    steps: [
      { ...three, quorum: { pass: 2 } },
      { ...three, quorum: 'any' },
    ],
    isPage: true,
    creator: 'tom',
    plays: [...DECIDE, 'abstain', 'away', 'back', 'leave'],
    depth: 6,
  },
  'reserve-later': {
    ...one,
    steps: [either, either],
    undo: 10,
    onChange: 'ask-again',
    plays: [...DECIDE, 'abstain', 'undo', 'edit', 'away', 'back', 'leave'],
    depth: 5,
  },
  'reserve-parallel': {
    ...one,
    steps: [either, { ...three, quorum: { pass: 2 }, together: true }],
    undo: 10,
    onChange: 'ask-again',
    plays: [...DECIDE, 'undo', 'edit', 'away', 'back'],
    depth: 5,
  },
  'earlier-deciders': {
    ...one,
    steps: [either, { ...three, quorum: 'any', excludes: ['earlier-deciders'] }],
    undo: 10,
    onChange: 'ask-again',
    plays: [...DECIDE, 'undo', 'edit', 'add'],
    gifts: [['ada', 'ben']],
    depth: 5,
  },
} as const satisfies Record<string, Narrow>;
