import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { query } from '../../api';
import { AppLink } from '../../frame/app-link';
import { to } from '../../frame/destinations';
import { RARELY_RELOADED } from '../../polling/polled';
import { teamLoadTexts } from '../../texts/team-load';

const texts = teamLoadTexts.waiting;

/** Says how much work waits for the pool, as Team load counts it. */
export function WaitingNote({ pool }: { pool: string }): ReactElement | null {
  const { data } = useQuery({ ...query('load/now', { pool }), ...RARELY_RELOADED });
  if (!data?.ok || (data.value.waiting.length === 0 && !data.value.isWaitingCut)) return null;
  return (
    <p>
      <AppLink to={to.teamLoad(pool)}>{texts.answer(data.value.waiting.length, data.value.isWaitingCut)}</AppLink>
    </p>
  );
}
