import { type ReactElement, useState } from 'react';
import type { CalendarPreview } from '../../../../../src/assignments/settings/on-call/contract';
import { MAX_CALENDAR_CHARS, trimCalendar } from '../../../../../src/base/shared/text/calendar-text';
import { useChange, whenAccepted } from '../../api';
import { calendarImportTexts as texts } from '../../texts/on-call';
import { Loading, Outcome, Refusal } from '../../ui/feedback';
import { SelectField, TimeZoneField } from '../../ui/field';
import { FileField } from '../../ui/file-button';
import { readFile } from '../../ui/file-text';
import { FormDialog } from '../../ui/form-dialog';
import styles from './on-call.module.css';
import { memberOptions, type ScheduleDialogProps, useScheduleChange } from './schedule';
import { ownTimeZone, type TimeFormats, timeFormatsFor } from './times';

const MAX_FILE_MB = 20;
const LEAVE_OUT = { value: '', label: texts.leaveOut };

export function CalendarImportDialog(props: ScheduleDialogProps): ReactElement {
  const { view, close } = props;
  const { poolId, rotation } = view;
  const [timeZone, setTimeZone] = useState(view.isEmpty ? ownTimeZone() : rotation.timeZone);
  const [isTooLarge, setTooLarge] = useState(false);
  const [chosen, setChosen] = useState<ReadonlyMap<string, string>>(new Map());
  const preview = useChange('schedule/preview-import', { isRead: true });
  const save = useScheduleChange('schedule/import', texts.done);
  const found = preview.data?.ok ? preview.data.value.names : [];
  const names = found.map((each) => ({ ...each, person: chosen.get(each.name) ?? each.person }));
  const times = timeFormatsFor(timeZone);

  async function open(file: File): Promise<void> {
    preview.reset();
    save.reset();
    const text = await readCalendarFile(file, view.now.at);
    setTooLarge(text === undefined);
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
      title={texts.title}
      confirm={texts.confirm}
      width="medium"
      isReady={isReady}
      isSending={save.isPending}
      send={send}
      close={close}
    >
      <p>{texts.hint}</p>
      <FileField label={texts.file} accept=".ics,text/calendar" choose={open} />
      {rotation.layers.length === 0 && <TimeZoneField hint={texts.zoneHint} value={timeZone} onChange={changeZone} />}
      {isTooLarge && <Refusal reason={texts.tooLarge(MAX_FILE_MB, MAX_CALENDAR_CHARS / 1_000)} />}
      {preview.isPending && <Loading what={texts.what} />}
      {names.map(({ name, shifts, first, person }) => (
        <SelectField
          key={name}
          label={texts.whoIs(name)}
          hint={texts.shifts(shifts, times.span(first))}
          placeholder={texts.chooseMember}
          options={[...memberOptions(props), LEAVE_OUT]}
          value={person}
          onChange={(id) => setChosen(new Map(chosen).set(name, id))}
        />
      ))}
      {preview.data?.ok && <ImportNotes preview={preview.data.value} times={times} />}
      <Outcome change={preview} retry={preview.repeat} what={texts.readFailed} />
      <Outcome change={save} what={texts.failed} />
    </FormDialog>
  );
}

/** Returns undefined if the file is still too large after removing past events and descriptions. */
async function readCalendarFile(file: File, now: number): Promise<string | undefined> {
  const whole = await readFile(file, MAX_FILE_MB * 1_000_000);
  const text = whole && trimCalendar(whole, now);
  return new Blob([text ?? '']).size > MAX_CALENDAR_CHARS ? undefined : text;
}

const SHOWN_OVERLAPS = 3;

/** Explains what Baton skips in the file, and how it resolves overlapping shifts. */
function ImportNotes({ preview, times }: { preview: CalendarPreview; times: TimeFormats }): ReactElement | null {
  const { skipped, overlaps, past, months } = preview;
  const shown = overlaps.first.slice(0, SHOWN_OVERLAPS);
  const notes = [
    months !== undefined && texts.months(months),
    ...skipped.first.map(({ title, problem }) => texts.skipped(title, problem)),
    skipped.count > skipped.first.length && texts.moreSkipped(skipped.count - skipped.first.length),
    ...shown.map((each) => texts.overlap(times.span(each), each.name, each.backup, each.isShorter)),
    overlaps.count > shown.length && texts.moreOverlaps(overlaps.count - shown.length),
    past > 0 && texts.past(past),
  ].filter((note) => note !== false);
  return notes.length === 0 ? null : (
    <section className="field" aria-label={texts.notes}>
      <h3>{texts.notes}</h3>
      <ul className={styles.notes}>
        {[...new Set(notes)].map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
    </section>
  );
}

export function RemoveImportDialog({ view, close }: ScheduleDialogProps): ReactElement {
  const remove = useScheduleChange('schedule/remove-import', texts.removed);
  const send = (): void => remove.mutate({ poolId: view.poolId }, whenAccepted(close));
  return (
    <FormDialog
      title={texts.removeTitle}
      confirm={texts.remove}
      appearance="danger"
      isSending={remove.isPending}
      send={send}
      close={close}
    >
      <p>{texts.removeHint}</p>
      <Outcome change={remove} what={texts.removeFailed} />
    </FormDialog>
  );
}
