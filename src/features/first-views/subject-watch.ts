import * as z from 'zod/mini';
import { accountsIn } from '../../site/people/core/erasure';
import type { LocatedSubject } from '../../site/subjects/reading/opened-subject';
import type { Viewer } from '../../site/subjects/viewer';
import type { Services } from '../module';
import { ifAvailable } from './calls';
import type { WatchResponse } from './contract';
import type { ViewSnapshot } from './engine';
import { subjectChannel } from './signals';
import { createVersions, type Version } from './versions';

export type WatchDeps = Pick<Services, 'store' | 'clock' | 'ids' | 'profiles' | 'quota' | 'realtime'>;

type Snapshots = readonly (ViewSnapshot | undefined)[];
type ViewWithNames<View> = View & { names: Readonly<Record<string, string>> };

/** A view of one work item or page, such as the panel. */
type SubjectSource<View> = {
  /** Checks the viewer's access. The result has no subject if they can't open it. */
  open(): Promise<{ readonly view: View; readonly subject?: LocatedSubject; readonly snapshots?: Snapshots }>;
  snapshots(subject: LocatedSubject): Promise<Snapshots>;
};

export const watchInput = z.object({
  version: z.optional(z.string().check(z.maxLength(50_000))),
  /** The page wants a token, to hear of changes. */
  listens: z.optional(z.boolean()),
});
type WatchInput = z.output<typeof watchInput>;

/** A page sends the version it is showing. Its view is reloaded only if the stored data has changed. */
export function createWatch(deps: WatchDeps) {
  const { clock, profiles, quota, realtime } = deps;
  const versions = createVersions(deps);

  /** Adds only cached names, because each lookup costs REST points. The page looks up the others. */
  async function addCachedNames<View extends object>(view: View): Promise<ViewWithNames<View>> {
    const found = await ifAvailable(profiles.loadCached(accountsIn(view)));
    return { ...view, names: Object.fromEntries((found ?? []).map(({ accountId, name }) => [accountId, name])) };
  }

  const hashSnapshots = (snapshots: Snapshots): Promise<string> =>
    versions.computeHash(snapshots.map((each) => each?.content));

  /** A page without a token polls more often. */
  const fetchListenToken = async (channel: string, { listens }: WatchInput): Promise<WatchResponse<never>['listen']> =>
    listens ? ifAvailable(realtime.allowListening(channel)) : undefined;

  async function respondWith(viewer: Viewer, version: Version, snapshots: Snapshots): Promise<WatchResponse<never>> {
    const ends = snapshots.flatMap((each) => each?.expiresAt ?? []);
    const expiresInMs = ends.length === 0 ? undefined : Math.max(0, Math.min(...ends) - clock.now());
    return { version: await versions.issue(viewer, version), expiresInMs };
  }

  async function open<View extends object>(
    viewer: Viewer,
    input: WatchInput,
    source: SubjectSource<View>,
  ): Promise<WatchResponse<ViewWithNames<View>>> {
    const openedAt = clock.now();
    const { subject, snapshots = [], ...opened } = await source.open();
    if (subject === undefined) return { view: await addCachedNames(opened.view) };
    const [view, hash, listen] = await Promise.all([
      addCachedNames(opened.view),
      hashSnapshots(snapshots),
      fetchListenToken(subjectChannel(subject), input),
    ]);
    return { ...(await respondWith(viewer, { openedAt, hash, panel: { subject } }, snapshots)), view, listen };
  }

  /**
   * When the quota is low, a poll doesn't load the new view. During a pause, the load goes ahead and reports the pause.
   */
  async function holdIfQuotaLow(version: string | undefined): Promise<WatchResponse<never> | undefined> {
    if (version === undefined || (await quota.pausedUntil()) !== undefined) return undefined;
    const heldUntil = await quota.lowUntil();
    return heldUntil === undefined ? undefined : { version, heldUntil };
  }

  /** Handles a page load, or a poll that sends the `version` from the previous response. */
  async function loadOrPoll<View extends object>(
    viewer: Viewer,
    input: WatchInput,
    source: SubjectSource<View>,
  ): Promise<WatchResponse<ViewWithNames<View>>> {
    const shown = await versions.verify(viewer, input.version);
    if (shown?.panel === undefined) return (await holdIfQuotaLow(input.version)) ?? open(viewer, input, source);
    const snapshots = await source.snapshots(shown.panel.subject);
    if ((await hashSnapshots(snapshots)) !== shown.hash)
      return (await holdIfQuotaLow(input.version)) ?? { ...(await open(viewer, input, source)), hasChanged: true };
    const listen = await fetchListenToken(subjectChannel(shown.panel.subject), input);
    return { ...(await respondWith(viewer, shown, snapshots)), listen };
  }

  return {
    loadOrPoll,
    verifyVersion: versions.verify,
    respondWith,
    fetchListenToken,
    addCachedNames,
    hashSnapshots,
    holdIfQuotaLow,
  };
}
