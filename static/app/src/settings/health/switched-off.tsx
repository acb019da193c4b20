import type { ReactNode } from 'react';
import { AppLink } from '../../frame/app-link';
import { to } from '../../frame/destinations';
import { switchesTexts as texts } from '../../texts/switches';
import { useBatched } from './batched';

/** An admin turned these off on purpose, so they are shown as a note and don't count as problems. */
export function SwitchedOff(): ReactNode {
  const { data } = useBatched('switches/list');
  const off = data?.ok ? data.value.filter(({ position }) => position === 'off') : [];
  return off.length === 0 ? null : (
    <p className="secondary">
      {texts.offFor(off)} <AppLink to={to.switches()}>{texts.open}</AppLink>
    </p>
  );
}
