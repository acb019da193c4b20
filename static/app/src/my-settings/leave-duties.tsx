import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { LeaveView } from '../../../../src/assignments/on-call/absence/contract';
import { query, useChange } from '../api';
import { usePeople } from '../people/people';
import { delegationTexts, leaveTexts as texts } from '../texts/my-settings';
import { formatInstant } from '../ui/dates';
import { Loading, Outcome } from '../ui/feedback';
import { SelectField } from '../ui/field';
import { OutsideLink } from '../ui/outside-link';
import { PlainButton } from '../ui/plain-button';
import styles from './my-settings.module.css';

const SHOWN_SHIFTS = 5;

/** Lists the viewer's unstarted work and shifts during their absences, and offers to pass them to colleagues. */
export function LeaveDuties(): ReactElement | null {
  const { data, isLoading } = useQuery(query('absence/duties'));
  if (isLoading) return <Loading what={delegationTexts.loading} />;
  if (!data?.ok || data.value.length === 0) return null;
  return (
    <ul className={styles.list} aria-label={texts.list}>
      {data.value.map((leave) => (
        <li key={`${leave.poolId} ${leave.from}`}>
          <h3>{texts.title(leave.poolName)}</h3>
          {leave.work.length + leave.moreWork > 0 && <Work {...leave} />}
          {leave.shifts.length > 0 && <Shifts {...leave} />}
        </li>
      ))}
    </ul>
  );
}

function Work({ poolId, work, moreWork }: LeaveView): ReactElement {
  const handOver = useChange('absence/hand-over', { done: (text) => text, outdates: ['absence/duties'] });
  return (
    <div className={styles.duty}>
      <p>{texts.work(work.length + moreWork)}</p>
      <ul>
        {work.map(({ key, title, url }) => (
          <li key={key}>
            <OutsideLink url={url} label={texts.workItem(key, title)} />
          </li>
        ))}
        {work.length > 0 && moreWork > 0 && <li>{texts.more(moreWork)}</li>}
      </ul>
      <div className="actions">
        <PlainButton
          isCompact
          appearance="primary"
          isBusy={handOver.isPending}
          onClick={() => handOver.mutate({ poolId })}
        >
          {texts.handOver}
        </PlainButton>
      </div>
      <Outcome change={handOver} what={texts.handOverFailed} />
    </div>
  );
}

function Shifts({ poolId, from, shifts, colleagues, asked }: LeaveView): ReactElement {
  const [person, setPerson] = useState<string>();
  const { nameOf } = usePeople([...colleagues, ...asked]);
  const ask = useChange('absence/ask-to-cover', { done: texts.requested, outdates: ['absence/duties'] });
  const options = colleagues.filter((id) => !asked.includes(id)).map((id) => ({ value: id, label: nameOf(id) }));
  return (
    <div className={styles.duty}>
      <p>{texts.shifts}</p>
      <ul>
        {shifts.slice(0, SHOWN_SHIFTS).map((shift) => (
          <li key={shift.from}>{texts.shift(formatInstant(shift.from), formatInstant(shift.until))}</li>
        ))}
        {shifts.length > SHOWN_SHIFTS && <li>{texts.more(shifts.length - SHOWN_SHIFTS)}</li>}
      </ul>
      {asked.length > 0 && <p>{texts.asked(asked.map(nameOf).join(', '))}</p>}
      {colleagues.length === 0 && <p>{texts.noColleague}</p>}
      {options.length > 0 && (
        <SelectField
          label={texts.colleague}
          placeholder={texts.choose}
          options={options}
          value={person}
          onChange={setPerson}
        />
      )}
      {person !== undefined && !asked.includes(person) && (
        <div className="actions">
          <PlainButton isCompact isBusy={ask.isPending} onClick={() => ask.mutate({ poolId, from, person })}>
            {texts.ask(nameOf(person))}
          </PlainButton>
        </div>
      )}
      <Outcome change={ask} what={texts.askFailed} />
    </div>
  );
}
