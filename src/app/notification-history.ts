import { createApprovalSettings } from '../approvals/api/settings';
import { approvalTrail } from '../approvals/api/trail';
import { approvalButtons } from '../approvals/slack/actions';
import { assignmentTrail } from '../assignments/api/trail';
import { assignmentId } from '../assignments/core/assignment';
import { describeWorkRows } from '../assignments/notify/history';
import { describeScheduleRows } from '../assignments/schedule/history';
import type { Confluence } from '../atlassian/confluence';
import type { Jira } from '../atlassian/jira';
import { describeDigestRows, digestNote } from '../delivery/digest/history';
import type { Notifier } from '../delivery/engine';
import { createReplay } from '../delivery/history/replay';
import { searchRows } from '../delivery/history/search';
import type { NotificationStore } from '../delivery/store';
import { createAudit } from '../ledger/audit';
import { createPreferences } from '../people/preferences';
import type { Ports } from '../ports';
import type { EngineHistory } from '../settings/engine';
import type { Words } from '../settings/notification-view';
import { createNotificationCalls, withoutHiddenTitles } from '../settings/notifications/calls';
import { createViewerNames } from '../subjects/viewer-names';
import type { Engine } from './engine';
import type { Routing } from './routing';

type Parts = {
  engine: Engine;
  routing: Routing;
  jira: Jira;
  confluence: Confluence;
  rows: NotificationStore;
  loadSnapshot: Notifier['snapshot'];
  words: Words;
};

type NotificationHistory = Pick<EngineHistory, 'describe'> & { calls: ReturnType<typeof createNotificationCalls> };

/** One history for the notifications of both engines. */
export function createNotificationHistory(ports: Ports, parts: Parts): NotificationHistory {
  const { routing, rows, words } = parts;
  const names = createViewerNames(parts);

  const engine: EngineHistory = {
    describe: async (some) =>
      new Map([
        ...(await createApprovalSettings(parts.engine).describe(some.filter(isOfApproval))),
        ...(await describeWorkRows(routing.pools, some)),
        ...(await describeScheduleRows(routing.pools, some)),
        ...describeDigestRows(some),
      ]),

    async trailOf(subject, person) {
      const approvals = (await parts.engine.storedOn(subject)).map(({ state }) => state);
      const work = subject.kind === 'page' ? undefined : await routing.assignments.load(assignmentId(subject.id));
      const ofWork = work === undefined ? [] : [await assignmentTrail(createAudit(ports), work, person)];
      const trails = [approvalTrail(approvals, person), ...ofWork];
      return { records: trails.flatMap(({ records }) => records), notes: trails.flatMap(({ notes }) => notes) };
    },

    productOf: (row) => (isOfApproval(row) && row.subjectKey === '' ? 'confluence' : 'jira'),
  };

  return {
    describe: withoutHiddenTitles(engine.describe, names),
    calls: createNotificationCalls({
      search: (search) => searchRows({ ...ports, rows }, search),
      replay: createReplay({ ...ports, ...parts }),
      digestNoteOn: async (account) => digestNote(await createPreferences(ports).load(account)),
      engine,
      names,
      words,
    }),
  };
}

const isOfApproval = ({ record }: { readonly record: string }): boolean => record.startsWith(approvalButtons.prefix);
