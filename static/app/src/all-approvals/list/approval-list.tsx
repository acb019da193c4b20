import type { ReactElement, ReactNode } from 'react';
import type { ListState } from '../../../../../src/app/contract';
import { BackfillNotice } from '../../lists/backfill';
import { ListEnd } from '../../lists/list-end';
import { usePeople } from '../../people/people';
import { allApprovalsTexts as texts } from '../../texts/all-approvals';
import { listTexts } from '../../texts/lists';
import { Counts } from '../../ui/counts';
import { Loaded } from '../../ui/feedback';
import { isSearched, type ListChoices } from '../address';
import { BulkBar } from '../bulk/bulk-bar';
import { useBulk } from '../bulk/use-bulk';
import { CountedInConfluence, Nothing, Unchecked } from '../notices';
import { ApprovalFilters } from './approval-filters';
import { ApprovalTable } from './approval-table';
import { peopleIn } from './row-text';
import { type LoadedList, reloadList, useList } from './use-list';

type Props = { choices: ListChoices; open: (choices: ListChoices) => void };
type ListProps = Props & { list: LoadedList };

const STATES = Object.keys(texts.counts) as ListState[];

export function ApprovalList({ choices, open }: Props): ReactElement {
  const list = useList(choices);
  const people = usePeople([choices.approver, choices.requester, ...list.rows.flatMap(peopleIn)], list.names);
  const bulk = useBulk(choices, list.rows);
  const { pages, rows } = list;
  const hasWorkItems = rows.some(({ subject }) => subject.kind === 'work-item');
  const leavesOutRows = pages.hasNextPage && rows.every((row) => row.open === undefined || bulk.isSelected(row));
  return (
    <>
      <Counts
        label={texts.show}
        counts={STATES.map((id) => ({ id, label: texts.counts[id], count: countOf(list, id) }))}
        chosen={choices.state ?? 'open'}
        onChoose={(state) =>
          open({ ...choices, state: state === 'open' ? undefined : state, order: undefined, thorough: undefined })
        }
      />
      {isSearched({ ...choices, thorough: undefined }) && (
        <p className="secondary">{texts.countsIgnoreFilters(choices.space !== undefined)}</p>
      )}
      <ApprovalFilters choices={choices} open={open} list={list} people={people} />
      <Unchecked products={list.unchecked} isRetrying={pages.isRefetching} retry={reloadList} />
      <BackfillNotice backfill={list.backfill} />
      <Loaded query={pages} what={texts.what}>
        {() => (
          <>
            {rows.length === 0 ? null : <ApprovalTable {...{ choices, open, list, people, bulk }} />}
            <ListEnd
              list={pages}
              search={choices}
              count={rows.length}
              isIncomplete={isIncomplete(list)}
              notSearched={texts.notSearched(rows.length)}
              shown={shownOf(list, choices)}
              empty={<NoRows choices={choices} open={open} list={list} />}
            />
          </>
        )}
      </Loaded>
      {hasWorkItems ? <CountedInConfluence /> : null}
      <BulkBar bulk={bulk} people={people} approver={choices.approver} leavesOutRows={leavesOutRows} />
    </>
  );
}

const isIncomplete = ({ backfill, unchecked }: LoadedList): boolean => backfill !== undefined || unchecked.length > 0;

function countOf(list: LoadedList, state: ListState): string | undefined {
  const count = list.counts?.[state];
  return count && listTexts.count(count.value, count.isCut || isIncomplete(list));
}

/** "25 of 60". The counts reflect only the Space filter, so a search has no total. */
function shownOf(list: LoadedList, choices: ListChoices): string | undefined {
  const { rows, counts, pages } = list;
  const { state = 'open' } = choices;
  if (rows.length === 0) return undefined;
  const hasTotal = pages.hasNextPage && !isSearched(choices) && rows.length < (counts?.[state].value ?? 0);
  return hasTotal
    ? texts.shownOf(rows.length, countOf(list, state) ?? '')
    : texts.shown(rows.length, pages.hasNextPage);
}

function NoRows({ choices, open, list }: ListProps): ReactNode {
  const { state, space, q, thorough } = choices;
  const clear = () => open({ state });
  if (list.isSpaceHidden) return <Nothing {...texts.hiddenSpace} clear={clear} />;
  if (isIncomplete(list)) return null;
  // A search that ends on its first page has already read the current titles.
  const mayBeMissed = space !== undefined || (q !== undefined && (list.pages.data?.pages.length ?? 0) > 1);
  if (mayBeMissed && thorough === undefined)
    return (
      <Nothing {...texts.noKnownMatch} clear={clear} searchFurther={() => open({ ...choices, thorough: 'yes' })} />
    );
  if (space !== undefined || isSearched(choices)) return <Nothing {...texts.noMatch} clear={clear} />;
  const hasAny = Object.values(list.counts ?? {}).some(({ value, isCut }) => value > 0 || isCut);
  return <Nothing {...(hasAny ? texts.noneIn[state ?? 'open'] : texts.empty)} />;
}
