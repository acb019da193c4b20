import type { ReactElement, ReactNode } from 'react';
import type { ApprovalView } from '../../../../src/app/contract';
import { query } from '../api';
import { Card } from '../panel/card';
import { useCheckedRights } from '../panel/checked-rights';
import type { PeopleNames } from '../people/people';
import { approvalTexts as texts } from '../texts/approval';
import { Outcome } from '../ui/feedback';
import { AddressContext } from '../ui/linked-text';
import { Menu, type MenuItem } from '../ui/menu';
import { PlainButton } from '../ui/plain-button';
import { Message, Status } from '../ui/status';
import { useRenderAt } from '../ui/time';
import styles from './approval.module.css';
import { approvalName } from './approvals';
import { type AppliedChange, type ApprovalMutation, failureOf } from './change';
import { type Control, useControls } from './controls';
import { headingOf } from './heading';
import { Questions } from './questions';
import { Reasons, VersionLinks } from './reasons';
import { useSeenContent } from './seen';
import { ownDecisionBadge } from './steps';
import { Timeline } from './timeline';
import { answerNotesOf, taskNotes } from './turn-text';
import { canRequestAgain, decisionBy, findTurn } from './turns';
import { UndoButton } from './undo-button';

type Props = {
  approval: ApprovalView;
  people: PeopleNames;
  viewer: string;
  pageVersion: number | undefined;
  /** True for the first approval that awaits the viewer, which gets the primary button. */
  isNext: boolean;
  isEarlier: boolean;
  /** An action of the panel that has moved into this card's menu. */
  extraItem: MenuItem | false;
  onChange: (change: AppliedChange | undefined) => void;
};

/** The answer, its reason, and the next step. The people come last, so that their decisions move no button. */
export function ApprovalCard(props: Props): ReactElement {
  const { approval, people, viewer, pageVersion, isNext, isEarlier, extraItem, onChange } = props;
  const { id, steps, may } = approval;
  const { mutation, forTurn, forApproval } = useControls(people, onChange);
  const atOnce = waitsForRepairBy(viewer, approval);
  const checked = useCheckedRights(query('approvals/get', { approvalId: id }), approval, { atOnce });
  const withRights = checked.value?.approval ?? approval;
  const turn = findTurn(approval);
  const seen = useSeenContent(turn === undefined ? [] : [turn]);
  useRenderAt(approval.renewsAt, ...steps.map(({ dueAt }) => dueAt));

  const cardName = approvalName(approval, people.nameOf);
  const heading = headingOf(approval, { viewer, nameOf: people.nameOf }, { isEarlier });
  const answers = turn === undefined ? [] : forTurn(turn, seen);
  const others = forApproval(approval, withRights.may);
  const isNextStep = ({ name }: Control): boolean =>
    (name === 'restart' && !isEarlier && canRequestAgain(approval)) || withRights.steps.some(({ fix }) => fix === name);
  const buttons = [...answers.filter(({ name }) => name !== 'comment'), ...others.filter(isNextStep)];
  const menuItems = [...answers, ...others].filter((each) => !buttons.includes(each));
  const notes =
    turn?.task.type === 'decide'
      ? [...taskNotes(turn.task, people.nameOf), ...answerNotesOf(turn.task, people.nameOf)]
      : [];
  const confirmsDecision = may.withdraw !== undefined && turn === undefined && !heading.named?.includes(viewer);
  const decision = confirmsDecision ? decisionBy(approval, viewer) : undefined;
  // Decisions on earlier content would read as if they were about the change above them.
  const showsPeople = approval.state === 'pending' || !heading.isAboutChange;
  // After the outcome, the history has them.
  const showsQuestions = approval.state === 'pending' && approval.questions !== undefined;
  return (
    <AddressContext.Provider value={approval.addresses}>
      <Card
        id={id}
        name={cardName}
        heading={heading}
        menu={
          <Menu name={cardName} items={[...menuItems, extraItem]} loadItems={approval.isUnchecked && checked.check} />
        }
      >
        <Reasons
          approval={{ ...approval, notRenewed: withRights.notRenewed }}
          heading={heading}
          people={people}
          isEarlier={isEarlier}
        />
        <VersionLinks approval={approval} pageVersion={pageVersion} isEarlier={isEarlier} />
        {notes.map((note) => (
          <p key={note} className={styles.note}>
            {note}
          </p>
        ))}
        <div className={styles.turn}>
          {buttons.map(({ name, label, choose }, index) => (
            <PlainButton
              // The key remounts the buttons for each step, so that a second click doesn't decide the next step too.
              key={`${turn?.step} ${name}`}
              appearance={isNext && index === 0 ? 'primary' : 'default'}
              isBusy={mutation.isPending}
              onClick={choose}
            >
              {label}
            </PlainButton>
          ))}
          {decision && <Status {...ownDecisionBadge(decision.kind)} />}
          <UndoButton approval={approval} mutation={mutation} data-undo />
        </div>
        <FailedActions approval={approval} mutation={mutation} />
        <Outcome change={mutation} what={failureOf(mutation)} />
        {showsQuestions && <Questions approval={approval} people={people} />}
        {showsPeople && (
          <Timeline approval={{ ...approval, steps: withRights.steps }} people={people} heading={heading} />
        )}
      </Card>
    </AddressContext.Provider>
  );
}

/** Only a check of the viewer's rights tells whether they have the button that repairs it. */
const waitsForRepairBy = (viewer: string, { isUnchecked, wait }: ApprovalView): boolean =>
  isUnchecked === true && wait?.holdUp === 'stuck' && wait.waitingFor.includes(viewer);

const FailedActions = ({ approval, mutation }: { approval: ApprovalView; mutation: ApprovalMutation }): ReactNode =>
  approval.failedActions?.map(({ index, text, canRetry }) => (
    <Message key={index} tone="warning" title={texts.actionFailed}>
      <p>{text}</p>
      {canRetry && (
        <div className="actions">
          <PlainButton
            isBusy={mutation.isPending}
            onClick={() => mutation.mutate({ call: 'approvals/retry-action', approvalId: approval.id, index })}
          >
            {texts.tryAgain}
          </PlainButton>
        </div>
      )}
    </Message>
  ));
