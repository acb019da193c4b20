import { keepPreviousData, type UseQueryResult, useQuery } from '@tanstack/react-query';
import { type ReactElement, useEffect, useRef, useState } from 'react';
import type { RoutingSetupInput, SetupTestView } from '../../../../../src/assignments/settings/setup/contract';
import type { Answer, Fault } from '../../../../../src/base/shared/answer';
import { ask } from '../../api';
import { isBlank, isSame, remainingFaults } from '../../form/part';
import type { PeopleNames } from '../../people/people';
import { PersonLine } from '../../people/person-line';
import { backTestTexts } from '../../texts/back-test';
import { routingSetupTexts } from '../../texts/routing-setup';
import { Loaded, Refusal } from '../../ui/feedback';
import { OutsideLink } from '../../ui/outside-link';
import { Status } from '../../ui/status';
import { hasPeople } from './draft';
import styles from './setup.module.css';

const texts = routingSetupTexts.test;
const EDITING_MS = 500;
const MAX_LISTED = 8;

type SetupTest = {
  query: UseQueryResult<Answer<SetupTestView>>;
  /** The last result, also while the draft has a fault. */
  latest: SetupTestView | undefined;
  /** Leaves out values that the admin hasn't entered yet. */
  faults: readonly Fault[];
};

/** Tests the draft whenever the admin pauses. */
export function useSetupTest(space: string, draft: RoutingSetupInput): SetupTest {
  const [setup, setTested] = useState(draft);
  useEffect(() => {
    if (isSame(draft, setup)) return;
    const timer = setTimeout(() => setTested(draft), EDITING_MS);
    return () => clearTimeout(timer);
  }, [draft, setup]);
  const latest = useRef<SetupTestView>();
  const query = useQuery({
    queryKey: ['routing/test-setup', space, setup],
    queryFn: () => ask('routing/test-setup', { space, setup, sample: latest.current?.sample }),
    enabled: hasPeople(setup),
    staleTime: Number.POSITIVE_INFINITY,
    gcTime: 0,
    placeholderData: keepPreviousData,
  });
  const { data, isPlaceholderData } = query;
  if (data?.ok) latest.current = data.value;
  const found = (data?.ok === false && !isPlaceholderData && data.faults) || [];
  return {
    query,
    latest: hasPeople(draft) ? latest.current : undefined,
    faults: remainingFaults(found, setup, draft).filter(({ field }) => !isBlank(draft, field)),
  };
}

export const TestResult = ({ test, people }: { test: SetupTest; people: PeopleNames }): ReactElement => (
  <Loaded query={test.query} what={texts.what}>
    {(answer) => {
      if (!answer.ok)
        return answer.faults ? <p className="secondary">{texts.incomplete}</p> : <Refusal reason={answer.error} />;
      const { newPool } = answer.value;
      return (
        <>
          <Shares result={answer.value} names={people} />
          {newPool === undefined ? null : <p className="secondary">{texts.newPool(newPool)}</p>}
        </>
      );
    }}
  </Loaded>
);

function Shares({
  result: { sample, people, waiting, isIncomplete },
  names,
}: {
  result: SetupTestView;
  names: PeopleNames;
}): ReactElement {
  const tested = sample.items.length;
  if (tested === 0) return <p className="secondary">{texts.noWork}</p>;
  const busiest = people.toSorted((a, b) => b.count - a.count).slice(0, MAX_LISTED);
  const most = busiest[0]?.count || 1;
  return (
    <>
      <p role="status">
        <strong>{texts.found(tested - waiting.length, tested)}</strong> {texts.foundEnd}
      </p>
      <ul className={styles.shares} aria-label={texts.shares}>
        {busiest.map(({ id, count }) => (
          <li key={id}>
            <PersonLine id={id} people={names} />
            <span className={styles.bar} style={{ width: `${(100 * count) / most}%` }} />
            <strong>{count}</strong>
          </li>
        ))}
      </ul>
      {people.length > MAX_LISTED && <p className="secondary">{texts.others(people.length - MAX_LISTED)}</p>}
      <p className="secondary">{backTestTexts.withoutAbsences}</p>
      {isIncomplete && <p className="secondary">{backTestTexts.unchecked}</p>}
      {waiting.length > 0 && <Waiting waiting={waiting} />}
    </>
  );
}

function Waiting({ waiting }: Pick<SetupTestView, 'waiting'>): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <div className={styles.waiting}>
      <Status tone="warning" label={texts.waited(waiting.length)} />
      <button type="button" className="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {isOpen ? texts.hide : texts.show}
      </button>
      <ul hidden={!isOpen}>
        {waiting.map(({ key, title }) => (
          <li key={key}>
            <OutsideLink label={key} url={`/browse/${key}`} /> {title}
          </li>
        ))}
      </ul>
    </div>
  );
}
