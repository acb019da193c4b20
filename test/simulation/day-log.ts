import type { Click, SentClick } from './clicking';
import type { MechanismLog } from './mechanism-log';
import type { MessageLog } from './message-log';
import type { LinkUse, ServedPage } from './outsiders';
import type { OversightLog } from './oversight/log';
import { type Asked, approvalsIn } from './panel';
import type { Plan } from './plan';
import type { Poll, Polls } from './polling';
import type { RoutingLog } from './routing/log';
import type { ScriptCall } from './scripts';
import type { ApiAccess, Subscription } from './settings';
import type { ConnectionChange, Consent } from './slack-log';
import type { Attempt, Stage } from './stage';
import type { WorldLog } from './world-log';

/** The result of trying the workflow rule of a definition. `isAnswered` if it gave the approval's state as its reason. */
type GateTry = { readonly plan: Plan; readonly at: number; readonly isOpen: boolean; readonly isAnswered: boolean };

/** `text` is what the person typed, and remains in the form if it is not accepted. `plan` is set for decisions. */
export type SentForm = {
  readonly viewId: string;
  readonly team: string;
  readonly handle: string;
  readonly text: string;
  readonly plan: Plan | undefined;
  /** The name of the step, and the kind of decision. */
  readonly step: string | undefined;
  readonly kind: string | undefined;
} & Attempt<'accepted' | 'not accepted'>;

/** The log of everything done to the app from outside during a day. The app's records are checked against it. */
export type Day = {
  readonly stage: Stage;
  readonly begunAt: number;
  readonly definitionIds: Map<string, string>;
  readonly asked: Asked[];
  readonly clicks: SentClick[];
  /** Clicks saved to be sent later or resent. */
  readonly kept: Click[];
  readonly forms: SentForm[];
  readonly polls: Polls;
  readonly gates: GateTry[];
  readonly links: LinkUse[];
  readonly pages: ServedPage[];
  readonly world: WorldLog;
  readonly routing: RoutingLog;
  readonly oversight: OversightLog;
  readonly mechanisms: MechanismLog;
  readonly messages: MessageLog;
  readonly webhook: Subscription | undefined;
  readonly api: ApiAccess;
  readonly calls: ScriptCall[];
  readonly connectionChanges: ConnectionChange[];
  readonly consents: Consent[];
  mayRestart: boolean;
  /** In a scenario, every event arrives once and on time. */
  readonly isScenario: boolean;
};

/** Returns the approvals that have appeared in a response. */
export function knownApprovals({ asked, stage }: Day): readonly { readonly id: string; readonly plan: Plan }[] {
  const known = new Map(asked.flatMap(({ answer }) => approvalsIn(answer)));
  return [...known].flatMap(([id, name]) => {
    const plan = stage.plans.find((each) => each.name === name);
    return plan === undefined ? [] : [{ id, plan }];
  });
}

/** Returns each approval's latest state, as reported by the web API. */
export const latestPolls = ({ polls, stage }: Day): readonly { readonly plan: Plan; readonly poll: Poll }[] =>
  [...polls.values()]
    .flatMap((all) => all.slice(-1))
    .flatMap((poll) => stage.plans.flatMap((plan) => (plan.name === poll.definition.name ? [{ plan, poll }] : [])));

export const requestIdOf = ({ asked, clicks, links }: Day): string =>
  `request-${asked.length}-${clicks.length}-${links.length}`;
