import Checkbox from '@atlaskit/checkbox';
import { useQueries, useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { AccountView, PlaceKind, ReplaceablePlace } from '../../../../../../src/app/contract';
import { DEACTIVATED_REASON, REPLACEMENT_LIMITS } from '../../../../../../src/base/shared/replacement-limits';
import { type Input, query, replaceAnswer, useChangeOnce, whenAccepted } from '../../../api';
import { firstNameOf, fullNameOf } from '../../../people/account';
import { PersonPicker } from '../../../people/people-picker';
import type { ShownPerson } from '../../../people/person';
import { reasonOf } from '../../../retries';
import { effectsIn, OutcomeOrEffects } from '../../../routing/pools/effects';
import { replaceTexts as texts } from '../../../texts/replace';
import { sharedTexts } from '../../../texts/shared';
import { Answered, Loaded } from '../../../ui/feedback';
import { FormDialog } from '../../../ui/form-dialog';
import { Status } from '../../../ui/status';
import { TextField } from '../../../ui/text-field';
import { Conflicts } from './conflicts';
import { Kinds } from './kinds';
import { keyOf, previewOf, type SkillChoice } from './preview';
import { checksQuery, placesQuery } from './reads';
import styles from './replace.module.css';

type Props = { person: AccountView; close: () => void };

/** Previews what would change if someone took over from a person, and applies exactly those changes. */
export function ReplaceDialog({ person, close }: Props): ReactElement {
  const from = firstNameOf(person);
  const [to, setTo] = useState<ShownPerson>();
  const [reason, setReason] = useState(person.status === 'deactivated' ? DEACTIVATED_REASON : '');
  const [reasonError, setReasonError] = useState<string>();
  const [leftOut, setLeftOut] = useState<ReadonlySet<PlaceKind>>(new Set());
  const [others, setOthers] = useState<ReadonlyMap<string, ShownPerson>>(new Map());
  const [skills, setSkills] = useState<ReadonlySet<string>>(new Set());
  const { start, begin } = useStart(close);

  const found = useQuery(placesQuery(person.accountId));
  const { places = [], hidden = 0, isCut = false } = found.data?.ok ? found.data.value : {};
  const checks = useQuery({
    ...checksQuery(person.accountId, to?.accountId ?? '', places),
    enabled: to !== undefined && places.length > 0,
  });
  const otherChecks = useOtherChecks(person.accountId, places, others);
  const preview = checks.data?.ok
    ? previewOf(places, checks.data.value, { leftOut, others, skills }, otherChecks.of)
    : undefined;
  const wanted = preview?.wanted ?? [];
  const isChecked = preview?.conflicts.every(({ other, otherCheck }) => !other || otherCheck) === true;

  function choose(chosen: ShownPerson | undefined): void {
    setTo(chosen);
    setOthers(new Map());
    setSkills(new Set());
  }

  function send(): void {
    if (to === undefined) return;
    if (reason.trim() === '') {
      setReasonError(texts.enterReason);
      document.getElementById(REASON_ID)?.focus();
      return;
    }
    begin({ person: person.accountId, to: to.accountId, reason, places: wanted, confirmed: effectsIn(start.data) });
  }

  const pair = { from, to: shortNameOf(to, from) };
  return (
    <FormDialog
      title={texts.title(fullNameOf(person))}
      confirm={texts.confirm(wanted.length)}
      width={660}
      isReady={wanted.length > 0 && isChecked}
      isSending={start.isPending}
      send={send}
      close={close}
    >
      <div className={styles.form}>
        <div className={styles.pair}>
          <PersonPicker
            label={texts.to}
            chosen={to}
            error={checks.data?.ok === false ? checks.data.error : undefined}
            onChange={choose}
          />
          <TextField
            id={REASON_ID}
            label={texts.reason}
            value={reason}
            maxLength={REPLACEMENT_LIMITS.reasonChars}
            error={reasonError}
            onChange={(text) => {
              setReason(text);
              setReasonError(undefined);
            }}
          />
        </div>
        <Answered query={found} what={texts.what}>
          {() => {
            if (places.length === 0) return <p>{texts.nothing(from)}</p>;
            if (to === undefined) return <p>{texts.choose}</p>;
            return (
              <Loaded query={checks} what={texts.what}>
                {() => preview && <Kinds preview={preview} pair={pair} leftOut={leftOut} onChange={setLeftOut} />}
              </Loaded>
            );
          }}
        </Answered>
        {checks.isLoading && (
          <p role="status" className="secondary">
            {texts.checking(places.length)}
          </p>
        )}
        <Conflicts
          conflicts={preview?.conflicts ?? []}
          pair={pair}
          others={others}
          errorOf={otherChecks.errorOf}
          onChange={setOthers}
        />
        {preview?.skillChoices.map(({ id, name, other = to, options }) => (
          <Skills
            key={id}
            label={texts.skills(name, { from, to: shortNameOf(other, from) })}
            options={options}
            checked={skills}
            onChange={setSkills}
          />
        ))}
        <Notes hidden={hidden} cutAt={isCut ? places.length : undefined} from={from} />
        <OutcomeOrEffects change={start} what={texts.failed} />
      </div>
    </FormDialog>
  );
}

function useStart(onStarted: () => void) {
  const start = useChangeOnce('replacement/start', { outdates: ['replacement/status'] });
  function begin(input: Omit<Input<'replacement/start'>, 'requestId'>): void {
    start.mutate(
      input,
      whenAccepted((value) => {
        replaceAnswer(query('replacement/status', { person: input.person }).queryKey, { ok: true, value });
        onStarted();
      }),
    );
  }
  return { start, begin };
}

type SkillsProps = Pick<SkillChoice, 'options'> & {
  label: string;
  checked: ReadonlySet<string>;
  onChange: (checked: ReadonlySet<string>) => void;
};

function Skills({ label, options, checked, onChange }: SkillsProps): ReactElement {
  const toggle = (key: string): void =>
    onChange(new Set(checked.has(key) ? [...checked].filter((each) => each !== key) : [...checked, key]));
  return (
    <fieldset>
      <legend className="label">{label}</legend>
      {options.map(({ key, skill }) => (
        <Checkbox key={key} label={skill} isChecked={checked.has(key)} onChange={() => toggle(key)} />
      ))}
    </fieldset>
  );
}

type NotesProps = { hidden: number; cutAt: number | undefined; from: string };

/** Notes on what the replacement doesn't cover. */
const Notes = ({ hidden, cutAt, from }: NotesProps): ReactElement => (
  <>
    {hidden > 0 ? <Status tone="warning" label={texts.hidden(hidden, from)} /> : null}
    {cutAt === undefined ? null : <Status tone="warning" label={texts.cut(cutAt)} />}
    <p className="secondary">{texts.limits(from)}</p>
  </>
);

const REASON_ID = 'replacement-reason';

/** Two people with the same first name need their full names. */
const shortNameOf = (person: ShownPerson | undefined, besides: string): string =>
  person === undefined || firstNameOf(person) === besides ? (person?.name ?? '') : firstNameOf(person);

/** Checks each alternative person against the places they were chosen for. */
function useOtherChecks(person: string, places: readonly ReplaceablePlace[], others: ReadonlyMap<string, ShownPerson>) {
  const people = [...new Set([...others.values()].map(({ accountId }) => accountId))];
  const placesFor = (id: string) => places.filter((place) => others.get(keyOf(place))?.accountId === id);
  const results = useQueries({ queries: people.map((id) => checksQuery(person, id, placesFor(id))) });
  const resultOf = ({ accountId }: ShownPerson) => results[people.indexOf(accountId)];
  return {
    of(other: ShownPerson) {
      const answer = resultOf(other)?.data;
      return answer?.ok ? answer.value : undefined;
    },
    errorOf(other: ShownPerson): string | undefined {
      const { data, error } = resultOf(other) ?? {};
      if (data !== undefined) return data.ok ? undefined : data.error;
      return error ? reasonOf(error, sharedTexts.checkConnection) : undefined;
    },
  };
}
