import type { ComponentType, MouseEvent, ReactElement, ReactNode } from 'react';
import type { SignOff, SignOffText } from '../../../../src/app/contract';
import type { ModuleContext } from '../api';
import { announce } from '../api';
import type { AppliedChange } from '../approval/change';
import { openDialog } from '../dialog/open-dialog';
import { usePeople } from '../people/people';
import { HeldNote } from '../polling/held-note';
import { AFTER_ACTION_MS } from '../polling/schedule';
import { pollWatched, reloadWatched, useWatched, type Views } from '../polling/watch';
import { approvalTexts } from '../texts/approval';
import { macroTexts as texts } from '../texts/macro';
import { Answered } from '../ui/feedback';
import { PauseNotice } from '../ui/pause-notice';
import { PlainButton } from '../ui/plain-button';
import { Status } from '../ui/status';
import styles from './macro.module.css';
import { SignOffCard } from './sign-off-card';

const CALL = 'approvals/sign-offs';

type Content = ModuleContext['content'];

/** Calls this soon after a click never give way to a crowd. That covers the polls that follow an action. */
const SELECTED_MS = Math.max(...AFTER_ACTION_MS) + 5_000;

let selectedUntil = 0;
let firstDeferredAt: number | undefined;

function noteSelection(): void {
  selectedUntil = performance.now() + SELECTED_MS;
}

function inputFor(content: Content, shown: Views[typeof CALL] | undefined): object {
  const isSelected = performance.now() < selectedUntil;
  // The text on screen reflects later edits only in a live doc.
  if (content.isLive) return { isSelected };
  firstDeferredAt ??= shown?.deferredAt;
  return { isSelected, pageVersion: shown?.pageVersion ?? content.version, deferredAt: firstDeferredAt };
}

/** The sign-off macro. It makes no calls in the editor, where the text on screen is a draft that Baton can't read. */
export function macroPageOf({ content }: ModuleContext): ComponentType {
  return () => (
    <main className={styles.macro} tabIndex={-1} onClickCapture={noteSelection}>
      <h1 className="visually-hidden">{texts.title}</h1>
      {content.isEditing && !content.isLive ? <Draft /> : <Published content={content} />}
    </main>
  );
}

const Draft = (): ReactElement => (
  <section className={`card ${styles.card}`}>
    <h2>
      <Status tone="quiet" label={texts.draft.headline} />
    </h2>
    <p>{texts.draft.note}</p>
  </section>
);

function Published({ content }: { content: Content }): ReactElement {
  const macro = useWatched(CALL, { inputOf: (shown) => inputFor(content, shown), pollsOnlyWithVersion: true });
  return (
    <>
      <PauseNotice />
      <Answered query={macro} what={texts.loading}>
        {({ view, heldUntil }) => (
          <>
            {view.deferredAt === undefined ? (
              <SignOffs view={view} content={content} />
            ) : (
              <Deferred isLoading={macro.isFetching} />
            )}
            <HeldNote until={heldUntil} refresh={reload} />
          </>
        )}
      </Answered>
    </>
  );
}

const Deferred = ({ isLoading }: { isLoading: boolean }): ReactElement => (
  <section className={`card ${styles.card}`}>
    <header>
      <p className="secondary">{texts.deferred.note}</p>
      <PlainButton isBusy={isLoading} onClick={showApproval}>
        {texts.deferred.show}
      </PlainButton>
    </header>
  </section>
);

function showApproval({ currentTarget }: MouseEvent): void {
  // The button is about to disappear, and would take the focus with it.
  currentTarget.closest('main')?.focus();
  void pollWatched(CALL);
}

function reload(): void {
  noteSelection();
  void reloadWatched(CALL);
}

function finish(change: AppliedChange | undefined): void {
  if (change) announce(approvalTexts.done[change.type](change.approval));
  reload();
}

function SignOffs({ view: { signOffs, names }, content }: { view: Views[typeof CALL]; content: Content }): ReactNode {
  const people = usePeople(signOffs.flatMap(peopleIn), names);

  function act({ action, returned }: SignOff): void {
    if (action === 'request') openDialog('start', { pageId: content.id }, (result) => finish(result?.change));
    else if (action === 'resubmit' && returned) openDialog('resubmit', returned, finish);
    else openDialog('byline', {}, reload);
  }

  return (
    <>
      {signOffs.map((signOff, index) => (
        <SignOffCard key={signOff.id} signOff={signOff} people={people} isFirst={index === 0} act={act} />
      ))}
      {content.isLive && signOffs.some(({ rows }) => rows.length > 0) ? (
        <p className="subtle">{texts.liveDoc}</p>
      ) : null}
    </>
  );
}

const namedIn = (text: SignOffText): readonly string[] =>
  text.flatMap((part) => (typeof part === 'object' && 'person' in part ? part.person : []));

const peopleIn = ({ rows, notes, origin }: SignOff): readonly (string | undefined)[] => [
  ...rows.flatMap(({ person, inPlaceOf }) => [person, inPlaceOf]),
  ...[...notes, origin].flatMap(namedIn),
];
