/** A new command or option of a definition doesn't compile until the explorer plays it, or this file says why not. */
import { expectTypeOf } from 'vitest';
import type { ApprovalCommand } from '../../src/approvals/core/command';
import type {
  ApproverSource,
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
import type { SetupName } from '../model/setups';
import type { Action } from '../model/story';

type Not = `Not explored: ${string}`;
/** An action that leads to each command. */
type Played<Names extends string> = Record<Names, Action['do'] | Not>;
/** A definition that uses each option. */
type Defined<Names extends string> = Record<Names, SetupName | Not>;

const WORDS: Not = 'Not explored: it only changes what people read';
const VOTES: Not = 'Not explored: the simulated days play votes';
const QUORUMS: Not = 'Not explored: a table test counts each kind of quorum';
const LOOKUPS: Not = 'Not explored: it only changes who is looked up, as a role or a list of people does';
const CALENDARS: Not = 'Not explored: it only changes when a clock is due';
const FINGERPRINTS: Not = 'Not explored: it only changes what counts as an edit';
const READS: Not = 'Not explored: here, the subject is always open and readable';

expectTypeOf({
  decide: 'approve',
  withdraw: 'undo',
  resubmit: 'resubmit',
  cancel: 'cancel',
  reassign: 'reassign',
  'reassign-in-slack': 'Not explored: it finds the account, and then is a reassignment',
  'add-approver': 'add',
  'remove-approver': 'remove',
  'move-due-date': 'move-due-date',
  shelve: 'archive',
  staff: 'start',
  observe: 'edit',
  'follow-subject': 'move',
  'follow-conditions': 'edit',
  'follow-sharing': 'secure',
  tick: 'wait',
  'note-requester': 'request-changes',
  replace: 'Not explored: it spans many lines, and the simulated days play it',
  'close-vote': VOTES,
  'note-access': READS,
  'note-closed': READS,
  'adopt-conditions': 'Not explored: it applies only to old records',
  ask: WORDS,
  answer: WORDS,
  remind: WORDS,
  'plan-prompts': WORDS,
  'give-up-renewal': WORDS,
  'stop-loop': WORDS,
} satisfies Played<ApprovalCommand['type'] | ApprovalPersonCommand['type']>);

expectTypeOf({
  approve: 'approve',
  reject: 'reject',
  'request-changes': 'request-changes',
  abstain: 'abstain',
  vote: VOTES,
} satisfies Played<DecisionKind>);

expectTypeOf({
  id: 'plain',
  scope: 'plain',
  steps: 'two-steps',
  terms: 'plain',
  startWhen: 'Not explored: an automatic start is a start',
  name: WORDS,
  description: WORDS,
} satisfies Defined<keyof DefinitionDraft>);

expectTypeOf({
  changes: 'either',
  undoMinutes: 'undo',
  validity: 'validity',
  portal: 'Not explored: the owner gets only a requester’s rights, and the portal shows the verdict',
  onApproved: 'plain',
  onRejected: 'Not explored: its actions say nothing about "approved"',
  calendar: CALENDARS,
  details: WORDS,
  delivery: WORDS,
} satisfies Defined<keyof Terms>);

expectTypeOf({
  onChange: 'either',
  ignore: 'plain',
  tell: 'silence-tell',
  mark: 'silence-mark',
  'ask-again': 'either',
  parts: FINGERPRINTS,
  ignoreMinorEdits: FINGERPRINTS,
  ignoreWhitespace: FINGERPRINTS,
  files: FINGERPRINTS,
} satisfies Defined<keyof ChangePolicy | ChangePolicy['onChange']>);

expectTypeOf({
  together: 'parallel',
  asks: 'plain',
  outsiders: 'outsiders',
  quorum: 'either',
  requestChanges: 'plain',
  abstain: 'direct',
  allow: 'direct',
  comment: 'direct',
  exclude: 'plain',
  when: 'conditional',
  deadline: 'silence-tell',
  vote: VOTES,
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
  inWorkingDays: CALENDARS,
  timeZone: CALENDARS,
} satisfies Defined<keyof Deadline | Deadline['onExpiry']>);

expectTypeOf({
  user: 'plain',
  role: 'role',
  chosen: 'direct',
  external: 'address',
  group: LOOKUPS,
  field: 'outsiders',
  manager: LOOKUPS,
  'space-permission': LOOKUPS,
  'page-owner': LOOKUPS,
} satisfies Defined<ApproverSource['type']>);

expectTypeOf({
  all: 'whole-role',
  any: 'either',
  'all-responded': QUORUMS,
  number: QUORUMS,
  percent: QUORUMS,
  named: QUORUMS,
  'any-of': QUORUMS,
  fail: QUORUMS,
  type: 'either',
} satisfies Defined<Quorum['type'] | keyof Quorum>);

expectTypeOf({
  requester: 'plain',
  assignee: LOOKUPS,
  reporter: LOOKUPS,
  'last-editor': LOOKUPS,
  'earlier-deciders': 'Not explored: the simulated days play it',
} satisfies Defined<StepExclusion>);
