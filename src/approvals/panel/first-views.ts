import { answered } from '../../base/shared/answer';
import { onDemand } from '../../base/shared/lazily';
import type { FirstViews } from '../../features/first-views/engine';
import type { Visit } from '../process/outcome/viewer-corrections';
import type { ApprovalServices } from '../services';
import type { createInboxCalls } from './inbox';
import { createPanelWatch } from './watch';

type Calls = { inbox: ReturnType<typeof createInboxCalls> };

/** Most panels are empty, so the code that shows an approval is loaded only if there is one. */
export function firstViewsOf(services: ApprovalServices, openCalls: () => Promise<Calls>): FirstViews {
  const { presentUnchecked } = onDemand(async () => (await import('./present')).openPresentation(services));
  const correctMarks = async (visit: Visit): Promise<void> =>
    (await import('../process/outcome/viewer-corrections')).correctMarksAsViewer(services, visit);
  return {
    ...createPanelWatch({ ...services, presentUnchecked, correctMarks }),
    loadInboxSnapshot: async (viewer) =>
      (await import('./inbox')).toInboxSnapshot(
        await services.loadInbox(viewer.accountId),
        viewer,
        services.clock.now(),
      ),
    async inbox(viewer) {
      const answer = await (await openCalls()).inbox['approvals/inbox'](viewer, {});
      return answer.ok ? answered({ approvals: answer.value }) : answer;
    },
  };
}
