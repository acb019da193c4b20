import type { ComponentType, ReactElement, ReactNode } from 'react';
import type { SignOff, SignOffText } from '../../../../src/app/contract';
import type { ModuleContext } from '../api';
import { announce } from '../api';
import type { AppliedChange } from '../approval/change';
import { openDialog } from '../dialog/open-dialog';
import { usePeople } from '../people/people';
import { HeldNote } from '../polling/held-note';
import { reloadWatched, useWatched, type Views } from '../polling/watch';
import { approvalTexts } from '../texts/approval';
import { macroTexts as texts } from '../texts/macro';
import { Answered } from '../ui/feedback';
import { PauseNotice } from '../ui/pause-notice';
import { Status } from '../ui/status';
import styles from './macro.module.css';
import { SignOffCard } from './sign-off-card';

const CALL = 'approvals/sign-offs';

type Content = ModuleContext['content'];

/** The sign-off macro. It makes no calls in the editor, where the text on screen is a draft that Baton can't read. */
export function macroPageOf({ content }: ModuleContext): ComponentType {
  return () => (
    <main className={styles.macro}>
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
  const macro = useWatched(CALL, {
    // The text on screen reflects later edits only in a live doc.
    inputOf: (shown) => ({ pageVersion: content.isLive ? undefined : (shown?.pageVersion ?? content.version) }),
    pollsOnlyWithVersion: true,
  });
  return (
    <>
      <PauseNotice />
      <Answered query={macro} what={texts.loading}>
        {({ view, heldUntil }) => (
          <>
            <SignOffs view={view} content={content} />
            <HeldNote until={heldUntil} refresh={reload} />
          </>
        )}
      </Answered>
    </>
  );
}

const reload = (): void => void reloadWatched(CALL);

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
