import { type FormEvent, type ReactElement, type ReactNode, useState } from 'react';
import type { ApprovalView } from '../../../../src/app/contract';
import type { PeopleNames } from '../people/people';
import { approvalTexts } from '../texts/approval';
import { formatInstant } from '../ui/dates';
import { Outcome } from '../ui/feedback';
import { LinkedText } from '../ui/linked-text';
import { PlainButton } from '../ui/plain-button';
import { failureOf, showChange, useApprovalMutation } from './change';

const texts = approvalTexts.questions;

/** Shows the approvers' questions, with an inline form for the requester's answer. */
export const Questions = ({
  approval,
  people: { nameOf },
}: {
  approval: ApprovalView;
  people: PeopleNames;
}): ReactNode =>
  approval.questions?.map(({ id, by, at, text, isInternal, answer, isDropped }) => (
    <section key={id} className="field">
      <p className="subtle">{texts.asked(nameOf(by), formatInstant(at))}</p>
      <blockquote dir="auto">
        <LinkedText text={text} />
      </blockquote>
      {answer && (
        <>
          <p className="subtle">{texts.answered(nameOf(answer.by), formatInstant(answer.at))}</p>
          <blockquote dir="auto">
            <LinkedText text={answer.text} />
          </blockquote>
        </>
      )}
      {isDropped && <p className="subtle">{texts.dropped}</p>}
      {approval.may.answer?.includes(id) && (
        <AnswerForm approvalId={approval.id} question={id} label={isInternal ? texts.internalLabel : texts.label} />
      )}
    </section>
  ));

type AnswerProps = { approvalId: string; question: number; label: string };

function AnswerForm({ approvalId, question, label }: AnswerProps): ReactElement {
  const mutation = useApprovalMutation(showChange);
  const [comment, setComment] = useState('');

  function send(event: FormEvent): void {
    event.preventDefault();
    mutation.mutate({ call: 'approvals/act', approvalId, action: { type: 'answer', question, comment } });
  }

  return (
    <form className="field" onSubmit={send}>
      <label>
        <span className="label">{label}</span>
        <textarea
          className="input"
          required
          readOnly={mutation.isPending}
          value={comment}
          onChange={({ target }) => setComment(target.value)}
        />
      </label>
      <Outcome change={mutation} what={failureOf(mutation)} />
      <PlainButton type="submit" isBusy={mutation.isPending}>
        {texts.send}
      </PlainButton>
    </form>
  );
}
