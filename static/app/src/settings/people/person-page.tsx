import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { ApprovalPlaceView, PersonPageView } from '../../../../../src/app/contract';
import { ask, query } from '../../api';
import { AppLink, useOpen } from '../../frame/app-link';
import { to } from '../../frame/destinations';
import { useNavigation } from '../../frame/navigation';
import { PageHeading } from '../../frame/page-heading';
import { type DelegationInput, emptyDraft } from '../../my-settings/delegation';
import { firstNameOf, fullNameOf } from '../../people/account';
import { RARELY_RELOADED } from '../../polling/polled';
import { personTexts as texts } from '../../texts/person';
import { Answered, Loaded, Refusal } from '../../ui/feedback';
import { Menu } from '../../ui/menu';
import { PlainButton } from '../../ui/plain-button';
import { usePages } from '../../ui/table';
import { AbsenceDialog, Absences } from './absences';
import { OpenApprovals } from './open-approvals';
import styles from './people.module.css';
import { AssignedWork, Settings } from './places';
import { ReplaceDialog } from './replace/replace-dialog';
import { ReplacementStatus } from './replace/status';
import { LinkDialog, SlackLink } from './slack-link';
import { StatusLozenge } from './status-lozenge';
import { summaryOf } from './summary';

type Props = { accountId: string; isReplacing: boolean };

/** Keeps the room of the summary while it loads. */
const BLANK_LINE = '\u00a0';
const ABOVE = <AppLink to={to.settings('people')}>{texts.people}</AppLink>;

/** Everything that depends on one person, whether or not their account is active. */
export function PersonPage({ accountId, isReplacing }: Props): ReactElement {
  const account = useQuery({ ...query('person/get', { accountId }), ...RARELY_RELOADED });
  const places = usePlaces(accountId);
  return (
    <>
      {account.data?.ok ? null : <PageHeading title={texts.title} above={ABOVE} />}
      <Answered query={account} what={texts.what}>
        {(person) => <Person person={person} places={places} isReplacing={isReplacing} />}
      </Answered>
    </>
  );
}

function usePlaces(accountId: string) {
  const settings = useQuery({ ...query('person/places', { accountId }), ...RARELY_RELOADED });
  const search = usePages(['person/approvals', accountId], (cursor) => ask('person/approvals', { accountId, cursor }));
  const pages = search.data?.pages ?? [];
  const approvals = distinct(pages.flatMap((page) => (page.ok ? page.value.rows : [])));
  const [refusal] = pages.flatMap((page) => (page.ok ? [] : [page.error]));
  const isKnown = search.data !== undefined && refusal === undefined;
  const found =
    settings.data?.ok && isKnown ? { ...settings.data.value, approvals, isCut: search.hasNextPage } : undefined;
  return { settings, search, approvals, refusal, found };
}

/** An approval that changes during the search can be on two pages. */
const distinct = (places: readonly ApprovalPlaceView[]): readonly ApprovalPlaceView[] => [
  ...new Map(places.map((each) => [`${each.approvalId} ${each.step} ${each.role}`, each])).values(),
];

type PersonProps = { person: PersonPageView; places: ReturnType<typeof usePlaces>; isReplacing: boolean };

function Person({ person, places, isReplacing }: PersonProps): ReactElement {
  const { settings, search, approvals, refusal, found } = places;
  const { accountId, status, slack } = person;
  const { goTo, replace } = useNavigation();
  const open = useOpen();
  const [absence, editAbsence] = useState<DelegationInput>();
  const [isLinking, setLinking] = useState(false);
  const name = fullNameOf(person);
  return (
    <div className="in-order">
      <PageHeading
        title={name}
        above={ABOVE}
        badge={<StatusLozenge status={status} />}
        lead={found ? summaryOf(person, found) : BLANK_LINE}
      >
        <Button onClick={() => open(to.history('timeline', { person: accountId }))}>{texts.history}</Button>
        <Button appearance="primary" onClick={() => goTo(to.replace(accountId).route)}>
          {texts.replace}
        </Button>
        <Menu
          name={name}
          items={[
            status === 'active' && {
              label: texts.absences.add,
              choose: () => editAbsence(emptyDraft(new Date(), person.timeZone)),
            },
            status === 'active' &&
              slack.slack === undefined && { label: texts.slack.link, choose: () => setLinking(true) },
            { label: texts.allApprovals, choose: () => void open(to.allApprovals({ approver: accountId })) },
          ]}
        />
      </PageHeading>
      <ReplacementStatus person={person} />
      <Loaded query={search} what={texts.whatPlaces}>
        {() => <OpenApprovals person={person} places={approvals} />}
      </Loaded>
      {refusal === undefined ? null : <Refusal reason={refusal} />}
      {search.hasNextPage ? (
        <p className={styles.further}>
          <span className="secondary">{texts.approvals.unsearched}</span>
          <PlainButton isBusy={search.isFetchingNextPage} onClick={() => search.fetchNextPage()}>
            {texts.approvals.further}
          </PlainButton>
        </p>
      ) : null}
      <Answered query={settings} what={texts.whatPlaces}>
        {(value) => <Settings person={person} places={value} />}
      </Answered>
      <div className={styles.folds}>
        {settings.data?.ok ? <AssignedWork person={person} work={settings.data.value.work} /> : null}
        <Absences person={person} edit={editAbsence} />
        <SlackLink person={person} link={() => setLinking(true)} />
      </div>
      {status === 'deactivated' ? <p className="secondary">{texts.notErased(firstNameOf(person))}</p> : null}
      {absence && <AbsenceDialog person={person} initial={absence} close={() => editAbsence(undefined)} />}
      {isLinking ? <LinkDialog person={person} close={() => setLinking(false)} /> : null}
      {isReplacing ? <ReplaceDialog person={person} close={() => replace(to.person(accountId).route)} /> : null}
    </div>
  );
}
