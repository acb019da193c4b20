import Button from '@atlaskit/button/new';
import { type ReactElement, useState } from 'react';
import type { NewLinkView, PersonPageView, PersonView } from '../../../../../src/app/contract';
import { announce, useChange, whenAccepted } from '../../api';
import { useNavigation } from '../../frame/navigation';
import { firstNameOf, fullNameOf } from '../../people/account';
import { type PeopleNames, usePeople } from '../../people/people';
import { personTexts } from '../../texts/person';
import { accountTexts } from '../../texts/slack-accounts';
import { formatInstant } from '../../ui/dates';
import { Outcome } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { FormDialog } from '../../ui/form-dialog';
import { refusalAt } from '../../ui/refusals';
import { Message } from '../../ui/status';
import { TextField } from '../../ui/text-field';
import styles from './people.module.css';
import { PERSON_READS } from './reads';

const texts = personTexts.slack;

function noteOn({ status, slack: { state, slack, reason, isLinkedTwice } }: PersonPageView): string {
  if (slack !== undefined && isLinkedTwice) return texts.linkedTwice(slack.user);
  if (slack !== undefined && reason !== undefined) return texts.deactivated(slack.user, slack.workspace);
  if (slack !== undefined) return (state === 'linked' ? texts.linked : texts.matched)(slack.user, slack.workspace);
  if (state === 'not-known') return accountTexts.unknown;
  return status === 'active' ? texts.none : accountTexts.notLinked;
}

function explain({ trust, since, by, reason }: PersonView, { nameOf }: PeopleNames): string | undefined {
  if (trust === undefined) return reason;
  if (since === undefined || by === undefined) return texts.byEmail;
  return trust === 'verified' ? texts.bySelf(formatInstant(since)) : texts.byAdmin(nameOf(by), formatInstant(since));
}

export function SlackLink({ person, link }: { person: PersonPageView; link: () => void }): ReactElement {
  const { accountId, status, slack } = person;
  const [, part] = useNavigation().below;
  const people = usePeople([slack.by]);
  const remove = useChange('people/remove', { done: accountTexts.removed, outdates: PERSON_READS });
  return (
    <Fold title={texts.title} note={noteOn(person)} startsOpen={part === 'slack'}>
      <section className={styles.unfolded} aria-label={texts.title}>
        <p className="secondary">{explain(slack, people)}</p>
        <Outcome change={remove} what={accountTexts.notRemoved} />
        <div>
          {slack.state === 'linked' ? (
            <Button isLoading={remove.isPending} onClick={() => remove.mutate({ accountId })}>
              {accountTexts.remove}
            </Button>
          ) : null}
          {slack.state !== 'linked' && status === 'active' ? (
            <Button onClick={link}>{slack.state === 'matched' ? texts.relink : texts.link}</Button>
          ) : null}
        </div>
      </section>
    </Fold>
  );
}

export function LinkDialog({ person, close }: { person: PersonPageView; close: () => void }): ReactElement {
  const [slackUser, setSlackUser] = useState('');
  const [toConfirm, setToConfirm] = useState<NewLinkView>();
  const link = useChange('people/link', { outdates: PERSON_READS });

  function send(): void {
    link.mutate(
      { accountId: person.accountId, slackUser, shown: toConfirm && [toConfirm.shown] },
      whenAccepted((answer) => {
        if (answer.toConfirm !== undefined) return setToConfirm(answer.toConfirm);
        announce(texts.done);
        close();
      }),
    );
  }

  function type(text: string): void {
    setSlackUser(text);
    setToConfirm(undefined);
  }

  return (
    <FormDialog
      title={texts.dialog(fullNameOf(person))}
      confirm={toConfirm?.owner === undefined ? texts.confirm : texts.confirmAnyway}
      isSending={link.isPending}
      send={send}
      close={close}
    >
      <TextField
        label={texts.user}
        hint={texts.hint(firstNameOf(person))}
        error={refusalAt(link.data, 'slackUser')}
        autoComplete="off"
        value={slackUser}
        onChange={type}
      />
      {toConfirm && <Question link={toConfirm} />}
      <Outcome change={link} what={texts.failed} inputs={['slackUser']} />
    </FormDialog>
  );
}

const Question = ({ link: { account, slackUser, owner } }: { link: NewLinkView }): ReactElement => (
  <div className="field">
    <Message tone="warning" title={owner && accountTexts.someoneElses(owner)}>
      <p>{owner === undefined ? texts.changed(slackUser) : accountTexts.ifLinked(owner, account)}</p>
    </Message>
  </div>
);
