import { createContext, type ReactNode, useContext, useState } from 'react';

/** The test controls that a chapter can ask for. */
export type TestControl = 'report' | 'priority' | 'assignee' | 'amount' | 'mailbox';

export const ShownControls = createContext<'all' | readonly TestControl[]>([]);

/** Whether Test controls is on, or else whether the open chapter asks for this control. */
export function useTestControl(name?: TestControl): boolean {
  const shown = useContext(ShownControls);
  return shown === 'all' || (name !== undefined && shown.includes(name));
}

export const TestControls = ({ name, children }: { name?: TestControl; children: ReactNode }): ReactNode =>
  useTestControl(name) ? children : null;

const KEY = 'test-controls';

/** The position of the switch, which the browser remembers. */
export function useTestSwitch(): [boolean, (isOn: boolean) => void] {
  const [isOn, setOn] = useState(localStorage.getItem(KEY) === 'on');
  function turn(on: boolean): void {
    localStorage.setItem(KEY, on ? 'on' : 'off');
    setOn(on);
  }
  return [isOn, turn];
}
