import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Answer, PanelView } from '../../../../src/app/contract';
import { query } from '../api';
import { HeldNote } from '../polling/held-note';
import { RARELY_RELOADED } from '../polling/polled';
import { reloadWatched, useWatched } from '../polling/watch';
import { panelTexts as texts } from '../texts/panel';
import { Answered } from '../ui/feedback';
import { PauseNotice } from '../ui/pause-notice';
import { Cards } from './cards';
import styles from './panel.module.css';
import { useFirstVisit, useRefreshedAssignee, useWorkItemEdits } from './watch';

/** The panel on a work item, also used for the byline of a Confluence page. */
export function PanelPage(): ReactElement {
  const panel = useWatched('panel/watch', { inputOf: () => ({ isBrief: true }) });
  const approvals = panel.data?.ok ? panel.data.value.view.approvals : undefined;
  const visit = useFirstVisit(
    approvals?.ok === true && approvals.value.approvals.some(({ state }) => state === 'pending'),
  );
  return (
    <main className={styles.panel} onPointerMove={visit} onPointerDown={visit} onFocus={visit}>
      <h1 className="visually-hidden">{texts.title}</h1>
      <PauseNotice />
      <Answered query={panel} what={texts.loading.panel}>
        {({ view, heldUntil }) => (
          <>
            <PanelSections view={view} />
            <HeldNote until={heldUntil} refresh={() => reloadWatched('panel/watch')} />
          </>
        )}
      </Answered>
    </main>
  );
}

function PanelSections({ view }: { view: PanelView }): ReactElement {
  const { names, viewer } = view;
  const approvals = usePart(query('approvals/list', {}), view.approvals);
  const assignment = usePart(query('assignments/view'), view.assignment);
  const assigned = assignment.data?.ok ? assignment.data.value : null;
  const listed = approvals.data?.ok ? approvals.data.value : undefined;
  useRefreshedAssignee(assigned);
  const hasLateNumbers = listed?.approvals.some(({ lateNumbers }) => lateNumbers !== undefined) === true;
  useWorkItemEdits(assigned?.isUntracked === true || listed?.accessWarning !== undefined || hasLateNumbers);
  return (
    <>
      {(listed || assigned) && <Cards view={listed} assignment={assigned} names={names} viewer={viewer} />}
      {/* The parts share their cards' frame, so these only show that one is loading or has failed. */}
      <Answered query={approvals} what={texts.loading.approvals}>
        {() => null}
      </Answered>
      <Answered query={assignment} what={texts.loading.assignment}>
        {() => null}
      </Answered>
    </>
  );
}

/** A part that failed to load is requested with its own call, which reports the error. */
function usePart<T>(
  read: { queryKey: readonly unknown[]; queryFn: () => Promise<Answer<T>> },
  given: Answer<T> | undefined,
) {
  const own = useQuery({ ...read, ...RARELY_RELOADED, enabled: given === undefined });
  return given === undefined ? own : { ...own, data: given, error: null };
}
