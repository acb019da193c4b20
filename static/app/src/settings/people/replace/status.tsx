import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useEffect, useRef } from 'react';
import type { AccountView, Answer, ReplacementView } from '../../../../../../src/app/contract';
import { list } from '../../../../../../src/base/shared/format';
import { outdate, query, useChange } from '../../../api';
import { useOpen } from '../../../frame/app-link';
import { to } from '../../../frame/destinations';
import { firstNameOf } from '../../../people/account';
import { usePeople } from '../../../people/people';
import { polled } from '../../../polling/polled';
import { replaceTexts } from '../../../texts/replace';
import { formatInstant, formatTime } from '../../../ui/dates';
import { Outcome } from '../../../ui/feedback';
import { PERSON_READS } from '../reads';
import { keyOf } from './preview';
import styles from './replace.module.css';

const texts = replaceTexts.progress;
const POLL_MS = 2_000;
const WAITING_POLL_MS = 30_000;

type Status = Answer<ReplacementView | null>;

const isRunning = (view: ReplacementView | null | undefined): boolean => Boolean(view) && view?.endedAt === undefined;

function pollInterval(answer: Status | undefined): number | false {
  if (!answer?.ok || !isRunning(answer.value)) return false;
  return answer.value?.waitsUntil === undefined ? POLL_MS : WAITING_POLL_MS;
}

/** The progress of a person's replacement, and afterward its result. */
export function ReplacementStatus({ person }: { person: AccountView }): ReactElement {
  const { data } = useQuery({
    ...query('replacement/status', { person: person.accountId }),
    ...polled<Status>((state) => pollInterval(state.data)),
  });
  const view = data?.ok ? data.value : null;
  const running = isRunning(view);

  const region = useRef<HTMLDivElement>(null);
  const wasRunning = useRef(false);
  useEffect(() => {
    if (wasRunning.current && !running) {
      void outdate(PERSON_READS);
      // The focus is lost if it was on Stop.
      if (document.activeElement === document.body) region.current?.focus();
    }
    wasRunning.current = running;
  }, [running]);

  return (
    <div ref={region} className={styles.status} role="status" tabIndex={-1}>
      {view && (running ? <Progress person={person} view={view} /> : <Result person={person} view={view} />)}
    </div>
  );
}

type Props = { person: AccountView; view: ReplacementView };

function Progress({ person, view }: Props): ReactElement {
  const { id, state, handled, total } = view;
  const { nameOf } = usePeople(view.successors);
  const successors = list(view.successors.map(nameOf));
  const stop = useChange('replacement/stop', { outdates: ['replacement/status'] });
  return (
    <SectionMessage title={texts.running({ from: firstNameOf(person), to: successors }, handled, total)}>
      <div className={styles.line}>
        <progress max={total} value={handled} aria-label={texts.label} />
        <span>{outlookOf(view)}</span>
        {state === 'stopping' ? (
          <span>{texts.stopping}</span>
        ) : (
          <Button
            spacing="compact"
            isLoading={stop.isPending}
            onClick={() => stop.mutate({ person: person.accountId, id })}
          >
            {texts.stop}
          </Button>
        )}
      </div>
      <Outcome change={stop} what={texts.notStopped} />
    </SectionMessage>
  );
}

function Result({ person, view }: Props): ReactElement {
  const { id, by, total, handled, replaced, left, leftCount, endedAt = 0 } = view;
  const { nameOf } = usePeople([by, ...view.successors, ...left.map((place) => place.to)]);
  const open = useOpen();
  const dismiss = useChange('replacement/dismiss', { outdates: ['replacement/status'] });
  const gone = handled - replaced - leftCount;
  const isComplete = leftCount === 0 && handled === total;
  return (
    <SectionMessage
      appearance={isComplete ? 'success' : 'warning'}
      title={texts.done(firstNameOf(person), replaced, total)}
    >
      <div className={styles.line}>
        <p>
          {texts.by(nameOf(by), list(view.successors.map(nameOf)), formatInstant(endedAt))}{' '}
          {gone > 0 ? texts.gone(gone) : null} {handled < total ? texts.stopped(total - handled) : null}
        </p>
        {isComplete ? null : (
          <Button spacing="compact" onClick={() => open(to.replace(person.accountId))}>
            {texts.again}
          </Button>
        )}
        <Button
          appearance="subtle"
          spacing="compact"
          isLoading={dismiss.isPending}
          onClick={() => dismiss.mutate({ person: person.accountId, id })}
        >
          {texts.dismiss}
        </Button>
      </div>
      {left.length === 0 ? null : (
        <ul className={styles.left}>
          {left.map((place) => (
            <li key={keyOf(place)}>{texts.left(place.because, nameOf(place.to), place)}</li>
          ))}
          {leftCount > left.length ? <li>{texts.moreLeft(leftCount - left.length)}</li> : null}
        </ul>
      )}
      <Outcome change={dismiss} what={texts.notDismissed} />
    </SectionMessage>
  );
}

function outlookOf({ waitsUntil, doneBy }: ReplacementView): string {
  if (waitsUntil === undefined) return texts.mayLeave;
  const time = formatTime(waitsUntil);
  return doneBy === undefined ? texts.waits(time) : texts.held(time, formatInstant(doneBy));
}
