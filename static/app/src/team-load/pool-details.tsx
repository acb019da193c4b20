import { useMutation } from '@tanstack/react-query';
import type { ReactElement, ReactNode } from 'react';
import type { Timing } from '../../../../src/assignments/team-load/contract';
import { usePeople } from '../people/people';
import { teamLoadTexts } from '../texts/team-load';
import { unroutedTexts } from '../texts/unrouted';
import { formatTime } from '../ui/dates';
import { Problem } from '../ui/feedback';
import { formatNumber } from '../ui/locale';
import { PlainButton } from '../ui/plain-button';
import { Table } from '../ui/table';
import { exportFigures, type PoolFigures } from './export';
import { formatSeconds } from './format';
import styles from './team-load.module.css';

type Row = readonly string[];

const { details: texts, counts, times } = teamLoadTexts;
const TIMES = ['toRoute', 'toAccept', 'toStart'] as const;
const OFFERS = ['offers', 'accepted', 'declined', 'missed'] as const;
const EVENTS = ['handOvers', 'overrides', 'repairs'] as const;
const UNROUTED = ['routable', 'released', 'withoutRule'] as const;

const timingCells = (timing: Timing | undefined): Row =>
  timing ? [formatSeconds(timing.medianSeconds), formatSeconds(timing.p90Seconds)] : [texts.none, texts.none];

const ifCounted = (title: string, count: number, text = formatNumber(count)): readonly Row[] =>
  count === 0 ? [] : [[title, text]];

function eventRows({ period: { total }, unrouted }: PoolFigures): readonly Row[] {
  const timed = total.startedInTime + total.startedLate;
  const sumOf = (name: (typeof UNROUTED)[number]) => unrouted?.spaces.reduce((sum, each) => sum + each[name], 0) ?? 0;
  return [
    ...ifCounted(counts.startedInTime, timed, texts.share(total.startedInTime, timed)),
    ...EVENTS.flatMap((name) => ifCounted(counts[name], total[name])),
    ...UNROUTED.flatMap((name) => ifCounted(texts.unrouted[name], sumOf(name))),
  ];
}

export function PoolDetails({ isLoading, ...figures }: PoolFigures & { isLoading: boolean }): ReactElement {
  const { total, people } = figures.period;
  const { spaces = [], moreSpaces = 0, heldUntil } = figures.unrouted ?? {};
  const { nameOf } = usePeople(people.map(({ id }) => id));
  const download = useMutation({ mutationFn: () => exportFigures(figures) });
  // Sorted by name, so that the table doesn't read as a ranking.
  const offered = people.filter(({ offers }) => offers > 0).sort((a, b) => nameOf(a.id).localeCompare(nameOf(b.id)));
  return (
    <div className={styles.details}>
      <Figures
        titles={[texts.fromCreation, texts.median, texts.p90]}
        rows={TIMES.filter((name) => total[name]).map((name) => [times[name], ...timingCells(total[name])])}
      />
      <Figures titles={[texts.events, texts.workItems]} rows={eventRows(figures)} />
      <div className={styles.wide}>
        <Figures
          titles={[texts.person, ...OFFERS.map((name) => counts[name]), texts.median, texts.p90]}
          rows={offered.map((each) => [
            nameOf(each.id),
            ...OFFERS.map((name) => formatNumber(each[name])),
            ...timingCells(each.toAnswer),
          ])}
        />
      </div>
      <footer className={`secondary ${styles.wide}`}>
        {total.offers > total.accepted + total.missed ? <p>{texts.otherOffers}</p> : null}
        {heldUntil === undefined ? null : <p>{unroutedTexts.held(formatTime(heldUntil))}</p>}
        {spaces.some(({ isCut }) => isCut) ? <p>{texts.cut}</p> : null}
        {moreSpaces === 0 ? null : <p>{texts.moreSpaces(moreSpaces)}</p>}
        <p>
          <PlainButton isBusy={isLoading || download.isPending} onClick={() => download.mutate()}>
            {texts.export}
          </PlainButton>
          {texts.exportNote}
        </p>
        {download.isError && (
          <Problem what={texts.notExported} error={download.error} retry={() => download.mutate()} />
        )}
      </footer>
    </div>
  );
}

const Figures = ({ titles, rows }: { titles: Row; rows: readonly Row[] }): ReactNode =>
  rows.length > 0 && (
    <Table
      rows={rows}
      keyOf={(row) => rows.indexOf(row)}
      columns={titles.map((title, n) => ({ title, cell: (row: Row) => row[n] }))}
    />
  );
