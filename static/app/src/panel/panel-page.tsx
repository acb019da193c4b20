import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { PanelView } from '../../../../src/app/contract';
import { query } from '../api';
import { AssignmentCard } from '../assignment/assignment-card';
import { isOfferedToViewer } from '../assignment/view';
import { panelTexts as texts } from '../texts/panel';
import { Answered } from '../ui/feedback';
import { PauseNotice } from '../ui/pause-notice';
import { ApprovalList } from './approval-list';
import styles from './panel.module.css';
import { useApprovals, useAssignment } from './watch';

/**
 * The panel on a work item, also used for the byline of a Confluence page. After the first call, each section refreshes
 * independently.
 */
export function PanelPage(): ReactElement {
  const first = useQuery({ ...query('panel/get'), staleTime: Number.POSITIVE_INFINITY });
  return (
    <main className={styles.panel}>
      <h1 className="visually-hidden">{texts.title}</h1>
      <PauseNotice />
      <Answered query={first} what={texts.loading.panel}>
        {(view) => <PanelSections first={view} />}
      </Answered>
    </main>
  );
}

/** Keeps the section order from the first response, so that nothing moves when the viewer accepts an offer. */
function PanelSections({ first }: { first: PanelView }): ReactElement {
  const { names, viewer } = first;
  const isWorkFirst = first.assignment?.ok === true && isOfferedToViewer(first.assignment.value);
  const work = (
    <Answered query={useAssignment(first.assignment)} what={texts.loading.assignment}>
      {(view) => view && <AssignmentCard view={view} names={names} />}
    </Answered>
  );
  return (
    <>
      {isWorkFirst ? work : null}
      <Answered query={useApprovals(first.approvals)} what={texts.loading.approvals}>
        {(view) => <ApprovalList view={view} names={names} viewer={viewer} />}
      </Answered>
      {isWorkFirst ? null : work}
    </>
  );
}
