import type { WorkItemView } from '../../../sandbox/jira/jira';
import type { Click, SentClick } from '../clicking';
import type { Asked } from '../panel';
import type { Stage } from '../stage';
import type { Timeline } from '../world-log';
import type { PlannedPool, PlannedRule } from './plan';

/** What a person did to a work item in Jira. */
export type Edit = {
  readonly type:
    | 'create'
    | 'assign'
    | 'start'
    | 'flag'
    | 'close'
    | 'reopen'
    | 'move'
    | 'rename'
    | 'restrict'
    | 'tamper'
    | 'delete';
  readonly at: number;
  /** Set if the edit chose an assignee, or removed them. */
  readonly choice?: { readonly to: string | undefined };
  /** Forge never delivers its event. */
  readonly isLost: boolean;
};

/** A work item that was created during the day. No other text contains one of its titles. */
export type Ticket = {
  readonly id: string;
  readonly priority: string;
  readonly titles: string[];
  readonly space: Timeline<string>;
  readonly edits: Edit[];
};

export type Pool = PlannedPool & { readonly id: string; readonly members: Timeline<readonly string[]> };
type Space = { readonly key: string; readonly rules: readonly PlannedRule[]; readonly isOn: Timeline<boolean> };

/** Everything that people did about routing. On days without it, all lists are empty. */
export type RoutingLog = {
  readonly pools: Pool[];
  readonly spaces: Space[];
  readonly tickets: Ticket[];
  readonly absences: { readonly handle: string; readonly from: number; readonly until: number }[];
  readonly asked: Asked[];
  readonly clicks: SentClick[];
  /** Clicks to send later, or again. */
  readonly kept: Click[];
};

export const createRoutingLog = (): RoutingLog => ({
  pools: [],
  spaces: [],
  tickets: [],
  absences: [],
  asked: [],
  clicks: [],
  kept: [],
});

/** Where the app shows the state of an assignment in Jira. */
export const PROPERTY = 'baton-assignment';

type RoutingDay = { readonly stage: Stage; readonly routing: RoutingLog };

export type LiveTicket = Ticket & WorkItemView;

/** The tickets that still exist, as Jira shows them now. */
export const liveTickets = ({ routing, stage }: RoutingDay): readonly LiveTicket[] =>
  routing.tickets.flatMap((ticket) => {
    const item = stage.sandbox.jira.workItem(ticket.id);
    return item === undefined ? [] : [{ ...item, ...ticket }];
  });

/** Whether routing was on in each space that the ticket was in, for each state of their switches. */
export const switchesOf = ({ routing }: RoutingDay, { space }: Ticket, from: number, to: number): readonly boolean[] =>
  space
    .between(from, to)
    .flatMap((key) => routing.spaces.find((each) => each.key === key)?.isOn.between(from, to) ?? [false]);
