import ChevronDownIcon from '@atlaskit/icon/core/chevron-down';
import {
  type KeyboardEvent,
  type MouseEvent,
  type ReactElement,
  type ReactNode,
  useEffect,
  useId,
  useRef,
  useState,
} from 'react';
import { hasWords } from '../../../../src/base/shared/names';
import { filterTexts as texts } from '../texts/filter';
import { itemForKey } from './arrow-keys';
import styles from './filter.module.css';
import { PlainButton } from './plain-button';
import { SearchField } from './search-field';

/** The row of a list's search and filters. */
export const FilterBar = ({ children }: { children: ReactNode }): ReactElement => (
  <search className={styles.bar}>{children}</search>
);

type SearchProps = {
  label: string;
  placeholder?: string;
  /** For searches where partial text would give misleading results. Enter then also repeats a search. */
  waitsForEnter?: boolean;
  value: string;
  onSearch: (text: string) => void;
};

const TYPING_MS = 600;

/** Searches on Enter, or when the viewer stops typing. */
export function SearchFilter({ label, placeholder, waitsForEnter, value, onSearch }: SearchProps): ReactElement {
  const [{ text, basis }, setDraft] = useState({ text: value, basis: value });
  if (basis !== value) setDraft({ text: text.trim() === value ? text : value, basis: value });
  const isNew = text.trim() !== value;
  const isDue = isNew && (!waitsForEnter || text === '');
  useEffect(() => {
    const timer = isDue ? setTimeout(() => onSearch(text.trim()), TYPING_MS) : undefined;
    return () => clearTimeout(timer);
  }, [isDue, text, onSearch]);
  return (
    <SearchField
      label={label}
      placeholder={placeholder}
      value={text}
      onChange={(typed) => setDraft({ text: typed, basis })}
      onEnter={() => (isNew || waitsForEnter) && onSearch(text.trim())}
    />
  );
}

type Option<Value> = { value: Value; label: string };

type FilterProps<Value extends string> = {
  /** The button's text while the filter is off. */
  label: string;
  /** The filter's name, for when `label` describes its default value instead. */
  title?: string;
  /** The first option, which turns the filter off. Omit it if one option must always be chosen. */
  anyLabel?: string;
  options: readonly Option<Value>[];
  chosen: Value | undefined;
  onChoose: (value: Value | undefined) => void;
  /** The name of the chosen value while it isn't among the options. */
  chosenLabel?: string;
  /** Shown below the options, such as while they load. */
  note?: string;
  /** For options that are loaded only when they are needed. */
  onOpen?: () => void;
  /** For options that the caller searches itself. The text is empty when the list opens. */
  onType?: (text: string) => void;
};

/** A button that shows the selected option and opens the list of options. */
export function Filter<Value extends string>({
  label,
  title = label,
  anyLabel,
  options,
  chosen,
  onChoose,
  chosenLabel,
  note,
  onOpen,
  onType,
}: FilterProps<Value>): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const place = useRef<HTMLDivElement>(null);
  const name = options.find(({ value }) => value === chosen)?.label ?? (chosen && chosenLabel);
  function open(): void {
    onOpen?.();
    onType?.('');
    setOpen(true);
  }
  function close(): void {
    place.current?.querySelector('button')?.focus();
    setOpen(false);
  }
  return (
    <div ref={place} className={styles.filter} data-chosen={chosen !== undefined && anyLabel !== undefined}>
      <PlainButton
        aria-haspopup="listbox"
        aria-expanded={isOpen}
        onMouseDown={keepFocus}
        onClick={() => (isOpen ? close() : open())}
      >
        <span>{name === undefined || name === label ? label : texts.chosen(title, name)}</span>
        <ChevronDownIcon label="" size="small" />
      </PlainButton>
      {isOpen ? (
        <Options
          label={title}
          note={note}
          onType={onType}
          options={anyLabel === undefined ? options : [{ value: undefined, label: anyLabel }, ...options]}
          chosen={chosen}
          onChoose={(value) => {
            close();
            if (value !== chosen) onChoose(value);
          }}
          onEscape={close}
          onLeave={() => setOpen(false)}
        />
      ) : null}
    </div>
  );
}

type OptionsProps<Value> = {
  label: string;
  options: readonly Option<Value>[];
  chosen: Value;
  onChoose: (value: Value) => void;
  onEscape: () => void;
  onLeave: () => void;
} & Pick<FilterProps<string>, 'note' | 'onType'>;

/** With more options than this, the list gets a search field. */
const FEW_OPTIONS = 8;

/** The focus stays on the search field or the list, which announces the active option to screen readers. */
function Options<Value>(props: OptionsProps<Value>): ReactElement {
  const { label, options, chosen, note, onChoose, onType, onEscape, onLeave } = props;
  const id = useId();
  const [text, setText] = useState('');
  const [wanted, setWanted] = useState(chosen);
  const shown = options.filter(
    (each) => (onType !== undefined && each.value !== undefined) || matches(each.label, text),
  );
  const active = Math.max(
    0,
    shown.findIndex(({ value }) => value === wanted),
  );
  const isSearchable = onType !== undefined || options.length > FEW_OPTIONS;

  const footer = note ?? (shown.length === 0 && texts.noOptions);
  const choosingKeys = isSearchable ? ['Enter'] : ['Enter', ' '];

  function onKeyDown(event: KeyboardEvent): void {
    const picked = choosingKeys.includes(event.key) && shown[active];
    const next = itemForKey(shown, active, event.key, 'vertical');
    if (['Escape', 'Tab'].includes(event.key)) onEscape();
    if (picked) onChoose(picked.value);
    if (next) setWanted(next.value);
    if (picked || next) event.preventDefault();
  }

  const focused = {
    ref: focus,
    'aria-activedescendant': shown[active] && `${id}-${active}`,
    onKeyDown,
    onBlur: onLeave,
  };
  return (
    <div ref={keepInView} className={styles.popup}>
      {isSearchable ? (
        <input
          {...focused}
          className="input"
          role="combobox"
          aria-label={texts.searchIn(label)}
          placeholder={texts.search}
          aria-expanded
          aria-controls={id}
          value={text}
          onChange={({ target }) => {
            setText(target.value);
            onType?.(target.value.trim());
          }}
        />
      ) : null}
      <div
        {...(isSearchable ? {} : focused)}
        id={id}
        role="listbox"
        aria-label={label}
        tabIndex={0}
        onMouseDown={keepFocus}
      >
        {shown.map(({ value, label: name }, index) => (
          <button
            key={String(value)}
            ref={index === active ? scrollTo : undefined}
            id={`${id}-${index}`}
            type="button"
            role="option"
            tabIndex={-1}
            aria-selected={value === chosen}
            data-active={index === active}
            onClick={() => onChoose(value)}
          >
            {name}
          </button>
        ))}
      </div>
      <p className={footer ? 'subtle' : 'visually-hidden'} role="status">
        {footer || texts.results(shown.length)}
      </p>
    </div>
  );
}

export const matches = (label: string, text: string): boolean => hasWords(label, text);

const focus = (element: HTMLElement | null): void => element?.focus({ preventScroll: true });

/** Scrolls only the list, because the popup may not have been moved into view yet. */
function scrollTo(option: HTMLElement | null): void {
  const list = option?.parentElement;
  if (!option || !list) return;
  const [inner, outer] = [option.getBoundingClientRect(), list.getBoundingClientRect()];
  list.scrollTop += Math.min(0, inner.top - outer.top) + Math.max(0, inner.bottom - outer.bottom);
}

/** Otherwise, the list would lose focus and close before the click registers. */
const keepFocus = (event: MouseEvent): void => event.preventDefault();

/** The frame clips its content, so a list at the edge moves left or makes the page taller. */
function keepInView(popup: HTMLElement | null): void {
  document.body.style.minHeight = '';
  if (popup === null) return;
  const { right, bottom } = popup.getBoundingClientRect();
  popup.style.left = `${Math.min(0, document.documentElement.clientWidth - right)}px`;
  document.body.style.minHeight = `${window.scrollY + bottom}px`;
}
