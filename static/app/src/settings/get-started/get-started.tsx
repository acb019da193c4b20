import Button from '@atlaskit/button/new';
import ExternalIcon from '@atlaskit/icon/core/link-external';
import SectionMessage from '@atlaskit/section-message';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import { CONNECT_CONFLUENCE } from '../../../../../src/base/shared/known-states';
import { openTab, outdate, query, useAnswer, useChange } from '../../api';
import { AppLink } from '../../frame/app-link';
import { to } from '../../frame/destinations';
import { PageHeading } from '../../frame/page-heading';
import { setupTexts as texts } from '../../texts/get-started';
import { Answered, Outcome } from '../../ui/feedback';
import layout from '../../ui/layout.module.css';
import { SwitchedToSlack } from '../preferences/mechanism';
import { FirstCheck } from '../site-check/first-check';
import styles from './get-started.module.css';
import { isConnected, type Setup, slackUrlOf, stepsOf, usesSlack } from './progress';
import { SetupSteps } from './setup-steps';

/** Enough for Slack to open Baton, and to report that with an event. */
const EVENT_WAIT_MS = 15_000;

export function GetStarted(): ReactElement {
  const [isByHand, setByHand] = useState(false);
  const [expectsEvent, setExpectsEvent] = useState(false);
  const reads = [
    useAnswer('slack/get'),
    useAnswer('setup/get'),
    useAnswer('definitions/list', {}),
    useAnswer('direct/get'),
    useAnswer('trial/get'),
  ] as const;
  const [{ data: slack }, { data: choices }, { data: definitions }, { data: direct }, { data: trial }] = reads;
  const setup =
    slack?.ok && choices?.ok && definitions?.ok && direct?.ok && trial?.ok
      ? {
          slack: slack.value,
          choices: choices.value,
          definitions: definitions.value,
          allowsDirect: direct.value.isOn,
          trial: trial.value,
          isByHand,
        }
      : undefined;
  const steps = setup ? stepsOf(setup) : [];
  const done = steps.filter(({ isDone }) => isDone).length;
  const unanswered = reads.find(({ data, isError }) => isError || !data?.ok);

  function openSlack(url: string): void {
    void openTab(url);
    setTimeout(() => outdate(['site-check/get']).then(() => setExpectsEvent(true)), EVENT_WAIT_MS);
  }

  return (
    <>
      <PageHeading title={texts.title} lead={setup && done === steps.length ? texts.finished : undefined}>
        <span className="secondary" role="status">
          {setup && texts.progress(done, steps.length)}
        </span>
      </PageHeading>
      {setup && (
        <div className={layout.stack}>
          <SetupSteps setup={setup} />
          {done === steps.length && <SetupComplete setup={setup} openSlack={openSlack} />}
          {setup.choices.wasEmailOnly && <SwitchedToSlack slack={setup.slack} />}
          {!isConnected(setup.slack) && <Alternatives setup={setup} setByHand={setByHand} />}
          <FirstCheck expectsEvent={expectsEvent} />
        </div>
      )}
      {unanswered && (
        <Answered<unknown> query={unanswered} what={texts.what}>
          {() => null}
        </Answered>
      )}
    </>
  );
}

function SetupComplete({ setup, openSlack }: { setup: Setup; openSlack: (url: string) => void }): ReactElement {
  const { data } = useQuery({
    ...query('trial/suggest'),
    // The admin connects Confluence in another tab.
    refetchOnWindowFocus: ({ state }) => state.data?.ok === true && !state.data.value.hasConfluence,
  });
  const hasConfluence = data?.ok ? data.value.hasConfluence : undefined;
  const directText = hasConfluence ? texts.ready.direct : texts.ready.directInJira;
  return (
    <SectionMessage appearance="success" title={texts.ready.title}>
      <p>{setup.allowsDirect ? directText : texts.ready.text}</p>
      {hasConfluence === false && (
        <p>
          {texts.ready.noPages} {CONNECT_CONFLUENCE}
        </p>
      )}
      {usesSlack(setup) && <p>{texts.ready.collaborator}</p>}
      <div className={`actions ${styles.next}`}>
        {usesSlack(setup) && (
          <Button appearance="primary" iconAfter={ExternalIcon} onClick={() => openSlack(slackUrlOf(setup.slack))}>
            {texts.ready.slack}
          </Button>
        )}
        <AppLink to={to.settings('approvals')}>
          {setup.definitions.length === 0 ? texts.ready.firstDefinition : texts.ready.approvals}
        </AppLink>
        <AppLink to={to.settings('routing')}>{texts.ready.routing}</AppLink>
      </div>
    </SectionMessage>
  );
}

type AlternativesProps = { setup: Setup; setByHand: (isByHand: boolean) => void };

function Alternatives({ setup, setByHand }: AlternativesProps): ReactElement {
  const { isByHand } = setup;
  const { isEmailOnly } = setup.choices;
  const needsApp = stepsOf(setup).some(({ id, isDone }) => id === 'app' && !isDone);
  const choose = useChange('setup/choose', { updates: 'setup/get', outdates: ['mechanism/get'] });
  return (
    <div className={styles.otherWays}>
      {needsApp && (
        <p>
          {isByHand ? texts.hasToken : texts.noToken}{' '}
          <button type="button" className="link" onClick={() => setByHand(!isByHand)}>
            {isByHand ? texts.useToken : texts.byHand}
          </button>
        </p>
      )}
      <p>
        {isEmailOnly ? texts.emailOnly : texts.noSlack}{' '}
        <button type="button" className="link" onClick={() => choose.mutate({ isEmailOnly: !isEmailOnly })}>
          {isEmailOnly ? texts.useSlack : texts.useEmail}
        </button>
        <br />
        {texts.emailLimit}
      </p>
      <Outcome change={choose} what={texts.notSaved} />
    </div>
  );
}
