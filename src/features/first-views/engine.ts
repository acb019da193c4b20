import type { EntityName } from '../../base/ports';
import type { Answer } from '../../base/shared/answer';
import type { LocatedSubject, OpenedSubject } from '../../site/subjects/reading/opened-subject';
import type { Viewer } from '../../site/subjects/viewer';
import type { Lazy } from '../module';

/** A stored row and the version at which it was read. A missing row has version 0. */
export type WatchedRow = { readonly entity: EntityName; readonly key: string; readonly version: number };

/**
 * The stored data behind a view, read without a call to Jira or Confluence. `content` must change whenever the view
 * would. It is only hashed, and never sent to the viewer.
 */
type Snapshot = { readonly content: unknown };

/** `rows` are the few rows whose changes an active viewer must see within seconds. */
export type PanelSnapshot = Snapshot & { readonly rows: readonly WatchedRow[] };

/** `size` is the number of records that had to be read. */
export type InboxSnapshot = Snapshot & { readonly size: number };

/** The parts that an engine contributes to the panel and to "My work". */
export type FirstViews = {
  /** For `panel/get`. */
  panel(viewer: Viewer): Promise<object>;
  /**
   * For `panel/watch`, so it checks no further permissions. `opened` is undefined if the viewer can't open the subject.
   * With `isBrief`, a long list that only a dialog needs is left out.
   */
  openPanel(
    viewer: Viewer,
    opened: OpenedSubject | undefined,
    options: { readonly isBrief?: boolean },
  ): Promise<PanelSnapshot & { readonly part: object }>;
  panelSnapshot(viewer: Viewer, subject: LocatedSubject): Promise<PanelSnapshot>;
  inbox(viewer: Viewer): Promise<Answer<object>>;
  inboxSnapshot(viewer: Viewer): Promise<InboxSnapshot>;
};

export type EngineWithFirstViews = { readonly firstViews: Lazy<FirstViews> };
