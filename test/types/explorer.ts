/**
 * A new command or option of a definition doesn't compile until the explorer plays it, unless it changes only words or
 * delivery. Teach the model its rule, and add a search to `narrow.ts`. To check that the search can fail, plant a fault
 * in `planted.test.ts`.
 */
import { expectTypeOf } from 'vitest';
import type { ApprovalCommand } from '../../src/approvals/core/command';
import type {
  ChangePolicy,
  Deadline,
  DefinitionDraft,
  Quorum,
  StepDefinition,
  StepExclusion,
  Terms,
} from '../../src/approvals/core/definition';
import type { DecisionKind } from '../../src/approvals/core/model';
import type { ApprovalPersonCommand } from '../../src/approvals/core/person-command';
import type { SetupName } from '../model/explorer/search';
import type { Action } from '../model/story';

const WORDS = 'Not explored: it only changes what people read, or when and where they read it';

/** An action that leads to each command. */
type Played<Names extends string> = Record<Names, Action['do'] | typeof WORDS>;
/** A definition that uses each option. */
type Defined<Names extends string> = Record<Names, SetupName | typeof WORDS>;

expectTypeOf({
  decide: 'approve',
  withdraw: 'undo',
  resubmit: 'resubmit',
  cancel: 'cancel',
  reassign: 'reassign',
  'reassign-in-slack': 'reassign-in-slack',
  'add-approver': 'add',
  'remove-approver': 'remove',
  'move-due-date': 'move-due-date',
  shelve: 'archive',
  staff: 'start',
  observe: 'edit',
  'sync-subject': 'move',
  'sync-conditions': 'edit',
  // The searches `empty-amount-first` and `empty-amount-last` fill in the amount.
  'drop-steps': 'edit',
  'sync-sharing': 'secure',
  'sync-reporter': 'report',
  tick: 'wait',
  'note-requester': 'request-changes',
  replace: 'replace',
  'close-vote': 'close-vote',
  'note-access': 'hide',
  'note-closed': 'close',
  'adopt-conditions': 'upgrade',
  ask: 'ask',
  answer: 'answer',
  remind: WORDS,
  'plan-prompts': WORDS,
  'note-renewal-attempt': 'wait',
  'end-edit-renewal': 'wait',
  suspend: WORDS,
  'stop-loop': WORDS,
} satisfies Played<ApprovalCommand['type'] | ApprovalPersonCommand['type']>);

expectTypeOf({
  approve: 'approve',
  reject: 'reject',
  'request-changes': 'request-changes',
  abstain: 'abstain',
  vote: 'approve',
} satisfies Played<DecisionKind>);

expectTypeOf({
  id: 'plain',
  scope: 'plain',
  steps: 'two-steps',
  terms: 'plain',
  startWhen: 'automatic',
  name: WORDS,
  description: WORDS,
} satisfies Defined<keyof DefinitionDraft>);

expectTypeOf({
  approveWhen: 'rule',
  changes: 'either',
  undoMinutes: 'undo',
  validity: 'validity',
  portal: 'portal',
  onApproved: 'plain',
  onRejected: 'rejection-label',
  calendar: 'calendar',
  details: WORDS,
  tell: WORDS,
  delivery: WORDS,
} satisfies Defined<keyof Terms>);

expectTypeOf({
  onChange: 'either',
  ignore: 'plain',
  tell: 'silence-tell',
  mark: 'silence-mark',
  'ask-again': 'either',
  renew: 'edited-page',
  parts: 'all-watched',
  ignoreMinorEdits: 'ignored-minor-edits',
  ignoreWhitespace: 'little-watched',
  files: 'all-watched',
  ignoreNumbers: 'little-watched',
} satisfies Defined<keyof ChangePolicy | ChangePolicy['onChange']>);

expectTypeOf({
  together: 'parallel',
  asks: 'plain',
  instead: 'instead',
  outsiders: 'outsiders',
  quorum: 'either',
  requestChanges: 'plain',
  abstain: 'direct',
  allow: 'direct',
  comment: 'direct',
  exclude: 'plain',
  when: 'conditional',
  deadline: 'silence-tell',
  vote: 'moderator',
  name: WORDS,
  delivery: WORDS,
} satisfies Defined<keyof StepDefinition | keyof StepDefinition['allow']>);

expectTypeOf({
  dueInMinutes: 'silence-tell',
  escalate: 'escalation',
  onExpiry: 'silence-tell',
  approve: 'silence-tell',
  reject: 'conditional',
  expire: 'escalation',
  wait: 'direct',
  remindBeforeMinutes: WORDS,
  inWorkingDays: 'working-days',
  timeZone: 'working-days',
} satisfies Defined<keyof Deadline | Deadline['onExpiry']>);

expectTypeOf({
  user: 'plain',
  role: 'role',
  chosen: 'direct',
  external: 'address',
  group: 'group',
  field: 'outsiders',
  manager: 'manager',
  'space-permission': 'space-permission',
  'page-owner': 'page-owner',
  table: 'table-values',
} satisfies Defined<StepDefinition['asks']['type']>);

expectTypeOf({
  all: 'whole-role',
  any: 'either',
  'all-responded': 'all-responded',
  number: 'number',
  percent: 'percent',
  named: 'named',
  'any-of': 'any-of',
  fail: 'fail',
  type: 'either',
} satisfies Defined<Quorum['type'] | keyof Quorum>);

expectTypeOf({
  requester: 'plain',
  assignee: 'involved',
  reporter: 'involved',
  'last-editor': 'involved',
  'earlier-deciders': 'earlier-deciders',
} satisfies Defined<StepExclusion>);
