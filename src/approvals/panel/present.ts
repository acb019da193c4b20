import { createAudit } from '../../base/runtime/audit';
import { type Answer, answered, refused } from '../../base/shared/answer';
import type { AccountId, Instant } from '../../base/shared/brand';
import { TransientError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { REASONS } from '../../features/history/reasons';
import type { Viewer } from '../../site/subjects/viewer';
import { may as hasPower } from '../core/authority';
import type { Approval } from '../core/model';
import { readersOf } from '../core/steps/steps';
import { withRowLabels } from '../core/table/labels';
import { asksForRequest, isSettingObstacle } from '../core/turns/start-obstacles';
import { applyPresentSetting } from '../definition/setting-obstacles';
import type { ApprovalServices } from '../services';
import { readComments } from '../store/entries';
import type { StoredApproval } from '../store/store';
import { toApprovalView } from '../views/approval-view';
import type { ApprovalView } from '../views/contract';
import { allowedActionsOf, allowedActionsWithoutRole } from '../views/may-view';
import { refusedText } from '../views/words';
import type { PanelDeps } from './deps';
import { loadFailedActions } from './failed-actions';
import { createViewerAccess, kindOf } from './viewer';

/** Builds approval views for the viewer, including notifications, comments and available actions. */
function createPresentation({
  clock,
  roles,
  notifications,
  audit,
  words,
  definitions,
  directSettings,
}: Pick<PanelDeps, 'clock' | 'roles' | 'notifications' | 'audit' | 'words' | 'definitions' | 'directSettings'>) {
  const present = (stored: readonly StoredApproval[], viewer: AccountId) =>
    buildViews(stored, viewer, { checksRights: true });

  /** Makes no call to Jira or Confluence, and so offers only the actions that need no admin rights. */
  const presentUnchecked = (stored: readonly StoredApproval[], viewer: AccountId) =>
    buildViews(stored, viewer, { checksRights: false });

  function buildViews(
    stored: readonly StoredApproval[],
    viewer: AccountId,
    { checksRights }: { checksRights: boolean },
  ): Promise<readonly ApprovalView[]> {
    const at = clock.now();
    return inParallel(stored, async (record) => {
      const [{ approval, may, role, isUnchecked }, noticeOf, comments, failedActions] = await Promise.all([
        loadActions(record.state, viewer, { checksRights, at }),
        notifications.loadRequests(
          record.state.id,
          record.state.steps.map((step) => ({ readers: readersOf(step) })),
        ),
        readComments(record, audit.read),
        loadFailedActions(notifications, record.state, viewer, at),
      ]);
      const view = toApprovalView(withRowLabels(approval), {
        at,
        may,
        viewer,
        role,
        failedActions,
        words,
        noticeOf,
        commentOf: (sequence) => comments.get(sequence),
      });
      return isUnchecked ? { ...view, isUnchecked } : view;
    });
  }

  /** What the viewer may do now. `approval` has today's setting of its definition, if that can matter to them. */
  async function loadActions(
    recorded: Approval,
    viewer: AccountId,
    { checksRights, at }: { checksRights: boolean; at: Instant },
  ) {
    const loadPresent = () => applyPresentSetting({ definitions, directSettings }, recorded);
    const withSetting = mentionsRestart(recorded, viewer) ? await loadPresent() : undefined;
    const current = withSetting ?? recorded;
    const { plain, dependsOnRole } = allowedActionsWithoutRole(current, viewer, at);
    const role = checksRights && dependsOnRole ? await roles.fetchViewerRole(current, current.subject) : undefined;
    if (role === undefined) return { approval: current, may: plain, isUnchecked: dependsOnRole && !checksRights };
    // An admin has Restart too.
    const approval = withSetting ?? (await loadPresent());
    return { approval, may: allowedActionsOf(approval, { id: viewer, role }, at), role, isUnchecked: false };
  }

  /**
   * Returns the approval as the caller sees it. If the lookup of their admin rights fails temporarily, the view lacks
   * the admin's actions: their change is stored by now, so the call mustn't fail.
   */
  async function showOne(
    stored: StoredApproval,
    viewer: Viewer,
    { checksRights = true } = {},
  ): Promise<Answer<ApprovalView>> {
    const [view] = await buildViews([stored], viewer.accountId, { checksRights }).catch((error: unknown) => {
      if (!checksRights || !(error instanceof TransientError)) throw error;
      return presentUnchecked([stored], viewer.accountId);
    });
    return view === undefined ? refused(refusedText('not-found', kindOf(viewer))) : answered(view);
  }

  return { present, presentUnchecked, showOne };
}

/** Whether the view of a person without an admin's role offers a new request, or gives advice about one. */
const mentionsRestart = (approval: Approval, viewer: AccountId): boolean =>
  hasPower(approval, { id: viewer }, 'restart') ||
  asksForRequest(approval) ||
  isSettingObstacle(approval.startObstacle);

export const openPresentation = (services: ApprovalServices) =>
  createPresentation({ ...services, audit: createAudit(services), words: REASONS });

/** The context shared by the calls for the panel, the byline and "My work". */
export function createPanelContext(deps: PanelDeps) {
  return { ...deps, access: createViewerAccess(deps), ...createPresentation(deps) };
}

export type PanelContext = ReturnType<typeof createPanelContext>;
