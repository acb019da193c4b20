import { useEffect } from 'react';

/** While one of these is open, it handles the key presses. */
const POPUP = '[role="dialog"], [role="menu"], :is([role="combobox"], [aria-haspopup])[aria-expanded="true"]';

export const isPopupOpen = (): boolean => document.querySelector(POPUP) !== null;

type Actions = { save: () => void; close: () => void };

function actionFor(event: KeyboardEvent, actions: Actions): (() => void) | undefined {
  const { key, ctrlKey, metaKey } = event;
  if (isPopupOpen()) return undefined;
  if (key === 'Escape') return actions.close;
  return key === 'Enter' && (ctrlKey || metaKey) ? actions.save : undefined;
}

/** As in a dialog, Escape closes the editor, and Ctrl+Enter or Cmd+Enter saves. */
export function useEditorKeys({ save, close }: Actions): void {
  useEffect(() => {
    function handle(event: KeyboardEvent): void {
      const action = actionFor(event, { save, close });
      if (action === undefined) return;
      // Otherwise, the confirmation that Escape opens would receive the same key press and close again.
      event.stopPropagation();
      event.preventDefault();
      if (!event.repeat) action();
    }
    // Listen in the capture phase, because an open list has already closed by the time the event bubbles up.
    document.addEventListener('keydown', handle, { capture: true });
    return () => document.removeEventListener('keydown', handle, { capture: true });
  }, [save, close]);
}
