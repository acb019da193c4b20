import type { Instant, PersonId } from '../../../base/shared/brand';
import { listParts } from '../../../base/shared/format';
import { stepLabel } from '../../../base/shared/steps/step-names';
import type { Notification, PlannedNotification } from '../../../messaging/core/model';
import { readsFromOutside } from '../../../messaging/core/stored-access';
import type { MessageContent } from '../../../messaging/templates/content';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { partName } from '../../../site/subjects/core/change-text';
import type { ContentChange } from '../../../site/subjects/core/model';
import type { FieldNames } from '../../../site/subjects/reading/field-names';
import { stepOverdueSince } from '../../core/deadlines/overdue';
import { isDirect } from '../../core/direct';
import type { Approval, Step } from '../../core/model';
import { tally } from '../../core/steps/quorum';
import type { DecidedApprover } from '../../core/steps/steps';
import { DECIDED, decidedText } from '../../core/words';
import { type ApprovalCard, formerHolderOf } from '../card';
import { approvalCatalog, type MessageType, type Values } from '../catalog';
import type { OfferedActions } from '../slack/buttons';
import { duePhrase } from '../words/due';
import { latestChangesOf, latestSectionsOf } from '../words/sections';
import { hasOnlyApprover, progressText, tallyText } from '../words/status';
import { detailsFor } from './details';

/**
 * The data that a message is built from. A planned row that isn't stored yet is enough to find out who the message
 * mentions.
 */
export type MessageSource = {
  readonly approval: Approval;
  readonly row: PlannedNotification & Partial<Notification>;
  /** Comment texts, keyed by the sequence number of their decision or question. */
  readonly comments?: ReadonlyMap<number, string>;
  /** The same texts, for quoting an earlier comment and the reply to it in a request. */
  readonly remarks?: ReadonlyMap<number, string>;
  readonly fieldNames?: FieldNames;
  /**
   * Emails omit other approvers' progress. Mail services recognize a retry by its identical text, and progress can
   * change between attempts.
   */
  readonly isEmail?: boolean;
  /** Set for an external approver. */
  readonly company?: string;
  /** The subject's name at the time of the request. Set only for the person who made the request. */
  readonly knownName?: string;
};

/** A message's content, independent of where it is shown, and the actions that it offers the reader. */
export type ApprovalMessage = MessageContent & {
  readonly offers?: OfferedActions;
  /** Leads the small print in Slack, and the table of facts in an email. */
  readonly page?: Pick<ApprovalCard, 'space' | 'version'>;
};

/** The step without the decisions that were made after `at`. */
export const asOf = (step: Step, at: Instant): Step => ({
  ...step,
  approvers: step.approvers.map((each) => ((each.decision?.at ?? at) > at ? { ...each, decision: undefined } : each)),
});

/** An email created before the deadline still shows the step as due, so that a retry has the same text. */
export function overdueIn({ approval, row, isEmail }: MessageSource): Instant | undefined {
  const since = stepOverdueSince(approval.steps[row.step]);
  return isEmail && since !== undefined && (row.createdAt ?? since) < since ? undefined : since;
}

export function say(source: MessageSource, type: MessageType, values: Values = {}): ApprovalMessage {
  const { approval, row, isEmail } = source;
  const overdueSince = overdueIn(source);
  const { definition, requester, steps, subject } = approval;
  const step = steps[row.step];
  // An email uses the counts from when it was created, so that a retry has the same text.
  const counts = step && tally(isEmail && row.createdAt !== undefined ? asOf(step, row.createdAt) : step);
  const common: Values = {
    isVote: step?.vote !== undefined,
    approvals: counts?.approved,
    needed: counts?.needed,
    definition: definition.name,
    requester,
    step: step && steps.length > 1 ? stepLabel(step.name) : undefined,
    kind: step?.vote === undefined ? 'Approval' : 'Vote',
    due: step?.status === 'open' && overdueSince === undefined ? duePhrase(approval, step.clock?.dueAt) : undefined,
    overdueSince: duePhrase(approval, overdueSince),
    since: step?.status === 'open' ? step.openedAt : undefined,
  };
  const { version } = approval.basis;
  const fieldValues = { ...detailsFor(approval, row), version: version === undefined ? undefined : [`${version}`] };
  return {
    ...approvalCatalog.say(type, { ...common, ...values }),
    about: subject,
    fieldValues,
    facts: [definitionFact(approval)],
  };
}

/** Empty for a direct request, whose name says nothing. */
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

const MAX_LISTED = 3;

/** "A, B and C", or "A, B, C and 4 others". */
export function listPhrase(all: readonly Phrase[], most = MAX_LISTED): Phrase {
  const shown = all.length > most + 1 ? [...all.slice(0, most), [`${all.length - most} others`]] : all;
  return listParts(shown, { serialComma: false }).flat();
}

export const nameFor = (reader: PersonId | undefined, person: PersonId, you = 'you'): Phrase =>
  person === reader ? [you] : [{ person }];

export const namesFor = (reader: PersonId | undefined, people: readonly PersonId[], most?: number): Phrase =>
  listPhrase(
    [...new Set(people)].map((person) => nameFor(reader, person)),
    most,
  );

/** For small print, where mentions would stand out. */
export const byName = (parts: Phrase): Phrase =>
  parts.map((part) => (typeof part === 'object' && 'person' in part ? { ...part, isByName: true } : part));

export const changedParts = (changes: readonly ContentChange[] = []): Phrase =>
  listPhrase(changes.map((change) => [partName(change)]));

/** A message that names the changed parts, and shows the changes as approvers get them. */
export function sayChanged(source: MessageSource, type: MessageType, values: Values = {}): ApprovalMessage {
  const { approval, row } = source;
  const message = say(source, type, { ...values, changes: changedParts(latestChangesOf(approval).changes) });
  const maySee = row.recipient !== undefined && !row.hidden && !readsFromOutside(row);
  return maySee ? { ...message, changed: { sections: latestSectionsOf(approval), isFirst: false } } : message;
}

export type StepDecision = DecidedApprover & { readonly step: Step; readonly decider: PersonId };

/** Oldest first. */
export const decisionsIn = (steps: readonly Step[]): readonly StepDecision[] =>
  steps
    .flatMap((step) =>
      step.approvers.flatMap(({ decision, ...each }) =>
        decision === undefined ? [] : [{ ...each, decision, step, decider: decision.by ?? each.id }],
      ),
    )
    .sort((one, other) => one.decision.sequence - other.decision.sequence);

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
  all: readonly StepDecision[],
  { isByStep = false } = {},
): MessageContent['details'] {
  if (row.hidden) return [];
  const rankOf = ({ decision }: StepDecision) =>
    decision.kind === 'reject' ? 2 : Number(comments?.has(decision.sequence) === true);
  const ranked = [...all].sort((one, other) => rankOf(one) - rankOf(other));
  const rest = all.length > MAX_DECISIONS + 1 ? ranked.slice(0, -MAX_DECISIONS) : [];
  const shown = all.filter((each) => !rest.includes(each));
  const lines = (isByStep ? inOrderOfSteps(approval, shown) : shown).map((each) => ({
    text: phrase`${isByStep ? stepPrefix(approval, each.step) : ''}${decisionPhrase(each, row.recipient)} (${{ at: each.decision.at }})`,
    comment: comments?.get(each.decision.sequence),
  }));
  if (rest.some(({ step }) => step.status === 'open'))
    return [{ text: [`${rest.length} earlier decisions`] }, ...lines];
  return [...lines, ...groupedLines(rest, row.recipient).map((text) => ({ text }))];
}

/** One line for each kind of decision, such as "12 more approved: A, B, …". */
const groupedLines = (all: readonly StepDecision[], reader: PersonId | undefined): readonly Phrase[] =>
  [...new Set(all.map(({ decision }) => decision.kind))].map((kind) => {
    const people = all.flatMap(({ decider, decision }) => (decision.kind === kind ? [decider] : []));
    return phrase`${`${people.length} more ${DECIDED[kind]}`}: ${namesFor(reader, people, people.length)}`;
  });
