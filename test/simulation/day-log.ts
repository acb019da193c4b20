import type { Click, SentClick } from './clicking';
import type { MechanismLog } from './mechanism-log';
import type { LinkUse } from './outsiders';
import { type Asked, approvalsIn } from './panel';
import type { Plan } from './plan';
import type { RoutingLog } from './routing/log';
import type { ScriptCall } from './scripts';
import type { ApiAccess, Subscription } from './settings';
import type { Consent, SlackDeed } from './slack-log';
import type { Stage } from './stage';
import type { WorldLog } from './world-log';

/** Everything that was done from outside, to check what the app stored. */
export type Day = {
  readonly stage: Stage;
  readonly begunAt: number;
  readonly definitionIds: ReadonlyMap<string, string>;
  readonly asked: Asked[];
  readonly clicks: SentClick[];
  /** Clicks to send later, or again. */
  readonly kept: Click[];
  /** Forms that were submitted. */
  readonly forms: { readonly handle: string; readonly sentAt: number }[];
  readonly links: LinkUse[];
  readonly world: WorldLog;
  readonly routing: RoutingLog;
  readonly mechanisms: MechanismLog;
  readonly webhook: Subscription | undefined;
  readonly api: ApiAccess;
  readonly calls: ScriptCall[];
  readonly slackDeeds: SlackDeed[];
  readonly consents: Consent[];
  mayRestart: boolean;
};

/** The approvals that an answer has shown. */
export function knownApprovals({ asked, stage }: Day): readonly { readonly id: string; readonly plan: Plan }[] {
  const known = new Map(asked.flatMap(({ answer }) => approvalsIn(answer)));
  return [...known].flatMap(([id, name]) => {
    const plan = stage.plans.find((each) => each.name === name);
    return plan === undefined ? [] : [{ id, plan }];
  });
}

export const requestIdOf = ({ asked, clicks, links }: Day): string =>
  `request-${asked.length}-${clicks.length}-${links.length}`;
