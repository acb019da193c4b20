import type { ReactElement, ReactNode } from 'react';
import type { ApprovalView, ChangeView } from '../../../../src/app/contract';
import { type PeopleNames, usePeople } from '../people/people';
import { approvalTexts as texts } from '../texts/approval';
import { Fold } from '../ui/fold';
import styles from './approval.module.css';
import { peopleIn, textOf } from './history-text';

/**
 * Shows what has changed since the approvers were asked. If nothing has changed, shows the earlier changes that caused
 * the approvers to be asked again. A viewer who has yet to decide gets `ShownChange` instead.
 */
export function Changes({ approval }: { approval: ApprovalView }): ReactNode {
  const { changes, outdated, state, askedAgain, may, version } = approval;
  const hasChanged = changes.length > 0;
  const shown = hasChanged ? changes : askedAgain?.changes;
  const people = usePeople((shown ?? []).flatMap(({ text = [] }) => peopleIn({ text })));
  if (shown === undefined || may.decide !== undefined) return null;
  const isOutdated = hasChanged && outdated;
  const startsOpen = isOutdated && state === 'pending';
  const title = hasChanged
    ? texts.changed(shown.map(({ part }) => part).join(', '))
    : texts.askedAgain(version !== undefined);
  return (
    <div className={isOutdated ? `${styles.changes} ${styles.outdated}` : styles.changes}>
      <Fold key={String(startsOpen)} title={title} startsOpen={startsOpen}>
        {isOutdated ? <p className="subtle">{texts.outdatedHint(may.restart)}</p> : null}
        <dl>{shown.map((change) => toDiff(change, people))}</dl>
      </Fold>
    </div>
  );
}

const toDiff = ({ part, before, after, text }: ChangeView, people: PeopleNames): ReactElement => (
  <div key={part}>
    <dt>{part}</dt>
    {text ? (
      <dd>{textOf({ text }, people)}</dd>
    ) : (
      <dd>
        <span className="visually-hidden">{texts.before} </span>
        <del>{before || texts.emptyValue}</del>
        <span aria-hidden="true"> → </span>
        <span className="visually-hidden">{texts.after} </span>
        <ins>{after || texts.emptyValue}</ins>
      </dd>
    )}
  </div>
);
