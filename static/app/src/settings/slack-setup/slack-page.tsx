import type { ReactElement } from 'react';
import { knownKey } from '../../frame/address';
import { useNavigation } from '../../frame/navigation';
import { settingsTexts } from '../../texts/settings';
import { slackTexts } from '../../texts/slack';
import { Tabs } from '../../ui/tab-list';
import { HistoryTab } from '../history/history-page';
import { Slack } from './slack';

export function SlackPage(): ReactElement {
  const { below, goTo } = useNavigation();
  const tab = knownKey(slackTexts.tabs, below[0]) ?? 'general';
  return (
    <Tabs
      label={settingsTexts.titles.slack}
      tabs={Object.entries(slackTexts.tabs).map(([id, label]) => ({ id, label }))}
      open={tab}
      onOpen={(id) => goTo(`slack/${id}`)}
    >
      {tab === 'general' ? <Slack /> : <HistoryTab tab="messages" route="slack/history" />}
    </Tabs>
  );
}
