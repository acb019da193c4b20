import type { AccountId } from '../../base/shared/brand';
import type { SubjectKey } from './core/model';

/** The caller and where they are calling from. Both come from the platform's context, never from a payload. */
export type Viewer = {
  readonly accountId: AccountId;
  readonly siteUrl?: string | undefined;
  /** The subject that the viewer is looking at, or `nowhere` on the "My approvals" page. */
  readonly place: SubjectKey | { readonly kind: 'nowhere' | 'blog-post' };
  /** The Confluence space that the page was in when it was opened. */
  readonly space?: { readonly id: string; readonly key: string };
};
