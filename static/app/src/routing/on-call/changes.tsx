import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import type { ReactElement, ReactNode } from 'react';
import type { SwapView } from '../../../../../src/app/contract';
import type { Input } from '../../api';
import { Tool } from '../../form/fields';
import { PersonLine } from '../../people/person-line';
import { Outcome } from '../../ui/feedback';
import styles from './on-call.module.css';
import { type ScheduleProps, useScheduleChange } from './schedule';

/** An open request that the viewer made or received. */
export function SwapRequest({ swap, view, people, times }: ScheduleProps & { swap: SwapView }): ReactElement {
  const { id, by, to, inReturn } = swap;
  const change = useScheduleChange('schedule/answer-swap');
  const isOwn = by === view.viewer;
  const button = (label: string, answer: Input<'schedule/answer-swap'>['answer']): ReactElement => (
    <Button
      appearance={answer === 'accepted' ? 'primary' : 'default'}
      isDisabled={change.isPending}
      onClick={() => change.mutate({ poolId: view.poolId, id, answer, requestId: crypto.randomUUID() })}
    >
      {label}
    </Button>
  );
  return (
    <SectionMessage title="Swap requested">
      <p>
        {isOwn ? `You asked ${people.nameOf(to)}` : `${people.nameOf(by)} asks you`} to cover {times.span(swap)} (
        {times.name}).
        {inReturn && ` In return, ${isOwn ? 'you' : 'they'} cover ${times.span(inReturn)}.`}
      </p>
      <div className="actions">
        {!isOwn && button('Accept', 'accepted')}
        {isOwn ? button('Cancel request', 'cancelled') : button('Decline', 'declined')}
      </div>
      <Outcome change={change} what="Couldn’t record your decision" />
    </SectionMessage>
  );
}

export function Overrides({ view, people, times }: ScheduleProps): ReactNode {
  const remove = useScheduleChange('schedule/remove-override', 'Schedule restored');
  if (view.overrides.length === 0) return null;
  return (
    <section>
      <h3>Overrides and swaps</h3>
      <ul>
        {view.overrides.map(({ id, person, replaces, isVoid, ...span }) => {
          const [label, notes] =
            replaces === undefined ? ['Remove', []] : ['Undo swap', [`for ${people.nameOf(replaces)}`]];
          return (
            <li key={`${id} ${person}`} className={styles.row}>
              <PersonLine
                id={person}
                people={people}
                notes={[...notes, times.span(span), ...(isVoid ? ['no longer applies'] : [])]}
              />
              {view.mayEdit && (
                <Tool
                  label={label}
                  name={`${label}: ${people.nameOf(person)}, ${times.span(span)}`}
                  isDisabled={remove.isPending}
                  press={() => remove.mutate({ poolId: view.poolId, id, requestId: crypto.randomUUID() })}
                />
              )}
            </li>
          );
        })}
      </ul>
      <Outcome change={remove} what="Couldn’t remove it" />
    </section>
  );
}
