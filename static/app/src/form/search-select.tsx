import { CreatableSelect, type SelectProps } from '@atlaskit/select';
import { type ReactElement, useEffect, useId, useRef, useState } from 'react';
import { sharedTexts as texts } from '../texts/shared';
import type { Option } from '../ui/field';
import { focusUnfinished } from '../ui/unfinished';
import { useTypedSearch } from '../ui/use-typed-search';
import { useTypedText } from './typed-text';

/** Lets a form hold the typed text, and word the refusal of it. */
export type TypedSearch = { text: string; onChange: (text: string) => void; refusal?: string };

type PassedProps =
  | 'inputId'
  | 'aria-label'
  | 'aria-describedby'
  | 'placeholder'
  | 'noOptionsMessage'
  | 'spacing'
  | 'isMulti'
  | 'isClearable'
  | 'isLoading'
  | 'isInvalid'
  | 'value'
  | 'onChange';

type Props<O, IsMulti extends boolean> = Pick<SelectProps<O, IsMulti>, PassedProps> & {
  /** Must reject if it fails, because its results are cached. */
  search: (text: string) => Promise<readonly O[]>;
  /** The options before anything is typed. Without them, the select searches for the empty text. */
  suggested?: readonly O[];
  /** Adds to or filters what was found, by something that can change while the results stay cached. */
  toOffered?: (found: readonly O[], text: string) => readonly O[];
  pauseMs?: number;
  typed?: TypedSearch;
  /** Offers the typed text as an option. */
  creates?: { isValidNewOption: (text: string) => boolean; formatCreateLabel: (text: string) => string };
  /** For a select that leads to another page. No form needs its text, so that goes when the list closes. */
  isNavigation?: boolean;
};

/**
 * A select that searches when typing pauses, and lists only what it found for the current text. Text that hasn't led to
 * a choice stays in the field, and keeps its form from being saved.
 */
export function SearchSelect<O extends Option, IsMulti extends boolean = false>(
  props: Props<O, IsMulti>,
): ReactElement {
  const {
    search,
    suggested,
    toOffered = (all) => all,
    pauseMs,
    typed,
    creates,
    isNavigation = false,
    ...select
  } = props;
  const [ownText, setOwnText] = useState('');
  const { text, onChange: setText, refusal }: TypedSearch = typed ?? { text: ownText, onChange: setOwnText };
  const given = text === '' ? suggested : undefined;
  const { found = given, isError } = useTypedSearch(useId(), given ? undefined : text, search, pauseMs);
  const isUnfinished = !isNavigation && text.trim() !== '';
  const [isRefused, setRefused] = useState(false);
  const frame = useRef<HTMLDivElement>(null);
  useTypedText(isUnfinished);
  useEffect(() => (isUnfinished ? blockSubmit(frame.current?.closest('form')) : undefined), [isUnfinished]);

  function type(next: string): void {
    setRefused(false);
    if (next !== text) setText(next);
  }

  return (
    <div ref={frame} data-unfinished={isUnfinished} onInvalid={() => setRefused(true)}>
      <CreatableSelect<O, IsMulti>
        {...select}
        isValidNewOption={() => false}
        {...creates}
        options={found === undefined ? [] : toOffered(found, text)}
        filterOption={null}
        isLoading={select.isLoading || (found === undefined && !isError)}
        isInvalid={select.isInvalid || isRefused}
        menuPosition="fixed"
        inputValue={text}
        onInputChange={(next, { action }) => {
          if (isNavigation || action === 'input-change' || action === 'set-value') type(next);
        }}
        onKeyDown={({ key }) => {
          if (key === 'Escape') type('');
        }}
      />
      {isRefused && (
        <p className="error" role="alert">
          {refusal ?? texts.notChosen(text.trim())}
        </p>
      )}
    </div>
  );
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
