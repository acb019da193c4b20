import type { SelectProps } from '@atlaskit/select';
import { type ComponentProps, type ReactNode, useEffect, useRef, useState } from 'react';
import { useTypedText } from '../form/typed-text';
import { sharedTexts as texts } from '../texts/shared';
import { focusUnfinished } from './unfinished';

/** Lets a form hold the typed text, and word the refusal of it. */
export type TypedSearch = { text: string; onChange: (text: string) => void; refusal?: string };

type Options = {
  typed?: TypedSearch;
  /** For a select that leads to another page. No form needs its text, so that goes when the list closes. */
  isNavigation?: boolean;
};

type UnchosenText = {
  text: string;
  /** For the element around the select. */
  frameProps: ComponentProps<'div'> & { 'data-unfinished': boolean };
  selectProps: Pick<SelectProps<unknown>, 'inputValue' | 'onInputChange' | 'onKeyDown'>;
  /** Says what is wrong, once someone has tried to save. */
  problem: ReactNode;
};

/** Keeps text that hasn't led to a choice in its select, where it keeps the form from being saved. */
export function useUnchosenText({ typed, isNavigation = false }: Options = {}): UnchosenText {
  const [ownText, setOwnText] = useState('');
  const { text, onChange: setText, refusal }: TypedSearch = typed ?? { text: ownText, onChange: setOwnText };
  const isUnfinished = !isNavigation && text.trim() !== '';
  const [isRefused, setRefused] = useState(false);
  const frame = useRef<HTMLDivElement>(null);
  useTypedText(isUnfinished);
  useEffect(() => (isUnfinished ? blockSubmit(frame.current?.closest('form')) : undefined), [isUnfinished]);

  function type(next: string): void {
    setRefused(false);
    if (next !== text) setText(next);
  }

  return {
    text,
    frameProps: { ref: frame, 'data-unfinished': isUnfinished, onInvalid: () => setRefused(true) },
    selectProps: {
      inputValue: text,
      onInputChange(next, { action }) {
        if (isNavigation || action === 'input-change' || action === 'set-value') type(next);
      },
      onKeyDown({ key }) {
        if (key === 'Escape') type('');
      },
    },
    problem: isRefused ? (
      <p className="error" role="alert">
        {refusal ?? texts.notChosen(text.trim())}
      </p>
    ) : undefined,
  };
}

/** Stops the event before React's handlers get it. Returns the function that lifts the block. */
function blockSubmit(form: HTMLFormElement | null | undefined): () => void {
  function block(event: SubmitEvent): void {
    event.preventDefault();
    event.stopImmediatePropagation();
    focusUnfinished(event.currentTarget as HTMLFormElement);
  }
  form?.addEventListener('submit', block);
  return () => form?.removeEventListener('submit', block);
}
