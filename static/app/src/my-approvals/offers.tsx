import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement, ReactNode } from 'react';
import type { OfferView } from '../../../../src/assignments/api/panel-contract';
import { openTab, query, type Value } from '../api';
import { useActing } from '../assignment/act';
import { Answered, Outcome } from '../ui/feedback';
import { useInPlace } from '../ui/in-place';
import { Instant } from '../ui/time';
import styles from './my-approvals.module.css';
import { reloadAfterMs } from './waiting';

/** Work offered to the viewer. Without any, the section isn't there. */
export function Offers(): ReactNode {
  const offered = useQuery({
    ...query('assignments/offers'),
    refetchInterval: ({ state: { data } }) => reloadAfterMs(data?.ok ? data.value.offers.length : 0),
  });
  if (offered.isPending) return null;
  return (
    <Answered query={offered} what="the work offered to you">
      {(value) => <OfferList {...value} />}
    </Answered>
  );
}

const keyOf = ({ workItemId, round }: OfferView): string => `${workItemId} ${round}`;

/** An offer that has ended keeps its place, so that no other Accept button moves under the pointer. */
function OfferList({ offers, more }: Value<'assignments/offers'>): ReactNode {
  const { rows } = useInPlace(offers, keyOf);
  if (rows.length === 0) return null;
  return (
    <section aria-labelledby="offers">
      <h2 id="offers">Work offered to you</h2>
      <ul className={styles.list}>
        {rows.map(({ item, isListed }) => (
          <Offer key={keyOf(item)} offer={item} isOpen={isListed} />
        ))}
      </ul>
      {more === 0 ? null : <p className={styles.settled}>{more} more will appear as you accept these.</p>}
    </section>
  );
}

function Offer({
  offer: { workItemId, key, title, url, pool, round, until },
  isOpen,
}: {
  offer: OfferView;
  isOpen: boolean;
}): ReactElement {
  const acting = useActing();
  const isAccepted = acting.data?.ok === true;
  const isWaiting = isOpen && !isAccepted;
  return (
    <li className="card">
      <div className="card-title">
        <div>
          <h3>
            <button type="button" className="link" onClick={() => openTab(url)}>
              {key}
            </button>{' '}
            {title}
          </h3>
          <ul className="facts">
            <li>{pool}</li>
            {isWaiting ? (
              <li>
                Accept by <Instant at={until} />
              </li>
            ) : null}
          </ul>
        </div>
        {isWaiting ? (
          <Button
            appearance="primary"
            aria-label={`Accept ${key}`}
            isLoading={acting.isPending}
            onClick={() => acting.mutate({ action: { type: 'accept' }, workItemId, round })}
          >
            Accept
          </Button>
        ) : (
          <span role="status">{isAccepted ? 'You accepted' : 'Offer ended'}</span>
        )}
      </div>
      <Outcome change={acting} what={`Couldn’t accept ${key}`} />
    </li>
  );
}
