import { useState } from 'react';
import { outdate } from '../api';
import { sendCommand } from '../approval/change';
import { isEdited } from '../approval/seen';
import { titleOf } from '../approval/turn-text';
import { openDialog } from '../dialog/open-dialog';
import { PauseRefusal } from '../retries';
import { inboxTexts as texts } from '../texts/inbox';
import { type ApprovalTask, type MyWorkTask, resultOf } from './tasks';
import type { Tasks } from './use-tasks';

type BulkProgress = { all: number; approved: number; left: readonly MyWorkTask[] };

export type BulkApproval = {
  isSelected: (task: MyWorkTask) => boolean;
  select: (tasks: readonly MyWorkTask[], isOn: boolean) => void;
  clear: () => void;
  /** Clears the selection and error of a task that the viewer has handled individually. */
  forget: (task: MyWorkTask) => void;
  /** Asks for confirmation with a summary, then approves the tasks. */
  approve: (tasks: readonly ApprovalTask[]) => void;
  run: BulkProgress | undefined;
  isSending: (task: MyWorkTask) => boolean;
  /** The error message of each failed approval, by task key. */
  failures: Readonly<Record<string, string | undefined>>;
};

/** Approves several tasks with one request each, so that one failure doesn't stop the others. */
export function useBulkApproval({ record, seen }: Tasks): BulkApproval {
  const [selected, setSelected] = useState<Readonly<Record<string, boolean>>>({});
  const [failures, setFailures] = useState<BulkApproval['failures']>({});
  const [run, setRun] = useState<BulkProgress>();
  const setFailure = ({ key }: MyWorkTask, error?: string): void =>
    setFailures((known) => ({ ...known, [key]: error }));

  function select(tasks: readonly MyWorkTask[], isOn: boolean): void {
    setSelected((known) => ({ ...known, ...Object.fromEntries(tasks.map(({ key }) => [key, isOn])) }));
    setRun((last) => (last?.left.length ? last : undefined));
  }

  async function send(tasks: readonly ApprovalTask[]): Promise<void> {
    setSelected({});
    let approved = 0;
    for (const [index, task] of tasks.entries()) {
      setRun({ all: tasks.length, approved, left: tasks.slice(index) });
      const { approvalId, step } = task.entry;
      const about = { approvalId, step, seen: seen.of(task.entry), batchSize: tasks.length };
      const answer = await sendCommand({ call: 'approvals/decide', ...about, decision: 'approve' }).catch(
        (error: unknown) =>
          ({ ok: false, error: error instanceof PauseRefusal ? error.message : texts.unconfirmed }) as const,
      );
      setFailure(task, answer.ok ? undefined : answer.error);
      if (isEdited(answer)) seen.renew(task.entry);
      if (!answer.ok) continue;
      approved += 1;
      record(task, resultOf(answer.value));
    }
    setRun({ all: tasks.length, approved, left: [] });
    await outdate(['inbox/watch', 'approvals/get']);
  }

  return {
    run,
    failures,
    select,
    isSelected: ({ key }) => selected[key] === true,
    isSending: (task) => run?.left.some(({ key }) => key === task.key) === true,
    clear() {
      setSelected({});
      select([], false);
    },
    forget(task) {
      select([task], false);
      setFailure(task);
    },
    approve(tasks) {
      const items = tasks.map(({ key, subject, facts, remarks = [] }) => ({
        key,
        title: titleOf(subject),
        facts: [...facts, ...remarks],
      }));
      openDialog('bulk', { items }, (result) => {
        if (result === 'confirmed') void send(tasks);
      });
    },
  };
}
