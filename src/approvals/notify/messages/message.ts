import type { Instant, PersonId } from '../../../base/shared/brand';
import { shortListParts } from '../../../base/shared/format';
import { stepLabel } from '../../../base/shared/steps/step-names';
import { CLOSED_STATES } from '../../../base/shared/text/closed-states';
import type { Notification, PlannedNotification } from '../../../messaging/core/model';
import { readyAtOf } from '../../../messaging/core/quiet';
import { readsFromOutside } from '../../../messaging/core/stored-access';
import type { Statement } from '../../../messaging/templates/catalog';
import type { MessageContent } from '../../../messaging/templates/content';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { ATTACHMENT, ATTACHMENTS } from '../../../site/subjects/core/attachments';
import { partName } from '../../../site/subjects/core/change-text';
import { sectionsAsReadBy } from '../../../site/subjects/core/comparison/change-section';
import type { ContentChange } from '../../../site/subjects/core/model';
import type { FieldNames } from '../../../site/subjects/reading/field-names';
import { isTrial } from '../../core/approval';
import { closingVersionOf } from '../../core/content/page-versions';
import { stepOverdueSince } from '../../core/deadlines/overdue';
import { isDirect } from '../../core/direct';
import type { Approval, Step } from '../../core/model';
import { type DecidedApprover, isObjection } from '../../core/steps/steps';
import { voidReasonOf } from '../../core/verdict/verdict';
import { DECIDED, decidedText } from '../../core/words';
import { type ApprovalCard, formerHolderOf } from '../card';
import { approvalCatalog, type MessageType, type Values } from '../catalog';
import type { OfferedActions } from '../slack/buttons';
import type { NoticeOption } from '../words/advice';
import { duePhrase } from '../words/due';
import { latestChangesOf, latestSectionsOf } from '../words/sections';
import { hasOnlyApprover, progressText, shownTally, TRIAL_RESULT, tallyText } from '../words/status';
import { detailsFor } from './details';

/**
 * What all messages about an approval are built from. A `Phrase` is a list of texts, people, and times, which Slack,
 * email, and comments each format in their own way.
 *
 * A message's body comes from a template, which a site can reword. Its main other parts are:
 * - `notes`: fixed lines below the body.
 * - `quotes`: further lines, only in a private message to a reader who can open the subject.
 * - `facts`: the small print.
 * - `details`: lines below the small print, such as one for each decision.
 * - `offers`: the actions that become buttons.
 */

/**
 * The data that a message is built from. A planned row that isn't stored yet is enough to find out who the message
 * mentions.
 */
export type MessageSource = {
  readonly approval: Approval;
  /** The notification. It has no `recipient` in a channel, and is `hidden` if its reader may not see the subject. */
  readonly row: PlannedNotification & Partial<Notification>;
  /** Comment texts, keyed by the sequence number of their decision or question. */
  readonly comments?: ReadonlyMap<number, string>;
  /** The same texts, for quoting an earlier comment and the reply to it in a request. */
  readonly remarks?: ReadonlyMap<number, string>;
  readonly fieldNames?: FieldNames;
  /** Set for Slack, if the site keeps content out of it. The message then says where else to look. */
  readonly isTitlesOnly?: boolean;
  /** The labels that Baton has put on the subject. Set only for the notice that names them. */
  readonly addedLabels?: readonly string[];
  /** The approvers whose step ended before its request had arrived. Set only for the notices of an outcome. */
  readonly unreached?: readonly PersonId[];
  /** The people whose decisions no longer count. Set only for the reply that reports it. */
  readonly undone?: readonly PersonId[];
  /**
   * Emails omit other approvers' progress. Mail services recognize a retry by its identical text, and progress can
   * change between attempts.
   */
  readonly isEmail?: boolean;
  /** Set for an external approver. */
  readonly company?: string;
  /** A name for a subject that is gone. Set only for the person who made the request. */
  readonly knownName?: string;
};

/** A message's content, independent of where it is shown, and the actions that it offers the reader. */
export type ApprovalMessage = MessageContent & {
  readonly offers?: OfferedActions;
  /** What the reader of a notice can do. It follows the notes, and the notice's line in a list has it too. */
  readonly advice?: readonly Phrase[];
  /** Joins the advice if the reader has Request again. Other readers are told whom to ask, or what is in the way. */
  readonly howToRestart?: string;
  /** What else can help. Each reader of a notice is told which of these they can do, and whom to ask for the rest. */
  readonly options?: readonly NoticeOption[];
  /** Leads the small print in Slack, and the table of facts in an email. */
  readonly page?: Pick<ApprovalCard, 'space' | 'version'>;
};

/** The step without the decisions that were made after `at`. */
export const asOf = (step: Step, at: Instant): Step => ({
  ...step,
  approvers: step.approvers.map((approver) => {
    const decidedLater = approver.decision !== undefined && approver.decision.at > at;
    return decidedLater ? { ...approver, decision: undefined } : approver;
  }),
});

/**
 * Since when the message's step is overdue, if it is. An email created before the deadline still shows the step as due,
 * so that a retry has the same text.
 */
export function overdueIn({ approval, row, isEmail }: MessageSource): Instant | undefined {
  const since = stepOverdueSince(approval.steps[row.step]);
  return isEmail && since !== undefined && (readyAtOf(row) ?? since) < since ? undefined : since;
}

/** Builds a message from the catalog's template `type`. `values` add to the variables that every template has. */
export function say(source: MessageSource, type: MessageType, values: Values = {}): ApprovalMessage {
  const { approval, row, isEmail } = source;
  const overdueSince = overdueIn(source);
  const { definition, requester, steps, subject } = approval;
  const step = steps[row.step];
  // An email uses the counts from its first attempt, so that a retry has the same text.
  const frozenAt = isEmail ? readyAtOf(row) : undefined;
  const counts = step && shownTally(frozenAt === undefined ? step : asOf(step, frozenAt));
  const common: Values = {
    isVote: step?.vote !== undefined,
    approvals: counts?.approved,
    needed: counts?.needed,
    definition: definition.name,
    requester,
    isRequester: row.recipient === requester,
    step: step && steps.length > 1 ? stepLabel(step.name) : undefined,
    kind: step?.vote === undefined ? 'Approval' : 'Vote',
    due: step?.status === 'open' && overdueSince === undefined ? duePhrase(approval, step.clock?.dueAt) : undefined,
    overdueSince: duePhrase(approval, overdueSince),
    since: step?.status === 'open' ? step.openedAt : undefined,
  };
  const version = closingVersionOf(approval);
  const fieldValues = { ...detailsFor(approval, row), version: version === undefined ? undefined : [`${version}`] };
  return {
    ...statementOf(approval, type, { ...common, ...values }),
    about: subject,
    fieldValues,
    facts: [definitionFact(approval)],
  };
}

const SAYS_APPROVED: readonly MessageType[] = ['approved', 'vote-closed', 'channel-outcome', 'news', 'news-vote'];

/** Replaces the outcome of the test in Get started, which must not read like a real one. */
const TEST_WORKED = { id: 'approval.trial', name: 'Test', label: 'The test worked', body: TRIAL_RESULT };

/**
 * While an approval doesn't count, its outcome is headed with the reason. The catalog doesn't have that template's ID,
 * so no site's text can replace it and say "Approved".
 */
function statementOf(approval: Approval, type: MessageType, values: Values): Statement {
  const statement = approvalCatalog.say(type, values);
  const isTestDecided = isTrial(approval) && (type === 'approved' || type === 'rejected');
  if (isTestDecided) return { ...statement, template: { ...statement.template, ...TEST_WORKED } };
  const voidReason = voidReasonOf(approval);
  if (voidReason === undefined || !SAYS_APPROVED.includes(type)) return statement;
  const label = CLOSED_STATES[voidReason].heading;
  return { ...statement, template: { ...statement.template, id: 'approval.void', name: label, label } };
}

/** The definition's name. Empty for a direct request, which asks chosen people and has no name of its own. */
export const definitionFact = ({ definition }: Approval): string => (isDirect(definition) ? '' : definition.name);

/** The name of the definition and step, followed by the count, which an only approver doesn't need. */
export function stepFacts({ approval, row, isEmail }: MessageSource): readonly string[] {
  const step = approval.steps[row.step];
  if (step === undefined) return [definitionFact(approval)];
  const name =
    approval.steps.length > 1 ? `${approval.definition.name}, step ${stepLabel(step.name)}` : definitionFact(approval);
  if (isEmail || hasOnlyApprover(step)) return [name];
  if (step.status === 'open') return [name, progressText(step)];
  return 'closedAt' in step ? [name, ...tallyText(step)] : [name];
}

/** "A, B and C", or "A, B, C and 4 others". */
export const listPhrase = (all: readonly Phrase[], most?: number): Phrase =>
  shortListParts(all, { serialComma: false }, most).flat();

export const nameFor = (reader: PersonId | undefined, person: PersonId, you = 'you'): Phrase =>
  person === reader ? [you] : [{ person }];

export const namesFor = (reader: PersonId | undefined, people: readonly PersonId[], most?: number): Phrase =>
  listPhrase(
    [...new Set(people)].map((person) => nameFor(reader, person)),
    most,
  );

/** Shows people by name instead of @-mentioning them, for small print. */
export const byName = (parts: Phrase): Phrase =>
  parts.map((part) => (typeof part === 'object' && 'person' in part ? { ...part, isByName: true } : part));

export const changedParts = (changes: readonly ContentChange[] = []): Phrase =>
  listPhrase(changes.map((change) => [nameInSentence(change)]));

/** Unlike a field's name, Baton's own word for the watched files has no capital there. */
const nameInSentence = (change: ContentChange): string =>
  change.part === ATTACHMENT && change.name === ATTACHMENTS ? 'attachments' : partName(change);

/** A message that names the changed parts, and shows the changes as approvers get them. */
export function sayChanged(source: MessageSource, type: MessageType, values: Values = {}): ApprovalMessage {
  const { approval, row } = source;
  const message = say(source, type, { ...values, changes: changedParts(latestChangesOf(approval).changes) });
  const maySee = row.recipient !== undefined && !row.hidden && !readsFromOutside(row);
  if (!maySee) return message;
  const sections = sectionsAsReadBy(latestSectionsOf(approval), row.recipient);
  return { ...message, changed: { sections, isFirst: false } };
}

/** A decision with its step. `id` holds the seat, and `decider` is that person or their delegate. */
export type StepDecision = DecidedApprover & { readonly step: Step; readonly decider: PersonId };

/** Oldest first. */
export const decisionsIn = (steps: readonly Step[]): readonly StepDecision[] =>
  steps
    .flatMap((step) =>
      step.approvers.flatMap(({ decision, ...approver }) =>
        decision === undefined ? [] : [{ ...approver, decision, step, decider: decision.by ?? approver.id }],
      ),
    )
    .sort((first, second) => first.decision.sequence - second.decision.sequence);

/** "Cleo approved for Ben". */
export function decisionPhrase({ id, decider, decision, step }: StepDecision, reader?: PersonId): Phrase {
  const made = phrase`${nameFor(reader, decider, 'You')} ${decidedText(step.vote, decision)}`;
  const former = formerHolderOf(step, id);
  if (decider === id) return former === undefined ? made : phrase`${made}, in place of ${nameFor(reader, former)}`;
  return phrase`${made} ${decision.options === undefined ? 'for' : 'as the delegate of'} ${nameFor(reader, id)}`;
}

export const inOrderOfSteps = ({ steps }: Approval, all: readonly StepDecision[]): readonly StepDecision[] =>
  all.toSorted((one, other) => steps.indexOf(one.step) - steps.indexOf(other.step));

/** "Review: ", if there are several steps. */
export const stepPrefix = ({ steps }: Approval, { name }: Step): string => (steps.length > 1 ? `${name}: ` : '');

const MAX_DECISIONS = 9;

/**
 * One line per decision. If there are many, only the latest get a line, with priority for rejections and comments.
 * The rest are shown as a count while their step is open, and by name once it is closed.
 */
export function decisionLines(
  { approval, row, comments }: MessageSource,
  decisions: readonly StepDecision[],
  { isByStep = false } = {},
): MessageContent['details'] {
  if (row.hidden) return [];
  const overflow = decisionsOverLimit(decisions, comments);
  const shown = decisions.filter((entry) => !overflow.includes(entry));
  const ordered = isByStep ? inOrderOfSteps(approval, shown) : shown;
  const lines = ordered.map((entry) => {
    const prefix = isByStep ? stepPrefix(approval, entry.step) : '';
    return {
      text: phrase`${prefix}${decisionPhrase(entry, row.recipient)} (${{ at: entry.decision.at }})`,
      comment: comments?.get(entry.decision.sequence),
      isWhole: isObjection(entry.step, entry.decision),
    };
  });
  if (overflow.some(({ step }) => step.status === 'open'))
    return [{ text: [`${overflow.length} earlier decisions`] }, ...lines];
  return [...lines, ...groupedLines(overflow, row.recipient).map((text) => ({ text }))];
}

/** The least important decisions, which get no line of their own. Summarizing only one would save no line. */
function decisionsOverLimit(
  decisions: readonly StepDecision[],
  comments: MessageSource['comments'],
): readonly StepDecision[] {
  if (decisions.length <= MAX_DECISIONS + 1) return [];
  const importanceOf = ({ decision }: StepDecision): number => {
    if (decision.kind === 'reject') return 2;
    return comments?.has(decision.sequence) ? 1 : 0;
  };
  return decisions.toSorted((first, second) => importanceOf(first) - importanceOf(second)).slice(0, -MAX_DECISIONS);
}

/** One line for each kind of decision, such as "12 more approved: A, B, …". */
const groupedLines = (all: readonly StepDecision[], reader: PersonId | undefined): readonly Phrase[] =>
  [...Map.groupBy(all, ({ decision }) => decision.kind)].map(([kind, decisions]) => {
    const people = decisions.map(({ decider }) => decider);
    return phrase`${`${people.length} more ${DECIDED[kind]}`}: ${namesFor(reader, people, people.length)}`;
  });
