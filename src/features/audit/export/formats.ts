import { type Html, html } from '../../../base/shared/html';
import { csvLine } from '../../../base/shared/text/csv';
import { formatterFor } from '../../../base/time/instant';
import type { ExportFormat, ExportGaps } from '../contract';
import type { ExportJob } from './job';
import { COLUMNS, type ExportRow } from './rows';

export type ExportHeading = { readonly about?: string; readonly site?: string; readonly exportedBy: string };

/** Writes a file piece by piece. */
type Writer = {
  head(heading: ExportHeading): string;
  row(row: ExportRow, index: number): string;
  foot(entries: number, gaps: ExportGaps): string;
};

const iso = (at: number | undefined): string | undefined => (at === undefined ? undefined : new Date(at).toISOString());

/** Explains which events the file lacks. Empty if the file is complete. */
const gapNote = ({ cutAt, missingFrom, lacksEarlierApprovals }: ExportGaps, timeOf = iso): string =>
  [
    cutAt !== undefined && `This file is incomplete. It stops at ${timeOf(cutAt)}. Export again from that time.`,
    missingFrom !== undefined &&
      `This file may lack events since ${timeOf(missingFrom)}, which Baton was still processing. Export again in a few minutes.`,
    lacksEarlierApprovals &&
      'This file may lack approvals before the latest 100. Earlier ones are in the export of a period: export again without choosing a work item or page.',
  ]
    .filter(Boolean)
    .join(' ');

/** Creates the CSV writer. The file starts with a byte order mark, which Excel needs to recognize UTF-8. */
function csv({ separator }: ExportJob): Writer {
  const line = (row: Readonly<Record<string, unknown>>): string =>
    csvLine(
      Object.keys(COLUMNS).map((name) => String(row[name] ?? '')),
      { separator },
    );
  return {
    head: () => `\uFEFF${line(COLUMNS)}`,
    row: line,
    foot(_entries, gaps) {
      const text = gapNote(gaps);
      return text && line({ text });
    },
  };
}

/** The members of an object as JSON, without the braces, so that the entries can be written between two sets. */
const jsonMembers = (value: object): string => JSON.stringify(value, undefined, 2).slice('{\n'.length, -'\n}'.length);

function json({ scope, startedAt }: ExportJob): Writer {
  return {
    head(heading) {
      const times = { exportedAt: iso(startedAt), from: iso(scope.from), to: iso(scope.to) };
      return `{\n${jsonMembers({ version: 1, ...heading, ...times })},\n  "entries": [`;
    },
    row: (row, index) => `${index === 0 ? '' : ','}\n    ${JSON.stringify(row)}`,
    foot(_entries, gaps) {
      const note = gapNote(gaps) || undefined;
      const times = { cutAt: iso(gaps.cutAt), missingFrom: iso(gaps.missingFrom) };
      return `\n  ],\n${jsonMembers({ complete: note === undefined, ...gaps, ...times, note })}\n}\n`;
    },
  };
}

const STYLE = `@page { size: landscape; margin: 14mm; @bottom-right { content: counter(page) " / " counter(pages); font: 8pt sans-serif } }
body { font: 9.5pt/1.35 system-ui, sans-serif; color: #000; background: #fff }
h1 { font-size: 15pt } table { border-collapse: collapse; width: 100%; table-layout: fixed } tr { break-inside: avoid }
th, td { border-bottom: 1px solid #bbb; padding: 4pt 10pt 4pt 0; text-align: left; vertical-align: top; overflow-wrap: anywhere }
th:nth-child(2) { width: 38% } th:nth-child(4) { width: 30% } small { display: block; color: #444; font-size: 8pt; white-space: pre-line }`;

function printable({ scope, startedAt, timeZone }: ExportJob): Writer {
  const { format } = formatterFor('en-US', { dateStyle: 'medium', timeStyle: 'long', timeZone });
  const period =
    scope.from === undefined ? `Until ${format(scope.to)}` : `From ${format(scope.from)} to ${format(scope.to)}`;
  const facts = (row: ExportRow, ...names: readonly (keyof ExportRow)[]): readonly Html[] =>
    names.flatMap((name) => (row[name] === undefined ? [] : [html`<small>${COLUMNS[name]}: ${row[name]}</small>`]));
  return {
    head({ about, site = 'Baton', exportedBy }) {
      const title = about === undefined ? 'Audit log' : `Audit log: ${about}`;
      return html`<!doctype html>
<html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${title}</title><style>${{ markup: STYLE }}</style></head>
<body><h1>${title}</h1>
<p>${period}. Exported from ${site} by ${exportedBy} on ${format(startedAt)}.</p>
<table><thead><tr><th>Time</th><th>What happened</th><th>Who</th><th>Basis</th></tr></thead><tbody>
`.markup;
    },
    row(row) {
      const subject = scope.subject === undefined ? html`<small>${row.subject ?? ''}</small>` : '';
      const repairLabel = row.kind === 'repair' ? html`<b>Repair:</b> ` : '';
      const details = facts(row, 'comment', 'happenedAt', 'before', 'after', 'approvedValues', 'sentAt');
      return html`<tr><td>${format(new Date(row.time))}</td>
<td>${subject}${repairLabel}${row.text ?? ''}${details}</td>
<td>${row.actor ?? ''}${facts(row, 'source', 'from', 'to')}</td>
<td>${facts(row, 'pool', 'rule', 'ruleVersion', 'contentVersion', 'contentFingerprint', 'correlationId')}</td></tr>
`.markup;
    },
    foot: (entries, gaps) =>
      html`</tbody></table>
<p>Entries: ${entries}. <strong>${gapNote(gaps, format) || 'End of the export.'}</strong></p></body></html>
`.markup,
  };
}

export const WRITERS: Record<ExportFormat, (job: ExportJob) => Writer> = { csv, json, html: printable };
