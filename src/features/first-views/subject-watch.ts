import * as z from 'zod/mini';
import { asRecord } from '../../base/shared/parse';
import { accountsIn } from '../../site/people/core/erasure';
import type { LocatedSubject } from '../../site/subjects/reading/opened-subject';
import type { Viewer } from '../../site/subjects/viewer';
import type { Services } from '../module';
import { ifAvailable } from './calls';
import type { WatchResponse } from './contract';
import type { PanelSnapshot, WatchedRow } from './engine';
import { nextPace, type Pace } from './pace';
import { createVersions, type Version } from './versions';

export type WatchDeps = Pick<Services, 'store' | 'clock' | 'ids' | 'profiles' | 'quota'>;

type Snapshots = readonly (PanelSnapshot | undefined)[];
type ViewWithNames<View> = View & { names: Readonly<Record<string, string>> };

/** A view of one work item or page, such as the panel. */
type SubjectSource<View> = {
  /** Checks the viewer's access. The result has no subject if they can't open it. */
  open(): Promise<{ readonly view: View; readonly subject?: LocatedSubject; readonly snapshots?: Snapshots }>;
  snapshots(subject: LocatedSubject): Promise<Snapshots>;
};

/**
 * How often the full snapshot is compared while the watched rows are unchanged. This catches changes caused by other
 * rows or elapsed time, such as a failed delivery or an expired undo window.
 */
const COMPARE_MS = 30_000;

const slowdownOf = ({ pace }: Version): number => pace?.slowdown ?? 1;

export const watchInput = z.object({ version: z.optional(z.string().check(z.maxLength(50_000))) });

/** A page sends the version it is showing. Its view is reloaded only if the stored data has changed. */
export function createWatch(deps: WatchDeps) {
  const { store, clock, profiles, quota } = deps;
  const versions = createVersions(deps);

  /** Adds only cached names, because each lookup costs REST points. The page looks up the others. */
  async function withNames<View extends object>(view: View): Promise<ViewWithNames<View>> {
    const found = await ifAvailable(profiles.cached(accountsIn(view)));
    return { ...view, names: Object.fromEntries((found ?? []).map(({ accountId, name }) => [accountId, name])) };
  }

  const hashOf = (snapshots: readonly ({ readonly content: unknown } | undefined)[]): Promise<string> =>
    versions.hashOf(snapshots.map((each) => each?.content));
  const rowsOf = (snapshots: Snapshots): readonly WatchedRow[] => snapshots.flatMap((each) => each?.rows ?? []);

  /** The version that a page sent, with the pace for its next polls. */
  async function readVersion(viewer: Viewer, text: string | undefined): Promise<Version | undefined> {
    const shown = await versions.read(viewer, text);
    return shown && { ...shown, pace: (await ifAvailable(nextPace(deps, shown.pace))) ?? shown.pace };
  }

  async function respondWith(viewer: Viewer, version: Version): Promise<WatchResponse<never>> {
    const slowdown = slowdownOf(version);
    return { version: await versions.write(viewer, version), slowdown: slowdown > 1 ? slowdown : undefined };
  }

  async function open<View extends object>(
    viewer: Viewer,
    source: SubjectSource<View>,
    pace: Pace | undefined,
  ): Promise<WatchResponse<ViewWithNames<View>>> {
    const openedAt = clock.now();
    const { subject, snapshots = [], ...opened } = await source.open();
    const view = await withNames(opened.view);
    if (subject === undefined) return { view };
    const panel = { subject, rows: rowsOf(snapshots), comparedAt: openedAt };
    return { ...(await respondWith(viewer, { openedAt, hash: await hashOf(snapshots), panel, pace })), view };
  }

  /** Returns the version for the next poll, or undefined if the view is out of date. */
  async function confirm(shown: Version, source: SubjectSource<object>): Promise<Version | undefined> {
    const { panel } = shown;
    if (panel === undefined) return undefined;
    const at = clock.now();
    if (at - panel.comparedAt < COMPARE_MS * slowdownOf(shown) && (await areUnchanged(panel.rows))) return shown;
    const snapshots = await source.snapshots(panel.subject);
    if ((await hashOf(snapshots)) !== shown.hash) return undefined;
    return { ...shown, panel: { ...panel, rows: rowsOf(snapshots), comparedAt: at } };
  }

  async function areUnchanged(rows: readonly WatchedRow[]): Promise<boolean> {
    const values = await store.getMany(rows);
    return rows.every(({ key, version }) => (asRecord(values.get(key)).version ?? 0) === version);
  }

  /**
   * When the quota is low, a poll doesn't load the new view. During a pause, the load goes ahead and reports the pause.
   */
  async function holdOf(version: string | undefined): Promise<WatchResponse<never> | undefined> {
    if (version === undefined || (await quota.pausedUntil()) !== undefined) return undefined;
    const heldUntil = await quota.lowUntil();
    return heldUntil === undefined ? undefined : { version, heldUntil };
  }

  /** Handles a page load, or a poll that sends the `version` from the previous response. */
  async function subject<View extends object>(
    viewer: Viewer,
    version: string | undefined,
    source: SubjectSource<View>,
  ): Promise<WatchResponse<ViewWithNames<View>>> {
    const shown = await readVersion(viewer, version);
    const confirmed = shown && (await confirm(shown, source));
    if (confirmed !== undefined) return respondWith(viewer, confirmed);
    return (await holdOf(version)) ?? (await open(viewer, source, shown?.pace));
  }

  return { subject, readVersion, respondWith, withNames, hashOf, holdOf };
}
