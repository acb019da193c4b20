import Button from '@atlaskit/button/new';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { AccountView, ApprovalPlaceView } from '../../../../../src/app/contract';
import { firstNameOf, isInactive } from '../../people/account';
import { personTexts } from '../../texts/person';
import { formatDeadline } from '../../ui/dates';
import { Status } from '../../ui/status';
import { useNow } from '../../ui/time';
import { labelOf, PlaceList, PlaceRow, SubjectLink } from './place-list';
import { ReassignDialog } from './reassign-dialog';
import { isStuckOn } from './summary';

const texts = personTexts.approvals;

type Props = { person: AccountView; places: readonly ApprovalPlaceView[] };

const isWaiting = ({ stage, role }: ApprovalPlaceView): boolean => stage === 'open' && role !== 'escalation';

export function OpenApprovals({ person, places }: Props): ReactElement {
  const [reassigned, reassign] = useState<ApprovalPlaceView>();
  const who = firstNameOf(person);
  const stuckFirst = places.toSorted((one, other) => Number(isStuckOn(person, other)) - Number(isStuckOn(person, one)));
  const toRow = (place: ApprovalPlaceView): ReactElement => {
    const { approvalId, subject, definitionName, step, stepName, role, canReassign } = place;
    const isOutsideSteps = role === 'owner' || role === 'requester' || role === 'told';
    return (
      <PlaceRow
        key={`${approvalId} ${step} ${role}`}
        name={<SubjectLink subject={subject} />}
        part={`${isOutsideSteps ? definitionName : texts.step(definitionName, stepName)}${texts.roles[role]}`}
        effect={<Effect person={person} place={place} />}
      >
        {canReassign ? (
          <Button
            spacing="compact"
            aria-label={texts.reassignOf(labelOf(subject), stepName)}
            onClick={() => reassign(place)}
          >
            {texts.reassign}
          </Button>
        ) : null}
      </PlaceRow>
    );
  };
  return (
    <>
      <PlaceList title={texts.waiting(who)}>{stuckFirst.filter(isWaiting).map(toRow)}</PlaceList>
      <PlaceList title={texts.later(who)}>{places.filter((each) => !isWaiting(each)).map(toRow)}</PlaceList>
      {reassigned && <ReassignDialog person={person} place={reassigned} close={() => reassign(undefined)} />}
    </>
  );
}

function Effect({ person, place }: { person: AccountView; place: ApprovalPlaceView }): ReactNode {
  const { role, stage, isNeeded, isStuck, dueAt, dueOn } = place;
  if (role === 'again' || role === 'told') return texts[role];
  if (role === 'owner') return texts.owner(firstNameOf(person));
  if (role === 'requester' && !isNeeded) return texts.requester;
  if (isStuck || isStuckOn(person, place)) return <Status tone="bad" label={texts.stuck} />;
  if (isNeeded && isInactive(person)) return <Status tone="warning" label={texts.willBeStuck} />;
  if (stage !== 'open') return texts.stages[stage];
  if (!isNeeded) return texts.notNeeded(firstNameOf(person));
  if (dueAt === undefined) return texts.needs(firstNameOf(person));
  return <DueTime dueAt={dueAt} dueOn={dueOn} />;
}

function DueTime({ dueAt, dueOn }: { dueAt: number; dueOn?: string }): ReactNode {
  const now = useNow();
  const due = formatDeadline({ dueAt, dueOn });
  return dueAt > now ? texts.due(due) : <Status tone="warning" label={texts.overdue(due)} />;
}
