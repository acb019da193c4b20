import type { Instant } from '../../../base/shared/brand';
import type { ApprovalCommand, ApprovalRefusal } from '../command';
import { decide } from '../decide';
import type { Approval } from '../model';
import { type ActionOffer, UNUSED_SEQUENCE } from './offers';

/** Offers for any command, found by trying it. This loads the whole engine, so clicks in Slack use only `offers.ts`. */

/** Tries a command without any effect. Undefined if the rules accept it. */
export function tryCommand(approval: Approval, command: ApprovalCommand, at: Instant): ApprovalRefusal | undefined {
  const result = decide(approval, command, { at, sequence: UNUSED_SEQUENCE });
  return result.ok ? undefined : result.error;
}

export const commandOffer = <Command extends ApprovalCommand>(
  approval: Approval,
  command: Command,
  at: Instant,
): ActionOffer<Command['type']> | undefined =>
  tryCommand(approval, command, at) === undefined ? ({} as ActionOffer<Command['type']>) : undefined;
