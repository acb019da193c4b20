import { type ReactElement, useEffect, useState } from 'react';
import { isDialogOpen } from '../dialog/open-dialog';
import { inboxTexts as texts } from '../texts/inbox';
import { PlainButton } from '../ui/plain-button';
import styles from './inbox.module.css';

const ROW = '[data-row]';
const TITLE = '[data-title]';
const KEY_OFFSETS: Record<string, number | undefined> = { j: 1, k: -1, ArrowDown: 1, ArrowUp: -1 };

/**
 * Handles the keys that move between rows. Any other key activates the focused row's control with a matching
 * `aria-keyshortcuts`. Decision shortcuts require Alt, so that stray typing can't trigger them.
 */
export function useShortcuts(): void {
  useEffect(() => {
    document.addEventListener('keydown', handleKey);
    return () => document.removeEventListener('keydown', handleKey);
  }, []);
}

function handleKey(event: KeyboardEvent): void {
  const { key, target, ctrlKey, metaKey, altKey } = event;
  if (ctrlKey || metaKey || isDialogOpen() || !(target instanceof Element)) return;
  if (target.closest('[type="search"], [role="menu"]')) return;
  const row = target.closest(ROW);
  const step = altKey ? undefined : KEY_OFFSETS[key];
  if (key === '?') document.querySelector<HTMLElement>('[aria-keyshortcuts="?"]')?.click();
  else if (step === undefined) press(event, row, key === ' ' && target.matches(TITLE) ? 'x' : key);
  else if (row !== null || !key.startsWith('Arrow')) move(event, row, step);
}

function move(event: KeyboardEvent, from: Element | null, step: number): void {
  event.preventDefault();
  const rows = [...document.querySelectorAll(ROW)];
  rows[from === null ? 0 : rows.indexOf(from) + step]?.querySelector<HTMLElement>(TITLE)?.focus();
}

function press(event: KeyboardEvent, row: Element | null, key: string): void {
  // With Shift, a shortcut applies to all selected rows.
  const scope = event.shiftKey ? document : row;
  const name = event.altKey ? `Alt+${event.shiftKey ? 'Shift+' : ''}${letterOf(event)}` : key;
  const control = scope?.querySelector<HTMLElement>(`[aria-keyshortcuts="${CSS.escape(name)}"]`);
  if (!control || (event.shiftKey && !event.altKey)) return;
  event.preventDefault();
  if (!event.repeat) control.click();
}

/** On a Mac, Option changes the typed character, so the letter has to come from the physical key. */
const letterOf = ({ key, code }: KeyboardEvent): string =>
  /^[a-z]$/i.test(key) ? key.toUpperCase() : code.replace('Key', '');

export function ShortcutList(): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <div className={styles.keys}>
      <PlainButton
        isCompact
        title={texts.shortcuts}
        aria-label={texts.shortcuts}
        aria-keyshortcuts="?"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {texts.help}
      </PlainButton>
      {isOpen && (
        <ul ref={reveal} className={styles.keys} aria-label={texts.shortcuts}>
          {Object.entries(texts.keys).map(([key, effect]) => (
            <li key={key}>
              <kbd>{key}</kbd> {effect}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

const reveal = (list: HTMLElement | null): void => void list?.scrollIntoView({ block: 'nearest' });
