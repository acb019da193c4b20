import Button from '@atlaskit/button/new';
import { ModalTransition } from '@atlaskit/modal-dialog';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactElement, useMemo, useState } from 'react';
import type { Answer, ApprovalView, SubjectView } from '../../../../src/app/contract';
import { ask } from '../api';
import { MoreActions } from '../approval/actions';
import { ApprovalCard } from '../approval/approval-card';
import {
  arrange,
  awaitsClosing,
  canChange,
  peopleIn,
  returnedBy,
  summarize,
  withJustStarted,
} from '../approval/approvals';
import { DecideButtons, UndoLine } from '../approval/decide';
import { requestIn } from '../approval/decision';
import { History } from '../approval/history';
import { CloseVote, Resubmit } from '../approval/turn';
import { Assignment } from '../assignment/assignment-card';
import { type People, usePeople } from '../people/people';
import { Answered, Empty } from '../ui/feedback';
import { useInPlace } from '../ui/in-place';
import styles from './panel.module.css';
import { StartDialog } from './start-dialog';

const REFRESH_MS = 3_000;

/** The assignment comes last, so that it moves no button when it arrives. */
export const WorkItemPanel = (): ReactElement => (
  <main className={styles.panel}>
    <Approvals />
    <Assignment />
  </main>
);

export const PagePanel = (): ReactElement => (
  <main className={styles.panel}>
    <Approvals />
  </main>
);

/** The approvals of the work item or page that the viewer has open. */
function Approvals(): ReactElement {
  const queries = useQueryClient();
  const queryKey = ['approvals/list'];
  const subject = useQuery({
    queryKey,
    queryFn: async () =>
      withJustStarted(queries.getQueryData<Answer<SubjectView>>(queryKey), await ask('approvals/list'), Date.now()),
    refetchInterval: ({ state }) => (canChange(state.data, Date.now()) ? REFRESH_MS : false),
  });
  return (
    <Answered query={subject} what="the approvals">
      {(view) => <Panel view={view} />}
    </Answered>
  );
}

const elementId = (approvalId: string) => `approval-${approvalId}`;

function Panel({ view }: { view: SubjectView }) {
  const { approvals, definitions, kind, slackConnected } = view;
  const people = usePeople(peopleIn(approvals));
  const [isStarting, setStarting] = useState(false);
  const { current, archived } = useMemo(() => arrange(approvals), [approvals]);
  // What others start meanwhile comes last, so that it moves nothing that the viewer is about to press.
  const { rows, arrange: arrangeAgain } = useInPlace(current, ({ id }) => id);
  const shown = rows.filter(({ isListed }) => isListed).map(({ item }) => item);
  const subject = kind === 'page' ? 'page' : 'work item';

  function close() {
    setStarting(false);
    arrangeAgain();
  }

  function show(approvalId: string) {
    close();
    document.getElementById(elementId(approvalId))?.scrollIntoView({ block: 'start' });
  }

  const toList = (listed: readonly ApprovalView[], label: string) => (
    <ul className={styles.approvals} aria-label={label}>
      {listed.map((approval) => (
        <li key={approval.id} id={elementId(approval.id)}>
          <Approval approval={approval} people={people} />
        </li>
      ))}
    </ul>
  );
  return (
    <>
      <header>
        <p className="subtle" role="status">
          {summarize(approvals)}
        </p>
        {definitions.length === 0 ? null : <Button onClick={() => setStarting(true)}>Start approval</Button>}
        {slackConnected ? null : (
          <p className={`subtle ${styles.hint}`}>
            Slack is not connected, so people are asked by e-mail. An administrator can connect it.
          </p>
        )}
        <ModalTransition>
          {isStarting ? (
            <StartDialog definitions={definitions} approvals={approvals} show={show} close={close} />
          ) : null}
        </ModalTransition>
      </header>
      {shown.length === 0 ? <NoApprovals view={view} /> : toList(shown, `Approvals of this ${subject}`)}
      {archived.length === 0 ? null : (
        <details className={styles.archived}>
          <summary>Archived ({archived.length})</summary>
          {toList(archived, 'Archived approvals')}
        </details>
      )}
    </>
  );
}

const NoApprovals = ({ view: { approvals, definitions, kind } }: { view: SubjectView }) =>
  definitions.length > 0 ? (
    <Empty title={approvals.length === 0 ? 'No approvals yet' : 'Every approval is archived'}>
      Start one, and everybody who has to decide hears of it at once.
    </Empty>
  ) : (
    <Empty title={`No approval definition for this ${kind === 'page' ? 'page' : 'work item'} yet`}>
      Ask a Jira admin to create one in Jira’s settings, under Apps → Baton.
    </Empty>
  );

/** One approval with all the viewer's actions, the most urgent first. */
function Approval({ approval, people }: { approval: ApprovalView; people: People }) {
  const { id, steps, may } = approval;
  const returned = steps[may.resubmit?.step ?? -1];
  const reviewer = returnedBy(returned);
  const voteName = steps[may.closeVote?.step ?? -1]?.name ?? '';
  const [isOpen, setOpen] = useState(false);
  return (
    <ApprovalCard approval={approval} people={people}>
      <Resubmit approvalId={id} step={may.resubmit?.step}>
        <p>
          <strong>It is your turn.</strong> {reviewer === undefined ? 'An approver' : people.nameOf(reviewer)} wants
          changes. Make them, then submit it again: everybody in step “{returned?.name ?? ''}” is asked anew.
        </p>
      </Resubmit>
      <DecideButtons request={requestIn(approval)} people={people} />
      <UndoLine approval={approval} />
      <CloseVote
        vote={may.closeVote && { approvalId: id, stepName: voteName, ...may.closeVote }}
        label={`Close the vote “${voteName}”`}
        reason={
          awaitsClosing(approval) ? (
            <>
              <strong>It is your turn.</strong> Everybody in “{voteName}” has answered.
            </>
          ) : undefined
        }
      />
      <MoreActions approval={approval} people={people} />
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>History</summary>
        {isOpen ? <History approvalId={id} /> : null}
      </details>
    </ApprovalCard>
  );
}
