import { expect, it } from 'vitest';
import { inboxItems, toTask } from '../../../src/approvals/slack/inbox';
import type { OpenTask } from '../../../src/messaging/core/inbox';
import { createInboxLoader } from '../../../src/messaging/delivery/inbox';
import { DEFAULT_BEHAVIOR } from '../../../src/messaging/workspaces/model';
import { BEN } from '../../support/builders';
import { EVERYONE_SEES, START } from '../../support/fake-ports';
import { approvalOf, awaitedOf } from '../../support/running-approvals';
import { toEntry } from '../../support/tiny-engine';

const task = (title: string, more: Partial<OpenTask>): OpenTask => ({
  ...toTask(awaitedOf(approvalOf()), BEN),
  title,
  ...more,
});

const entriesOf = (waiting) => inboxItems({ waiting, started: [] }, BEN, undefined, DEFAULT_BEHAVIOR);

it('lists the most urgent tasks of all engines first', async () => {
  const engines = [
    [task('no deadline, newer', { since: START + 2 }), task('due later', { dueAt: START + 20 })],
    [
      task('no deadline', { since: START + 1 }),
      task('due', { dueAt: START + 10 }),
      task('holds up', { holdsUp: true }),
    ],
  ].map((tasks) => ({ inbox: async () => ({ tasks: tasks.map(toEntry), requests: [] }) }));

  const { tasks } = await createInboxLoader(engines, EVERYONE_SEES)(BEN, { tasks: 20, requests: 5 });

  expect(tasks.map(({ title }) => title)).toEqual([
    'holds up',
    'due',
    'due later',
    'no deadline',
    'no deadline, newer',
  ]);
});

it('checks access only for the listed tasks, and hides the titles of the rest', async () => {
  const waiting = Array.from({ length: 200 }, (_, n) => awaitedOf(approvalOf({ subject: { id: `${n}` } })));
  const asked: string[] = [];
  const inboxOf = createInboxLoader([{ inbox: async () => entriesOf(waiting) }], {
    async fetchAccess({ id }) {
      asked.push(id);
      return 'yes';
    },
  });

  const { tasks } = await inboxOf(BEN, { tasks: 20, requests: 0 });

  expect(asked).toHaveLength(20);
  expect(tasks.filter(({ subject }) => subject.title === 'a work item')).toHaveLength(180);
});

it('omits work that the person can’t open, and checks access for the task that replaces it', async () => {
  const waiting = ['1', '2', '3'].map((id) => awaitedOf(approvalOf({ subject: { id, title: `Item ${id}` } })));
  const entries = entriesOf(waiting).tasks.map((each) => ({ ...each, needsAccess: true }));
  const inboxOf = createInboxLoader([{ inbox: async () => ({ tasks: entries, requests: [] }) }], {
    fetchAccess: async ({ id }) => (id === '1' ? 'no' : 'yes'),
  });

  const { tasks } = await inboxOf(BEN, { tasks: 1, requests: 0 });

  expect(tasks.map(({ subject }) => subject.title)).toEqual(['Item 2', 'a work item']);
});
