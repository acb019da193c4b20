import type { Notification } from '../../delivery/core/model';
import type { Mail } from '../../mail/mail-api';
import { oneLine, subjectLine } from '../../mail/text';
import type { People } from '../../people/core/model';
import { emailOf, type Instant, isExternal, type PersonId } from '../../shared/brand';
import { type Html, html } from '../../shared/html';
import { formatUtc } from '../../time/instant';
import type { Approval, Step } from '../core/model';
import { seatOf } from '../core/seat';
import { readersOf } from '../core/steps';
import { NOT_RENEWED, UNREADABLE } from '../core/words';
import { accessNeededText, decisionRemovedText } from '../notify/access-notices';
import { decisionInNotice, type Topic, topicOf } from '../notify/topics';
import {
  closingTexts,
  deadlockText,
  ESCALATION_FAILED,
  isEscalationFailed,
  LOOP_STOPPED,
  outcomeText,
  partsIn,
  turnText,
} from '../notify/words';

export type MailInput = {
  readonly approval: Approval;
  readonly row: Pick<Notification, 'kind' | 'topic' | 'step' | 'round' | 'recipient' | 'createdAt'>;
  readonly people: People;
  /** The comment on the decision that the email reports. */
  readonly remark?: string | undefined;
};

/** The link in the email: to a product, or to a decision page for external approvers. */
export type Destination =
  | { readonly place: 'work-item' | 'page'; readonly url: string }
  /** `until`: when the link expires. */
  | { readonly place: 'decision-page'; readonly url: string; readonly until: Instant };

const DECIDE: Record<Destination['place'], string> = {
  'work-item': 'Open the work item and decide in its Approvals panel',
  page: 'Open the page and decide under Approvals, below its title',
  'decision-page': 'Open your page to read it and decide',
};
const VIEW: Record<Destination['place'], string> = {
  'work-item': 'Open the work item to see its approvals',
  page: 'Open the page to see its approvals',
  'decision-page': 'Open your page to see it',
};
const OWN_LINK = 'The link is yours alone: anyone who has it can decide in your name, so do not forward this message.';

const HEADLINE = { approval: 'Approval requested', vote: 'Vote requested', again: 'Asked again' };

/**
 * A mail service recognizes a retry by its text, so the email describes the time of the notification, not of the
 * attempt.
 */
export function renderMail(input: MailInput, destination: Destination): Mail {
  const { headline, sentences, facts } = contentOf(input);
  const call = (mayDecide(input) ? DECIDE : VIEW)[destination.place];
  const warnings =
    destination.place === 'decision-page' ? [OWN_LINK, `It works until ${formatUtc(destination.until)}.`] : [];
  return {
    subject: subjectLine(headline),
    text: [
      ...sentences,
      '',
      ...facts.map(([label, value]) => `${label}: ${value}`),
      '',
      `${call}:`,
      destination.url,
      ...(warnings.length === 0 ? [] : ['', ...warnings]),
      '',
    ].join('\n'),
    html: html`${paragraphs(sentences)}<p>${lines(facts)}</p><p><a href="${destination.url}">${call}</a></p>${paragraphs(warnings)}`
      .markup,
  };
}

/**
 * One line, for places that only take a comment. It leaves out the approver's remark, because everyone there could read
 * it.
 */
export function renderMention({ remark: _, ...input }: MailInput): string {
  const call = `${(mayDecide(input) ? DECIDE : VIEW).page}.`;
  return [...contentOf(input).sentences, call].join(' ');
}

const paragraphs = (sentences: readonly string[]): readonly Html[] => sentences.map((each) => html`<p>${each}</p>`);

const lines = (facts: MailContent['facts']): readonly Html[] =>
  facts.map(([label, value], index) => html`${index === 0 ? '' : html`<br>`}${label}: ${value}`);

function contentOf(input: MailInput): MailContent {
  const { approval, row } = input;
  const about = aboutOf(approval);
  const what = oneLine(`${approval.definition.name} for ${about}`);
  const words =
    row.kind === 'notice' ? noticeContent(approval, row, noticeContext(input, what)) : requestContent(input, what);
  return {
    headline: words.headline,
    sentences: words.sentences.map(oneLine),
    facts: [['About', about], ...words.facts].map(([label = '', value = '']) => [label, oneLine(value)]),
  };
}

function noticeContext({ approval, row, people, remark }: MailInput, about: string) {
  const decided = decisionInNotice(approval, row);
  const decider = decided === undefined ? undefined : nameOf(people, decided.decision.by ?? decided.id);
  return { about, decider, remark, people };
}

function requestContent({ approval, row, people }: MailInput, about: string): MailContent {
  const step = approval.steps[row.step];
  const what = step?.vote === undefined ? 'approval' : 'vote';
  const asker = nameOf(people, approval.requester) ?? 'A colleague';
  const inPlaceOf = approverFor(approval, row);
  const place =
    inPlaceOf === undefined ? [] : [`You are asked in place of ${nameOf(people, inPlaceOf) ?? 'a colleague'}.`];
  if (inPlaceOf !== undefined && row.recipient === approval.requester) place.push('This is your own request.');
  const isReminder = row.kind === 'reminder';
  return {
    headline: `${isReminder ? 'Reminder: ' : ''}${HEADLINE[isAgain(step, row) ? 'again' : what]}: ${about}`,
    sentences: [
      `${isReminder ? 'Reminder: ' : ''}${asker} asks for your ${what}: ${approval.definition.name}, step ${step?.name ?? ''}.`,
      ...(isAgain(step, row) ? [againText(approval)] : []),
      ...place,
      ...addedText({ approval, row, people }),
    ],
    facts: dueOf(approval, row.step),
  };
}

const isAgain = (step: Step | undefined, { kind, recipient }: MailInput['row']): boolean =>
  kind === 'request' && recipient !== undefined && step !== undefined && (readersOf(step).get(recipient) ?? 0) > 0;

function againText({ askedAgain }: Approval): string {
  const parts = partsIn(askedAgain?.changes ?? []);
  return parts === '' ? 'You are asked again.' : `You are asked again, because this was changed: ${parts}.`;
}

/** Who added the reader as an approver, and why. */
function addedText({ approval, row, people }: MailInput): readonly string[] {
  const place = approval.steps[row.step]?.approvers.find(({ id, left }) => id === row.recipient && left === undefined);
  if (place?.called === undefined) return [];
  const { by, reason } = place.called;
  return [`${nameOf(people, by) ?? 'A colleague'} had you asked: “${reason}”`];
}

function dueOf({ steps }: Approval, index: number): MailContent['facts'] {
  const step = steps[index];
  const clock = step !== undefined && 'clock' in step ? step.clock : undefined;
  return clock === undefined ? [] : [['Due', formatUtc(clock.dueAt)]];
}

function mayDecide({ approval, row }: MailInput): boolean {
  if (row.recipient === undefined) return false;
  return seatOf(approval, row.recipient, { at: row.createdAt, only: row.kind === 'notice' ? undefined : row.step }).ok;
}

/** The approver for whom the reader is a delegate. */
function approverFor(approval: Approval, { recipient, step, createdAt }: MailInput['row']): PersonId | undefined {
  if (recipient === undefined) return undefined;
  const seat = seatOf(approval, recipient, { at: createdAt, only: step });
  return seat.ok && seat.value.approver.id !== recipient ? seat.value.approver.id : undefined;
}

const nameOf = (people: People, id: PersonId): string | undefined =>
  isExternal(id) ? emailOf(id) : people.get(id)?.name;

const aboutOf = ({ subject }: Approval): string =>
  oneLine([subject.key, subject.title].filter((part) => part !== '').join(' '));

/** The content of an email before it is rendered as text and HTML. */
type MailContent = {
  readonly headline: string;
  readonly sentences: readonly string[];
  readonly facts: readonly (readonly [label: string, value: string])[];
};

const OUTCOME: Record<Approval['status'], readonly [headline: string, verdict: string]> = {
  pending: ['Pending again', 'is pending again, because a decision no longer counts'],
  approved: ['Approved', 'was approved'],
  rejected: ['Rejected', 'was rejected'],
  expired: ['Expired', 'expired before it was decided'],
  cancelled: ['Cancelled', 'was cancelled'],
};

type NoticeRow = Pick<Notification, 'topic' | 'step' | 'round'>;

type NoticeContext = {
  readonly about: string;
  readonly people: People;
  /** The person who requested changes or rejected, if known. */
  readonly decider?: string | undefined;
  readonly remark?: string | undefined;
};

function noticeContent(
  approval: Approval,
  { step: index, ...notice }: NoticeRow,
  { about, decider, remark, people }: NoticeContext,
): MailContent {
  const { definition, status } = approval;
  const step = approval.steps[index];
  const which = step === undefined ? '' : `, step ${step.name}`;
  const [outcome, verdict] = OUTCOME[status];
  const WORDS: Record<Topic, readonly [headline: string, ...sentences: string[]]> = {
    outcome: [
      outcome,
      `${definition.name} ${verdict}${decider === undefined ? '' : ` by ${decider}`}.`,
      ...(remark === undefined ? [] : [`“${remark}”`]),
      ...detailsOf(approval),
    ],
    'changes-requested': [
      'Changes requested',
      `${decider ?? 'Someone'} asks for changes before ${definition.name} can go on${which}.`,
      ...(remark === undefined ? [] : [`“${remark}”`]),
      'Make them, and then resubmit the step. The approval waits until you do.',
    ],
    'vote-turn': [
      'Your turn to close the vote',
      `The vote of ${definition.name}${which} waits for you.`,
      ...(step === undefined ? [] : [turnText(step)]),
      'Close it in the approval: until then the vote goes on.',
    ],
    deadlock: [
      isEscalationFailed(step) ? ESCALATION_FAILED : 'Approval cannot go on',
      `This is about ${definition.name}.`,
      deadlockText(step),
    ],
    'no-access': ['Access needed', `This is about ${definition.name}.`, UNREADABLE[approval.subject.kind]],
    'approver-no-access': [
      'Access needed',
      `This is about ${definition.name}.`,
      accessNeededText(approval, { ...notice, step: index }, (id) => nameOf(people, id)),
    ],
    'decision-removed': [
      'Decision not counted',
      `This is about ${definition.name}.`,
      decisionRemovedText(approval, (id) => nameOf(people, id)),
    ],
    'content-changed': [
      'Content changed',
      `The content changed after ${definition.name} was started. What was decided stays decided.`,
    ],
    outdated: [
      'Approval outdated',
      `The content changed after ${definition.name} was started, so it can no longer be decided.`,
      'Restart the approval with the new content, or cancel it.',
    ],
    'asked-again': [
      'Approval starts over',
      `The content changed after ${definition.name} was started, so everybody is asked again.`,
    ],
    renewing: ['Approval due for renewal', `The result of ${definition.name} ends soon${renewalOf(approval)}`],
    lapsed: [
      'Approval no longer valid',
      `The result of ${definition.name} is no longer valid. Start a new approval where one is needed.`,
    ],
    'loop-stopped': ['Approval not started again', `${definition.name} did not start by itself. ${LOOP_STOPPED}`],
  };
  const [headline, ...sentences] = WORDS[topicOf(notice) ?? 'outcome'];
  return { headline: `${headline}: ${about}`, sentences, facts: [] };
}

/** Details that the headline leaves out. */
const detailsOf = (approval: Approval): readonly string[] =>
  approval.status === 'expired' ? [outcomeText(approval)] : closingTexts(approval.steps);

function renewalOf(approval: Approval): string {
  const fault = approval.status === 'pending' ? undefined : approval.notRenewed;
  return fault === undefined
    ? ', so a new approval was started.'
    : `, and no new approval could be started: ${NOT_RENEWED[fault]}`;
}
