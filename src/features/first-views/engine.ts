import type { EntityWrite } from '../../base/ports';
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
  ): Promise<ViewSnapshot & { readonly part: object }>;
  panelSnapshot(viewer: Viewer, subject: LocatedSubject): Promise<ViewSnapshot>;
  inbox(viewer: Viewer): Promise<Answer<object>>;
  inboxSnapshot(viewer: Viewer): Promise<InboxSnapshot>;
};

export type EngineWithFirstViews = {
  readonly firstViews: Lazy<FirstViews>;
  /** The subject whose panel shows this row, if the row is the engine's. */
  subjectShownBy(write: EntityWrite): SubjectKey | undefined;
};
