import type { ReactElement } from 'react';
import type { Answer } from '../../../../../src/app/contract';
import { Outcome } from '../../ui/feedback';
import { Message } from '../../ui/status';

/** A change of a pool that affects open work or shifts is refused with its effects, until they come back as `confirmed`. */

export const effectsIn = (answer: Answer<unknown> | undefined): readonly string[] | undefined =>
  answer?.ok === false ? answer.effects : undefined;

export const Effects = ({ title, effects }: { title: string; effects: readonly string[] }): ReactElement => (
  <Message tone="warning" title={title}>
    <ul>
      {effects.map((effect) => (
        <li key={effect}>{effect}</li>
      ))}
    </ul>
  </Message>
);

/** Like `Outcome`, in a dialog whose button confirms the effects that it shows. */
export function OutcomeOrEffects<V>(props: Parameters<typeof Outcome<V>>[0]): ReactElement {
  const { data } = props.change;
  if (data?.ok !== false || data.effects === undefined) return <Outcome {...props} />;
  return <Effects title={data.error} effects={data.effects} />;
}
