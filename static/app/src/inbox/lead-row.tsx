import type { ReactElement } from 'react';
import { showAssignment, useAssignmentMutation } from '../assignment/act';
import { DetailLines, peopleInDetails, ReasonQuotes } from '../assignment/phrase-text';
import { openDialog } from '../dialog/open-dialog';
import { usePeople } from '../people/people';
import { assignmentTexts } from '../texts/assignment';
import { inboxTexts as texts } from '../texts/inbox';
import { formatInstant } from '../ui/dates';
import { Outcome } from '../ui/feedback';
import { Status } from '../ui/status';
import { Row } from './row';
import { RowButton, RowMenu } from './task-rows';
import type { LeadTask, TaskResult } from './tasks';

type Props = { task: LeadTask; outcome: TaskResult | undefined; record: (result: TaskResult) => void };

/** Asks a lead to choose an assignee, or to confirm the one whom Baton suggests. */
export function LeadRow({ task, outcome, record }: Props): ReactElement {
  const { workItemId, key, round, since, suggested, needsReason, canLeaveUnassigned, isHidden, details, reasons } =
    task.question;
  const people = usePeople(peopleInDetails(details, reasons));
  const recordChoice = (): void => record({ badge: { tone: 'good', label: texts.outcomes.assign } });
  const mutation = useAssignmentMutation(({ holder }) =>
    holder === undefined ? record({ badge: { tone: 'quiet', label: assignmentTexts.leftUnassigned } }) : recordChoice(),
  );
  const leave = (): void => mutation.mutate({ action: { type: 'leave-unassigned' }, workItemId, round });
  const confirm = (): void => mutation.mutate({ action: { type: 'assign' }, workItemId, round });
  const choose = (): void =>
    openDialog('assignment', { type: 'assign', round, needsReason, workItem: { id: workItemId, key } }, (view) =>
      view === undefined ? showAssignment(view) : recordChoice(),
    );
  if (outcome?.badge) return <Row item={task} actions={<Status {...outcome.badge} />} />;

  const canConfirm = suggested !== undefined && !needsReason;
  const button = { label: assignmentTexts.actions.assign, choose: canConfirm ? confirm : choose };
  const others = [
    ...(canConfirm ? [{ label: assignmentTexts.chooseOther, choose }] : []),
    ...(canLeaveUnassigned ? [{ label: assignmentTexts.actions['leave-unassigned'], choose: leave }] : []),
  ];
  return (
    <Row
      item={task}
      when={since === undefined ? undefined : texts.since(formatInstant(since))}
      actions={!isHidden && <RowButton {...button} task={task} shortcut="Alt+A" isBusy={mutation.isPending} />}
      end={!isHidden && <RowMenu task={task} items={others} />}
    >
      <DetailLines details={details} people={people} />
      <ReasonQuotes reasons={reasons} people={people} />
      <Outcome change={mutation} what={assignmentTexts.failed} />
    </Row>
  );
}
