import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { TracePage, TraceQuery } from '../../../../../../src/app/contract';
import { ask } from '../../../api';
import { to } from '../../../frame/destinations';
import { useNavigation } from '../../../frame/navigation';
import { HeadingActions } from '../../../frame/page-heading';
import { usePeople } from '../../../people/people';
import { traceTexts as texts } from '../../../texts/changes';
import { Empty, Loaded, Refusal } from '../../../ui/feedback';
import { Menu } from '../../../ui/menu';
import { ResultCount } from '../../../ui/search-result';
import { usePages } from '../../../ui/table';
import { Holders } from './holders';
import { Path, peopleOf } from './path';
import { chainsOf } from './steps';
import styles from './trace.module.css';

/** `text` is a work item's key, a page's ID, or a correlation ID. */
export function Trace({ text, person }: { text?: string; person?: string }): ReactElement {
  if (text !== undefined) return <Result key={text} query={{ text }} person={person} />;
  return person === undefined ? <Empty title={texts.start}>{texts.startHint}</Empty> : <Result query={{ person }} />;
}

/** `person` narrows the trace of a subject to what involves them. */
type Props = { query: TraceQuery; person?: string };

function Result({ query, person }: Props): ReactElement {
  const [showsIds, setShowsIds] = useState(false);
  const list = usePages<TracePage>(['audit/trace', query], (cursor) => ask('audit/trace', { ...query, cursor }));
  return (
    <Loaded query={list} what={texts.what}>
      {({ pages }) => {
        const refusal = pages.find((page) => !page.ok);
        if (refusal !== undefined) return <Refusal reason={refusal.error} />;
        return (
          <>
            <HeadingActions>
              <Menu
                name={texts.what}
                items={[
                  { label: texts.refresh, choose: () => list.refetch() },
                  { label: showsIds ? texts.hideIds : texts.showIds, choose: () => setShowsIds(!showsIds) },
                ]}
              />
            </HeadingActions>
            <Pages
              showsIds={showsIds}
              query={query}
              person={person}
              pages={pages.flatMap((page) => (page.ok ? [page.value] : []))}
            />
            {list.hasNextPage && (
              <div className="centered">
                <Button isLoading={list.isFetchingNextPage} onClick={() => list.fetchNextPage()}>
                  {texts.older}
                </Button>
              </div>
            )}
          </>
        );
      }}
    </Loaded>
  );
}

function Pages({
  query,
  person,
  pages,
  showsIds,
}: Props & { pages: readonly TracePage[]; showsIds: boolean }): ReactElement {
  const { goTo } = useNavigation();
  const { nameOf } = usePeople(['person' in query ? query.person : person]);
  const { subject, holdings = [], at = 0, isCut, cursor } = pages.at(-1) ?? {};
  const chains = chainsOf(pages).filter(
    ({ steps }) => person === undefined || steps.flatMap(peopleOf).includes(person),
  );
  const result = (
    <ResultCount search={[query, person]} count={chains.length + holdings.length} mayHaveMore={cursor !== undefined} />
  );
  if (chains.length === 0 && holdings.length === 0 && cursor === undefined)
    return (
      <Empty title={texts.empty(subject?.name)}>
        {result}
        {texts.emptyHint}
      </Empty>
    );
  if (subject === undefined) {
    return (
      <div className={styles.result}>
        {result}
        <h2>{'person' in query ? nameOf(query.person) : texts.correlation(query.text)}</h2>
        <Path title={texts.newestFirst} chains={[...chains].reverse()} namesSubjects showsIds={showsIds} />
      </div>
    );
  }
  return (
    <div className={styles.result}>
      {result}
      <div className="card-title">
        <h2>{subject.name}</h2>
        <Button onClick={() => goTo(to.history('export', { q: subject.query }).route)}>{texts.export}</Button>
      </div>
      {isCut && <Refusal reason={texts.cut} />}
      {holdings.length > 0 && <Holders holdings={holdings} now={at} />}
      {chains.length > 0 && (
        <Path
          title={person === undefined ? texts.path : texts.pathWith(nameOf(person))}
          chains={chains}
          showsIds={showsIds}
          marked={'text' in query ? query.text.toLowerCase() : undefined}
        />
      )}
    </div>
  );
}
