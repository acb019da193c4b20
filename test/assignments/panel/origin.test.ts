import { expect, it } from 'vitest';
import type { AssignmentResolvedEvent } from '../../../src/assignments/panel/explanation';
import { toView } from '../../../src/assignments/panel/view';
import { type Holder, how } from '../../../src/assignments/schema/assignment-schema';
import { toAccountId } from '../../../src/base/shared/brand';
import { formatPhrase, type Phrase } from '../../../src/messaging/templates/phrase';
import { assignment, NOW } from '../core/given-assignment';

const [ana, bert, lea] = [toAccountId('ana'), toAccountId('bert'), toAccountId('lea')];
const read = (parts: Phrase = []) => formatPhrase(parts, { text: String, person: String, time: () => '<time>' });

/** Baton's latest choice was Ana. */
const resolved: AssignmentResolvedEvent = {
  type: 'assignment.resolved',
  outcome: 'offered',
  to: ana,
  why: 'round-robin',
  table: 1,
  rule: 0,
  ruleName: 'All',
  pool: 'support',
  poolName: 'Support',
  candidates: [],
};

const WAYS: Record<Holder['how'], { holder?: Partial<Holder>; origin: string; why: string }> = {
  accepted: {
    holder: { why: 'on-call' },
    origin: 'Accepted <time>.',
    why: 'Baton asked bert because they were on call, and they accepted.',
  },
  automatic: { origin: 'Assigned by Baton <time>.', why: 'Baton assigned this work item to bert.' },
  'taken-back': {
    origin: 'Assigned by Baton <time>, in place of a choice made in Jira.',
    why: 'Baton assigned this work item to bert.',
  },
  chosen: {
    holder: { by: lea, why: 'named' },
    origin: 'Assigned by lea <time>.',
    why: 'lea chose bert by hand. Before that, Baton had chosen ana.',
  },
  'taken-over': {
    holder: { by: bert },
    origin: 'Took over <time>.',
    why: 'bert took over this work item. Before that, Baton had chosen ana.',
  },
  jira: {
    holder: { by: lea },
    origin: 'Assigned in Jira by lea <time>.',
    why: 'lea assigned this work item to bert in Jira. Before that, Baton had chosen ana.',
  },
};

it.each(how.options)('says how the work came to its assignee: %s', (way) => {
  const { holder, origin, why } = WAYS[way];
  const state = assignment({ holder: { id: bert, since: NOW, how: way, from: ana, ...holder }, asked: [bert] });

  const { details, explanation } = toView(state, { actor: { by: lea }, at: NOW, resolved, isLicensed: true });

  expect(details.map(read)).toEqual([origin, 'Reassigned from ana.']);
  expect([explanation?.chosen, read(explanation?.summary)]).toEqual([bert, why]);
});
