import { useQueryClient } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import { resetWorld, travel, useAction, useSandboxState, useWorld } from '../api';
import { Failure, toDay } from '../parts';

const JUMPS = [
  { label: '+1 min', ms: 60_000 },
  { label: '+1 h', ms: 3_600_000 },
  { label: '+1 day', ms: 86_400_000 },
];

type Props = { isTesting: boolean; onTesting: (isOn: boolean) => void; onReset: () => void };

export const TopBar = ({ isTesting, onTesting, onReset }: Props): ReactElement => (
  <header className="top">
    <img src="./icon.svg" alt="" />
    <div className="intro">
      <h1>
        <b>Baton</b> brings approvals and assignments from Jira and Confluence to the right person in Slack.
      </h1>
      <p>
        Purple frames are the real app. The rest is a stand-in with made-up people, and nothing leaves this machine.
      </p>
    </div>
    <button type="button" role="switch" aria-checked={isTesting} onClick={() => onTesting(!isTesting)}>
      Test controls
    </button>
    {isTesting ? (
      <div className="top-clock">
        <Clock />
        <StartOver label="Start over…" onReset={onReset} />
      </div>
    ) : null}
  </header>
);

function Clock(): ReactElement {
  const state = useSandboxState();
  const jump = useAction(travel);
  return (
    <>
      <span className="now" title="The time in the sandbox">
        {state.data ? toDay(state.data.now) : ''}
      </span>
      {JUMPS.map(({ label, ms }) => (
        <button key={ms} type="button" disabled={jump.isPending} onClick={() => jump.mutate(ms)}>
          {label}
        </button>
      ))}
      <Failure errors={[jump.error]} />
    </>
  );
}

/** Needs a second click, because a reset deletes everything. */
export function StartOver({ label, onReset }: { label: string; onReset: () => void }): ReactElement {
  const [isAsking, setAsking] = useState(false);
  const past = useWorld().data?.past !== undefined;
  const queries = useQueryClient();
  // A callback of `mutate` would be dropped, because the new data can take this button off the page.
  const reset = useAction(async () => {
    await resetWorld({ past });
    await queries.invalidateQueries();
    setAsking(false);
    onReset();
  });

  if (!isAsking) {
    return (
      <button type="button" onClick={() => setAsking(true)}>
        {label}
      </button>
    );
  }
  return (
    <fieldset className="start-over" disabled={reset.isPending}>
      <legend>Start over? What you did in all chapters is lost.</legend>
      <button type="button" onClick={() => reset.mutate(undefined)}>
        {reset.isPending ? 'Starting over…' : 'Start over'}
      </button>
      <button type="button" onClick={() => setAsking(false)}>
        Go back
      </button>
      <Failure errors={[reset.error]} />
    </fieldset>
  );
}
