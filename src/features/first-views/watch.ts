import * as z from 'zod/mini';
import { type Answer, answered } from '../../base/shared/answer';
import { asRecord } from '../../base/shared/parse';
import { openSubject } from '../../site/subjects/opened-subject';
import type { Viewer } from '../../site/subjects/viewer';
import { call } from '../call';
import type { Services } from '../module';
import { accountsIn } from '../privacy/core/accounts';
import { ifAvailable, joinInboxes } from './calls';
import type { Watched } from './contract';
import type { FirstViews, PanelSnapshot, WatchedRow } from './engine';
import { createVersions, type Version } from './versions';

type Deps = Pick<Services, 'store' | 'clock' | 'ids' | 'jira' | 'confluence' | 'profiles' | 'quota'>;

/**
 * While the watched rows are unchanged, the whole snapshot is compared this often. That finds the changes that come
 * from other rows or from the passing of time, such as a failed delivery or the end of an undo window.
 */
const COMPARE_MS = 30_000;

const input = z.object({ version: z.optional(z.string().check(z.maxLength(50_000))) });

/**
 * The calls that load the panel and "My work", and keep them up to date. A page sends the version that it shows. Only
 * if the stored data has changed does Baton check the viewer's access and return a new view.
 */
export function createWatchCalls(engines: readonly FirstViews[], deps: Deps) {
  const { store, clock, profiles, quota } = deps;
  const versions = createVersions(deps);

  /** Adds only cached names, because each lookup costs REST points. The page looks up the others. */
  async function withNames(view: object): Promise<object> {
    const found = await ifAvailable(profiles.cached(accountsIn(view)));
    return { ...view, names: Object.fromEntries((found ?? []).map(({ accountId, name }) => [accountId, name])) };
  }

  const hashOf = (snapshots: readonly ({ readonly content: unknown } | undefined)[]): Promise<string> =>
    versions.hashOf(snapshots.map((each) => each?.content));
  const rowsOf = (snapshots: readonly (PanelSnapshot | undefined)[]): readonly WatchedRow[] =>
    snapshots.flatMap((each) => each?.rows ?? []);

  async function openPanel(viewer: Viewer): Promise<Watched<object>> {
    const openedAt = clock.now();
    const opened = await openSubject(deps, viewer);
    const parts = await Promise.all(engines.map((engine) => ifAvailable(engine.openPanel(viewer, opened))));
    const joined: object = Object.assign({}, ...parts.map((each) => each?.part));
    const view = { ...(await withNames(joined)), viewer: viewer.accountId };
    if (opened === undefined) return { view };
    const panel = { subject: opened.subject, rows: rowsOf(parts), comparedAt: openedAt };
    return { view, version: await versions.write(viewer, { openedAt, hash: await hashOf(parts), panel }) };
  }

  /** Returns the version for the next poll, or undefined if the panel is out of date. */
  async function confirmPanel(viewer: Viewer, shown: Version): Promise<Version | undefined> {
    const { panel } = shown;
    if (panel === undefined) return undefined;
    const at = clock.now();
    if (at - panel.comparedAt < COMPARE_MS && (await areUnchanged(panel.rows))) return shown;
    const snapshots = await Promise.all(
      engines.map((engine) => ifAvailable(engine.panelSnapshot(viewer, panel.subject))),
    );
    if ((await hashOf(snapshots)) !== shown.hash) return undefined;
    return { ...shown, panel: { ...panel, rows: rowsOf(snapshots), comparedAt: at } };
  }

  async function areUnchanged(rows: readonly WatchedRow[]): Promise<boolean> {
    const values = await store.getMany(rows);
    return rows.every(({ key, version }) => (asRecord(values.get(key)).version ?? 0) === version);
  }

  /** Near the end of the quota, a poll doesn't load the new view. During a pause, loading it reports the pause. */
  async function holdOf(version: string | undefined): Promise<Watched<never> | undefined> {
    if (version === undefined || (await quota.pausedUntil()) !== undefined) return undefined;
    const heldUntil = await quota.lowUntil();
    return heldUntil === undefined ? undefined : { version, heldUntil };
  }

  return {
    'panel/watch': call({
      access: 'user',
      input,
      async run({ version }, viewer): Promise<Answer<Watched<object>>> {
        const shown = await versions.read(viewer, version);
        const confirmed = shown && (await confirmPanel(viewer, shown));
        if (confirmed !== undefined) return answered({ version: await versions.write(viewer, confirmed) });
        return answered((await holdOf(version)) ?? (await openPanel(viewer)));
      },
    }),

    'inbox/watch': call({
      access: 'user',
      input,
      async run({ version }, viewer): Promise<Answer<Watched<object>>> {
        const openedAt = clock.now();
        // The snapshots are read before the view, so that the next poll finds any change in between.
        const [shown, snapshots] = await Promise.all([
          versions.read(viewer, version),
          Promise.all(engines.map((engine) => engine.inboxSnapshot(viewer))),
        ]);
        const hash = await hashOf(snapshots);
        const size = snapshots.reduce((sum, each) => sum + each.size, 0);
        if (shown?.hash === hash) return answered({ version, size });
        const held = await holdOf(version);
        if (held !== undefined) return answered({ ...held, size });
        const joined = await joinInboxes(engines, viewer);
        if (!joined.ok) return joined;
        const view = await withNames(joined.value);
        return answered({ view, size, version: await versions.write(viewer, { openedAt, hash }) });
      },
    }),
  };
}
