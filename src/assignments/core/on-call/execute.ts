import type { AccountId } from '../../../base/shared/brand';
import { err } from '../../../base/shared/result';
import type { ActorRights } from '../../../site/subjects/core/rights';
import type { Schedule } from '../../schema/schedule-schema';
import type { ScheduleContext, SchedulePersonCommand, ScheduleResult } from './command';
import { decideScheduleCommand } from './decide';

/** Fresh facts about the person who issued a command. `hasLeftPool` is true only if the command `needsMembership`. */
export type ActorFacts = { readonly rights: ActorRights<AccountId>; readonly hasLeftPool: boolean };

/** Only members can trade shifts. A former member can still decline or cancel a request. */
export const needsMembership = (command: SchedulePersonCommand): boolean =>
  command.type === 'request-swap' || (command.type === 'answer-swap' && command.answer === 'accepted');

/** Applies a person's command. This is the only way that people change schedules. */
export function executeScheduleCommand(
  schedule: Schedule,
  command: SchedulePersonCommand,
  { rights, hasLeftPool }: ActorFacts,
  context: ScheduleContext,
): ScheduleResult {
  if (!rights.ok) return err(rights.error === 'inactive' ? 'inactive' : 'account-unknown');
  return hasLeftPool ? err('left-pool') : decideScheduleCommand(schedule, { ...command, by: rights.value.id }, context);
}
