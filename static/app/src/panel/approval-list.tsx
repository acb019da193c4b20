import { type ReactElement, useEffect, useMemo, useState } from 'react';
import type { ApprovalView, PanelView, SubjectView } from '../../../../src/app/contract';
import { ApprovalCard } from '../approval/approval-card';
import { peopleIn, sortApprovals } from '../approval/approvals';
import { showChange } from '../approval/change';
import { findTurn } from '../approval/turns';
import { openDialog } from '../dialog/open-dialog';
import { usePeople } from '../people/people';
import { panelTexts as texts } from '../texts/panel';
import { Fold } from '../ui/fold';
import { PlainButton } from '../ui/plain-button';
import { useStableOrder } from '../ui/stable-order';
import styles from './panel.module.css';

type Props = Pick<PanelView, 'names' | 'viewer'> & { view: SubjectView };

export function ApprovalList({ view, names, viewer }: Props): ReactElement {
  const { approvals, definitions, omitsDefinitions, allowsDirect, kind, slackConnected, isStartWaiting } = view;
  const people = usePeople(peopleIn(approvals), names);
  const { current, archived } = useMemo(() => sortApprovals(approvals), [approvals]);
  // A decided approval keeps its position, and a new one is added at the end.
  const { rows } = useStableOrder(current, ({ id }) => id);
  const shown = rows.filter(({ isListed }) => isListed).map(({ item }) => item);
  const next = shown.find(findTurn);
  const focusCard = useFocusOnceShown();
  const canStart = allowsDirect || omitsDefinitions || definitions.length > 0;

  function start(): void {
    openDialog('start', omitsDefinitions ? {} : { view }, (result) => {
      showChange(result?.change);
      focusCard(result?.approvalId);
    });
  }

  const toCard = (approval: ApprovalView): ReactElement => (
    <ApprovalCard key={approval.id} approval={approval} people={people} viewer={viewer} isNext={approval === next} />
  );
  return (
    <section className={styles.cards} aria-label={texts.approvals}>
      {shown.map(toCard)}
      <div className={styles.start}>
        {isStartWaiting ? (
          <div>
            <strong>{texts.startWaits}</strong>
            <p className="subtle">{texts.startWaitsHint}</p>
          </div>
        ) : null}
        {approvals.length > 0 || isStartWaiting ? null : (
          <div>
            <strong>{canStart ? texts.empty : texts.noDefinition[kind]}</strong>
            <p className="subtle">{canStart ? texts.emptyHint[kind] : texts.noDefinitionHint}</p>
          </div>
        )}
        {canStart ? <PlainButton onClick={start}>{texts.start}</PlainButton> : null}
      </div>
      {slackConnected || !canStart ? null : <p className="subtle">{texts.noSlack}</p>}
      {archived.length === 0 ? null : (
        <Fold title={texts.archived} note={texts.count(archived.length)} isLazy>
          <div className={styles.cards}>{archived.map(toCard)}</div>
        </Fold>
      )}
    </section>
  );
}

/** Returns a function that focuses the element with a given ID as soon as it is rendered. */
function useFocusOnceShown(): (id: string | undefined) => void {
  const [id, setId] = useState<string>();
  useEffect(() => {
    const element = id === undefined ? null : document.getElementById(id);
    if (element === null) return;
    element.focus();
    setId(undefined);
  });
  return setId;
}
