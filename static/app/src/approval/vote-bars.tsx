import type { ReactElement } from 'react';
import type { StepView } from '../../../../src/app/contract';
import { stepTexts as texts } from '../texts/approval';
import styles from './approval.module.css';

/** Shows a bar for each option. Its length is the option's share of all eligible voters. */
export const VoteBars = ({
  vote: { options, voters, uncounted },
}: {
  vote: NonNullable<StepView['vote']>;
}): ReactElement => (
  <>
    <ul className={styles.votes}>
      {options.map(({ name, votes, won, rejects }) => (
        <li key={name} data-won={won} data-rejects={rejects}>
          {name}
          <span className="subtle">{won ? texts.wins(votes, rejects) : texts.votes(votes)}</span>
          <span className={styles.bar}>
            <span style={{ width: `${(100 * votes) / Math.max(1, voters)}%` }} />
          </span>
        </li>
      ))}
    </ul>
    {uncounted && <p className="subtle">{uncounted}</p>}
  </>
);
