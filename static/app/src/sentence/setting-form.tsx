import { type ReactElement, useContext, useEffect, useRef } from 'react';
import { isPopupOpen } from '../editor/keys';
import { enclosingPaths } from '../form/part';
import { sentenceTexts as texts } from '../texts/sentence';
import { PlainButton } from '../ui/plain-button';
import styles from './sentence.module.css';
import { OpeningContext, type SentenceSetting } from './setting';

type Props = { setting: SentenceSetting; target: { path: string }; close: () => void; remove?: () => void };

/** The small form below a sentence. Edits go straight to the draft, so closing it loses nothing. */
export function SettingForm({ setting: { label, form, moveUp }, target, close, remove }: Props): ReactElement {
  const opening = useContext(OpeningContext);
  const frame = useRef<HTMLFieldSetElement>(null);
  useEffect(() => {
    if (frame.current !== null) focusField(frame.current, target.path);
  }, [target]);
  useEscape(close);
  return (
    <fieldset ref={frame} className={styles.form} tabIndex={-1} aria-label={texts.form(label)}>
      <div className={styles.fields}>{typeof form === 'string' ? <p className="field secondary">{form}</p> : form}</div>
      {moveUp && (
        <PlainButton appearance="subtle" isCompact onClick={() => opening?.open(moveUp())}>
          {texts.moveUp}
        </PlainButton>
      )}
      {remove && (
        <PlainButton appearance="subtle" isCompact onClick={remove}>
          {texts.remove}
        </PlainButton>
      )}
    </fieldset>
  );
}

const FIELDS = 'input:not([type="hidden"], [type="radio"]:not(:checked)), textarea';

/** Focuses the field that is closest to the path, or the form if it has none. */
function focusField(form: HTMLElement, path: string): void {
  const place =
    enclosingPaths(path)
      .map((id) => document.getElementById(id))
      .find((element) => form.contains(element)) ?? form;
  form.scrollIntoView({ block: 'nearest' });
  (place.querySelector<HTMLElement>(FIELDS) ?? place).focus();
}

/** Listens on the window, to get the key before the editor, which would close as a whole. */
function useEscape(close: () => void): void {
  useEffect(() => {
    function handle(event: KeyboardEvent): void {
      if (event.key !== 'Escape' || isPopupOpen()) return;
      event.stopPropagation();
      if (!event.repeat) close();
    }
    window.addEventListener('keydown', handle, { capture: true });
    return () => window.removeEventListener('keydown', handle, { capture: true });
  }, [close]);
}
