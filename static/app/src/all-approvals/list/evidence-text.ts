import type { ApprovalRow } from '../../../../../src/app/contract';
import { textOf } from '../../approval/history-text';
import type { PeopleNames } from '../../people/people';

type Names = Pick<PeopleNames, 'nameOf'>;

/** Such as "Amount: 4,800". */
export const approvedValueLines = ({ evidence }: ApprovalRow, people: Names): readonly string[] =>
  (evidence?.approvedValues ?? []).map((text) => textOf({ text }, people));

/** Such as "Budget: Ben Castle". */
export const deciderLines = ({ closed }: ApprovalRow, { nameOf }: Names): readonly string[] =>
  (closed?.steps ?? []).map(({ name, by }) => `${name}: ${by.map(nameOf).join(', ')}`);
