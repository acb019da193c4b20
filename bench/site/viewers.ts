import type { ApprovalList, InboxView, PanelView, SignOffsView } from '../../src/app/contract';
import { MINUTE_MS } from '../../src/base/shared/durations';
import type { WatchResponse } from '../../src/features/first-views/contract';
import { inboxPollAfterMs, isAwaiting, panelPollAfterMs, slowedMs } from '../../static/app/src/polling/schedule';
import { account } from '../../test/support/help-desk';
import { accepted } from '../../test/support/story';
import type { Company, Subject } from './company';
import type { Cause, Timeline } from './timeline';

export type Stage = { readonly company: Company; readonly timeline: Timeline };
type Visit = { readonly by: string; readonly forMs: number; readonly cause: Cause };
type Shown<View> = WatchResponse<View> & { view: View };
export type PanelVisit = Visit & {
  readonly subject: Subject;
  readonly first: Shown<PanelView>;
  readonly onChange?: (view: PanelView) => void;
};

/** Viewers use the page this often, so polling never slows down for them. That is the expensive case. */
const USED_EVERY_MS = 2 * MINUTE_MS;

/** Makes the calls that Jira and the panel make when a work item is opened. Throws if a part fails to load. */
export async function openPanel({ sandbox, call }: Company, subject: Subject, by: string): Promise<Shown<PanelView>> {
  if (subject.kind === 'work-item') await sandbox.issueStatus(subject.id, account(by));
  const { view, version } = accepted(
    await call<WatchResponse<PanelView>>(by, subject, 'panel/watch', { isBrief: true }),
  );
  if (!view?.approvals?.ok || (subject.kind === 'work-item' && !view.assignment?.ok)) {
    throw new Error(`the panel of ${subject.name} failed`);
  }
  return { view, version };
}

/** Keeps an opened panel up to date as the front end does. */
export function watchPanel(stage: Stage, { subject, first, onChange, ...visit }: PanelVisit): void {
  const { call } = stage.company;
  const { approvals } = first.view;
  if (approvals?.ok && approvals.value.approvals.some(({ state }) => state === 'pending')) {
    stage.timeline.after(1_000, visit.cause, async () => accepted(await call(visit.by, subject, 'approvals/visit')));
  }
  poll(stage, visit, {
    first,
    waitMs: ({ view }, idleMs) => panelPollAfterMs(isAwaiting(view), idleMs),
    async read(version) {
      const answer = accepted(
        await call<WatchResponse<PanelView>>(visit.by, subject, 'panel/watch', { version, isBrief: true }),
      );
      if (answer.view !== undefined) onChange?.(answer.view);
      return answer;
    },
  });
}

export async function watchMacro(stage: Stage, page: Subject, visit: Visit): Promise<void> {
  const read = async (version?: string) =>
    accepted(await stage.company.call<WatchResponse<SignOffsView>>(visit.by, page, 'approvals/sign-offs', { version }));
  const { view, version } = await read();
  if (view === undefined || version === undefined) throw new Error(`the macro of ${page.name} failed`);
  poll(stage, visit, {
    first: { view, version },
    waitMs: (shown, idleMs) =>
      panelPollAfterMs(
        shown.view.signOffs.some((each) => each.isAwaiting),
        idleMs,
      ),
    read,
  });
}

export async function watchMyWork(stage: Stage, visit: Visit): Promise<void> {
  const read = async (version?: string) =>
    accepted(await stage.company.call<WatchResponse<InboxView>>(visit.by, undefined, 'inbox/watch', { version }));
  const { view, ...first } = await read();
  if (view === undefined) throw new Error('My work failed to load');
  poll(stage, visit, {
    first: { ...first, view },
    waitMs: ({ size = 0 }, idleMs) => inboxPollAfterMs(size, idleMs),
    read,
  });
}

/** Opens the list with its counts, looks at the choice of spaces, and picks one. The page doesn't poll. */
export async function openAllApprovals({ call }: Company, by: string): Promise<void> {
  const list = async (filter: object) =>
    accepted(await call<ApprovalList>(by, undefined, 'all/approvals', { ...filter, withCounts: true }));
  const [first] = (await list({})).rows;
  if (first === undefined) throw new Error('All approvals is empty');
  accepted(await call(by, undefined, 'all/spaces', {}));
  await list({ space: first.space });
}

type Page<View> = {
  readonly first: Shown<View>;
  waitMs(shown: Shown<View>, idleMs: number): number | false;
  read(version: string | undefined): Promise<WatchResponse<View>>;
};

function poll<View>({ company, timeline }: Stage, { forMs, cause }: Visit, page: Page<View>): void {
  const { clock } = company.sandbox;
  const openedAt = clock.now();
  function next(shown: Shown<View>): void {
    const openMs = clock.now() - openedAt;
    const ms = slowedMs(page.waitMs(shown, openMs % USED_EVERY_MS), shown.slowdown);
    if (ms === false || openMs + ms > forMs) return;
    timeline.after(ms, cause, async () => next({ view: shown.view, ...(await page.read(shown.version)) }));
  }
  next(page.first);
}
