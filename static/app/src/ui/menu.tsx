import ChevronDownIcon from '@atlaskit/icon/core/chevron-down';
import MoreIcon from '@atlaskit/icon/core/show-more-horizontal';
import { type KeyboardEvent, type MouseEvent, type ReactNode, useRef, useState } from 'react';
import { runUntilShown } from '../api';
import { sharedTexts as texts } from '../texts/shared';
import { itemForKey } from './arrow-keys';
import styles from './menu.module.css';

/** The menu looks busy during the reads and writes that `choose` starts, and until a promise that it returns settles. */
export type MenuItem = {
  label: string;
  /** A second line, for items that are easily confused. */
  hint?: string;
  choose: () => unknown;
  startsGroup?: boolean;
};

type Props = {
  /** The name that completes “More actions for …”. */
  name: string;
  items: readonly (MenuItem | false)[];
  /** Replaces the ⋯, for a menu with no buttons beside it. */
  label?: string;
  /** Stands before the label, in place of the arrow after it. */
  icon?: ReactNode;
  /** Loads more items before the menu opens, so that they never move under the pointer. Resolves to false if it fails. */
  loadItems?: () => Promise<boolean>;
};

/** The ⋯ button and its menu. Keyboard handling follows the ARIA menu pattern. */
export function Menu({ name, items, label, icon, loadItems }: Props): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const [loading, setLoading] = useState<'running' | 'failed'>();
  const [runningActions, setRunningActions] = useState(0);
  const trigger = useRef<HTMLButtonElement>(null);
  const offered = items.filter((item) => item !== false);
  if (offered.length === 0 && loadItems === undefined) return null;
  const note = loading === 'failed' ? texts.notChecked : offered.length === 0 && texts.noMoreActions;

  async function open(): Promise<void> {
    if (loading === 'running') return;
    setLoading(loadItems && 'running');
    if (loadItems !== undefined) setLoading((await loadItems()) ? undefined : 'failed');
    setOpen(true);
  }

  function close(): void {
    trigger.current?.focus();
    setOpen(false);
  }

  function run(choose: MenuItem['choose']): void {
    close();
    setRunningActions((count) => count + 1);
    void runUntilShown(choose).finally(() => setRunningActions((count) => count - 1));
  }

  function move(event: KeyboardEvent): void {
    if (event.key === 'Escape' || event.key === 'Tab') close();
    const buttons = [...event.currentTarget.querySelectorAll('button')];
    const next = itemForKey(
      buttons,
      buttons.findIndex((button) => button.matches(':focus')),
      event.key,
      'vertical',
    );
    if (next === undefined) return;
    event.preventDefault();
    next.focus();
  }

  return (
    <div className={styles.menu}>
      <button
        ref={trigger}
        type="button"
        aria-label={label === undefined ? texts.moreActions(name) : undefined}
        aria-busy={loading === 'running' || runningActions > 0}
        data-labeled={label !== undefined}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onMouseDown={preventFocusChange}
        onClick={() => (isOpen ? close() : void open())}
      >
        {icon}
        {label}
        {label === undefined ? <MoreIcon label="" /> : !icon && <ChevronDownIcon label="" size="small" />}
      </button>
      {isOpen ? (
        <div
          ref={positionAndFocus}
          role="menu"
          aria-label={name}
          onKeyDown={move}
          onMouseDown={preventFocusChange}
          onBlur={({ currentTarget, relatedTarget }) => setOpen(currentTarget.contains(relatedTarget))}
        >
          {offered.map(({ label, hint, choose, startsGroup }) => (
            <button
              key={label}
              type="button"
              role="menuitem"
              tabIndex={-1}
              data-starts-group={startsGroup}
              onClick={() => run(choose)}
            >
              {label}
              {hint === undefined ? null : <span className={`subtle ${styles.hint}`}>{hint}</span>}
            </button>
          ))}
          {note && (
            <button type="button" role="menuitem" tabIndex={-1} aria-disabled onClick={close}>
              {note}
            </button>
          )}
        </div>
      ) : null}
    </div>
  );
}

/** Safari doesn't focus a clicked button, so without this the menu would lose focus and close before the click. */
const preventFocusChange = (event: MouseEvent): void => event.preventDefault();

const TRIGGER_PX = 32;

/** The frame clips its content, so a menu near an edge opens in the other direction or makes the page taller. */
function positionAndFocus(menu: HTMLElement | null): void {
  document.body.style.minHeight = '';
  if (menu === null) return;
  const { top, bottom, left, height } = menu.getBoundingClientRect();
  const isUpward = menu.toggleAttribute('data-upward', bottom > window.innerHeight && top > height + TRIGGER_PX);
  if (!isUpward) document.body.style.minHeight = `${window.scrollY + bottom}px`;
  menu.toggleAttribute('data-rightward', left < 0);
  menu.querySelector('button')?.focus();
}
