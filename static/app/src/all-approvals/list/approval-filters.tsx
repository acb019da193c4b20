import type { ReactElement } from 'react';
import type { PeopleNames } from '../../people/people';
import { PersonFilter } from '../../people/person-filter';
import { allApprovalsTexts as texts } from '../../texts/all-approvals';
import { stepTimesTexts } from '../../texts/step-times';
import { Filter, FilterBar, SearchFilter } from '../../ui/filter';
import { PlainButton } from '../../ui/plain-button';
import { isSearched, type ListChoices } from '../address';
import { ScopeFilters } from '../scope-filters';
import type { LoadedList } from './use-list';

type Props = { choices: ListChoices; open: (choices: ListChoices) => void; list: LoadedList; people: PeopleNames };

const AGES = {
  open: ['under-1', 'over-1', 'over-3', 'over-7', 'over-14', 'over-30'],
  closed: ['under-1', 'under-7', 'under-30', 'under-90', 'under-365', 'over-365'],
};

export function ApprovalFilters({ choices, open, list: { rows, space, pages }, people }: Props): ReactElement {
  const change = (changed: ListChoices) => open({ ...choices, ...changed, thorough: undefined });
  const isClosed = choices.state === 'closed';
  const age = isClosed ? texts.closedAge : texts.age;
  const ageLabel = (value: string) => (value.startsWith('over') ? age.over : age.under)(Number(value.split('-')[1]));
  const steps = new Map(rows.flatMap((row) => row.open?.steps ?? []).map(({ index, name }) => [index, name]));
  const isFiltered = choices.space !== undefined || isSearched(choices);
  // An empty list shows its own Clear button.
  const hasClear = isFiltered && (rows.length > 0 || pages.hasNextPage || pages.data?.pages[0]?.ok === false);
  return (
    <FilterBar>
      <SearchFilter label={texts.search} value={choices.q ?? ''} onSearch={(q) => change({ q })} />
      <ScopeFilters
        scope={choices}
        space={space}
        definitions={pages.data && rows.map(({ definition }) => definition)}
        onChange={(scope) => change('definition' in scope ? { ...scope, step: undefined, stepName: undefined } : scope)}
      />
      {choices.step === undefined ? null : (
        <Filter
          label={texts.step.label}
          anyLabel={texts.step.any}
          options={[...steps].map(([index, name]) => ({
            value: String(index),
            label: stepTimesTexts.step(index, name),
          }))}
          chosen={choices.step}
          chosenLabel={String(Number(choices.step) + 1)}
          onChoose={(step) => change({ step, stepName: undefined })}
        />
      )}
      <PersonFilter
        label={texts.approver.label}
        anyLabel={texts.approver.any}
        suggested={rows.flatMap(({ open: progress, stuck, closed }) =>
          progress?.task === 'decide' ? progress.waitingFor : (stuck?.deactivated ?? closed?.by ?? []),
        )}
        people={people}
        chosen={choices.approver}
        onChoose={(approver) => change({ approver })}
      />
      <PersonFilter
        label={texts.requester.label}
        anyLabel={texts.requester.any}
        suggested={rows.map(({ requester }) => requester)}
        people={people}
        chosen={choices.requester}
        onChoose={(requester) => change({ requester })}
      />
      <Filter
        label={age.label}
        anyLabel={age.any}
        options={AGES[isClosed ? 'closed' : 'open'].map((value) => ({ value, label: ageLabel(value) }))}
        chosen={choices.age}
        chosenLabel={choices.age && ageLabel(choices.age)}
        onChoose={(chosen) => change({ age: chosen })}
      />
      {hasClear ? (
        <PlainButton appearance="subtle" onClick={() => open({ state: choices.state })}>
          {texts.clearFilters}
        </PlainButton>
      ) : null}
    </FilterBar>
  );
}
