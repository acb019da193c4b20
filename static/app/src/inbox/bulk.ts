import { useState } from 'react';
import { outdate } from '../api';
import { sendCommand } from '../approval/change';
import { titleOf } from '../approval/turns';
import { openDialog } from '../dialog/open-dialog';
import { inboxTexts as texts } from '../texts/inbox';
import { type ApprovalTask, type Result, resultOf, type Task } from './tasks';

type Run = { all: number; approved: number; left: readonly Task[] };

export type Bulk = {
  isSelected: (task: Task) => boolean;
  select: (tasks: readonly Task[], isOn: boolean) => void;
  clear: () => void;
  /** For a task that the viewer has handled by itself. */
  forget: (task: Task) => void;
  /** Shows the summary first. */
  approve: (tasks: readonly ApprovalTask[]) => void;
  run: Run | undefined;
  isSending: (task: Task) => boolean;
  /** Why an approval didn't count, by the key of its task. */
  failures: Readonly<Record<string, string | undefined>>;
};

/** Approves several tasks, each as a decision of its own: one that fails doesn't stop the others. */
export function useBulk(record: (task: Task, result: Result) => void): Bulk {
  const [selected, setSelected] = useState<Readonly<Record<string, boolean>>>({});
  const [failures, setFailures] = useState<Bulk['failures']>({});
  const [run, setRun] = useState<Run>();
  const setFailure = ({ key }: Task, error?: string): void => setFailures((known) => ({ ...known, [key]: error }));

  function select(tasks: readonly Task[], isOn: boolean): void {
    setSelected((known) => ({ ...known, ...Object.fromEntries(tasks.map(({ key }) => [key, isOn])) }));
    setRun((last) => (last?.left.length ? last : undefined));
  }

  async function send(tasks: readonly ApprovalTask[]): Promise<void> {
    setSelected({});
    let approved = 0;
    for (const [index, task] of tasks.entries()) {
      setRun({ all: tasks.length, approved, left: tasks.slice(index) });
      const { approvalId, step } = task.entry;
      const answer = await sendCommand({ call: 'approvals/decide', approvalId, step, decision: 'approve' }).catch(
        () => ({ ok: false, error: texts.unconfirmed }) as const,
      );
      setFailure(task, answer.ok ? undefined : answer.error);
      if (!answer.ok) continue;
      approved += 1;
      record(task, resultOf(answer.value));
    }
    setRun({ all: tasks.length, approved, left: [] });
    await outdate(['inbox/get', 'approvals/get']);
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
      const items = tasks.map(({ key, subject, facts }) => ({ key, title: titleOf(subject), facts }));
      openDialog('bulk', { items }, (result) => {
        if (result === 'confirmed') void send(tasks);
      });
    },
  };
}
