import InformationIcon from '@atlaskit/icon/core/status-information';
import WarningIcon from '@atlaskit/icon/core/status-warning';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useEffect } from 'react';
import type { Answer, SlackView } from '../../../../src/app/contract';
import { outdate, queries, query } from '../api';
import styles from '../frame/frame.module.css';
import { useNavigation } from '../frame/navigation';
import { settingsTexts as texts } from '../texts/settings';
import { isDisrupted, useRefreshWhile } from './refresh';

/** Jira's sidebar can't show a badge on Health, so every page shows a warning when messages aren't being delivered. */
export const OutageLine = ({ route }: { route: string }): ReactElement | null =>
  route === 'health' ? null : (
    <div className={styles.notice}>
      <Outage route={route} />
    </div>
  );

function Outage({ route }: { route: string }): ReactElement | null {
  const { data } = useQuery(query('health/services'));
  useRefreshWhile(isDisrupted(data), ['health/services']);
  const services = data?.ok ? data.value : [];
  const lacksSlack = services.some(({ service, state }) => service === 'slack' && state === 'not-set-up');
  // The page below may still show a workspace as connected.
  useEffect(() => {
    if (lacksSlack && isShownAsConnected()) void outdate(['slack/get']);
  }, [lacksSlack]);

  // This comes first, because a message that waits doesn't arrive by email either.
  const [product, otherProduct] = services[0]?.waitsFor ?? [];
  if (product !== undefined) {
    const text = texts.waitingFor[otherProduct ? 'both' : product];
    return <Line appearance="warning" text={text} link={texts.seeHealth} to="health" />;
  }
  const [down, second] = services.filter(({ state }) => state === 'down');
  if (down !== undefined) {
    return (
      <Line appearance="warning" text={texts.down[second ? 'both' : down.service]} link={texts.seeHealth} to="health" />
    );
  }
  return lacksSlack && route !== 'get-started' && route !== 'slack' ? <NoSlackLine /> : null;
}

function isShownAsConnected(): boolean {
  const slack = queries.getQueryData<Answer<SlackView>>(query('slack/get').queryKey);
  return slack?.ok === true && slack.value.connections.some(({ state }) => state === 'healthy');
}

/** No workspace works. One that is still listed has lost its access, which takes another repair than a first setup. */
function NoSlackLine(): ReactElement | null {
  const { data: setup } = useQuery(query('setup/get'));
  const { data: slack } = useQuery(query('slack/get'));
  if (!setup?.ok || !slack?.ok || setup.value.isEmailOnly) return null;
  if (slack.value.connections.length > 0)
    return <Line appearance="warning" text={texts.disconnected} link={texts.authorize} to="slack" />;
  return <Line appearance="information" text={texts.notConnected} link={texts.setUp} to="get-started" />;
}

type LineProps = { appearance: 'warning' | 'information'; text: string; link: string; to: string };

function Line({ appearance, text, link, to }: LineProps): ReactElement {
  const { goTo } = useNavigation();
  const Icon = appearance === 'warning' ? WarningIcon : InformationIcon;
  return (
    <p role="status" data-appearance={appearance}>
      <Icon label="" size="small" color={`var(--ds-icon-${appearance})`} />
      <span>
        {text}{' '}
        <button type="button" className="link" onClick={() => goTo(to)}>
          {link}
        </button>
      </span>
    </p>
  );
}
