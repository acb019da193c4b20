import { describe, expect, it } from 'vitest';
import { OBSTACLES, type RoutingObstacle } from '../../../src/assignments/core/codes';
import { askContent } from '../../../src/assignments/notify/messages/asks';
import { briefEscalationText } from '../../../src/assignments/notify/messages/lead-questions';
import { toView } from '../../../src/assignments/panel/view';
import type { Assignment } from '../../../src/assignments/schema/assignment-schema';
import { toAccountId } from '../../../src/base/shared/brand';
import { formatPhrase, type Phrase } from '../../../src/messaging/templates/phrase';
import { assignment, NOW } from '../core/given-assignment';

const [ana, lea] = [toAccountId('ana'), toAccountId('lea')];
const read = (parts: Phrase = []) => formatPhrase(parts, { text: String, person: String, time: () => '<time>' });

type OnCall = 'nobody' | 'someone' | undefined;

/** Ana has declined, and Lea is asked. */
function waiting(obstacle: RoutingObstacle, onCall: OnCall): Assignment {
  const { routing } = assignment();
  const phase = { type: 'waiting', obstacle, onCall, retryAt: NOW, escalateAt: NOW } as const;
  return assignment({
    routing: routing && { ...routing, isOnCall: onCall && true },
    search: { cause: 'created', since: NOW, phase },
    escalation: { round: 4, to: lea, because: obstacle },
    asked: [ana],
    asks: [{ kind: 'offer', round: 2, to: ana, declinedAt: NOW }],
  });
}

const OTHER_RULES: Record<RoutingObstacle, string> = {
  unavailable: 'veryone else in Support is busy or not available.',
  'not-accepted': 'Nobody in Support accepted.',
  'lacks-skill': 'Nobody in Support has the required skills.',
  'cannot-see': 'Nobody in Support can open this work item.',
  'not-assignable': 'Nobody in Support can be assigned in SHOP.',
  'no-members': 'Nobody in Support can take this work item.',
};

describe.each<[string, OnCall, Record<RoutingObstacle, string>]>([
  ['a rule that spreads work', undefined, OTHER_RULES],
  [
    'an on-call rule during a shift',
    'someone',
    {
      ...OTHER_RULES,
      unavailable: 'Nobody who is on call in Support can take this work item now.',
      'not-accepted': 'Baton asked ana, who declined.',
    },
  ],
  [
    'an on-call rule between shifts',
    'nobody',
    {
      ...OTHER_RULES,
      unavailable: 'Nobody is on call in Support.',
      'not-accepted': 'Nobody is on call in Support. Baton asked ana, who declined.',
    },
  ],
])('under %s', (_rule, onCall, texts) => {
  it.each(OBSTACLES)('words the obstacle "%s" alike in the panel, the lead’s message, and lists', (obstacle) => {
    const state = waiting(obstacle, onCall);
    const { details } = toView(state, { actor: { by: lea }, at: NOW, resolved: undefined, isLicensed: true });
    const { values } = askContent(state, { kind: 'escalation', round: 4 }, lea);

    for (const text of [details[0], values.problem, briefEscalationText(state)])
      expect(read(text)).toContain(texts[obstacle]);
    expect(values.allBusy?.length === 1).toBe(obstacle === 'unavailable' && onCall === undefined);
  });
});
