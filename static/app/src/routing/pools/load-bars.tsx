import type { ReactElement } from 'react';
import type { MemberView } from '../../../../../src/assignments/settings/contract';
import type { LoadView } from '../../../../../src/assignments/team-load/contract';
import { openTab, useModuleContext } from '../../api';
import { usePeople } from '../../people/people';
import { PersonLine } from '../../people/person-line';
import { loadBarsTexts as texts } from '../../texts/pools';
import { teamLoadTexts } from '../../texts/team-load';
import { describeRow, type Series } from '../../ui/column-chart';
import { formatDayOrInstant, formatInstant, formatTime, isToday } from '../../ui/dates';
import { Menu, type MenuItem } from '../../ui/menu';
import styles from './load-bars.module.css';

type Props = {
  members: readonly MemberView[];
  progress?: LoadView['progress'];
  actionsFor?: (member: MemberView, name: string) => readonly (MenuItem | false)[];
};

type Row = MemberView & { inProgress: number; blocked: number };

const OPEN: Series<Row> = { title: teamLoadTexts.open.open, color: 'var(--ds-chart-brand)', value: ({ open }) => open };
const BY_PROGRESS: readonly Series<Row>[] = [
  { title: teamLoadTexts.open.inProgress, color: 'var(--ds-chart-brand)', value: ({ inProgress }) => inProgress },
  {
    title: teamLoadTexts.open.notStarted,
    color: 'var(--ds-background-accent-blue-subtler-pressed)',
    value: ({ open, inProgress, blocked }) => Math.max(0, open - inProgress - blocked),
  },
  { title: teamLoadTexts.open.blocked, color: 'var(--ds-chart-danger)', value: ({ blocked }) => blocked },
];

const lengthOf = ({ open, capacity }: Row): number => Math.max(1, open, capacity);

/** The members, busiest first, and the parts of their open work that are known. */
export const openWorkOf = (
  members: Props['members'],
  progress: Props['progress'],
): { rows: readonly Row[]; series: readonly Series<Row>[] } => ({
  rows: members
    .map((member) => ({ ...member, inProgress: 0, blocked: 0, ...progress?.[member.id] }))
    .sort((a, b) => b.open * a.capacity - a.open * b.capacity),
  series: progress === undefined ? [OPEN] : BY_PROGRESS,
});

/** The length of each bar is proportional to the person's capacity, so a half-time member's bar is half as long. */
export function LoadBars({ members, progress, actionsFor }: Props): ReactElement {
  const { rows, series } = openWorkOf(members, progress);
  const people = usePeople(rows.map(({ id }) => id));
  const longest = Math.max(...rows.map(lengthOf));
  return (
    <ul className={styles.members} aria-label={texts.label}>
      {rows.map((row) => {
        const name = people.nameOf(row.id);
        return (
          <li key={row.id} aria-label={name}>
            <PersonLine id={row.id} people={people} notes={memberNotes(row)} />
            <span className={styles.skills}>{row.skills.join(', ')}</span>
            <Bar row={row} series={series} longest={longest} />
            <WorkLink member={row} name={name} />
            <Menu name={name} items={actionsFor?.(row, name) ?? []} />
          </li>
        );
      })}
    </ul>
  );
}

function Bar({ row, series, longest }: { row: Row; series: readonly Series<Row>[]; longest: number }): ReactElement {
  const label = describeRow(series, row).join(', ');
  return (
    <span
      className={styles.bar}
      role="img"
      aria-label={label}
      title={label}
      style={{ width: `${(100 * lengthOf(row)) / longest}%` }}
    >
      {series.map(({ color, value }) => (
        <span key={color} style={{ background: color, width: `${(100 * (value(row) ?? 0)) / lengthOf(row)}%` }} />
      ))}
    </span>
  );
}

/** Links to a search, so that Jira decides which work items the viewer may see. */
function WorkLink({ member: { id, open, capacity }, name }: { member: MemberView; name: string }): ReactElement {
  const siteUrl = useModuleContext()?.siteUrl ?? '';
  const load = texts.load(open, capacity);
  if (open === 0) return <span className="secondary">{load}</span>;
  const path = `/issues/?jql=${encodeURIComponent(`assignee = "${id}" AND statusCategory != Done`)}`;
  return (
    <a
      className="link"
      href={`${siteUrl}${path}`}
      title={texts.openInJira(name)}
      onClick={(event) => {
        event.preventDefault();
        void openTab(path);
      }}
    >
      <span className={open > capacity ? 'warning' : undefined}>{load}</span>
    </a>
  );
}

const memberNotes = (member: MemberView): readonly string[] =>
  [
    member.isOnCall ? texts.onCall : '',
    statusText(member),
    member.sharePercent === 100 ? '' : texts.share(member.sharePercent),
  ].filter((note) => note !== '');

function statusText({ status, backAt, timeZone }: MemberView): string {
  if (backAt === undefined) return texts.statuses[status];
  if (status === 'away') return texts.away(formatDayOrInstant(backAt, timeZone));
  return texts.offHours(isToday(backAt) ? formatTime(backAt) : formatInstant(backAt));
}
