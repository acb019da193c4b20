import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { DelegationView } from '../../../../src/app/contract';
import { query, useAnswer, useChange } from '../api';
import { useNavigation } from '../frame/navigation';
import { type PeopleNames, usePeople } from '../people/people';
import { isExternal } from '../people/person';
import { delegationTexts as texts } from '../texts/my-settings';
import { Facts } from '../ui/facts';
import { Answered, Outcome } from '../ui/feedback';
import { PlainButton } from '../ui/plain-button';
import { useStableOrder } from '../ui/stable-order';
import { Status } from '../ui/status';
import { type DelegatedDefinition, definitionName, emptyDraft, periodOf, toDraft } from './delegation';
import { DelegationForm } from './delegation-form';
import { LeaveDuties } from './leave-duties';
import styles from './my-settings.module.css';

/** Shows the viewer's absences and their delegates. */
export const Delegations = (): ReactElement => (
  <Answered query={useAnswer('delegations/list')} what={texts.loading}>
    {(delegations) => <Overview delegations={delegations} />}
  </Answered>
);

function Overview({ delegations }: { delegations: readonly DelegationView[] }): ReactElement {
  const names = useQuery({ ...query('delegations/definitions'), staleTime: 60_000 });
  const definitions = names.data?.ok ? names.data.value : [];
  const [part] = useNavigation().below;
  const [draft, edit] = useState(part === 'away' ? emptyDraft(new Date()) : undefined);
  const { rows } = useStableOrder(delegations, ({ id }) => id);
  const people = usePeople(rows.flatMap(({ item }) => [...item.to, item.enteredBy]));
  return (
    <>
      <p className="secondary">{texts.intro}</p>
      <ul className={styles.list} aria-label={texts.list}>
        {rows.map(({ item, isListed }) => (
          <Delegation
            key={item.id}
            delegation={item}
            hasEnded={!isListed}
            people={people}
            definitions={definitions}
            edit={() => edit(toDraft(item, people, definitions))}
          />
        ))}
      </ul>
      {draft === undefined ? (
        <div className="actions">
          <PlainButton onClick={() => edit(emptyDraft(new Date()))}>{texts.add}</PlainButton>
        </div>
      ) : (
        <DelegationForm key={draft.id} initial={draft} definitions={definitions} close={() => edit(undefined)} />
      )}
      {delegations.length > 0 && <LeaveDuties />}
    </>
  );
}

type DelegationProps = {
  delegation: DelegationView;
  /** True if the delegation was removed or its period has passed. */
  hasEnded: boolean;
  people: PeopleNames;
  definitions: readonly DelegatedDefinition[];
  edit: () => void;
};

const TONES = { active: 'good', coming: 'waiting', ended: 'quiet', cancelled: 'quiet' } as const;

function Delegation({ delegation, hasEnded, people, definitions: known, edit }: DelegationProps): ReactElement {
  const remove = useChange('delegations/remove', {
    done: texts.removed,
    updates: 'delegations/list',
    outdates: ['absence/duties'],
  });
  const { id, isByLead, enteredBy, to, definitions } = delegation;
  const endState = delegation.state === 'coming' ? 'cancelled' : 'ended';
  const state = hasEnded ? endState : delegation.state;
  const title = to.length === 0 ? texts.noDelegate : texts.delegates(to.map(people.nameOf).join(', '));
  const own = to.length === 0 ? texts.keepsApprovals : texts.allApprovals;
  const absence = isByLead ? texts.byLead : own;
  return (
    <li aria-label={title}>
      <div className="card-title">
        <h3>{title}</h3>
        <Status tone={TONES[state]} label={texts.states[state]} />
      </div>
      <Facts
        items={[
          periodOf(delegation),
          definitions === 'all' ? absence : definitions.map((each) => definitionName(known, each)).join(', '),
          enteredBy !== undefined && !isByLead && texts.enteredBy(people.nameOf(enteredBy)),
          to.some(isExternal) && texts.addressLimit,
        ]}
      />
      {hasEnded ? null : (
        <div className="actions">
          <PlainButton isCompact onClick={edit}>
            {texts.edit}
          </PlainButton>
          <PlainButton isCompact appearance="subtle" isBusy={remove.isPending} onClick={() => remove.mutate({ id })}>
            {texts.remove}
          </PlainButton>
        </div>
      )}
      <Outcome change={remove} what={texts.removeFailed} />
    </li>
  );
}
