import type { ApprovalRow } from '../../../../../src/app/contract';
import { closedLabelOf } from '../../../../../src/base/shared/text/closed-states';
import { csvTime } from '../../../../../src/base/shared/text/csv';
import type { PeopleNames } from '../../people/people';
import { headingTexts } from '../../texts/heading';
import { deciderLines, shownValueLines, voteLines } from './evidence-text';
import { detailsOf, stateOf } from './row-text';

/** A row's cells in an exported file, in the order of its columns. */
export function cellsOf(row: ApprovalRow, people: Pick<PeopleNames, 'nameOf'>, siteUrl: string): readonly string[] {
  const { subject, open, closed, evidence } = row;
  const named = (ids: readonly string[] = []) => ids.map(people.nameOf).join(', ');
  return [
    subject.key,
    subject.title,
    row.space.replace(/^\w+:/, ''),
    row.definition.name,
    people.nameOf(row.requester),
    // A closed row's badge can have a local time.
    row.by === undefined ? stateOf(row).label : closedLabelOf(row),
    detailsOf(row, people, ({ dueAt }) => `${csvTime(dueAt)} UTC`),
    open?.steps.map(({ name }) => name).join(', ') ?? '',
    named(open?.waitingFor),
    csvTime(row.startedAt),
    csvTime(open?.dueAt),
    csvTime(closed?.at),
    row.by === 'rule' ? headingTexts.rule : named(closed?.by),
    csvTime(closed?.validUntil),
    new URL(subject.url, siteUrl).href,
    row.approvalId,
    String(evidence?.definitionVersion ?? ''),
    evidence?.originalRequester === undefined ? '' : people.nameOf(evidence.originalRequester),
    shownValueLines(row, people).join('\n'),
    String(evidence?.pageVersion ?? ''),
    deciderLines(row, people).join('\n'),
    voteLines(row, people).join('\n'),
    csvTime(row.state === 'provisional' ? row.finalAt : undefined),
  ];
}
