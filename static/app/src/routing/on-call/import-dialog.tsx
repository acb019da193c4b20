import { type ReactElement, useState } from 'react';
import { useChange, whenAccepted } from '../../api';
import { Loading, Outcome, Refusal } from '../../ui/feedback';
import { Field, SelectField, TimeZoneField } from '../../ui/field';
import { readFile } from '../../ui/file-text';
import { FormDialog } from '../../ui/form-dialog';
import { type DialogProps, memberOptions, useScheduleChange } from './schedule';
import { ownTimeZone, timesIn } from './times';

const MAX_KB = 400;
const LEAVE_OUT = { value: '', label: 'Leave these shifts out' };

export function ImportDialog(props: DialogProps): ReactElement {
  const { view, close } = props;
  const { poolId, rotation } = view;
  const [timeZone, setTimeZone] = useState(view.isEmpty ? ownTimeZone() : rotation.timeZone);
  const [isTooLarge, setTooLarge] = useState(false);
  const [chosen, setChosen] = useState<ReadonlyMap<string, string>>(new Map());
  const preview = useChange('schedule/preview-import', { isRead: true });
  const save = useScheduleChange('schedule/import', 'Calendar imported');
  const found = preview.data?.ok ? preview.data.value.names : [];
  const names = found.map((each) => ({ ...each, person: chosen.get(each.name) ?? each.person }));
  const times = timesIn(timeZone);

  async function open(file: File | undefined): Promise<void> {
    preview.reset();
    save.reset();
    const text = file && (await readFile(file, MAX_KB * 1_000));
    setTooLarge(file !== undefined && text === undefined);
    if (text !== undefined) preview.mutate({ poolId, text, timeZone });
  }

  function changeZone(next: string): void {
    setTimeZone(next);
    if (preview.variables !== undefined) preview.mutate({ ...preview.variables, timeZone: next });
  }

  function send(): void {
    const matched = names.map(({ name, person }) => ({ name, person: person || undefined }));
    if (preview.variables !== undefined) save.mutate({ ...preview.variables, names: matched }, whenAccepted(close));
  }

  const isReady = names.length > 0 && names.every(({ person }) => person !== undefined);
  return (
    <FormDialog
      title="Import a calendar"
      confirm="Import"
      width="medium"
      isReady={isReady}
      isSending={save.isPending}
      send={send}
      close={close}
    >
      <p>
        Baton copies the shifts of the next 12 months. They replace any earlier import, and a rotation becomes their
        backup.
      </p>
      <Field label="File (.ics)">
        {(ids) => (
          <input
            {...ids}
            className="input"
            type="file"
            accept=".ics,text/calendar"
            onChange={({ currentTarget }) => void open(currentTarget.files?.[0])}
          />
        )}
      </Field>
      {rotation.layers.length === 0 && (
        <TimeZoneField hint="For whole days, and for times without a zone." value={timeZone} onChange={changeZone} />
      )}
      {isTooLarge && <Refusal reason={`File is larger than ${MAX_KB} KB. Export a shorter period.`} />}
      {preview.isPending && <Loading what="the calendar" />}
      {names.map(({ name, shifts, first, person }) => (
        <SelectField
          key={name}
          label={`Who is “${name}”?`}
          hint={`${shifts === 1 ? '1 shift' : `${shifts} shifts, the first`} from ${times.span(first)}`}
          placeholder="Choose a member"
          options={[...memberOptions(props), LEAVE_OUT]}
          value={person}
          onChange={(id) => setChosen(new Map(chosen).set(name, id))}
        />
      ))}
      <Outcome change={preview} what="Couldn’t read the calendar" />
      <Outcome change={save} what="Couldn’t import the calendar" />
    </FormDialog>
  );
}

export function RemoveImportDialog({ view, close }: DialogProps): ReactElement {
  const remove = useScheduleChange('schedule/remove-import', 'Imported shifts removed');
  const send = (): void => remove.mutate({ poolId: view.poolId }, whenAccepted(close));
  return (
    <FormDialog
      title="Remove imported shifts?"
      confirm="Remove"
      appearance="danger"
      isSending={remove.isPending}
      send={send}
      close={close}
    >
      <p>Only the rotation and overrides will be left.</p>
      <Outcome change={remove} what="Couldn’t remove the shifts" />
    </FormDialog>
  );
}
