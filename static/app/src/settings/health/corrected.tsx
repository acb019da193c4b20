import type { ReactNode } from 'react';
import { healthTexts } from '../../texts/health';
import { useBatched } from './batched';

/** Nothing is left to repair, so this is shown as a note and doesn't count as a problem. */
export function Corrected(): ReactNode {
  const { data } = useBatched('approvals/corrected');
  if (!data?.ok || data.value.subjects === 0) return null;
  return <p className="secondary">{healthTexts.page.corrected(data.value.subjects, data.value.isRunning)}</p>;
}
