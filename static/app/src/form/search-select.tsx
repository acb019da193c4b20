import { CreatableSelect, type SelectProps } from '@atlaskit/select';
import { type ReactElement, useId } from 'react';
import type { Option } from '../ui/field';
import { type SearchTiming, useTypedSearch } from '../ui/use-typed-search';
import { type TypedSearch, useUnchosenText } from '../ui/use-unchosen-text';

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
  timing?: SearchTiming;
  typed?: TypedSearch;
  /** Offers the typed text as an option. */
  creates?: { isValidNewOption: (text: string) => boolean; formatCreateLabel: (text: string) => string };
  /** For a select that leads to another page. */
  isNavigation?: boolean;
};

/** A select that searches when typing pauses, and lists only what it found for the current text. */
export function SearchSelect<O extends Option, IsMulti extends boolean = false>(
  props: Props<O, IsMulti>,
): ReactElement {
  const { search, suggested, toOffered = (all) => all, timing, typed, creates, isNavigation, ...select } = props;
  const { text, frameProps, selectProps, problem } = useUnchosenText({ typed, isNavigation });
  const given = text === '' ? suggested : undefined;
  const { found = given, isError } = useTypedSearch(useId(), given ? undefined : text, search, timing);

  return (
    <div {...frameProps}>
      <CreatableSelect<O, IsMulti>
        {...select}
        isValidNewOption={() => false}
        {...creates}
        options={found === undefined ? [] : toOffered(found, text)}
        filterOption={null}
        isLoading={select.isLoading || (found === undefined && !isError)}
        isInvalid={select.isInvalid || problem !== undefined}
        menuPosition="fixed"
        {...selectProps}
      />
      {problem}
    </div>
  );
}
