import type { ReactElement } from 'react';
import type { SignOff, SignOffRow, SignOffText } from '../../../../src/app/contract';
import type { PeopleNames } from '../people/people';
import { PersonLine } from '../people/person-line';
import { macroTexts as texts } from '../texts/macro';
import { DATE, formatDate, formatDeadline, TIME } from '../ui/dates';
import { dateFormat } from '../ui/locale';
import { PageLinks } from '../ui/page-links';
import { PlainButton } from '../ui/plain-button';
import { Status } from '../ui/status';
import styles from './macro.module.css';

// A sign-off is read years later, so its dates always have the year.
const formatFullDate = dateFormat({ ...DATE, year: 'numeric' });
const formatFullInstant = dateFormat({ ...DATE, ...TIME, year: 'numeric' });

type Props = {
  signOff: SignOff;
  people: PeopleNames;
  /** Only the first card can have the primary button. */
  isFirst: boolean;
  act: (signOff: SignOff) => void;
};
type RowsProps = { rows: readonly SignOffRow[]; people: PeopleNames };

export function SignOffCard({ signOff, people, isFirst, act }: Props): ReactElement {
  const { id, tone, headline, validUntil, notes, rows, layout, links, origin, action } = signOff;
  const hasTable = layout === 'table' && rows.length > 0;
  const zone = hasTable ? [texts.timesIn(new Intl.DateTimeFormat().resolvedOptions().timeZone)] : [];
  return (
    <section className={`card ${styles.card}`}>
      <header>
        <h2>
          {id === 'page' ? <span className="secondary">{headline}</span> : <Status tone={tone} label={headline} />}
        </h2>
        {validUntil === undefined ? null : (
          <span className="secondary">{texts.validUntil(formatFullDate(validUntil))}</span>
        )}
        {action === undefined ? null : (
          <PlainButton
            appearance={isFirst && action !== 'request' ? 'primary' : 'default'}
            onClick={() => act(signOff)}
          >
            {texts.actions[action]}
          </PlainButton>
        )}
      </header>
      {notes.length === 0 ? null : <p>{notes.map((note) => fillIn(note, people)).join(' ')}</p>}
      {hasTable ? <RowTable rows={rows} people={people} /> : null}
      {layout === 'list' ? <RowList rows={rows} people={people} /> : null}
      <PageLinks links={links} />
      {origin.length === 0 ? null : (
        <p className={`subtle ${styles.origin}`} data-needed={hasTable}>
          {[fillIn(origin, people), ...zone].join(' · ')}
        </p>
      )}
    </section>
  );
}

const fillIn = (text: SignOffText, { nameOf }: PeopleNames): string =>
  text
    .map((part) => {
      if (typeof part === 'string') return part;
      if ('person' in part) return nameOf(part.person);
      return 'day' in part ? formatFullDate(part.day) : formatFullInstant(part.time);
    })
    .join('');

/** Rows have no ID, and keep their order. */
const withKeys = (rows: readonly SignOffRow[]) => rows.map((row, index) => ({ ...row, key: index }));

const delegationOf = (inPlaceOf: string | undefined, { nameOf }: PeopleNames): readonly string[] =>
  inPlaceOf === undefined ? [] : [texts.inPlaceOf(nameOf(inPlaceOf))];

const RowTable = ({ rows, people }: RowsProps): ReactElement => (
  <table>
    <thead>
      <tr>
        {texts.columns.map((column) => (
          <th key={column} scope="col">
            {column}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {withKeys(rows).map(({ key, step, person, inPlaceOf, decision, at }) => (
        <tr key={key}>
          <td>{step}</td>
          {person && (
            <td>
              <PersonLine id={person} people={people} notes={delegationOf(inPlaceOf, people)} />
            </td>
          )}
          <td colSpan={person ? 1 : 2}>{decision}</td>
          <td>{at && formatFullInstant(at)}</td>
        </tr>
      ))}
    </tbody>
  </table>
);

const RowList = ({ rows, people }: RowsProps): ReactElement => (
  <ul className={styles.people}>
    {withKeys(rows).map((row) => (
      <li key={row.key}>
        {row.person === undefined ? (
          <span className="secondary">{row.step}</span>
        ) : (
          <PersonLine
            id={row.person}
            people={people}
            notes={[...delegationOf(row.inPlaceOf, people), ...stepOf(row, rows)]}
          />
        )}
        <span className={row.at === undefined ? 'secondary' : undefined}>{progressOf(row)}</span>
      </li>
    ))}
  </ul>
);

/** Omits the step name if there is only one step, since it would be the same for everyone. */
const stepOf = ({ step }: SignOffRow, rows: RowsProps['rows']): readonly string[] =>
  rows.every((each) => each.step === step) ? [] : [step];

function progressOf({ person, decision, at, dueAt, dueOn }: SignOffRow): string {
  if (at !== undefined) return person === undefined ? decision : texts.decided(decision, formatDate(at));
  if (dueAt === undefined) return decision;
  const due = (dueAt < Date.now() ? texts.wasDue : texts.due)(formatDeadline({ dueAt, dueOn }));
  return person === undefined ? `${decision} · ${due}` : due;
}
