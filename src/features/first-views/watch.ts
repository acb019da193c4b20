import * as z from 'zod/mini';
import { type Answer, answered } from '../../base/shared/answer';
import { inParallelUpTo } from '../../base/shared/parallel';
import { openSubject } from '../../site/subjects/reading/opened-subject';
import type { Viewer } from '../../site/subjects/viewer';
import { call } from '../call';
import type { Services } from '../module';
import type { WatchResponse } from './contract';
import type { FirstViews } from './engine';
import { ifAvailable } from './if-available';
import { inboxChannel } from './signals';
import { createWatch, type WatchDeps, watchInput } from './subject-watch';

type Deps = WatchDeps & Pick<Services, 'jira' | 'confluence' | 'reads'>;

/** The calls that load the panel and "My work", and keep them up to date. */
export function createWatchCalls(engines: readonly FirstViews[], deps: Deps) {
  const { clock, reads } = deps;
  const watch = createWatch(deps);
  const { verifyVersion, issueVersion, fetchListenToken, addCachedNames, hashSnapshots, holdIfQuotaLow } = watch;

  async function openPanel(viewer: Viewer, isBrief: boolean | undefined) {
    const { place } = viewer;
    if ('id' in place) reads.expect(engines.flatMap((engine) => engine.panelRefs(viewer, place)));
    const opened = await openSubject(deps, viewer);
    const snapshots = await Promise.all(
      engines.map((engine) => ifAvailable(engine.openPanel(viewer, opened, { isBrief }))),
    );
    const view: object = Object.assign({}, ...snapshots.map((snapshot) => snapshot?.part));
    return { view, subject: opened?.subject, snapshots };
  }

  return {
    'panel/watch': call({
      access: 'user',
      input: z.extend(watchInput, { isBrief: z.optional(z.boolean()) }),
      async run({ isBrief, ...input }, viewer): Promise<Answer<WatchResponse<object>>> {
        reads.beginView();
        const { view, ...watched } = await watch.loadOrPoll(viewer, input, {
          open: () => openPanel(viewer, isBrief),
          snapshots: (subject) =>
            Promise.all(engines.map((engine) => ifAvailable(engine.loadPanelSnapshot(viewer, subject, { isBrief })))),
        });
        return answered({ ...watched, view: view && { ...view, viewer: viewer.accountId } });
      },
    }),

    'inbox/watch': call({
      access: 'user',
      input: watchInput,
      async run(input, viewer): Promise<Answer<WatchResponse<object>>> {
        reads.beginView();
        const openedAt = clock.now();
        // The view is built from the rows that the snapshots read, so the next poll finds any later change.
        const [shownVersion, snapshots, listen] = await Promise.all([
          verifyVersion(viewer, input.version),
          Promise.all(engines.map((engine) => engine.loadInboxSnapshot(viewer))),
          fetchListenToken(inboxChannel(viewer.accountId), input),
        ]);
        const hash = await hashSnapshots(snapshots);
        const size = snapshots.reduce((sum, snapshot) => sum + snapshot.size, 0);
        if (shownVersion?.hash === hash)
          return answered({ ...(await issueVersion(viewer, shownVersion, snapshots)), size, listen });

        const held = await holdIfQuotaLow(input.version);
        if (held !== undefined) return answered({ ...held, size, listen });

        const inbox = await joinInboxes(engines, viewer);
        if (!inbox.ok) return inbox;
        const view = await addCachedNames(inbox.value);
        const newVersion = await issueVersion(viewer, { openedAt, hash }, snapshots);
        const hasChanged = shownVersion === undefined ? undefined : true;
        return answered({ ...newVersion, size, listen, view, hasChanged });
      },
    }),
  };
}

/** The engines load side by side, so that neither uses up the other's time. */
async function joinInboxes(engines: readonly FirstViews[], viewer: Viewer): Promise<Answer<object>> {
  const parts: object[] = [];
  for (const part of await inParallelUpTo(engines.length, engines, (engine) => engine.inbox(viewer))) {
    if (!part.ok) return part;
    parts.push(part.value);
  }
  return answered(Object.assign({}, ...parts));
}
