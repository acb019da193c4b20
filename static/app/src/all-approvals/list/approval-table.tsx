import ArrowDownIcon from '@atlaskit/icon/core/arrow-down';
import ArrowUpIcon from '@atlaskit/icon/core/arrow-up';
import type { ReactElement } from 'react';
import type { ApprovalRow } from '../../../../../src/app/contract';
import { isUnnamedStep } from '../../../../../src/base/shared/steps/step-names';
import { openTab } from '../../api';
import { AppLink } from '../../frame/app-link';
import { to } from '../../frame/destinations';
import { joined, namesOf } from '../../lists/names';
import { Avatar } from '../../people/avatar';
import type { PeopleNames } from '../../people/people';
import { bulkTexts, allApprovalsTexts as texts } from '../../texts/all-approvals';
import { headingTexts } from '../../texts/heading';
import { Menu } from '../../ui/menu';
import { SelectBox } from '../../ui/selection';
import { Status } from '../../ui/status';
import { type Column, Table } from '../../ui/table';
import { Instant } from '../../ui/time';
import { type ListChoices, orderOf } from '../address';
import type { Bulk } from '../bulk/use-bulk';
import { formatAge } from '../duration';
import { deciderLines, shownValueLines } from './evidence-text';
import styles from './list.module.css';
import { badgeOf, detailsOf, nameOfRow, taskOf } from './row-text';
import type { LoadedList } from './use-list';

type Props = {
  choices: ListChoices;
  open: (choices: ListChoices) => void;
  list: LoadedList;
  people: PeopleNames;
  bulk: Bulk;
};
type CellProps = { row: ApprovalRow; people: PeopleNames };

const { columns: titles } = texts;

export function ApprovalTable({ choices, open, list: { rows, mayReplace }, people, bulk }: Props): ReactElement {
  const isClosed = choices.state === 'closed';
  const columns: readonly Column<ApprovalRow>[] = [
    ...(rows.some(isOpen) ? [selectColumn(rows, bulk)] : []),
    { title: titles.subject, short: '', cell: (row) => <SubjectCell row={row} people={people} /> },
    isClosed
      ? {
          title: titles.decidedBy,
          cell: (row) => (row.by === 'rule' ? headingTexts.rule : <DecidersCell row={row} people={people} />),
        }
      : { title: titles.waitingFor, cell: (row) => <WaitingCell row={row} people={people} /> },
    timeColumn(choices, open),
    {
      title: isClosed ? titles.outcome : titles.state,
      cell: (row) => <StateCell row={row} people={people} mayReplace={mayReplace} />,
    },
    { title: titles.actions, short: '', isTitleHidden: true, cell: (row) => <Actions row={row} bulk={bulk} /> },
  ];
  return (
    <div className={styles.list} data-selectable={rows.some(isOpen)}>
      <Table rows={rows} keyOf={({ approvalId }) => approvalId} columns={columns} />
    </div>
  );
}

const isOpen = ({ open }: ApprovalRow): boolean => open !== undefined;

const selectColumn = (rows: readonly ApprovalRow[], { isSelected, select }: Bulk): Column<ApprovalRow> => ({
  title: titles.select,
  header: (
    <SelectBox
      label={bulkTexts.selectAll(rows.filter(isOpen).length)}
      rows={rows.filter(isOpen)}
      isSelected={isSelected}
      select={select}
    />
  ),
  cell: (row) => (
    <SelectBox
      label={bulkTexts.select(nameOfRow(row))}
      rows={[row].filter(isOpen)}
      isSelected={isSelected}
      select={select}
    />
  ),
});

/** Ages and dates sort in opposite directions: the oldest row has the highest age but the earliest date. */
function timeColumn(choices: ListChoices, open: Props['open']): Column<ApprovalRow> {
  const isClosed = choices.state === 'closed';
  const order = orderOf(choices);
  const isDescending = (order === 'newest') === isClosed;
  const title = isClosed ? titles.closed : titles.age;
  const Icon = isDescending ? ArrowDownIcon : ArrowUpIcon;
  const reverse = () => open({ ...choices, order: order === 'oldest' ? 'newest' : 'oldest' });
  return {
    title,
    order: isDescending ? 'descending' : 'ascending',
    header: (
      <button type="button" className={`link ${styles.order}`} title={texts.reverse[order]} onClick={reverse}>
        {title}
        <Icon label="" size="small" />
      </button>
    ),
    cell: ({ startedAt, closed }) =>
      isClosed && closed ? (
        <Instant at={closed.at} />
      ) : (
        <>
          <span className={styles.age}>{formatAge(Date.now() - (closed?.at ?? startedAt))}</span>
          {closed && <p className="subtle">{closed.outcome === 'approved' ? texts.sinceApproval : texts.sinceEnd}</p>}
        </>
      ),
  };
}

/** A closed approval also says what was decided on, and under which rules. */
function SubjectCell({ row, people }: CellProps): ReactElement {
  const { subject, definition, requester, closed } = row;
  const { definitionVersion, pageVersion } = (closed && row.evidence) ?? {};
  const { originalRequester = requester } = row.evidence ?? {};
  const origin = joined(
    definitionVersion === undefined ? definition.name : texts.evidence.definition(definition.name, definitionVersion),
    people.nameOf(requester),
    originalRequester !== requester && texts.evidence.originalRequester(people.nameOf(originalRequester)),
  );
  const content = joined(
    pageVersion !== undefined && texts.evidence.pageVersion(pageVersion),
    ...shownValueLines(row, people),
  );
  return (
    <>
      <button type="button" className={`link ${styles.title}`} onClick={() => openTab(subject.url)}>
        <span className="secondary">{subject.kind === 'page' ? texts.page : subject.key}</span> {subject.title}
      </button>
      <p className="subtle">{origin}</p>
      {content === '' ? null : <p className="subtle">{content}</p>}
    </>
  );
}

function DecidersCell({ row, people }: CellProps): ReactElement {
  const { by = [], steps = [] } = row.closed ?? {};
  const needsDetails =
    steps.length > 1 || steps.some((step) => step.version ?? step.by.some((each) => each.delegateOf));
  const note = needsDetails
    ? joined(...deciderLines(row, people))
    : steps.find(({ name }) => !isUnnamedStep(name))?.name;
  return <PeopleCell ids={by} note={note} people={people} />;
}

/** An approved approval that is outdated needs a restart too. */
const WaitingCell = ({ row: { open, requester, state }, people }: CellProps): ReactElement =>
  open === undefined && state === 'outdated' ? (
    <PeopleCell ids={[requester]} note={texts.tasks.restart} people={people} />
  ) : (
    <PeopleCell ids={open?.waitingFor ?? []} note={open && taskOf(open)} people={people} />
  );

function PeopleCell({
  ids,
  note,
  people,
}: {
  ids: readonly string[];
  note?: string;
  people: PeopleNames;
}): ReactElement {
  const [first] = ids;
  return (
    <div className={styles.people}>
      {first === undefined ? null : <Avatar name={people.nameOf(first)} picture={people.pictureOf(first)} isSmall />}
      <div>
        {first === undefined ? (
          <span className="secondary">{texts.nobody}</span>
        ) : (
          <span title={ids.length > 1 ? ids.map(people.nameOf).join(', ') : undefined}>{namesOf(ids, people)}</span>
        )}
        {note ? <p className="subtle">{note}</p> : null}
      </div>
    </div>
  );
}

function StateCell({ row, people, mayReplace }: CellProps & { mayReplace: boolean }): ReactElement {
  const details = detailsOf(row, people);
  const gone = (mayReplace && row.stuck?.deactivated) || [];
  return (
    <div className={styles.state}>
      <Status {...badgeOf(row, Date.now())} />
      {details === '' ? null : (
        <p className="subtle">
          <span>{details}</span>
          {gone.map((id) => (
            <AppLink key={id} to={to.replace(id)} aria-label={texts.replaceName(people.nameOf(id))}>
              {gone.length === 1 ? texts.replace : texts.replaceName(people.nameOf(id))}
            </AppLink>
          ))}
        </p>
      )}
    </div>
  );
}

function Actions({ row, bulk: { rights, remind, askToReassign } }: { row: ApprovalRow; bulk: Bulk }): ReactElement {
  return (
    <Menu
      name={nameOfRow(row)}
      loadItems={() => rights.check([row])}
      items={[
        { label: texts.open[row.subject.kind], choose: () => void openTab(row.subject.url) },
        rights.mayRemind(row) && { label: bulkTexts.remind, choose: () => remind([row]) },
        rights.seatsIn(row).length > 0 && { label: bulkTexts.reassign, choose: () => askToReassign([row]) },
      ]}
    />
  );
}
