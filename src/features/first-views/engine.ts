import type { EntityWrite, StoreRef } from '../../base/ports';
import type { Answer } from '../../base/shared/answer';
import type { Instant } from '../../base/shared/brand';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { LocatedSubject, OpenedSubject } from '../../site/subjects/reading/opened-subject';
import type { Viewer } from '../../site/subjects/viewer';
import type { Lazy } from '../module';

/**
 * The stored data behind a view, read without a call to Jira or Confluence. `content` must change whenever the view
 * would. It is only hashed, and never sent to the viewer. `expiresAt` is when time alone will change it.
 */
export type ViewSnapshot = { readonly content: unknown; readonly expiresAt?: Instant };

/** `size` is the number of records that had to be read. */
export type InboxSnapshot = ViewSnapshot & { readonly size: number };

/** With `isBrief`, what only a dialog needs is left out. */
export type PanelOptions = { readonly isBrief?: boolean };

/** The parts that an engine contributes to the panel and to "My work". */
export type FirstViews = {
  /** The rows that `openPanel` reads first. They are read before the viewer's access is checked, and shown only after. */
  panelRefs(viewer: Viewer, subject: SubjectKey): readonly StoreRef[];
  /**
   * Checks no further permissions. `opened` is undefined if the viewer can't open the subject.
   */
  openPanel(
    viewer: Viewer,
    opened: OpenedSubject | undefined,
    options: PanelOptions,
  ): Promise<ViewSnapshot & { readonly part: object }>;
  loadPanelSnapshot(viewer: Viewer, subject: LocatedSubject, options: PanelOptions): Promise<ViewSnapshot>;
  inbox(viewer: Viewer): Promise<Answer<object>>;
  loadInboxSnapshot(viewer: Viewer): Promise<InboxSnapshot>;
};

export type EngineWithFirstViews = {
  readonly firstViews: Lazy<FirstViews>;
  /** The subject whose panel shows this row, if the row is the engine's. */
  subjectShownBy(write: EntityWrite): SubjectKey | undefined;
};
