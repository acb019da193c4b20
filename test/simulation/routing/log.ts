import type { WorkItemView } from '../../../sandbox/jira/jira';
import type { Click, SentClick } from '../clicking';
import type { Asked } from '../panel';
import type { Plan } from '../plan';
import type { Attempt, Stage } from '../stage';
import type { Timeline } from '../world-log';
import type { PlannedPool, PlannedSpace } from './plan';

/** A change to a work item in Jira. */
export type Edit = {
  readonly type:
    | 'create'
    | 'assign'
    | 'prioritize'
    | 'start'
    | 'send-back'
    | 'flag'
    | 'close'
    | 'reopen'
    | 'move'
    | 'rename'
    | 'restrict'
    | 'tamper'
    | 'late-write'
    | 'delete';
  readonly at: number;
  /** Set for a person's edit of an existing work item. */
  readonly by?: string;
  /** Set if the edit set or cleared the assignee. */
  readonly choice?: { readonly to: string | undefined };
  /** Whether the work item had an assignee before the edit. */
  readonly wasAssigned?: boolean;
  /** The assignee set by a late write from the app. */
  readonly stray?: string;
  /** Whether Forge drops the event for this edit. */
  readonly isLost: boolean;
};

/** The fields that the day's rules test. */
export type TicketFacts = Pick<WorkItemView, 'priority' | 'status'>;

/** A work item that was created during the day. Its titles appear in no other text. */
export type Ticket = {
  readonly id: string;
  readonly facts: Timeline<TicketFacts>;
  /** The approval that the ticket needs before it is routed. */
  approval?: Plan;
  /** Set if the ticket was created before routing was turned on. */
  readonly isOld?: boolean;
  /** Set if an admin had Baton route it along with the other unassigned work. */
  isAskedFor?: boolean;
  readonly titles: string[];
  readonly space: Timeline<string>;
  readonly edits: Edit[];
};

export type Position = 'off' | 'shadow' | 'on';
export type Switched = { readonly position: Timeline<Position> };
export type Pool = Omit<PlannedPool, 'skilled'> &
  Switched & {
    readonly id: string;
    readonly members: Timeline<readonly string[]>;
    /** A person who replaces a member also gets their skill. */
    skilled: readonly string[];
  };
export type Space = PlannedSpace & Switched;

/** An absence lasts from `from` until just before `until`. */
export type Absence = {
  readonly handle: string;
  readonly savedAt: number;
  readonly from: number;
  readonly until: number;
  readonly delegate?: string;
};

/** A request to the web API. Repeats of the request share this object. */
export type ApiWrite = {
  readonly key: string;
  readonly verb: 'request' | 'accept' | 'decline' | 'reassign' | 'release';
  readonly ticket: string;
  readonly body: Readonly<Record<string, unknown>>;
  readonly reusesKey?: boolean;
};
export type ApiCall = { readonly write: ApiWrite } & Attempt<{ readonly status: number; readonly text: string }>;

/** Whether the response is final, so that the script need not try again. */
export const isFinal = ({ answer }: ApiCall): boolean =>
  answer !== undefined && answer.status <= 422 && !answer.text.includes('still-running');

export const isConfirmed = ({ answer }: ApiCall): boolean => answer !== undefined && answer.status < 300;
export const isRepeat = ({ answer }: ApiCall): boolean => answer?.text.includes('"repeated":true') === true;

/** Every routing action that people took. On days without routing, all lists are empty. */
export type RoutingLog = {
  readonly pools: Pool[];
  readonly spaces: Space[];
  readonly tickets: Ticket[];
  readonly absences: Absence[];
  /** When an admin added a person to a pool by hand, or removed them. */
  readonly moves: { readonly poolId: string; readonly handle: string; readonly at: number }[];
  /** When the day skipped to the end of an assignee's shift. */
  readonly endedShifts: number[];
  readonly deactivatedOnCall: string[];
  readonly asked: Asked[];
  readonly clicks: SentClick[];
  /** Clicks saved to be sent later or resent. */
  readonly kept: Click[];
  readonly calls: ApiCall[];
  /** The token for the web API. */
  token?: string;
};

export const createRoutingLog = (): RoutingLog => ({
  pools: [],
  spaces: [],
  tickets: [],
  absences: [],
  moves: [],
  endedShifts: [],
  deactivatedOnCall: [],
  asked: [],
  clicks: [],
  kept: [],
  calls: [],
});

/** The work item property in which the app shows the state of an assignment. */
export const PROPERTY = 'baton-assignment';

type RoutingDay = { readonly stage: Stage; readonly routing: RoutingLog };

export type LiveTicket = Ticket & WorkItemView;

/** The tickets that still exist, as Jira shows them now. */
export const liveTickets = ({ routing, stage }: RoutingDay): readonly LiveTicket[] =>
  routing.tickets.flatMap((ticket) => {
    const item = stage.sandbox.jira.workItem(ticket.id);
    return item === undefined ? [] : [{ ...item, ...ticket }];
  });

/** Records the tickets' fields as Jira shows them now. */
export function noteFacts(day: RoutingDay): void {
  const now = day.stage.now();
  for (const { facts, priority, status } of liveTickets(day)) {
    const known = facts.at(now);
    if (known.priority !== priority || known.status !== status) facts.set(now, { priority, status });
  }
}

/** Returns whether routing was enabled (not off), for each switch position of each space that the ticket was in. */
export const switchesOf = ({ routing }: RoutingDay, { space }: Ticket, from: number, to: number): readonly boolean[] =>
  space
    .between(from, to)
    .flatMap((key) => routing.spaces.find((each) => each.key === key)?.position.between(from, to) ?? ['off'])
    .map((position) => position !== 'off');
