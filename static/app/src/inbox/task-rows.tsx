import Lozenge from '@atlaskit/lozenge';
import type { ReactElement } from 'react';
import type { ApprovalView, InboxEntry } from '../../../../src/app/contract';
import { openTab, outdate, useChange } from '../api';
import { failureOf } from '../approval/change';
import { type Control, useControls } from '../approval/controls';
import { Files } from '../approval/files';
import { textOf } from '../approval/history-text';
import { IncludedNote } from '../approval/included-note';
import type { SeenContent } from '../approval/seen';
import { ShownChange } from '../approval/shown-change';
import { dueText } from '../approval/steps';
import { answerNotesOf } from '../approval/turn-text';
import { changeIn } from '../approval/turns';
import { UndoButton } from '../approval/undo-button';
import { causeText } from '../approval/wait';
import { showAssignment, useAssignmentMutation } from '../assignment/act';
import { DetailLines, peopleInDetails, ReasonQuotes } from '../assignment/phrase-text';
import { openDialog } from '../dialog/open-dialog';
import { AppLink } from '../frame/app-link';
import { to } from '../frame/destinations';
import { type PeopleNames, usePeople } from '../people/people';
import { approvalTexts } from '../texts/approval';
import { assignmentTexts } from '../texts/assignment';
import { inboxTexts as texts } from '../texts/inbox';
import { formatInstant } from '../ui/dates';
import { Outcome, Refusal } from '../ui/feedback';
import { LinkedText } from '../ui/linked-text';
import { Menu, type MenuItem } from '../ui/menu';
import { OutsideLink } from '../ui/outside-link';
import { PlainButton } from '../ui/plain-button';
import { SelectBox } from '../ui/selection';
import { Status } from '../ui/status';
import { useRenderAt } from '../ui/time';
import { ApprovalDetails } from './approval-details';
import type { BulkApproval } from './bulk';
import styles from './inbox.module.css';
import { nameOf } from './item';
import { Row } from './row';
import { type ApprovalTask, isSelectable, type MyWorkTask, resultOf, type TaskResult, type WorkTask } from './tasks';

type Props<T> = { task: T; outcome: TaskResult | undefined; record: (result: TaskResult) => void };

/** A row has room for two buttons. The other controls go into its menu. */
const BUTTONS: readonly Control['name'][] = [
  'approve',
  'vote',
  'reject',
  'resubmit',
  'close-vote',
  'restart',
  'cancel',
];
const isButton = ({ name }: Control): boolean => BUTTONS.includes(name);

const SHORTCUTS: Partial<Record<Control['name'], string>> = { approve: 'Alt+A', vote: 'Alt+A', reject: 'Alt+R' };

export function ApprovalRow(
  props: Props<ApprovalTask> & { people: PeopleNames; seen: SeenContent; bulk: BulkApproval },
): ReactElement {
  const { task, outcome, record, people, seen, bulk } = props;
  const { entry } = task;
  const { mutation, forTurn, forApproval } = useControls(people, (change) => {
    if (change !== undefined) record(resultOf(change));
    bulk.forget(task);
    void outdate(change === undefined ? ['inbox/watch', 'approvals/get'] : ['approvals/get']);
  });
  useRenderAt(entry.dueAt);
  const controls = forTurn(entry, seen);
  const fix = useFix(entry, forApproval);
  const failure = bulk.failures[task.key];
  const { badge, approval } = outcome ?? {};
  const isBusy = mutation.isPending || fix.loading.isPending || bulk.isSending(task);
  const waiting = {
    checkbox: isSelectable(task) && (
      <SelectBox
        label={texts.select(nameOf(task))}
        rows={[task]}
        isSelected={bulk.isSelected}
        select={bulk.select}
        shortcut="x"
      />
    ),
    notice: (
      <>
        {answerNotesOf(entry.task, people.nameOf).map((note) => (
          <p key={note}>{note}</p>
        ))}
        <ShownChange change={changeIn(entry.task)} />
        <Files files={entry.attachments} />
        <IncludedNote text={entry.includedNote} />
      </>
    ),
    when: entry.dueAt === undefined ? texts.since(formatInstant(entry.since)) : dueText(entry.dueAt, entry.dueOn),
    actions: [...fix.controls, ...controls.filter(isButton)].map((each) => (
      <RowButton key={each.name} {...each} task={task} shortcut={SHORTCUTS[each.name]} isBusy={isBusy} />
    )),
    end: <RowMenu task={task} items={controls.filter((each) => !isButton(each))} />,
  };
  const done = badge && {
    actions: <Status {...badge} />,
    end: approval && <UndoButton approval={approval} mutation={mutation} aria-keyshortcuts="Alt+U" />,
  };
  return (
    <Row
      item={task}
      summary={stuckSummaryOf(task, people, badge !== undefined)}
      {...(done ?? { ...waiting, ...followUpOf(task, people) })}
      details={
        entry.isHidden ? undefined : (
          <ApprovalDetails approvalId={entry.approvalId} omitsWarningOf={stepWithRemedyIn(entry)} />
        )
      }
    >
      {entry.task.type === 'resubmit' && entry.task.remark ? (
        <blockquote>
          <LinkedText text={entry.task.remark} addresses={entry.addresses} />
        </blockquote>
      ) : null}
      {failure !== undefined && mutation.isIdle ? <Refusal reason={failure} /> : null}
      <Outcome change={fix.loading} what={texts.detailsFailed} />
      <Outcome change={mutation} what={failureOf(mutation)} />
    </Row>
  );
}

type FollowUp = Extract<InboxEntry['task'], { type: 'follow-up' }>;

const isStuck = (task: InboxEntry['task']): task is FollowUp & { turn: 'unblock' } =>
  task.type === 'follow-up' && task.turn === 'unblock';

/** A cause beside the button that fixes it says enough. Any other row needs the next step in words. */
const needsWords = (task: FollowUp): boolean => !isStuck(task) || task.cause === undefined || task.fix === undefined;

const stepWithRemedyIn = ({ task, step }: InboxEntry): number | undefined =>
  isStuck(task) && needsWords(task) ? step : undefined;

/** A settled row loses the state and its cause, but keeps the line. */
function stuckSummaryOf(
  { entry: { task }, facts }: ApprovalTask,
  people: PeopleNames,
  isSettled: boolean,
): ReactElement | undefined {
  if (!isStuck(task)) return undefined;
  const cause = !isSettled && causeText(task, people);
  const about = [...new Set(facts)].filter(Boolean).join(' · ');
  return (
    <p className={styles.stuck}>
      {!isSettled && <Lozenge appearance="removed">{approvalTexts.holdUps.stuck}</Lozenge>} {cause}
      <span className="secondary">{cause && about ? ` · ${about}` : about}</span>
    </p>
  );
}

/** The dialog of a fix needs the whole approval, so its button loads that first. */
function useFix({ approvalId, task }: InboxEntry, controlsOf: (approval: ApprovalView) => readonly Control[]) {
  const loading = useChange('approvals/get', { isRead: true });
  const name = task.type === 'follow-up' ? task.fix : undefined;
  function open(approval: ApprovalView): void {
    const control = controlsOf(approval).find((each) => each.name === name);
    if (control) control.choose();
    else void outdate(['inbox/watch']);
  }
  const choose = (): void =>
    loading.mutate({ approvalId }, { onSuccess: (answer) => answer.ok && open(answer.value.approval) });
  return { loading, controls: name ? [{ name, label: approvalTexts.buttons[name], choose }] : [] };
}

/** Says what to do and why. Without a button of its own, the row leads to its details, or else to the subject. */
function followUpOf({ entry: { task, isHidden }, subject: { kind, url } }: ApprovalTask, people: PeopleNames) {
  if (task.type !== 'follow-up') return undefined;
  const notice = needsWords(task) && <NextStep task={task} people={people} />;
  if (task.action === 'restart' || task.action === 'cancel') return { notice };
  // After a fault of delivery, which is no turn, the details have the reminder.
  const isDoneInDetails = !isHidden && (task.action !== undefined || task.turn === undefined);
  if (isDoneInDetails) return { notice, unfoldLabel: texts.unfold[task.action ?? 'other'] };
  if (task.fix) return { notice };
  if (task.toReplace) {
    const label = texts.replace(people.nameOf(task.toReplace));
    return { notice, actions: <AppLink to={to.replace(task.toReplace)}>{label}</AppLink> };
  }
  return { notice, actions: url !== '' && <OutsideLink label={texts.open[kind]} url={url} /> };
}

function NextStep({ task, people }: { task: FollowUp; people: PeopleNames }): ReactElement {
  // A stuck row has its cause beside the lozenge.
  const cause = !isStuck(task) && causeText(task, people);
  return (
    <div>
      <p>{task.text}</p>
      {cause && <p className="subtle">{approvalTexts.sentence(cause)}</p>}
      {task.advice && <p>{textOf({ text: task.advice }, people)}</p>}
    </div>
  );
}

export function WorkRow({ task, outcome, record }: Props<WorkTask>): ReactElement {
  const { workItemId, key, round, details, reasons } = task.offer;
  const people = usePeople(peopleInDetails(details, reasons));
  const mutation = useAssignmentMutation(() => record({ badge: { tone: 'good', label: texts.outcomes.accept } }));
  const accept = (): void => mutation.mutate({ action: { type: 'accept' }, workItemId, round });
  const reassign = (): void =>
    openDialog('assignment', { type: 'reassign', round, workItem: { id: workItemId, key } }, (view) =>
      view === undefined ? showAssignment(view) : record({ badge: { tone: 'quiet', label: texts.outcomes.reassign } }),
    );
  useRenderAt(task.dueAt);
  const shared = { task, isBusy: mutation.isPending };
  return (
    <Row
      item={task}
      when={outcome ? undefined : dueText(task.dueAt)}
      actions={
        outcome?.badge ? (
          <Status {...outcome.badge} />
        ) : (
          <>
            <RowButton {...shared} label={assignmentTexts.actions.accept} shortcut="Alt+A" choose={accept} />
            <RowButton {...shared} label={assignmentTexts.actions.reassign} shortcut="Alt+R" choose={reassign} />
          </>
        )
      }
      end={<RowMenu task={task} items={[]} />}
    >
      {outcome ? null : <DetailLines details={details} people={people} />}
      {outcome ? null : <ReasonQuotes reasons={reasons} people={people} />}
      <Outcome change={mutation} what={assignmentTexts.failed} />
    </Row>
  );
}

type ButtonProps = MenuItem & { task: MyWorkTask; shortcut?: string; isBusy: boolean };

export const RowButton = ({ task, label, choose, shortcut, isBusy }: ButtonProps): ReactElement => (
  <PlainButton
    isCompact
    appearance={shortcut === 'Alt+R' ? 'subtle' : 'default'}
    aria-label={texts.actionOn(label, nameOf(task))}
    aria-keyshortcuts={shortcut}
    isBusy={isBusy}
    onClick={choose}
  >
    {label}
  </PlainButton>
);

export function RowMenu({ task, items }: { task: MyWorkTask; items: readonly MenuItem[] }): ReactElement {
  const { kind, url } = task.subject;
  const open = url === '' ? [] : [{ label: texts.open[kind], choose: () => void openTab(url) }];
  return <Menu name={nameOf(task)} items={[...items, ...open]} />;
}
