import type { ReactNode } from 'react';
import type { DryRunView } from '../../../../src/app/contract';
import type { PeopleNames } from '../people/people';
import { textOf } from './history-text';

/** Says that the definition's rule would approve, or why it wouldn't. */
export function RuleNote({ rule, people }: { rule: DryRunView['rule']; people: PeopleNames }): ReactNode {
  if (rule === undefined) return null;
  return <p className={rule.applies ? 'field' : 'field secondary'}>{textOf(rule, people)}</p>;
}
