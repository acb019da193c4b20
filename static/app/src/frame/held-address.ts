import { useCallback, useLayoutEffect, useRef, useState } from 'react';
import type { KeepsEdits, Navigation, Routes } from './navigation';

type HeldAddress = Pick<Navigation, 'previous' | 'goTo' | 'leave' | 'isUnsaved' | 'markUnsaved'> & {
  address: string;
  /** Set while the viewer is being asked whether to discard their edits. */
  question?: { stay: () => void; leave: () => void };
};

type Form = { keeps: KeepsEdits };

/**
 * Tracks a module's address, but blocks navigation that would discard edits. The Back button and Jira's sidebar change
 * the address without asking the app, so it has to be restored if the viewer stays.
 */
export function useHeldAddress(routes: Routes): HeldAddress {
  // Not `useSyncExternalStore`, which would render a new route before the state that was set along with it.
  const [wanted, want] = useState(routes.current);
  useLayoutEffect(() => {
    const follow = (): void => want(routes.current());
    follow();
    return routes.subscribe(follow);
  }, [routes]);
  const [shown, show] = useState<{ address: string; previous?: string }>({ address: wanted });
  const [forms, setForms] = useState<readonly Form[]>([]);
  // `asked` is the address requested by a control on the page. `agreed` is the address allowed despite unsaved edits.
  const [asked, ask] = useState<string>();
  const [agreed, agree] = useState<string>();

  const discardsEdits = (address: string): boolean =>
    address !== shown.address && address !== agreed && forms.some(({ keeps }) => !keeps(address));
  const isHeld = discardsEdits(wanted);
  const current = isHeld || wanted === shown.address ? shown : { address: wanted, previous: shown.address };

  // This must be an effect: if the state is set during rendering, React 18 misses a later return to the first route.
  useLayoutEffect(() => {
    if (current === shown) return;
    show(current);
    ask(undefined);
    agree(undefined);
  });

  // `goTo` keeps its identity, so that effects can depend on it.
  const latest = useRef(discardsEdits);
  latest.current = discardsEdits;
  const goTo = useCallback((address: string) => (latest.current(address) ? ask : routes.open)(address), [routes.open]);

  const markUnsaved = useCallback((keeps: KeepsEdits) => {
    const form = { keeps };
    setForms((all) => [...all, form]);
    return () => setForms((all) => all.filter((each) => each !== form));
  }, []);

  function stay(): void {
    ask(undefined);
    if (isHeld) routes.open(shown.address);
  }

  function discard(): void {
    agree(asked ?? wanted);
    ask(undefined);
    if (asked !== undefined) routes.open(asked);
  }

  return {
    ...current,
    isUnsaved: forms.length > 0,
    markUnsaved,
    goTo,
    leave(address) {
      agree(address);
      routes.replace(address);
    },
    question: isHeld || asked !== undefined ? { stay, leave: discard } : undefined,
  };
}
