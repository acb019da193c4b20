import type { Invocation } from '../../sandbox/forge/meter';
import type { Sandbox } from '../../sandbox/sandbox';

export const CAUSES = {
  pending: 'Visible panels with a pending approval',
  accepted: 'Visible panels with accepted work',
  loads: 'Opening a panel or byline',
  edits: 'Edits that no condition concerns',
  routing: 'Work items routed, accepted, started, closed',
  approvals: 'Approvals by two people',
  declined: 'Offers declined',
  group: 'Approvals by a group',
  permission: 'Approvals by the admins of a space',
  newItems: 'New work items in unrouted spaces',
  newPages: 'New pages',
  pageViews: 'Page views, for the byline’s title',
  macro: 'Views of the macro',
  gates: 'Gated transitions',
  done: 'Other work items done',
  myWork: 'My work',
  lists: 'All approvals',
  background: 'Sweeps and scheduled jobs',
} as const;
export type Cause = keyof typeof CAUSES;

export type Charge = { readonly cause: Cause; readonly invocation: Invocation };
export type Timeline = ReturnType<typeof createTimeline>;
type Action = { readonly at: number; readonly cause: Cause; readonly act: () => unknown };

/** Plays people's actions in the order of their times, and charges each invocation to the action that led to it. */
export function createTimeline(sandbox: Sandbox) {
  const { clock } = sandbox;
  const planned: Action[] = [];
  const charges: Charge[] = [];
  const causes = new Map<string, Cause>(sandbox.invocations().map(({ id }) => [id, 'background']));

  /** Between actions, a product event can only be the echo of a write by the invocation before it. */
  function causeOf({ lineage, function: name }: Invocation, acting: Cause | undefined): Cause {
    const echoed = name === 'product-events' ? charges.at(-1)?.cause : undefined;
    return causes.get(lineage) ?? acting ?? echoed ?? 'background';
  }

  /** Charges the invocations since the last call, and returns their points. */
  function collect(acting?: Cause): number {
    const all = sandbox.invocations();
    const added = all.slice(all.findLastIndex(({ id }) => causes.has(id)) + 1);
    if (added.length === all.length) throw new Error('the sandbox dropped invocations before they were counted');
    for (const invocation of added) {
      const cause = causeOf(invocation, acting);
      causes.set(invocation.id, cause);
      charges.push({ cause, invocation });
    }
    return added.reduce((points, { restPoints }) => points + restPoints, 0);
  }

  async function travelTo(at: number): Promise<void> {
    if (at > clock.now()) await sandbox.travel(at - clock.now());
    collect();
  }

  return {
    charges,
    /** Plans an action. It may plan further ones. */
    after(ms: number, cause: Cause, act: Action['act']): void {
      const at = clock.now() + Math.round(ms);
      planned.splice(planned.findLastIndex((each) => each.at <= at) + 1, 0, { at, cause, act });
    },
    /** Runs part of an action, and returns its result with the points that it used at once. */
    async measure<T>(cause: Cause, act: () => Promise<T>): Promise<{ result: T; points: number }> {
      const result = await act();
      await sandbox.drain();
      return { result, points: collect(cause) };
    },
    /** Plays all actions, and lets at least `ms` pass. */
    async play(ms: number): Promise<void> {
      const end = clock.now() + ms;
      for (let next = planned.shift(); next !== undefined; next = planned.shift()) {
        await travelTo(next.at);
        await next.act();
        await sandbox.drain();
        collect(next.cause);
      }
      await travelTo(end);
    },
  };
}
