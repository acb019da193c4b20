import * as z from 'zod/mini';
import { accountsIn } from '../../site/people/core/erasure';
import type { LocatedSubject } from '../../site/subjects/reading/opened-subject';
import type { Viewer } from '../../site/subjects/viewer';
import type { Services } from '../module';
import type { WatchResponse } from './contract';
import type { ViewSnapshot } from './engine';
import { ifAvailable } from './if-available';
import { subjectChannel } from './signals';
import { createVersions, type Version } from './versions';

export type WatchDeps = Pick<Services, 'store' | 'clock' | 'ids' | 'profiles' | 'quota' | 'realtime'>;

type Snapshots = readonly (ViewSnapshot | undefined)[];
type ViewWithNames<View> = View & { names: Readonly<Record<string, string>> };

/** A view of one work item or page, such as the panel. */
type SubjectSource<View> = {
  /** Checks the viewer's access. The result has no subject if they can't open it. */
  open(): Promise<{ readonly view: View; readonly subject?: LocatedSubject; readonly snapshots?: Snapshots }>;
  /** Reads the stored data behind the view, without a call to Jira or Confluence. */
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
    const cached = await ifAvailable(profiles.loadCached(accountsIn(view)));
    return { ...view, names: Object.fromEntries((cached ?? []).map(({ accountId, name }) => [accountId, name])) };
  }

  const hashSnapshots = (snapshots: Snapshots): Promise<string> =>
    versions.computeHash(snapshots.map((snapshot) => snapshot?.content));

  /** A page without a token polls more often. */
  const fetchListenToken = async (channel: string, { listens }: WatchInput): Promise<WatchResponse<never>['listen']> =>
    listens ? ifAvailable(realtime.allowListening(channel)) : undefined;

  async function issueVersion(viewer: Viewer, version: Version, snapshots: Snapshots): Promise<WatchResponse<never>> {
    const expiryTimes = snapshots.flatMap((snapshot) => snapshot?.expiresAt ?? []);
    const expiresInMs = expiryTimes.length === 0 ? undefined : Math.max(0, Math.min(...expiryTimes) - clock.now());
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
    return { ...(await issueVersion(viewer, { openedAt, hash, panel: { subject } }, snapshots)), view, listen };
  }

  /**
   * While REST points are low, returns a response that tells a polling page to keep its old view. A first load (no
   * version) is never held. Neither is a poll once the points are used up: it goes ahead and reports the pause.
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
    const shownVersion = await versions.verify(viewer, input.version);
    if (shownVersion?.panel === undefined) {
      // This is a first load, or the version is no longer valid.
      const held = await holdIfQuotaLow(input.version);
      return held ?? open(viewer, input, source);
    }

    const { subject } = shownVersion.panel;
    const snapshots = await source.snapshots(subject);
    const hasChanged = (await hashSnapshots(snapshots)) !== shownVersion.hash;
    if (hasChanged) {
      const held = await holdIfQuotaLow(input.version);
      return held ?? { ...(await open(viewer, input, source)), hasChanged };
    }

    const listen = await fetchListenToken(subjectChannel(subject), input);
    return { ...(await issueVersion(viewer, shownVersion, snapshots)), listen };
  }

  return {
    loadOrPoll,
    verifyVersion: versions.verify,
    issueVersion,
    fetchListenToken,
    addCachedNames,
    hashSnapshots,
    holdIfQuotaLow,
  };
}
