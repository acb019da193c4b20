import { isFormer, toPersonId } from '../../base/shared/brand';
import { wordDeadline } from '../../base/shared/steps/deadline-words';
import { calendarDay, dayAndTime, zoneName } from '../../base/time/instant';
import {
  type AdfBlock,
  type AdfDocument,
  type AdfTable,
  document,
  link,
  paragraph,
  table,
  text,
} from '../../clients/atlassian/adf';
import type { SignOff, SignOffRow, SignOffText } from './contract';

export type ExportedMacro = AdfDocument<AdfBlock | AdfTable>;

type Names = ReadonlyMap<string, string>;
/** `timeZone` is that of the person who exports. Every time names it, because the file may be read anywhere. */
type ExportContext = { readonly names: Names; readonly timeZone?: string };

const COLUMNS = ['Step', 'Approver', 'Decision', 'Date'];

export const peopleInSignOffs = (signOffs: readonly SignOff[]): readonly string[] =>
  signOffs.flatMap(({ rows, notes, origin }) => [
    ...rows.flatMap(({ person, inPlaceOf }) => [person ?? [], inPlaceOf ?? []].flat()),
    ...[...notes.flat(), ...origin].flatMap((part) =>
      typeof part === 'object' && 'person' in part ? part.person : [],
    ),
  ]);

/**
 * The macro in a PDF or Word file. Includes the export time, because the file doesn't update when the approval changes.
 */
export function toAdf(signOffs: readonly SignOff[], context: ExportContext, at: number): ExportedMacro {
  const blocks = signOffs.flatMap((signOff) => blocksOf(signOff, context));
  return document<AdfBlock | AdfTable>(
    ...blocks,
    paragraph(...text(`Approval status as of ${dayAndTime(at, context.timeZone)}.`)),
  );
}

function blocksOf(signOff: SignOff, context: ExportContext): readonly (AdfBlock | AdfTable)[] {
  const { headline, validUntil, notes, rows, links, origin } = signOff;
  const validity = validUntil === undefined ? '' : ` · Valid until ${dayAndTime(validUntil, context.timeZone)}`;
  const linked = links.flatMap(({ label, url }, index) => [...text(index === 0 ? '' : ' · '), link(label, url)]);
  return [
    paragraph(...text(headline, true), ...text(validity)),
    ...notes.map((note) => paragraph(...text(fillIn(note, context)))),
    ...table(
      COLUMNS,
      rows.map((row) => cellsOf(row, context)),
    ),
    ...(linked.length === 0 ? [] : [paragraph(...linked)]),
    ...(origin.length === 0 ? [] : [paragraph(...text(fillIn(origin, context)))]),
  ];
}

function cellsOf(row: SignOffRow, { names, timeZone }: ExportContext): readonly string[] {
  const { step, person, inPlaceOf, decision, at } = row;
  const approver = [person, inPlaceOf].flatMap((id) => (id === undefined ? [] : nameOf(id, names))).join(' for ');
  const due = dueText(row, timeZone);
  return [step, approver, decision, at === undefined ? due : dayAndTime(at, timeZone)];
}

function dueText({ dueAt, dueOn }: SignOffRow, timeZone: string | undefined): string {
  if (dueAt === undefined) return '';
  const parts = wordDeadline({ dueAt, dueOn }, timeZone, {
    day: (date) => calendarDay(Date.parse(date)),
    moment: (at) => dayAndTime(at, timeZone),
  });
  return `Due ${parts.join('')}`;
}

const fillIn = (parts: SignOffText, { names, timeZone }: ExportContext): string =>
  parts
    .map((part) => {
      if (typeof part === 'string') return part;
      if ('person' in part) return nameOf(part.person, names);
      return 'day' in part
        ? `${calendarDay(part.day, timeZone)} (${zoneName(part.day, timeZone)})`
        : dayAndTime(part.time, timeZone);
    })
    .join('');

function nameOf(id: string, names: Names): string {
  if (id.startsWith('mailto:')) return id.slice('mailto:'.length);
  return names.get(id) ?? (isFormer(toPersonId(id)) ? 'Former user' : 'Unknown person');
}
