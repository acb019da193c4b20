import { type ReactElement, useState } from 'react';
import type { ShownChangeView } from '../../../../src/app/contract';
import { failureOf, useApprovalMutation } from '../approval/change';
import { isEdited } from '../approval/seen';
import { ShownChange } from '../approval/shown-change';
import { titleOf } from '../approval/turn-text';
import type { ApproverTurn, ShownDecisionKind } from '../approval/turns';
import { usePeople } from '../people/people';
import { approvalTexts } from '../texts/approval';
import { nameInDecision } from '../texts/approval-names';
import { dialogTexts } from '../texts/dialog';
import { formatInstant } from '../ui/dates';
import { type Fact, Facts } from '../ui/facts';
import { Outcome } from '../ui/feedback';
import { refusalAt } from '../ui/refusals';
import { TextAreaField } from '../ui/text-area-field';
import { DialogForm } from './dialog-form';
import type { DialogProps } from './dialogs';
import { OptionsField } from './options-field';

const texts = dialogTexts.decide;
const MAX_COMMENT_CHARS = 2_000;

/** A screen reader speaks the count after every key, so it appears only near the limit. */
const COUNTED_CHARS = 200;

function hintFor(comment: string): string {
  const left = MAX_COMMENT_CHARS - comment.length;
  return left > COUNTED_CHARS ? texts.howToSend : `${texts.charactersLeft(left)} ${texts.howToSend}`;
}

const factsOf = ({ subject, definitionName, isOnlyStep, stepName }: Omit<ApproverTurn, 'task'>): readonly Fact[] => [
  subject && definitionName,
  !isOnlyStep && texts.step(stepName),
];

const versionOf = (change: ShownChangeView | undefined): Fact =>
  change?.version !== undefined && approvalTexts.version(change.version);

/**
 * If the content has changed, the dialog asks the viewer to confirm their approval or vote. Only pages have versions.
 */
const wordsOf = (
  kind: ShownDecisionKind,
  change: ShownChangeView | undefined,
  name: string,
): { title: string; subtitle?: string; effect: string } =>
  change?.isSinceAsked && (kind === 'approve' || kind === 'vote')
    ? { title: texts.changedTitles[kind], subtitle: name, effect: texts.changedAfter(change.version !== undefined) }
    : { title: texts.titles[kind](name), effect: texts.effects[kind] };

function endsOf(kind: ShownDecisionKind, { ends, vote }: DialogProps<'decide'>['task']): string | undefined {
  const canReject = kind === 'reject' || (kind === 'vote' && vote?.options.some(({ rejects }) => rejects));
  return ends && canReject ? texts.ends(formatInstant(ends.startedAt), ends.count) : undefined;
}

function Audience({ isPublic, customer }: { isPublic?: boolean; customer?: string }): ReactElement | null {
  const { nameOf } = usePeople(isPublic ? [customer] : []);
  return isPublic ? (
    <p className="field">
      <strong>{texts.isPublic(customer && nameOf(customer))}</strong>
    </p>
  ) : null;
}

export function DecisionDialog({ kind, task, notes, draft, close, ...turn }: DialogProps<'decide'>): ReactElement {
  const { approvalId, step, subject, seen } = turn;
  const [comment, setComment] = useState(draft);
  const [options, setOptions] = useState<readonly number[]>([]);
  const [wasSubmitted, setSubmitted] = useState(false);
  const mutation = useApprovalMutation((change) => close({ change }));
  const vote = kind === 'vote' ? task.vote : undefined;
  const isRequired = task.explain.includes(kind);
  const isPublic = task.customer?.reads.includes(kind);
  const missing = {
    comment: isRequired && comment.trim() === '' ? texts.enterComment : undefined,
    options: vote && options.length === 0 ? texts.chooseOption : undefined,
  };
  const errorAt = (input: keyof typeof missing): string | undefined =>
    (wasSubmitted ? missing[input] : undefined) ?? refusalAt(mutation.data, input);

  const isStale = isEdited(mutation.data);
  const leave = (): void => close({ draft: comment, isEdited: isStale });

  function send(): void {
    setSubmitted(true);
    if (missing.comment || missing.options) return;
    mutation.mutate({
      call: 'approvals/decide',
      approvalId,
      step,
      decision: kind,
      seen,
      comment,
      isPublic,
      options: vote && options,
    });
  }

  const { change } = task;
  const { effect, ...heading } = wordsOf(kind, change, subject === undefined ? nameInDecision(turn) : titleOf(subject));
  const appearance = kind === 'reject' ? 'danger' : 'primary';
  const button = isStale
    ? { confirm: texts.backToRead, send: leave }
    : ({ confirm: approvalTexts.buttons[kind], appearance, send } as const);
  // Closing loses nothing, because `leave` hands the comment to the page.
  return (
    <DialogForm {...heading} {...button} isSending={mutation.isPending} hasEntries={false} close={leave}>
      <Facts items={[...factsOf(turn), ...notes, versionOf(change)]} />
      <ShownChange change={change} />
      <p className="field" hidden={isStale}>
        {effect} <strong>{endsOf(kind, task)}</strong>
      </p>
      <Audience isPublic={isPublic} customer={task.customer?.id} />
      <Outcome change={mutation} what={failureOf(mutation)} inputs={['comment', 'options']} />
      {vote && (
        <OptionsField
          label={texts.choose[vote.choice]}
          options={vote.options.map(({ name, rejects }, option) => ({
            option,
            name: rejects ? texts.rejecting(name) : name,
          }))}
          isMultiple={vote.choice === 'multiple'}
          chosen={options}
          error={errorAt('options')}
          onChange={setOptions}
        />
      )}
      <TextAreaField
        label={isRequired ? texts.comment : texts.optionalComment}
        hint={isStale ? texts.commentKept : hintFor(comment)}
        error={errorAt('comment')}
        minimumRows={6}
        maxLength={MAX_COMMENT_CHARS}
        isRequired={isRequired}
        value={comment}
        onChange={setComment}
      />
    </DialogForm>
  );
}
