import { accountId } from '../world/world';
import { TRAVEL_POLICY } from './company';
import { DAY } from './office-time';
import { idIn, type Moment, type Stage, type Subject } from './stage';

const PAGE: Subject = { kind: 'page', id: TRAVEL_POLICY.pageId };
const READING_TIME_MS = 12 * 60_000;

const DEFINITION = {
  name: TRAVEL_POLICY.definition,
  description: 'Cleo approves the page. After an edit, it goes back to her by itself.',
  steps: [
    {
      name: 'Policy owner',
      asks: { type: 'user', people: [accountId('cleo')] },
      quorum: { type: 'all' },
      exclude: [],
      allow: { requestChanges: true, abstain: false },
      comment: 'on-reject',
    },
  ],
  terms: { changes: { onChange: 'ask-again', renew: true }, undoMinutes: 0 },
};

/**
 * Cleo approves version 1 in Confluence before Baton has sent the request, so her Slack stays empty. So does Ben's,
 * because the definition tells him only of later approvals.
 */
export function planTravelPolicy(stage: Stage): Moment {
  async function act(): Promise<void> {
    const definitionId = idIn(await stage.asAdmin('definitions/save', { definition: DEFINITION }));
    const approvalId = idIn(await stage.inPanel(PAGE, accountId('dev'), 'approvals/start', { definitionId }));
    stage.clock.advance(READING_TIME_MS);
    await stage.inPanel(PAGE, accountId('cleo'), 'approvals/decide', { approvalId, decision: 'approve' });
    const terms = { ...DEFINITION.terms, tell: { people: [accountId('ben')] } };
    await stage.asAdmin('definitions/save', { id: definitionId, version: 1, definition: { ...DEFINITION, terms } });
  }
  return { ago: 2 * DAY, act };
}
