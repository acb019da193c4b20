import { type ReactNode, useRef, useState } from 'react';
import type { PoolInput } from '../../../../../src/assignments/settings/contract';
import type { FormPart } from '../../form/part';
import { usePeople } from '../../people/people';
import { poolFormTexts as texts } from '../../texts/pools';
import { PlainButton } from '../../ui/plain-button';
import { Message } from '../../ui/status';
import styles from '../routing.module.css';
import { membersWithout, withOwnHolidays } from './pool-draft';

type Props = { part: FormPart<PoolInput>; added: readonly string[] };

/** Offers to copy the pool's new holidays to members with their own hours, who may live in another country. */
export function MissingHolidays({ part, added }: Props): ReactNode {
  const [copiedTo, setCopiedTo] = useState<readonly string[]>([]);
  const place = useRef<HTMLDivElement>(null);
  const lacking = membersWithout(part.value, added);
  const done = copiedTo.filter((id) => !lacking.includes(id));
  const { nameOf } = usePeople([...lacking, ...done]);
  if (added.length === 0 || lacking.length + done.length === 0) return null;

  function copyTo(ids: readonly string[]): void {
    part.onChange(withOwnHolidays(part.value, ids, added));
    setCopiedTo([...done, ...ids]);
    // The button that has the focus is about to disappear.
    place.current?.focus();
  }

  return (
    <div ref={place} className={styles.missingHolidays} tabIndex={-1}>
      <p className="secondary" role="status">
        {done.length > 0 && texts.addedFor(done.map(nameOf))}
      </p>
      {lacking.length > 0 && (
        <Message tone="warning">
          <p>{texts.lackHolidays(lacking.map(nameOf), added.length)}</p>
          <div className="actions">
            {lacking.length > 1 && <PlainButton onClick={() => copyTo(lacking)}>{texts.addForAll}</PlainButton>}
            {lacking.map((id) => (
              <PlainButton key={id} onClick={() => copyTo([id])}>
                {texts.addFor(nameOf(id))}
              </PlainButton>
            ))}
          </div>
        </Message>
      )}
    </div>
  );
}
