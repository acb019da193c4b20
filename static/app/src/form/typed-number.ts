import { useRef, useState } from 'react';
import { howToWriteNumber, parseTypedNumber } from '../../../../src/base/shared/text/numbers';
import { useTypedText } from './typed-text';

type TypedNumber = {
  /** Says how to write the number, while what was typed is refused. */
  problem: string | undefined;
  type: (text: string) => void;
  inputProps: { value: string; autoComplete: 'off'; 'data-unfinished': boolean; onFocus: () => void };
};

/**
 * Connects a text input to a number. An input of the type `number` won't do, because the browser drops or reinterprets
 * keys by its language, so that "500,00" arrives as 50000. `shown` is the text until someone types, and `empty` the
 * number for an empty input.
 */
export function useTypedNumber(
  value: number,
  onChange: (value: number) => void,
  { shown = String(value), empty = 0 } = {},
): TypedNumber {
  const [typed, setTyped] = useState<{ text: string; value: number; isRefused: boolean }>();
  const valueAtFocus = useRef(value);
  const { text, isRefused } = typed && Object.is(typed.value, value) ? typed : { text: shown, isRefused: false };
  useTypedText(isRefused);
  return {
    problem: isRefused ? `${howToWriteNumber(text)}.` : undefined,
    type(next) {
      const parsed = next.trim() === '' ? empty : parseTypedNumber(next);
      // The 50 that was typed on the way to "50.000" mustn't stay in the draft.
      const drafted = parsed ?? valueAtFocus.current;
      setTyped({ text: next, value: drafted, isRefused: parsed === undefined });
      onChange(drafted);
    },
    inputProps: {
      value: text,
      autoComplete: 'off',
      'data-unfinished': isRefused,
      onFocus() {
        valueAtFocus.current = value;
      },
    },
  };
}
