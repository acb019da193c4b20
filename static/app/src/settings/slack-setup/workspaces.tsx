import Button from '@atlaskit/button/new';
import Lozenge from '@atlaskit/lozenge';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { ConnectionView, SlackView } from '../../../../../src/app/contract';
import { query, useChange, useSlackChange, whenAccepted } from '../../api';
import { useNavigation } from '../../frame/navigation';
import { usePeople } from '../../people/people';
import { slackTexts } from '../../texts/slack';
import { formatInstant } from '../../ui/dates';
import { Answered, Empty, Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import { Menu } from '../../ui/menu';
import { refusalAt } from '../../ui/refusals';
import { TextField } from '../../ui/text-field';
import { useConnectFlow } from './connect';
import { TokenForm } from './credentials';
import { CheckResult } from './self-check';
import styles from './slack.module.css';

const texts = slackTexts.workspaces;

/** Lists the connected workspaces, and lets the admin connect another one. */
export function Workspaces({ slack }: { slack: SlackView }): ReactElement {
  const { connections, most, client } = slack;
  const { begin, isOpening, isWaiting, status } = useConnectFlow(slack);
  const { goTo } = useNavigation();
  const canConnect = client !== undefined && !isWaiting;
  if (client === undefined && connections.length === 0) {
    const setUp = (
      <Button appearance="primary" onClick={() => goTo('get-started')}>
        {texts.setUp}
      </Button>
    );
    return (
      <Empty title={texts.none} action={setUp}>
        {texts.noneText}
      </Empty>
    );
  }
  return (
    <section className={styles.group} aria-label={texts.title}>
      <h2>{texts.title}</h2>
      <div className={styles.workspaces}>
        {connections.map((each) => (
          <Workspace
            key={each.teamId}
            connection={each}
            isBusy={isOpening || isWaiting}
            openConsent={client && (() => begin(each.teamId))}
          />
        ))}
        <div className={styles.line}>
          {canConnect && connections.length < most && (
            <Button isLoading={isOpening} onClick={() => begin()}>
              {slackTexts.connect.button}
            </Button>
          )}
          <p className="secondary">{client ? texts.count(connections.length, most) : texts.needsCredentials}</p>
        </div>
        {status}
      </div>
    </section>
  );
}

const StateLozenge = ({ connection: { state, isUnchecked } }: { connection: ConnectionView }): ReactElement =>
  isUnchecked ? (
    <Lozenge appearance="moved">{texts.unchecked}</Lozenge>
  ) : (
    <Lozenge appearance={state === 'healthy' ? 'success' : 'removed'}>{texts.states[state]}</Lozenge>
  );

const UncheckedAdvice = ({ connection }: { connection: ConnectionView }): ReactElement | null =>
  connection.isUnchecked ? <p>{texts.uncheckedAdvice}</p> : null;

function Installation({ connection: { installedAt, installedBy } }: { connection: ConnectionView }): ReactElement {
  const { nameOf } = usePeople([installedBy]);
  return <p className="subtle">{texts.since(formatInstant(installedAt), installedBy && nameOf(installedBy))}</p>;
}

type WorkspaceProps = {
  connection: ConnectionView;
  isBusy: boolean;
  /** Undefined without the Slack app's credentials. The admin then pastes a bot token instead. */
  openConsent: (() => void) | undefined;
};

function Workspace({ connection, isBusy, openConsent }: WorkspaceProps): ReactElement {
  const { teamId, name, teamName, isDefault, needsAuthorization } = connection;
  const [open, setOpen] = useState<'token' | 'rename' | 'remove'>();
  const makeDefault = useSlackChange('slack/set-default', texts.madeDefault(name));
  const check = useChange('slack/check', { outdates: ['slack/get'] });
  const close = (): void => setOpen(undefined);
  const authorize = !isBusy && (openConsent ?? (() => setOpen('token')));
  return (
    <article className="card" aria-label={name}>
      <div className={styles.line}>
        <h3>{name}</h3>
        <StateLozenge connection={connection} />
        {isDefault && <Lozenge>{texts.isDefault}</Lozenge>}
        <p className="subtle">{teamName !== name && texts.inSlack(teamName)}</p>
        {authorize && needsAuthorization && (
          <Button appearance="primary" onClick={authorize}>
            {texts.authorize}
          </Button>
        )}
        <Button isLoading={check.isPending} onClick={() => check.mutate({ teamId })}>
          {slackTexts.check.send}
        </Button>
        <Menu
          name={name}
          items={[
            authorize && { label: texts.authorize, choose: authorize },
            !isDefault && { label: texts.makeDefault, choose: () => makeDefault.mutate({ teamId }) },
            { label: texts.rename, choose: () => setOpen('rename') },
            { label: texts.remove, choose: () => setOpen('remove') },
          ]}
        />
      </div>
      {open === 'token' && <TokenForm close={close} />}
      <UncheckedAdvice connection={connection} />
      <Outcome change={check} what={slackTexts.check.failed} />
      {check.data?.ok && (
        <>
          <Installation connection={connection} />
          <CheckResult result={check.data.value} />
        </>
      )}
      <Outcome change={makeDefault} what={texts.notChanged} />
      {open === 'rename' && <RenameDialog connection={connection} close={close} />}
      {open === 'remove' && <RemoveDialog connection={connection} close={close} />}
    </article>
  );
}

type DialogProps = { connection: ConnectionView; close: () => void };

function RenameDialog({ connection, close }: DialogProps): ReactElement {
  const rename = useSlackChange('slack/rename', texts.renamed);
  const [name, setName] = useState(connection.name);
  return (
    <FormDialog
      title={texts.renameOf(connection.name)}
      confirm={texts.rename}
      isSending={rename.isPending}
      send={() => rename.mutate({ teamId: connection.teamId, name }, whenAccepted(close))}
      close={close}
    >
      <TextField
        label={texts.name}
        hint={texts.nameHint}
        error={refusalAt(rename.data, 'name')}
        maxLength={80}
        value={name}
        onChange={setName}
      />
      <Outcome change={rename} what={texts.notChanged} inputs={['name']} />
    </FormDialog>
  );
}

function RemoveDialog({ connection: { teamId, name }, close }: DialogProps): ReactElement {
  const remove = useSlackChange('slack/delete', texts.removed(name));
  // Each count reads many messages, and an earlier one would be out of date.
  const openRequests = useQuery({
    ...query('slack/open-requests', { teamId }),
    gcTime: 0,
    refetchOnWindowFocus: false,
  });
  const channels = useQuery({ ...query('slack/channels-in-use'), staleTime: 0, refetchOnWindowFocus: false });
  return (
    <FormDialog
      title={texts.removeOf(name)}
      confirm={texts.remove}
      appearance="warning"
      isSending={remove.isPending}
      send={() => remove.mutate({ teamId }, whenAccepted(close))}
      close={close}
    >
      <Answered query={openRequests} what={texts.openRequests}>
        {({ count, isCut }) => <p>{texts.askedAgain(count, isCut)}</p>}
      </Answered>
      <Answered query={channels} what={texts.channelsInUse}>
        {(all) => {
          const lost = texts.lostChannels(all, teamId);
          return lost === '' ? null : <p>{lost}</p>;
        }}
      </Answered>
      <p>{texts.removeText}</p>
      <Outcome change={remove} what={texts.notChanged} />
    </FormDialog>
  );
}
