import Button from '@atlaskit/button/new';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { LoadView, WaitingItem } from '../../../../src/assignments/team-load/contract';
import { formatDuration } from '../../../../src/base/shared/format';
import { openTab, outdate } from '../api';
import { phraseText } from '../assignment/phrase-text';
import { dialogInput, peopleNamedIn } from '../assignment/view';
import { openDialog } from '../dialog/open-dialog';
import { type PeopleNames, usePeople } from '../people/people';
import { teamLoadTexts } from '../texts/team-load';
import { formatInstant, formatTime, isToday } from '../ui/dates';
import { Fold } from '../ui/fold';
import { Status } from '../ui/status';
import styles from './team-load.module.css';

const texts = teamLoadTexts.waiting;
const INITIAL_ROWS = 5;
/** How long to wait for the router to update people's workloads after an assignment. */
const ROUTER_DELAY_MS = 6_000;

/** The children offer to route the work that Baton doesn't know of yet. */
type Props = LoadView & { children: ReactNode };

export function WaitingWork({ waiting, isWaitingCut, notYet, children }: Props): ReactElement {
  const people = usePeople([...waiting, ...(notYet?.items ?? [])].flatMap(({ view }) => peopleNamedIn(view)));
  const [isAll, setAll] = useState(false);
  const assign = ({ id, key, view }: WaitingItem): void =>
    openDialog('assignment', { ...dialogInput('assign', view), workItem: { id, key } }, refresh);

  function refresh(): void {
    setTimeout(() => outdate(['load/now']), ROUTER_DELAY_MS);
    void outdate(['load/now']);
  }

  return (
    <section className={`card ${styles.card} ${styles.waiting}`} aria-label={texts.title}>
      <header>
        <h2>
          {notYet && waiting.length === 0 && !isWaitingCut
            ? texts.noneReady
            : texts.answer(waiting.length, isWaitingCut)}
        </h2>
      </header>
      <ul>
        {waiting.slice(0, isAll ? undefined : INITIAL_ROWS).map((item) => (
          <Row key={item.id} item={item} people={people} assign={() => assign(item)} />
        ))}
      </ul>
      {waiting.length > INITIAL_ROWS ? (
        <p className={styles.more}>
          <button type="button" className="link" onClick={() => setAll(!isAll)}>
            {isAll ? texts.showFewer : texts.showAll(waiting.length)}
          </button>
        </p>
      ) : null}
      {isWaitingCut && waiting.length > 0 ? <p className="subtle">{texts.cut}</p> : null}
      {notYet && <NotYetWork {...notYet} people={people} assign={assign} />}
      {children}
    </section>
  );
}

type NotYetProps = NonNullable<LoadView['notYet']> & { people: PeopleNames; assign: (item: WaitingItem) => void };

function NotYetWork({ count, isCut, oldestSince, items, people, assign }: NotYetProps): ReactElement {
  return (
    <div className={styles.more}>
      <Fold title={texts.notYet(count, isCut)} note={texts.since(count, formatInstant(oldestSince))} isLazy>
        <ul>
          {items.map((item) => (
            <Row key={item.id} item={item} people={people} assign={() => assign(item)} />
          ))}
        </ul>
        {items.length < count ? <p className="subtle">{texts.notYetCut}</p> : null}
      </Fold>
    </div>
  );
}

type RowProps = { item: WaitingItem; people: PeopleNames; assign: () => void };

function reasonToWait({ view, offerEndsAt, busy }: WaitingItem, people: PeopleNames): string {
  const { headline, details, problem, offeredTo, suggested } = view;
  if (problem !== undefined) return phraseText(problem, people);
  if (view.warning !== undefined) return view.warning;
  if (offeredTo !== undefined && offerEndsAt !== undefined)
    return texts.offered(people.nameOf(offeredTo), (isToday(offerEndsAt) ? formatTime : formatInstant)(offerEndsAt));
  if (busy !== undefined) return busy;
  return phraseText(suggested === undefined ? (details[0] ?? headline) : headline, people);
}

function Row({ item, people, assign }: RowProps): ReactElement {
  const { key, title, url, ageMs, view, obstacle } = item;
  return (
    <li>
      <div>
        <button type="button" className="link" onClick={() => openTab(url)}>
          {key} {title}
        </button>
        <p>
          <Status
            tone={(view.problem ?? obstacle) === undefined ? 'waiting' : 'warning'}
            label={`${formatDuration(ageMs, { round: Math.floor })} · ${reasonToWait(item, people)}`}
          />
        </p>
      </div>
      {view.actions.some(({ type }) => type === 'assign') ? (
        <Button spacing="compact" aria-label={texts.assignItem(key)} onClick={assign}>
          {texts.assign}
        </Button>
      ) : null}
    </li>
  );
}
