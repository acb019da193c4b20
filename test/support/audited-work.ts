import type { SandboxOptions } from '../../sandbox/sandbox';
import { toAuditWrite } from '../../src/base/runtime/audit';
import { fillStore } from './fill-store';
import { accepted, PEOPLE, type Story } from './story';
import { openWorkStory, type WorkStory } from './work-story';

const { ada, ben, dev } = PEOPLE;

export const HAND_OVER_REASON = '=Payments <b>expert</b> needed';

/**
 * Sets up this history for Tuesday, October 13, 2026 (UTC): Ben accepts SHOP-3 at 9:30, Cleo accepts it at 10:20, and
 * Ada reassigns it to Dev in Jira at 11:30.
 */
export async function openHandedOver(options?: SandboxOptions): Promise<WorkStory> {
  const tuesday = (time: string): number => Date.parse(`2026-10-13T${time}Z`);
  const story = await openWorkStory({ options: { startAt: tuesday('09:15'), ...options } });
  const until = (time: string): Promise<void> => story.sandbox.travel(tuesday(time) - story.sandbox.clock.now());
  await story.report();
  await until('09:30');
  await story.answer('ben', 'accept');
  await until('10:15');
  const handOver = { action: { type: 'reassign', reason: HAND_OVER_REASON }, requestId: 'hand-over' };
  accepted(await story.onItem('assignments/act', 'ben', handOver, story.sandbox.jira.workItem('SHOP-3')?.id));
  await until('10:20');
  await story.answer('cleo', 'accept');
  await until('11:30');
  await story.assignItem('SHOP-3', ada.accountId, dev.accountId);
  await until('12:00');
  return story;
}

/** Adds entries for `count` other work items that Ben accepted, one per minute until yesterday. */
export function addOlderEntries({ sandbox }: Story, count: number): Promise<void> {
  const rows = Array.from({ length: count }, (_, n) => {
    const { entity, ...row } = toAuditWrite({
      record: `asg-${1_000_000 + n}`,
      sequence: 1,
      at: sandbox.clock.now() - 86_400_000 - n * 60_000,
      actor: ben.accountId,
      correlation: `older-${n}`,
      event: { type: 'assignment.accepted', by: ben.accountId },
    });
    return { entityName: entity, ...row };
  });
  return fillStore(sandbox, rows);
}
