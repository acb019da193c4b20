import Button from '@atlaskit/button/new';
import ExternalIcon from '@atlaskit/icon/core/link-external';
import { type ReactElement, useId, useRef } from 'react';
import type { Answer, SlackView } from '../../../../../src/app/contract';
import { openTab, outdate, useChange, useSlackChange } from '../../api';
import { changedMembers } from '../../form/changed';
import { slackAppTexts as texts } from '../../texts/slack-app';
import { Outcome, Refusal } from '../../ui/feedback';
import { Fold } from '../../ui/fold';
import { refusalAt } from '../../ui/refusals';
import { TextField } from '../../ui/text-field';
import { SecretField, TextForm } from '../text-form';
import styles from './app-form.module.css';

export const YOUR_APPS_URL = 'https://api.slack.com/apps';

type Props = Pick<SlackView, 'app'>;

/** Creates the Slack app with a configuration token, or updates it once it exists. */
export function AppForm({ app, isSubtle }: Props & { isSubtle?: boolean }): ReactElement {
  const tokenId = useId();
  // The second half of a double-click can come before `isPending` is rendered.
  const isSending = useRef(false);
  const save = useChange(app.exists ? 'slack/update-app' : 'slack/create-app', {
    done: app.exists ? texts.updated : undefined,
    updates: 'slack/get',
    // The cache would keep the token.
    gcTime: 0,
  });
  const isAnother = !app.exists && app.unfinished === 'creation';
  const action = app.exists ? texts.update : texts.create;

  function getToken(): void {
    document.getElementById(tokenId)?.focus();
    void openTab(YOUR_APPS_URL);
  }

  function send(textOf: (name: string) => string, form: HTMLFormElement): void {
    if (isSending.current) return;
    isSending.current = true;
    function onSettled(answer: Answer<SlackView> | undefined): void {
      isSending.current = false;
      // A call that failed may still have created the app.
      if (!answer?.ok) return void outdate(['slack/get']);
      form.reset();
    }
    save.mutate({ token: textOf('token'), ...changedMembers(app, namesIn(textOf)), isAnother }, { onSettled });
  }

  return (
    <TextForm
      label={action}
      submit={isAnother ? texts.createAnother : action}
      isSubtle={isSubtle || isAnother}
      isSending={save.isPending}
      send={send}
    >
      <p>{introOf(app, isAnother)}</p>
      <div className="actions">
        <Button iconAfter={ExternalIcon} onClick={getToken}>
          {isAnother ? texts.openApps : texts.getToken}
        </Button>
      </div>
      <div className={styles.fields}>
        <SecretField
          id={tokenId}
          name="token"
          label={texts.token}
          hint={texts.tokenHint}
          error={refusalAt(save.data, 'token')}
          isRequired
        />
        <NameFields app={app} answer={save.data} />
      </div>
      {/* Outcome's Try again would repeat a creation whose result is unknown. */}
      {save.isError ? (
        <Refusal reason={texts.interrupted} />
      ) : (
        <Outcome change={save} what={texts.notSaved} inputs={['token', 'name', 'command']} />
      )}
    </TextForm>
  );
}

const namesIn = (textOf: (name: string) => string) => ({ name: textOf('name'), command: textOf('command') });

function introOf({ exists, unfinished, name }: SlackView['app'], isAnother: boolean): string {
  if (isAnother) return texts.unconfirmed(name);
  if (unfinished === 'events') return texts.noEvents;
  return exists ? texts.updateIntro : texts.intro;
}

/** The names of an app that is set up by hand. */
export function NamesFold({ app }: Props): ReactElement {
  const save = useSlackChange('slack/save-names', texts.namesSaved);
  return (
    <Fold title={texts.names} note={texts.namesNote(app.name, app.command)} isLazy>
      <TextForm
        label={texts.names}
        submit={texts.saveNames}
        isSubtle
        isSending={save.isPending}
        send={(textOf) => save.mutate(changedMembers(app, namesIn(textOf)))}
      >
        <p>{texts.namesIntro}</p>
        <div className={styles.fields}>
          <NameFields app={app} answer={save.data} />
        </div>
        <Outcome change={save} what={texts.notSaved} inputs={['name', 'command']} />
      </TextForm>
    </Fold>
  );
}

const NameFields = ({ app, answer }: Props & { answer: Answer<unknown> | undefined }): ReactElement => (
  <>
    <TextField
      name="name"
      label={texts.name}
      defaultValue={app.name}
      error={refusalAt(answer, 'name')}
      autoComplete="off"
      isRequired
    />
    <TextField
      name="command"
      label={texts.command}
      hint={texts.commandHint}
      defaultValue={app.command}
      error={refusalAt(answer, 'command')}
      autoComplete="off"
      isRequired
    />
  </>
);
