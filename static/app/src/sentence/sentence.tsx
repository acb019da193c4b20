import AddIcon from '@atlaskit/icon/core/add';
import { type KeyboardEvent, type ReactElement, type ReactNode, useContext, useEffect, useRef } from 'react';
import { isWithin, type PartFaults } from '../form/part';
import { problemText } from '../texts/faults';
import { sentenceTexts as texts } from '../texts/sentence';
import { Menu } from '../ui/menu';
import { Status } from '../ui/status';
import { unlessUnfinished } from '../ui/unfinished';
import styles from './sentence.module.css';
import { OpeningContext, type OptionalSetting, ownerOf, type SentenceSetting } from './setting';
import { SettingForm } from './setting-form';

type Props = {
  /** Plain text, and the settings between it. */
  parts: readonly (string | SentenceSetting)[];
  /** In the groups of their menu. */
  options?: readonly (readonly OptionalSetting[])[];
  /** Settings that are opened from elsewhere, such as a name from ⋯. */
  others?: readonly SentenceSetting[];
  /** The faults of the whole page. The sentence shows those of its settings, and all others below `path`. */
  faults: PartFaults;
  path?: string;
};

/** The ID of what opens a setting, and gets the focus back when its form closes. */
export const wordsId = (path: string): string => `${path}-words`;
const faultId = (path = ''): string => `${path}-fault`;

/** Settings as a sentence. Its underlined words and its options each open a form below it. */
export function Sentence({ parts, options = [], others = [], faults, path }: Props): ReactElement {
  const opening = useContext(OpeningContext);
  const frame = useRef<HTMLDivElement>(null);
  const settings = [...parts.filter((part) => typeof part !== 'string'), ...options.flat(), ...others];
  const target = opening?.target;
  const open = target && ownerOf(settings, target.path);
  const shown = options.flat().filter((option) => option.isSet || option === open);
  const isBelow = (field: string): boolean => path !== undefined && isWithin(field, path);

  const problems = new Map<SentenceSetting | undefined, readonly string[]>();
  for (const { field, problem } of faults) {
    const owner = ownerOf(settings, field);
    if (owner || isBelow(field)) problems.set(owner, [...(problems.get(owner) ?? []), problemText(problem)]);
  }

  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new request moves the focus.
  useEffect(() => {
    if (target && !open && isBelow(target.path)) frame.current?.focus();
  }, [target]);

  /** Moves the focus first, because some fields add their typed text only when they lose it. */
  function close(focused: HTMLElement | null | undefined): void {
    (focused ?? frame.current)?.focus();
    opening?.open(undefined);
  }

  function remove(): void {
    open?.remove?.();
    close(frame.current?.querySelector<HTMLElement>('[aria-haspopup="menu"]'));
  }

  const words = (setting: SentenceSetting): ReactElement => (
    <Words key={setting.path} setting={setting} isOpen={setting === open} isWrong={problems.has(setting)} />
  );
  const form = open && (
    <SettingForm
      key={open.path}
      setting={open}
      target={target}
      close={unlessUnfinished(() => close(document.getElementById(wordsId(open.path))))}
      remove={open.remove && remove}
    />
  );
  const isOptionOpen = shown.some((option) => option === open);
  return (
    <div ref={frame} className={styles.frame} tabIndex={-1}>
      <p className={styles.sentence}>{parts.map((part) => (typeof part === 'string' ? part : words(part)))}</p>
      {isOptionOpen ? null : form}
      {settings.map((setting) =>
        setting.below && setting !== open ? <div key={setting.path}>{setting.below}</div> : null,
      )}
      <div className={styles.options}>
        {shown.map(words)}
        <AddOption groups={options.map((group) => group.filter((option) => !shown.includes(option)))} />
      </div>
      {isOptionOpen ? form : null}
      {[...problems].map(([owner, found]) => (
        <p
          key={faultId(owner?.path)}
          id={owner && faultId(owner.path)}
          className={styles.fault}
          data-open={owner === open}
          role="status"
        >
          <Status tone="bad" label={texts.fault(owner?.label, [...new Set(found)])} />
        </p>
      ))}
    </div>
  );
}

function Words({
  setting,
  isOpen,
  isWrong,
}: {
  setting: SentenceSetting;
  isOpen: boolean;
  isWrong: boolean;
}): ReactElement {
  const opening = useContext(OpeningContext);
  if (opening === undefined) return <span>{setting.words}</span>;
  const toggle = unlessUnfinished(() => opening.open(isOpen ? undefined : setting.path));

  function press(event: KeyboardEvent): void {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    toggle();
  }

  return (
    // biome-ignore lint/a11y/useSemanticElements: a button's text doesn't wrap with the sentence.
    <span
      id={wordsId(setting.path)}
      role="button"
      tabIndex={0}
      title={setting.label}
      aria-expanded={isOpen}
      aria-describedby={isWrong ? faultId(setting.path) : undefined}
      data-wrong={isWrong}
      onClick={toggle}
      onKeyDown={press}
    >
      {setting.words}
    </span>
  );
}

function AddOption({ groups }: { groups: NonNullable<Props['options']> }): ReactNode {
  const opening = useContext(OpeningContext);
  if (opening === undefined) return null;
  const items = groups.flatMap((group) =>
    group
      .filter(({ applies = true }) => applies)
      .map(({ label, add, path }, index) => ({
        label,
        startsGroup: index === 0,
        choose: unlessUnfinished(() => {
          add?.();
          opening.open(path);
        }),
      })),
  );
  return <Menu name={texts.add} label={texts.add} icon={<AddIcon label="" size="small" />} items={items} />;
}
