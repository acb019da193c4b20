import { expect, it } from 'vitest';
import { z } from 'zod';
import type { ApprovalEvent } from '../../src/approvals/core/event';
import { scriptVerdictOf } from '../../src/approvals/core/verdict/for-scripts';
import { APPROVAL_EVENTS, approvalPublication } from '../../src/approvals/notify/webhook-events';
import { ASSIGNMENT_EVENTS, assignmentPublication } from '../../src/assignments/notify/webhook-events';
import type { AssignmentEvent } from '../../src/assignments/schema/event-schema';
import type { OutboxEntry } from '../../src/base/runtime/record';
import { toApprovalId } from '../../src/base/shared/brand';
import { ok } from '../../src/base/shared/result';
import { createBodyBuilder, testEventBody } from '../../src/features/webhooks/body';
import { createPublisher, type Publication } from '../../src/features/webhooks/publish';
import { changeWebhook } from '../../src/features/webhooks/store';
import { createNotificationStore } from '../../src/messaging/delivery/store';
import { assignment } from '../assignments/core/given-assignment';
import { ADA, BEN, CLEO, RITA } from '../support/builders';
import { fakeClock, fakeIds, fakeLog, fakeQueue, START } from '../support/fake-ports';
import { createMemoryStore } from '../support/memory-store';
import { closedApproval, pendingApproval, storedOf } from '../support/running-approvals';
import { readJsonLines } from './fixtures';

/**
 * `webhooks.jsonl` has a body for each type of event, as a receiver gets it. A body may gain members. Pin a new type or
 * member with a new line; changing a line breaks receivers that follow the manual.
 */
const released = readJsonLines('webhooks.jsonl', z.tuple([z.string(), z.looseObject({})]));

const TYPES = Object.keys({ ...APPROVAL_EVENTS.events, ...ASSIGNMENT_EVENTS.events });

/** These have every member that is published. */
const OF_APPROVALS: readonly ApprovalEvent[] = [
  { type: 'approval.started', by: RITA, automatic: false },
  { type: 'step.opened', step: 0 },
  { type: 'decision.made', step: 0, by: BEN, inPlaceOf: ADA, kind: 'approve', via: 'slack', basis: 'basis' },
  { type: 'decision.withdrawn', step: 0, by: BEN, inPlaceOf: ADA },
  { type: 'step.escalated', step: 0, level: 1, to: CLEO },
  { type: 'step.overdue', step: 0 },
  { type: 'approval.settled', outcome: 'approved' },
  { type: 'content.changed', meaning: 'mark', changes: [] },
  { type: 'approval.lapsed' },
];

const OF_ASSIGNMENTS: readonly AssignmentEvent[] = [
  { type: 'assignment.requested', cause: 'asked', key: 'SHOP-1', by: ADA, to: BEN },
  { type: 'assignment.resolved', outcome: 'offered', to: BEN, table: 1, rule: 0, pool: 'support', candidates: [] },
  { type: 'assignment.accepted', by: BEN },
  { type: 'assignment.rejected', who: CLEO, by: CLEO, because: 'declined' },
  { type: 'assignment.withdrawn', because: 'no-rule' },
  { type: 'assignment.reassigned', from: CLEO, to: BEN, by: ADA, how: 'chosen' },
  { type: 'assignment.released', from: CLEO, by: ADA },
  { type: 'assignment.escalated', round: 1, to: ADA, because: 'holder-away' },
  { type: 'assignment.overridden', from: CLEO, to: BEN, by: ADA },
  { type: 'assignment.started', by: BEN },
  { type: 'assignment.blocked', by: BEN },
  { type: 'assignment.stopped', by: BEN },
  { type: 'assignment.closed', by: BEN },
  { type: 'assignment.repaired', cause: 'missed-event', key: 'SHOP-1' },
];

const bodies = await buildBodies();

it.each(released)('keeps every member and value in the body of %s', (name, body) => {
  expect(bodies.get(name)).toMatchObject(body);
});

it('has a pinned body for every type of event', () => {
  const pinned = new Set(released.map(([name]) => name));

  expect(TYPES.filter((type) => !pinned.has(type))).toEqual([]);
});

async function buildBodies(): Promise<ReadonlyMap<string, unknown>> {
  const started = approvalPublicationOf({ type: 'approval.started', by: RITA, automatic: false });
  const byRule = approvalPublicationOf(
    { type: 'approval.settled', outcome: 'approved' },
    closedApproval({ byRule: true }),
  );
  const publications = [
    ...OF_APPROVALS.map((event) => approvalPublicationOf(event)),
    ...OF_ASSIGNMENTS.map(assignmentPublicationOf),
  ];
  const sent = await Promise.all(publications.map(bodyOf));
  return new Map([
    ...sent.map((body) => [Object(body).type, body] as const),
    ['webhook.tested', testEventBody('hook-1', START)],
    ['an event of a deleted subject', await bodyOf({ ...started, isDeleted: true })],
    ['an approval by rule', await bodyOf(byRule)],
  ]);
}

function entryOf<Event>(event: Event): OutboxEntry<Event> {
  return { sequence: 7, at: START, correlation: 'c-1', event };
}

/** A second approval is pending, so that the verdict has all its members. */
function approvalPublicationOf(event: ApprovalEvent, approved = closedApproval()): Publication {
  const pending = { ...pendingApproval(), id: toApprovalId('apr-2') };
  const verdict = scriptVerdictOf(approved, [approved, pending], START);
  return approvalPublication(storedOf(approved), [entryOf(event)], verdict);
}

function assignmentPublicationOf(event: AssignmentEvent): Publication {
  const state = assignment({ holder: { id: BEN, since: START, how: 'accepted' } });
  const stored = { id: 'asg-1', version: 1, sequence: 7, state, outbox: [], commands: [] };
  return assignmentPublication(stored, [entryOf(event)]);
}

/** Stores the event for a webhook, and builds the JSON that would be sent. */
async function bodyOf(publication: Publication): Promise<unknown> {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const ports = { store, clock, queue: fakeQueue(), log: fakeLog(), ids: fakeIds(), correlation: 'c-1' };
  const webhook = { id: 'hook-1', name: 'ERP', url: 'https://erp.example', events: TYPES, isPaused: false, owner: ADA };
  await changeWebhook(ports, webhook.id, ADA, () => ok(webhook));
  await createPublisher(ports)(publication);

  const [stored] = store.all('notification');
  if (stored === undefined) return undefined;
  const buildBody = createBodyBuilder(store, {
    access: { fetchAccess: async () => (publication.isDeleted ? 'no' : 'yes') },
    profiles: { fetchActiveStatus: async () => new Map([[ADA, true]]) },
  });
  const body = await buildBody(createNotificationStore(store).parse(...stored), ADA);
  return body.ok ? JSON.parse(JSON.stringify(body.value)) : undefined;
}
