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

const COLUMNS = ['Step', 'Approver', 'Decision', 'Date'];

/** An exported file can be read in any time zone, so its times are in UTC. */
const inUtc = (at: number, options: Intl.DateTimeFormatOptions): string =>
  new Intl.DateTimeFormat('en-US', { ...options, timeZone: 'UTC' }).format(at).replace(/\s/g, ' ');
const dayOf = (at: number): string => inUtc(at, { dateStyle: 'medium' });
const timeOf = (at: number): string => `${inUtc(at, { dateStyle: 'medium', timeStyle: 'short' })} UTC`;

export const peopleIn = (signOffs: readonly SignOff[]): readonly string[] =>
  signOffs.flatMap(({ rows, notes, origin }) => [
    ...rows.flatMap(({ person, inPlaceOf }) => [person ?? [], inPlaceOf ?? []].flat()),
    ...[...notes.flat(), ...origin].flatMap((part) =>
      typeof part === 'object' && 'person' in part ? part.person : [],
    ),
  ]);

/**
 * The macro in a PDF or Word file. Includes the export time, because the file doesn't update when the approval changes.
 */
export function toAdf(signOffs: readonly SignOff[], names: Names, at: number): ExportedMacro {
  const blocks = signOffs.flatMap((each) => blocksOf(each, names));
  return document<AdfBlock | AdfTable>(...blocks, paragraph(...text(`Approval status as of ${timeOf(at)}.`)));
}

function blocksOf(signOff: SignOff, names: Names): readonly (AdfBlock | AdfTable)[] {
  const { headline, validUntil, notes, rows, links, origin } = signOff;
  const validity = validUntil === undefined ? '' : ` · Valid until ${timeOf(validUntil)}`;
  const linked = links.flatMap(({ label, url }, index) => [...text(index === 0 ? '' : ' · '), link(label, url)]);
  return [
    paragraph(...text(headline, true), ...text(validity)),
    ...notes.map((note) => paragraph(...text(fillIn(note, names)))),
    ...table(
      COLUMNS,
      rows.map((row) => cellsOf(row, names)),
    ),
    ...(linked.length === 0 ? [] : [paragraph(...linked)]),
    ...(origin.length === 0 ? [] : [paragraph(...text(fillIn(origin, names)))]),
  ];
}

function cellsOf({ step, person, inPlaceOf, decision, at, dueAt, dueOn }: SignOffRow, names: Names): readonly string[] {
  const approver = [person, inPlaceOf].flatMap((id) => (id === undefined ? [] : nameOf(id, names))).join(' for ');
  const due = dueAt === undefined ? '' : `Due ${dueOn ? dayOf(Date.parse(dueOn)) : timeOf(dueAt)}`;
  return [step, approver, decision, at === undefined ? due : timeOf(at)];
}

const fillIn = (parts: SignOffText, names: Names): string =>
  parts
    .map((part) => {
      if (typeof part === 'string') return part;
      if ('person' in part) return nameOf(part.person, names);
      return 'day' in part ? `${dayOf(part.day)} (UTC)` : timeOf(part.time);
    })
    .join('');

function nameOf(id: string, names: Names): string {
  if (id.startsWith('mailto:')) return id.slice('mailto:'.length);
  return names.get(id) ?? (id.startsWith('former:') ? 'Former user' : 'Unknown person');
}
