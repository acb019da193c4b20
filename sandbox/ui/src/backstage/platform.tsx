import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { z } from 'zod';
import { call, travel, useAction } from '../api';
import { Failure, toClock } from '../parts';

const assumptions = z.array(z.object({ name: z.string(), label: z.string(), broken: z.boolean() }));
const quota = z.object({
  limit: z.number().nullable(),
  remaining: z.number().nullable(),
  usedByThisSite: z.number(),
  resetsAt: z.number(),
});

/** Few enough that Baton's background work yields, but enough for many decisions. */
const NEARLY_USED_UP = 0.05;
/** Baton's waiting work is due shortly after the reset. */
const AFTER_RESET_MS = 5 * 60_000;

const format = (points: number): string => points.toLocaleString('en-US');

/** Controls for what only a real site could do to Baton: its API quota, and the assumptions of its site check. */
export const Platform = ({ now }: { now: number }): ReactElement => (
  <div className="platform">
    <Quota now={now} />
    <Assumptions />
  </div>
);

function Quota({ now }: { now: number }): ReactElement | null {
  const { data } = useQuery({ queryKey: ['quota'], queryFn: () => call('/sandbox/quota', quota) });
  const leave = useAction((remaining: number) => call('/sandbox/quota', quota, { remaining }));
  const skip = useAction(travel);
  if (data === undefined) return null;
  const { limit, remaining, usedByThisSite, resetsAt } = data;
  if (limit === null || remaining === null) return <p className="quiet">The API quota is lifted.</p>;
  const few = Math.floor(limit * NEARLY_USED_UP);
  return (
    <section aria-labelledby="quota-title">
      <h3 id="quota-title">Atlassian’s hourly API quota</h3>
      <p role="status">
        {format(remaining)} of {format(limit)} points are left until {toClock(resetsAt)}. This site has used{' '}
        {format(usedByThisSite)}.
      </p>
      <ul className="faults">
        <li>
          <button type="button" disabled={remaining <= few} onClick={() => leave.mutate(few)}>
            Nearly use up the quota
          </button>
          <p className="quiet">Other sites leave {format(few)} points. Background work waits, and decisions go on.</p>
        </li>
        <li>
          <button type="button" disabled={remaining === 0} onClick={() => leave.mutate(0)}>
            Use up the quota
          </button>
          <p className="quiet">Jira and Confluence refuse Baton’s next call, and Baton pauses until the reset.</p>
        </li>
        <li>
          <button type="button" disabled={skip.isPending} onClick={() => skip.mutate(resetsAt - now + AFTER_RESET_MS)}>
            Move the clock past the reset
          </button>
          <p className="quiet">The quota is full again, and Baton catches up on what waited.</p>
        </li>
      </ul>
      <Failure errors={[leave.error, skip.error]} />
    </section>
  );
}

function Assumptions(): ReactElement {
  const path = '/sandbox/assumptions';
  const { data = [] } = useQuery({ queryKey: ['assumptions'], queryFn: () => call(path, assumptions) });
  const set = useAction((change: { name: string; broken: boolean }) => call(path, assumptions, change));
  return (
    <section aria-labelledby="assumptions-title">
      <h3 id="assumptions-title">Break what Baton assumes about the site</h3>
      <p className="quiet">
        Then open Baton’s settings, go to Health, and select Check this site under Site check. Clear a box to restore
        the assumption.
      </p>
      <ul className="assumptions">
        {data.map(({ name, label, broken }) => (
          <li key={name}>
            <label>
              <input
                type="checkbox"
                checked={set.isPending && set.variables.name === name ? set.variables.broken : broken}
                onChange={({ target }) => set.mutate({ name, broken: target.checked })}
              />
              {label}
            </label>
          </li>
        ))}
      </ul>
      <Failure errors={[set.error]} />
    </section>
  );
}
