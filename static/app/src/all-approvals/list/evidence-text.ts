import type { ApprovalRow } from '../../../../../src/app/contract';
import { textOf } from '../../approval/history-text';
import type { PeopleNames } from '../../people/people';
import { allApprovalsTexts } from '../../texts/all-approvals';

const texts = allApprovalsTexts.evidence;

type Names = Pick<PeopleNames, 'nameOf'>;

/** Such as "Amount: 4,800". */
export const shownValueLines = ({ evidence }: ApprovalRow, people: Names): readonly string[] =>
  (evidence?.shownValues ?? []).map((text) => textOf({ text }, people));

/** Such as "“Lisbon” won the vote". */
export const voteLines = ({ closed }: ApprovalRow, people: Names): readonly string[] =>
  (closed?.votes ?? []).map((text) => textOf({ text }, people));

/** Such as "Budget: Ben Castle", or "Budget (Sales), from version 2: Sam Reyes for Raj Mehta". */
export const deciderLines = ({ closed }: ApprovalRow, { nameOf }: Names): readonly string[] =>
  (closed?.steps ?? []).map(({ name, version, by }) => {
    const people = by.map(({ id, delegateOf }) => texts.decider(nameOf(id), delegateOf && nameOf(delegateOf)));
    return `${texts.step(name, version)}: ${people.join(', ')}`;
  });
