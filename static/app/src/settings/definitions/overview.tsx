import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, type ReactNode, useEffect, useMemo, useState } from 'react';
import type { DefinitionActivity, DefinitionRow } from '../../../../../src/app/contract';
import { capitalize } from '../../../../../src/base/shared/format';
import { hasWords } from '../../../../../src/base/shared/names';
import { openModule, query, useAnswer, useChange, whenAccepted } from '../../api';
import { useFields } from '../../form/choice-fields';
import { describeCondition } from '../../form/describe-condition';
import { useSource } from '../../form/source';
import { AppLink, useOpen } from '../../frame/app-link';
import { to } from '../../frame/destinations';
import { useNavigation } from '../../frame/navigation';
import { PageHeading } from '../../frame/page-heading';
import { type LoadedPeople, usePeople } from '../../people/people';
import { definitionListTexts } from '../../texts/definition-list';
import { spaceDefinitionTexts as spaceTexts } from '../../texts/space-definitions';
import { versionTexts } from '../../texts/versions';
import { formatDate } from '../../ui/dates';
import { Answered, Empty, Loading, Outcome } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { Menu } from '../../ui/menu';
import { saveFile } from '../../ui/save-file';
import { SearchField } from '../../ui/search-field';
import { ResultCount } from '../../ui/search-result';
import { useSettled } from '../../ui/settled';
import { useStableOrder } from '../../ui/stable-order';
import { Status } from '../../ui/status';
import { type Column, Table } from '../../ui/table';
import { ArchiveDialog, useArchiving } from './archive-dialog';
import styles from './definitions.module.css';
import { DirectRequest } from './direct-request';
import type { Form } from './form';
import { FirstExamples, useExamples } from './gallery';
import { SpacePolicy } from './space-policy';
import { flowWords, peopleInFlow } from './words';

type OpenHandlers = { edit: (id: string) => void; copy: (id: string) => void };
/** `focused` is the definition whose editor was just closed. */
type RowProps = OpenHandlers & { focused?: string };
type Props = RowProps & {
  allowsDirect: boolean;
  create: () => void;
  begin: (example: string) => void;
};

const texts = definitionListTexts.list;
const MIN_ROWS_FOR_SEARCH = 10;
const MAX_ACTIVITY_WAIT_MS = 5_000;
const NO_ROWS: readonly DefinitionRow[] = [];
const focus = (element: HTMLElement | null): void => element?.focus();

/** The built-in definition isn't stored, and has nothing to open or copy. */
const DIRECT_ROW: DefinitionRow = {
  id: 'def-direct',
  name: spaceTexts.direct,
  description: '',
  version: 0,
  archived: false,
  scope: '',
  steps: [],
  flow: [{ asks: { type: 'chosen' }, quorum: { type: 'all' }, together: false }],
};

export function Overview({ create, begin, allowsDirect, ...rows }: Props): ReactElement {
  const { space } = useSource();
  return (
    <div className="in-order">
      <PageHeading title={space ? spaceTexts.title : texts.title}>
        {space && <ViewApprovals space={space} />}
        <Button appearance="primary" onClick={create}>
          {texts.create}
        </Button>
      </PageHeading>
      {space ? null : <DirectRequest />}
      {space ? (
        <SpaceLists {...rows} begin={begin} allowsDirect={allowsDirect} />
      ) : (
        <List {...rows} isArchive={false}>
          <Empty title={texts.empty} action={<Button onClick={create}>{texts.pick}</Button>}>
            {texts.emptyHint}
          </Empty>
        </List>
      )}
      <Fold title={texts.archiveTitle} isLazy>
        <List {...rows} focused={undefined} isArchive>
          <p className="secondary">{texts.emptyArchive}</p>
        </List>
      </Fold>
      {space ? null : <SpacePolicy />}
    </div>
  );
}

type Space = NonNullable<ReturnType<typeof useSource>['space']>;

const refOf = (space: Space | undefined): string | undefined => space && `${space.product}:${space.key}`;

/** A Confluence space has a page of its own for its approvals. */
function ViewApprovals({ space }: { space: Space }): ReactElement {
  const open = useOpen();
  const view = () =>
    space.product === 'confluence'
      ? openModule('space-approvals', space.key)
      : open(to.allApprovals({ space: refOf(space) }));
  return <Button onClick={view}>{spaceTexts.viewApprovals(space)}</Button>;
}

type Listing = {
  listed: readonly DefinitionRow[];
  /** True while the list is from an earlier visit, since which a first definition may have been saved. */
  isCached: boolean;
  people: LoadedPeople;
  activity: DefinitionActivity | undefined;
};

/** Shows the rows only once everything that decides their place has arrived, so that none moves under the pointer. */
function Listed({
  archived,
  children,
}: {
  archived: boolean;
  children: (listing: Listing) => ReactNode;
}): ReactElement {
  const { api, space } = useSource();
  const list = useAnswer(`${api}/list`, { archived });
  const latest = list.data?.ok ? list.data.value : undefined;
  // Includes definitions that were just archived, because their rows stay.
  const { rows } = useStableOrder(latest ?? NO_ROWS, ({ id }) => id);
  const people = usePeople(rows.flatMap(({ item }) => peopleInFlow(item)));
  const { activity, isAwaited } = useActivity();
  const fields = useFields();
  const direct = useQuery({ ...query('direct/get'), enabled: space === undefined && !archived });
  const examples = useExamples(space !== undefined && !archived && latest?.every((row) => !row.space) === true);

  const isLoading = isAwaited || [people, fields, direct, examples].some((each) => each.isLoading);
  const data = useSettled(list.data, isLoading);
  const isCached = data !== list.data || (list.isFetching && !list.isFetchedAfterMount);
  if (data === undefined && list.data !== undefined) return <Loading what={texts.what} />;
  return (
    <Answered query={{ ...list, data }} what={texts.what}>
      {(listed) => children({ listed, isCached, people, activity })}
    </Answered>
  );
}

/** On a large site, counting can take much longer than listing, so the rows wait for it only for a while. */
function useActivity(): Pick<Listing, 'activity'> & { isAwaited: boolean } {
  const { data, isFetched } = useAnswer(`${useSource().api}/activity`);
  const [isOverdue, setOverdue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setOverdue(true), MAX_ACTIVITY_WAIT_MS);
    return () => clearTimeout(timer);
  }, []);
  return { activity: data?.ok ? data.value : undefined, isAwaited: !isFetched && !isOverdue };
}

const SpaceLists = ({ begin, allowsDirect, ...rows }: Omit<Props, 'create'>): ReactElement => (
  <Listed archived={false}>
    {(listing) => (
      <>
        <section className={styles.group}>
          <h2>{spaceTexts.own}</h2>
          <Rows {...rows} {...listing} only="own" isArchive={false}>
            <Empty title={spaceTexts.empty}>{spaceTexts.emptyHint}</Empty>
            <FirstExamples begin={begin} />
          </Rows>
        </section>
        <section className={styles.group}>
          <h2>{spaceTexts.shared}</h2>
          <p className="secondary">{spaceTexts.sharedHint}</p>
          <Rows {...rows} {...listing} only="shared" hasDirect={allowsDirect} isArchive={false}>
            <p>{spaceTexts.noneShared}</p>
          </Rows>
        </section>
      </>
    )}
  </Listed>
);

/** `children` are shown when there is nothing to list. */
type ListProps = RowProps & { isArchive: boolean; children: ReactNode };

const List = (props: ListProps): ReactElement => (
  <Listed archived={props.isArchive}>{(listing) => <Rows {...props} {...listing} />}</Listed>
);

/** A definition that was just archived or restored stays in the list, with an Undo button. */
function Rows({
  listed,
  isCached,
  people,
  activity,
  isArchive,
  only,
  hasDirect,
  focused,
  children,
  ...openers
}: ListProps & Listing & { only?: 'own' | 'shared'; hasDirect?: boolean }): ReactNode {
  const [search, setSearch] = useState<string>();
  const { space } = useSource();
  // The list's index lags, so it can still contain definitions that were just archived or restored.
  const present = useMemo(
    () =>
      [...(hasDirect ? [DIRECT_ROW] : []), ...listed].filter(
        (each) =>
          each.archived === isArchive && (only === undefined || (only === 'own') === (each.space !== undefined)),
      ),
    [listed, isArchive, only, hasDirect],
  );
  const { rows } = useStableOrder(present, ({ id }) => id);
  if (rows.length === 0) return isCached ? <Loading what={texts.what} /> : children;
  const found = rows
    .map(({ item, isListed }) => ({ ...item, archived: isArchive === isListed, isMoved: !isListed }))
    .filter((each) => hasWords(`${each.name} ${each.scope} ${each.space?.name ?? ''}`, search ?? ''));

  const nameOf = ({ id, name, description, archived }: DefinitionRow): ReactElement => (
    <>
      {archived || id === DIRECT_ROW.id ? (
        <span>{name}</span>
      ) : (
        <button
          ref={id === focused && search === undefined ? focus : undefined}
          type="button"
          className="link"
          aria-label={(only === 'shared' ? spaceTexts.view : texts.edit)(name)}
          onClick={() => openers.edit(id)}
        >
          {name}
        </button>
      )}
      <p className={`subtle ${styles.description}`} title={description}>
        {description}
      </p>
    </>
  );
  const onSite = (column: Column<DefinitionRow>): Column<DefinitionRow>[] => (space ? [] : [column]);
  return (
    <div className={styles.overview}>
      {rows.length < MIN_ROWS_FOR_SEARCH ? null : (
        <div className={styles.search}>
          <SearchField label={texts.search} placeholder={texts.search} value={search ?? ''} onChange={setSearch} />
        </div>
      )}
      <Table
        rows={found}
        keyOf={({ id }) => id}
        columns={[
          { title: texts.name, cell: nameOf },
          ...onSite({ title: texts.where, cell: (row) => <Where {...row} /> }),
          { title: texts.who, cell: (row) => <Approvers people={people} row={row} activity={activity} /> },
          { title: texts.starts, cell: (row) => <Start row={row} activity={activity} /> },
          { title: texts.open, cell: (row) => <OpenNow row={row} activity={activity} /> },
          ...onSite({
            title: texts.changed,
            cell: ({ id, version }) => <LastChange version={version} at={activity?.changedAt[id]} />,
          }),
          {
            title: texts.actions,
            isTitleHidden: true,
            cell: (row) => row.id !== DIRECT_ROW.id && <Actions {...row} {...openers} isShared={only === 'shared'} />,
          },
        ]}
      />
      {found.length === 0 ? <p>{texts.noMatch}</p> : null}
      {search === undefined ? null : <ResultCount search={search} count={found.length} />}
    </div>
  );
}

const LastChange = ({ version, at }: { version: number; at: number | undefined }): ReactElement => (
  <div className={styles.oneLine}>
    {at === undefined ? null : formatDate(at)}
    <p className="subtle">{texts.version(version)}</p>
  </div>
);

const Where = ({ scope, space }: DefinitionRow): ReactNode =>
  space === undefined ? (
    capitalize(scope)
  ) : (
    <>
      {space.name}
      <p className="subtle">{spaceTexts.ownedBy(space)}</p>
    </>
  );

type CellProps = { row: DefinitionRow; activity: DefinitionActivity | undefined };

const Warning = ({ text }: { text: string | undefined }): ReactNode =>
  text && (
    <p className={styles.warning}>
      <Status tone="warning" label={text} />
    </p>
  );

function Approvers({ row, activity, people }: CellProps & { people: LoadedPeople }): ReactElement {
  const deactivated = activity?.deactivated[row.id];
  const fields = useFields().list;
  return (
    <>
      {people.hasFailed && peopleInFlow(row).length > 0 ? texts.noNames : flowWords(row, people.nameOf, fields)}
      <Warning text={deactivated && spaceTexts.deactivated(deactivated)} />
    </>
  );
}

function OpenNow({ row: { id, name }, activity }: CellProps): ReactNode {
  const { space } = useSource();
  if (activity === undefined) return null;
  const {
    open: { [id]: count = 0 },
    isCut,
  } = activity;
  const text = texts.openCount(count, isCut);
  if (count === 0 && !isCut) return <span className="secondary">{text}</span>;
  return (
    <AppLink to={to.allApprovals({ space: refOf(space), definition: id })} aria-label={texts.openOf(text, name)}>
      <span className={styles.oneLine}>{text}</span>
    </AppLink>
  );
}

function Start({ row: { id, archived, startWhen }, activity }: CellProps): ReactNode {
  if (archived) return texts.archived;
  return (
    <>
      {startWhen === undefined ? (
        <span className={styles.oneLine}>{texts.byHand}</span>
      ) : (
        <StartCondition condition={startWhen} />
      )}
      <Warning text={activity?.problems[id]} />
    </>
  );
}

const StartCondition = ({ condition }: { condition: NonNullable<Form['startWhen']> }): ReactNode =>
  texts.when(describeCondition(condition, useFields().list));

function Actions({
  id,
  name,
  space,
  archived,
  isMoved,
  isShared,
  copy,
}: DefinitionRow & OpenHandlers & { isMoved: boolean; isShared: boolean }): ReactElement {
  const { api } = useSource();
  const { route, goTo } = useNavigation();
  const archive = useArchiving();
  const [isConfirming, setConfirming] = useState(false);
  const download = useChange(`${api}/export`, { isRead: true });
  const move = (): void => archive.mutate({ id, archived: !archived });
  const save = (): void =>
    download.mutate(
      { id },
      whenAccepted(({ fileName, json }) => saveFile({ fileName, text: json, type: 'application/json' })),
    );
  return (
    <>
      <section className={styles.rowTools}>
        {isMoved && !isShared ? (
          <Button spacing="compact" isLoading={archive.isPending} aria-label={texts.undoFor(name)} onClick={move}>
            {texts.undo}
          </Button>
        ) : null}
        <Menu
          name={name}
          items={[
            { label: isShared ? spaceTexts.copy : texts.duplicate, choose: () => copy(id) },
            !isShared && { label: versionTexts.menu, choose: () => goTo(`${route}/${id}/versions`) },
            !isShared && { label: texts.export, choose: save },
            !isShared && archived && { label: texts.restore, choose: move },
            !isShared && !archived && { label: texts.archive, choose: () => setConfirming(true) },
          ]}
        />
      </section>
      <Outcome change={archive} what={archived ? texts.notRestored : texts.notArchived} />
      <Outcome change={download} what={texts.notExported} />
      {isConfirming && <ArchiveDialog id={id} name={name} space={space} close={() => setConfirming(false)} />}
    </>
  );
}
