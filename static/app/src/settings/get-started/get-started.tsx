import Button from '@atlaskit/button/new';
import ExternalIcon from '@atlaskit/icon/core/link-external';
import SectionMessage from '@atlaskit/section-message';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import { CONNECT_CONFLUENCE } from '../../../../../src/base/shared/known-states';
import { openTab, outdate, query, UNCACHED, useAnswer, useChange } from '../../api';
import { AppLink } from '../../frame/app-link';
import { to } from '../../frame/destinations';
import { PageHeading } from '../../frame/page-heading';
import { setupTexts as texts } from '../../texts/get-started';
import { Answered, Loading, Outcome } from '../../ui/feedback';
import layout from '../../ui/layout.module.css';
import { SwitchedToSlack } from '../preferences/mechanism';
import { FirstCheck } from '../site-check/first-check';
import { SampleRequest } from '../slack-setup/sample-request';
import styles from './get-started.module.css';
import { isConnected, type Lookups, type Setup, slackUrlOf, stepsOf, usesSlack } from './progress';
import { SetupSteps } from './setup-steps';
import { useLookups } from './use-lookups';

/** Enough for Slack to open Baton, and to report that with an event. */
const EVENT_WAIT_MS = 15_000;

export function GetStarted(): ReactElement {
  const [isByHand, setByHand] = useState(false);
  const reads = [
    useQuery({ ...query('slack/get'), ...UNCACHED }),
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
  const lookups = useLookups(setup);
  const steps = setup ? stepsOf(setup) : [];
  const done = steps.filter(({ isDone }) => isDone).length;
  const unanswered = reads.find(({ data, isError }) => isError || !data?.ok);

  return (
    <>
      <PageHeading title={texts.title} lead={leadOf(setup)}>
        <span className="secondary" role="status">
          {setup && texts.progress(done, steps.length)}
        </span>
      </PageHeading>
      {setup && lookups && <LoadedSetup setup={setup} lookups={lookups} setByHand={setByHand} />}
      {unanswered === undefined && lookups === undefined && <Loading what={texts.what} />}
      {unanswered && (
        <Answered<unknown> query={unanswered} what={texts.what}>
          {() => null}
        </Answered>
      )}
    </>
  );
}

const isFinished = (setup: Setup): boolean => stepsOf(setup).every(({ isDone }) => isDone);

function leadOf(setup: Setup | undefined): string | undefined {
  if (setup === undefined) return texts.lead;
  if (isFinished(setup)) return texts.finished;
  return usesSlack(setup) ? texts.lead : undefined;
}

function LoadedSetup({ setup, lookups, setByHand }: AlternativesProps & { lookups: Lookups }): ReactElement {
  const [expectsEvent, setExpectsEvent] = useState(false);
  // Beside "Select Approve in Slack", people take the sample's button for the real one.
  const showsSample = usesSlack(setup) && !isFinished(setup) && setup.trial.state !== 'waiting';

  function openSlack(url: string): void {
    void openTab(url);
    setTimeout(() => outdate(['site-check/get']).then(() => setExpectsEvent(true)), EVENT_WAIT_MS);
  }

  return (
    <div className={layout.stack}>
      <div className={showsSample ? styles.withSample : undefined}>
        <SetupSteps setup={setup} lookups={lookups} />
        {showsSample && <SampleRequest caption={texts.sample} settings={setup.slack.settings} />}
      </div>
      {/* Stays mounted, because the site check may be running. */}
      <div hidden={!lookups.isComplete}>
        <div className={layout.stack}>
          {isFinished(setup) && (
            <SetupComplete setup={setup} hasConfluence={lookups.suggestion?.hasConfluence} openSlack={openSlack} />
          )}
          {setup.choices.wasEmailOnly && <SwitchedToSlack slack={setup.slack} />}
          {!isConnected(setup.slack) && <Alternatives setup={setup} setByHand={setByHand} />}
          <FirstCheck expectsEvent={expectsEvent} />
        </div>
      </div>
    </div>
  );
}

type CompleteProps = { setup: Setup; hasConfluence: boolean | undefined; openSlack: (url: string) => void };

function SetupComplete({ setup, hasConfluence, openSlack }: CompleteProps): ReactElement {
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
        </button>{' '}
        <span role="status">{choose.isPending && texts.saving}</span>
        {isEmailOnly && <span className={styles.limit}>{texts.emailLimit}</span>}
      </p>
      <Outcome change={choose} what={texts.notSaved} />
    </div>
  );
}
