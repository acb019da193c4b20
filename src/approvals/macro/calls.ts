import * as z from 'zod/mini';
import { type Answer, answered } from '../../base/shared/answer';
import type { AccountId } from '../../base/shared/brand';
import { call } from '../../features/call';
import type { WatchResponse } from '../../features/first-views/contract';
import type { ViewSnapshot } from '../../features/first-views/engine';
import { createWatch, watchInput } from '../../features/first-views/subject-watch';
import type { Viewer } from '../../site/subjects/viewer';
import { currentContent } from '../core/approval';
import { groupBySeries } from '../core/verdict/verdict';
import type { ApprovalServices } from '../services';
import type { StoredApproval } from '../store/store';
import { viewExpiryOf } from '../views/expiry';
import { NO_BLOG_POSTS } from '../views/words';
import type { SignOff, SignOffsView } from './contract';
import { createReadSignOffs, statesOf } from './read';
import { currentAmong, pageStatement, toSignOffs } from './view';

export const UNREADABLE = pageStatement(
  'Baton can’t check this page',
  'The page may be a draft, or restricted. Don’t take its text as approved.',
);

/** For a macro in a blog post or a template. */
export const outsidePages = ({ kind }: Viewer['place']): SignOff =>
  kind === 'blog-post' ? pageStatement('Not approved', NO_BLOG_POSTS) : UNREADABLE;

const input = z.extend(watchInput, {
  /** The version on screen, which doesn't change with later edits. Defaults to the current version. */
  pageVersion: z.optional(z.int().check(z.positive())),
  /**
   * While a crowd reads a page, `forge/macro.ts` defers the loads of its macro, except those that a reader asks for.
   */
  isSelected: z.optional(z.boolean()),
  /** When a load of this macro was first deferred. */
  deferredAt: z.optional(z.number()),
});

type View = SignOffsView & { names: Readonly<Record<string, string>> };

/** The call that loads the sign-off macro, and keeps it up to date like the panel. */
export function createSignOffCalls(services: ApprovalServices) {
  const { clock } = services;
  const readSignOffs = createReadSignOffs(services);
  const watch = createWatch(services);

  /** What a poll compares to detect a change. It uses the content that the records last saw, and reads no page. */
  function snapshotOf(stored: readonly StoredApproval[], viewer: AccountId): ViewSnapshot {
    const approvals = statesOf(stored);
    const at = clock.now();
    // Each series is worded alone, because finding out which of them show would need their definitions.
    const content = groupBySeries(approvals).map((series) => {
      const current = currentAmong(series).map((approval) => {
        const { digest, version = 0 } = currentContent(approval);
        return { approval, digest, version };
      });
      return toSignOffs(current, series, { at, viewer });
    });
    return { content, expiresAt: viewExpiryOf(approvals, at) };
  }

  return {
    'approvals/sign-offs': call({
      access: 'user',
      input,
      async run({ pageVersion, deferredAt, ...watchRequest }, viewer): Promise<Answer<WatchResponse<View>>> {
        const { place, space, accountId } = viewer;
        if (place.kind !== 'page') return answered({ view: { signOffs: [outsidePages(place)], names: {} } });
        const watched = await watch.loadOrPoll<SignOffsView>(viewer, watchRequest, {
          snapshots: async () => [snapshotOf(await services.loadApprovals(place), accountId)],
          async open() {
            const result = await readSignOffs({
              page: place,
              reader: 'viewer',
              space,
              version: pageVersion,
              deferredAt,
              viewer: accountId,
            });
            if (result === undefined) return { view: { signOffs: [UNREADABLE] } };
            const snapshots = [snapshotOf(result.stored, accountId)];
            return { view: result.view, subject: { ...place, container: result.container }, snapshots };
          },
        });
        return answered(watched);
      },
    }),
  };
}
