import Button from '@atlaskit/button/new';
import ExternalIcon from '@atlaskit/icon/core/link-external';
import SectionMessage from '@atlaskit/section-message';
import { type ReactElement, useState } from 'react';
import { useAnswer, useChange, whenAccepted } from '../../api';
import { setupTexts as texts } from '../../texts/get-started';
import { slackTexts } from '../../texts/slack';
import { Outcome } from '../../ui/feedback';
import { refusalAt } from '../../ui/refusals';
import { DeliveryModeField } from '../slack-setup/behavior';
import { DefaultChannel } from '../slack-setup/channel-field';
import { useConnectFlow } from '../slack-setup/connect';
import { CredentialsForm } from '../slack-setup/credentials-form';
import { TextForm } from '../text-form';
import styles from './get-started.module.css';
import { type StepProps, workspaceOf } from './progress';

export const AppStep = ({ setup, close }: StepProps): ReactElement => (
  <CredentialsForm slack={setup.slack} submit={texts.next} close={close} />
);

export function WorkspaceStep({ setup }: StepProps): ReactElement {
  const { begin, isBusy, status } = useConnectFlow();
  const lost = workspaceOf(setup.slack);
  return (
    <>
      {!isBusy && <p>{lost ? texts.workspace.lost(lost.name) : texts.workspace.intro}</p>}
      {status}
      {!isBusy && (
        <div className="actions">
          <Button appearance="primary" iconAfter={ExternalIcon} onClick={() => begin(lost?.teamId)}>
            {slackTexts.connect.button}
          </Button>
        </div>
      )}
    </>
  );
}

/**
 * Always asks before linking the installer's Slack user, because the admin may have forwarded the consent page to a
 * colleague who can install apps.
 */
export function OwnSlackUser(): ReactElement | null {
  const { data, refetch, isFetching } = useAnswer('setup/me');
  const link = useChange('setup/link-me', { updates: 'setup/me' });
  if (!data?.ok || data.value.state === 'unknown') return null;
  if (data.value.state === 'found') return <span className="secondary">{texts.workspace.linked(data.value.name)}</span>;
  const { installer } = data.value;
  return (
    <div className={styles.remedy}>
      <SectionMessage appearance="warning">
        <p>{installer ? texts.workspace.isInstaller(installer) : texts.workspace.missing}</p>
        <div className="actions">
          {installer && (
            <Button isLoading={link.isPending} onClick={() => link.mutate()}>
              {texts.workspace.linkMe(installer)}
            </Button>
          )}
          <Button isLoading={isFetching} onClick={() => refetch()}>
            {texts.workspace.checkAgain}
          </Button>
        </div>
      </SectionMessage>
      <Outcome change={link} what={texts.notSaved} />
    </div>
  );
}

export function DeliveryStep({ setup: { slack }, close }: StepProps): ReactElement {
  const [delivery, setDelivery] = useState(slack.settings.delivery);
  const save = useChange('slack/save-settings', { updates: 'slack/get' });
  const choose = useChange('setup/choose', { updates: 'setup/get' });
  const workspace = workspaceOf(slack);
  const needsChannel = delivery !== 'direct' && workspace?.defaultChannel === undefined;
  const finish = (): void => choose.mutate({ isDeliveryChosen: true }, whenAccepted(close));
  return (
    <TextForm
      label={texts.delivery.title}
      submit={texts.next}
      isSending={save.isPending || choose.isPending}
      send={() => save.mutate({ ...slack.settings, delivery }, whenAccepted(finish))}
    >
      <DeliveryModeField
        error={needsChannel && refusalAt(save.data, 'delivery') ? texts.delivery.needsChannel : undefined}
        value={delivery}
        onChange={setDelivery}
      />
      {delivery !== 'direct' && workspace && <DefaultChannel connection={workspace} />}
      <Outcome change={save} what={texts.notSaved} inputs={['delivery']} />
      <Outcome change={choose} what={texts.notSaved} />
    </TextForm>
  );
}
