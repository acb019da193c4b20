import type { InputBlock, KnownBlock, ModalView, MrkdwnElement, PlainTextOption } from '@slack/types';
import { isExternal, type PersonId } from '../../base/shared/brand';
import { stepFact } from '../../base/shared/steps/step-names';
import { addressesIn } from '../../base/shared/text/addresses';
import { deadlineText, zoneIn } from '../../messaging/blocks/deadline';
import {
  context,
  label,
  mrkdwn,
  nameOfSubject,
  personIn,
  plain,
  section,
  shortNameOf,
  slackDate,
} from '../../messaging/blocks/elements';
import { clip } from '../../messaging/blocks/limits';
import { linkedBlock } from '../../messaging/blocks/links';
import { title } from '../../messaging/bridge/views';
import { changeBlocks } from '../../messaging/templates/changes';
import type { People } from '../../site/people/core/model';
import { needsComment } from '../core/commands/checks';
import { MAX_QUESTION_CHARS, type Question } from '../core/commands/questions';
import { customerOf, isForCustomer, publicWordsText } from '../core/customer';
import type { Vote } from '../core/definition';
import { isDirect } from '../core/direct';
import { type Approval, type DecisionKind, MAX_COMMENT_CHARS, MAX_REASON_CHARS, type OpenStep } from '../core/model';
import { isOwnRequest, type Seat } from '../core/steps/seat';
import { canReject, isEscalatedTo } from '../core/steps/steps';
import { DECISION_LABEL } from '../core/verdict/labels';
import type { CardChanges } from '../notify/card';
import { FORMS } from '../notify/slack/actions';
import { COMMENT, OPTIONS, PERSON, REASON, SECOND_STEP } from '../notify/slack/answers';
import { endsText } from '../notify/slack/buttons';
import { fieldBlocks, namedInChanges, namedInFields } from '../notify/slack/fields';
import type { ViewForSlack } from '../notify/slack/view';
import { addedVoterNote } from '../notify/words/answer-notes';
import {
  CONFIRM_TITLE,
  CONFIRM_VOTE_TITLE,
  confirmText,
  earlierFields,
  type ShownChange,
} from '../notify/words/changed';
import { shownDeadline } from '../notify/words/due';
import { withVersion } from '../notify/words/sections';
import { itemOf } from '../notify/words/status';

/**
 * The modals for deciding, reassigning, asking, and answering. `forms.ts` has already checked the reader's access.
 */

const COMMENT_LABEL: Record<DecisionKind, string> = {
  approve: 'Comment',
  reject: 'Why are you rejecting this?',
  'request-changes': 'What should change?',
  abstain: 'Comment',
  vote: 'Comment',
};

export async function renderDecisionForm(
  approval: ViewForSlack<Approval>,
  seat: Seat,
  { kind, by, change, sections = [] }: { kind: DecisionKind; by: PersonId } & CardChanges,
  findPeople: (ids: readonly PersonId[]) => Promise<People>,
): Promise<ModalView> {
  const { definition, subject } = approval;
  const { step, approver } = seat;
  const named = [...(approver.id === by ? [] : [approver.id]), ...namedInFields(approval), ...namedInChanges(sections)];
  const customer = isForCustomer(approval, kind) ? customerOf(approval) : undefined;
  if (customer !== undefined) named.push(customer);
  // Only a due date without a time needs the reader's zone.
  if (approval.due !== undefined) named.push(by);
  const people: People = named.length === 0 ? new Map() : await findPeople(named);
  const customerHint = publicWordsText(customer && people.get(customer)?.name);
  const factsForDelegate = approver.id === by ? [] : delegateFacts(approval, seat, by, people);
  const facts = isDirect(definition) ? [] : [plain(definition.name, 150), ...stepFacts(approval, step)];
  return {
    type: 'modal',
    title: title(DECISION_LABEL[kind]),
    submit: label(DECISION_LABEL[kind]),
    close: label('Cancel'),
    blocks: [
      section(nameOfSubject(subject) || definition.name),
      ...changeBlocks(withVersion(sections, change), people),
      ...(isExternal(by) ? [] : fieldBlocks(approval, people, earlierFields(approval, approver, change))),
      ...confirmationBlocks(approval, kind, change),
      ...overruleWarningBlocks(approval, step, kind),
      ...context([...facts, ...factsForDelegate, ...dueFacts(approval, step, zoneIn(people, by))]),
      ...(kind === 'vote' ? voteBlocks(seat, by) : []),
      {
        ...commentInput(COMMENT_LABEL[kind], needsComment(step, kind)),
        hint: isForCustomer(approval, kind) ? plain(customerHint, 2_000) : undefined,
      },
    ],
  };
}

function confirmationBlocks({ subject }: Approval, kind: DecisionKind, change: ShownChange | undefined): KnownBlock[] {
  if (!change?.isSinceAsked || (kind !== 'approve' && kind !== 'vote')) return [];
  const question = kind === 'vote' ? CONFIRM_VOTE_TITLE : CONFIRM_TITLE;
  return [{ type: 'section', text: mrkdwn(`*${question}* ${confirmText(subject)}`) }];
}

/** Warns that a rejection would also end other approvals of the subject. */
const overruleWarningBlocks = ({ listing }: Approval, step: Seat['step'], kind: DecisionKind): KnownBlock[] =>
  listing?.ends && canReject(step, kind) ? [{ type: 'section', text: mrkdwn(endsText(listing.ends, slackDate)) }] : [];

const stepFacts = ({ steps }: Approval, { name }: OpenStep): ReturnType<typeof plain>[] =>
  steps.length === 1 ? [] : [plain(stepFact(name), 150)];

/** Tells a delegate who they are deciding for, and points out if they are also the requester. */
const delegateFacts = (approval: Approval, seat: Seat, by: PersonId, people: People): MrkdwnElement[] => [
  mrkdwn(`For ${personIn(people, seat.approver.id)}`),
  ...(isOwnRequest(approval, seat, by) ? [mrkdwn('*This is your own request*')] : []),
];

function dueFacts(approval: Approval, { clock }: OpenStep, timeZone: string | undefined): MrkdwnElement[] {
  if (clock === undefined) return [];
  const due = deadlineText(shownDeadline(approval, clock.dueAt), timeZone);
  return [mrkdwn(`${clock.overdue ? 'Overdue since' : 'Due'} ${due}`)];
}

/** An approver added by escalation decides alone, so they can choose only one option. */
const isSingleChoice = ({ step, approver }: Seat) => step.vote?.choice === 'single' || isEscalatedTo(step, approver);

/** Slack allows at most ten radio buttons or checkboxes. With more options than that, a menu is used instead. */
const MAX_BOXES = 10;

function voteBlocks(seat: Seat, by: PersonId): KnownBlock[] {
  const { vote } = seat.step;
  if (vote === undefined) return [];
  const note = addedVoterNote(seat, by);
  return [...context(note === undefined ? [] : [plain(note, 300)]), optionInput(vote, isSingleChoice(seat))];
}

function optionInput(vote: Vote, single: boolean): InputBlock {
  const element = { type: elementOf(vote, single), action_id: OPTIONS, options: vote.options.map(toOption) };
  return { type: 'input', block_id: OPTIONS, label: label(single ? 'Your vote' : 'Your votes'), element };
}

type ChoiceElement = 'radio_buttons' | 'static_select' | 'checkboxes' | 'multi_static_select';

function elementOf({ options }: Vote, single: boolean): ChoiceElement {
  const fits = options.length <= MAX_BOXES;
  if (single) return fits ? 'radio_buttons' : 'static_select';
  return fits ? 'checkboxes' : 'multi_static_select';
}

function toOption({ name, rejects }: Vote['options'][number], index: number): PlainTextOption {
  const description = rejects ? { description: label('If this wins, the approval is rejected.') } : {};
  return { text: plain(clip(name, 75) || `Option ${index + 1}`, 75), value: String(index), ...description };
}

function commentInput(name: string, required: boolean, maxChars = MAX_COMMENT_CHARS): InputBlock {
  return {
    type: 'input',
    block_id: COMMENT,
    optional: !required,
    label: label(name),
    element: {
      type: 'plain_text_input',
      action_id: COMMENT,
      multiline: true,
      max_length: maxChars,
    },
  };
}

/** The chosen person's account is found only after the form has closed, so the form asks in advance. */
const SECOND_STEP_INPUT: InputBlock = {
  type: 'input',
  block_id: SECOND_STEP,
  optional: true,
  label: label('If they also have a say in another step'),
  element: { type: 'checkboxes', action_id: SECOND_STEP, options: [{ text: label('Reassign anyway'), value: 'yes' }] },
};

export const reassignForm = ({ subject, steps }: ViewForSlack<Approval>): ModalView => ({
  type: 'modal',
  title: title(FORMS['reassign-approval'].title),
  submit: label('Reassign'),
  close: label('Cancel'),
  blocks: [
    {
      type: 'input',
      block_id: PERSON,
      label: plain(`Who should decide on ${shortNameOf(subject)}?`, 150),
      element: { type: 'users_select', action_id: PERSON },
    },
    {
      type: 'input',
      block_id: REASON,
      label: label('Reason'),
      element: { type: 'plain_text_input', action_id: REASON, max_length: MAX_REASON_CHARS },
    },
    ...(steps.length > 1 ? [SECOND_STEP_INPUT] : []),
  ],
});

export function questionView(approval: ViewForSlack<Approval>): ModalView {
  const { subject, access } = approval;
  const hints = [
    ...(isForCustomer(approval, 'ask') ? [publicWordsText(undefined, 'question')] : []),
    readersText(approval),
  ];
  return {
    type: 'modal',
    title: title(FORMS['ask-question'].title),
    submit: label('Send question'),
    close: label('Cancel'),
    blocks: [
      ...(access === 'yes' ? [section(nameOfSubject(subject) || approval.definition.name)] : []),
      { ...commentInput('Your question', true, MAX_QUESTION_CHARS), hint: plain(hints.join(' '), 2_000) },
    ],
  };
}

const readersText = ({ subject }: Approval): string =>
  `Everyone who can open this ${itemOf(subject)} can read the question and its answer.`;

export function answerView(
  text: string | undefined,
  approval: ViewForSlack<Approval>,
  { isInternal }: Pick<Question, 'isInternal'>,
): ModalView {
  const hint = isInternal ? readersText(approval) : 'It goes by email to someone outside your company.';
  return {
    type: 'modal',
    title: title(FORMS['answer-question'].title),
    submit: label('Send answer'),
    close: label('Cancel'),
    blocks: [
      linkedBlock(`“${text}”`, isInternal && addressesIn(text ?? '')),
      { ...commentInput('Your answer', true), hint: plain(hint, 2_000) },
    ],
  };
}
