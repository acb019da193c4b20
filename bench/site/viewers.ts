import type { ApprovalList, InboxView, PanelView, SignOffsView } from '../../src/app/contract';
import type { WatchResponse } from '../../src/features/first-views/contract';
import { afterSignalMs, watchEveryMs } from '../../static/app/src/polling/schedule';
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

/** Makes the calls that Jira and the panel make when a work item is opened. Throws if a part fails to load. */
export async function openPanel({ sandbox, call }: Company, subject: Subject, by: string): Promise<Shown<PanelView>> {
  if (subject.kind === 'work-item') await sandbox.issueStatus(subject.id, account(by));
  const { view, ...first } = accepted(
    await call<WatchResponse<PanelView>>(by, subject, 'panel/watch', { isBrief: true, listens: true }),
  );
  if (!view?.approvals?.ok || (subject.kind === 'work-item' && !view.assignment?.ok)) {
    throw new Error(`the panel of ${subject.name} failed`);
  }
  return { ...first, view };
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
    async read(version) {
      const answer = accepted(
        await call<WatchResponse<PanelView>>(visit.by, subject, 'panel/watch', { version, isBrief: true }),
      );
      if (answer.view !== undefined) onChange?.(answer.view);
      return answer;
    },
  });
}

export const watchMacro = (stage: Stage, page: Subject, visit: Visit): Promise<void> =>
  watch<SignOffsView>(stage, visit, { call: 'approvals/sign-offs', subject: page });

export const watchMyWork = (stage: Stage, visit: Visit): Promise<void> =>
  watch<InboxView>(stage, visit, { call: 'inbox/watch' });

async function watch<View>(stage: Stage, visit: Visit, page: { call: string; subject?: Subject }): Promise<void> {
  const ask = async (input: object) =>
    accepted(await stage.company.call<WatchResponse<View>>(visit.by, page.subject, page.call, input));
  const { view, ...first } = await ask({ listens: true });
  if (view === undefined || first.version === undefined) throw new Error(`${page.call} failed`);
  poll(stage, visit, { first: { ...first, view }, read: (version) => ask({ version }) });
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

type Page<View> = { readonly first: Shown<View>; read(version: string | undefined): Promise<WatchResponse<View>> };

/** Polls after a signal, when the view expires, and as a routine. The viewer stays active. */
function poll<View>({ company, timeline }: Stage, { forMs, cause }: Visit, { first, read }: Page<View>): void {
  const { clock, realtime } = company.sandbox;
  const closesAt = clock.now() + forMs;
  let shown: WatchResponse<View> = first;
  let nextAt = Number.POSITIVE_INFINITY;

  function pollAfter(ms: number): void {
    const at = clock.now() + Math.round(ms);
    if (at > closesAt || at >= nextAt) return;
    nextAt = at;
    timeline.after(ms, cause, async () => {
      if (nextAt !== at) return;
      nextAt = Number.POSITIVE_INFINITY;
      shown = await read(shown.version);
      planRoutine();
    });
  }
  const planRoutine = (): void =>
    pollAfter(
      Math.min(watchEveryMs(first.listen !== undefined, shown.size), shown.expiresInMs ?? Number.POSITIVE_INFINITY),
    );

  if (first.listen !== undefined)
    timeline.after(
      forMs,
      cause,
      realtime.subscribe(first.listen, () => pollAfter(afterSignalMs(shown.size))),
    );
  planRoutine();
}
