import type { PersonId } from '../../base/shared/brand';
import type { Trail } from '../../messaging/delivery/describe';
import type { SubjectKey } from '../../site/subjects/core/model';
import type { Services } from '../module';
import type { LaterRequestView } from './contract';

export type LaterSearch = { readonly subject?: SubjectKey; readonly person?: PersonId };
export type LaterRequest = Omit<LaterRequestView, 'subject'> & { readonly on: SubjectKey };
export type LaterRequests = { readonly requests: readonly LaterRequest[]; readonly isCut?: boolean };

export type EngineWithTrail = {
  /**
   * Answers "Why did this person get no message about this subject?" It is required, because the audit's trace and
   * export find a subject's messages through its `records`.
   */
  readonly loadTrail: (services: Services, subject: SubjectKey, person: PersonId | undefined) => Promise<Trail>;
  /** Answers "Who will be asked later?" Doesn't check the viewer's access. */
  readonly listLaterRequests?: (services: Services, search: LaterSearch) => Promise<LaterRequests>;
};
