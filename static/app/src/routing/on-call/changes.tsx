import SectionMessage from '@atlaskit/section-message';
import type { ReactElement, ReactNode } from 'react';
import type { SwapView } from '../../../../../src/app/contract';
import type { Input } from '../../api';
import { ItemButton } from '../../form/fields';
import { PersonLine } from '../../people/person-line';
import { shiftChangesTexts as texts } from '../../texts/on-call';
import { Outcome } from '../../ui/feedback';
import { PlainButton } from '../../ui/plain-button';
import styles from './on-call.module.css';
import { type ScheduleProps, useScheduleChangeOnce } from './schedule';

/** Shows an open swap request that the viewer made or received. */
export function SwapRequest({ swap, view, people, times }: ScheduleProps & { swap: SwapView }): ReactElement {
  const { id, by, to, inReturn } = swap;
  const change = useScheduleChangeOnce('schedule/answer-swap');
  const isOwn = by === view.viewer;
  const words = isOwn ? texts.sent : texts.received;
  const button = (label: string, answer: Input<'schedule/answer-swap'>['answer']): ReactElement => (
    <PlainButton
      appearance={answer === 'accepted' ? 'primary' : 'default'}
      isBusy={change.isPending}
      onClick={() => change.mutate({ poolId: view.poolId, id, answer })}
    >
      {label}
    </PlainButton>
  );
  return (
    <SectionMessage title={texts.requested}>
      <p>
        {words.request(people.nameOf(isOwn ? to : by), times.span(swap), times.name)}{' '}
        {inReturn && words.inReturn(times.span(inReturn))}
      </p>
      <div className="actions">
        {!isOwn && button(texts.accept, 'accepted')}
        {isOwn ? button(texts.cancel, 'cancelled') : button(texts.decline, 'declined')}
      </div>
      <Outcome change={change} what={texts.answerFailed} />
    </SectionMessage>
  );
}

export function Overrides({ view, people, times }: ScheduleProps): ReactNode {
  const remove = useScheduleChangeOnce('schedule/remove-override', texts.removed);
  if (view.overrides.length === 0) return null;
  return (
    <section>
      <h3>{texts.title}</h3>
      <ul>
        {view.overrides.map(({ id, person, replaces, isVoid, ...span }) => {
          const [label, notes] =
            replaces === undefined ? [texts.remove, []] : [texts.undo, [texts.inPlaceOf(people.nameOf(replaces))]];
          return (
            <li key={`${id} ${person}`} className={styles.row}>
              <PersonLine
                id={person}
                people={people}
                notes={[...notes, times.span(span), ...(isVoid ? [texts.isVoid] : [])]}
              />
              {(view.mayEdit || (person === view.viewer && replaces === undefined)) && (
                <ItemButton
                  label={label}
                  name={`${label}: ${people.nameOf(person)}, ${times.span(span)}`}
                  isDisabled={remove.isPending}
                  press={() => remove.mutate({ poolId: view.poolId, id })}
                />
              )}
            </li>
          );
        })}
      </ul>
      <Outcome change={remove} what={texts.removeFailed} />
    </section>
  );
}
