import type { ReactElement } from 'react';
import { useNavigation } from '../../frame/navigation';
import { PageHeading, PageNotices } from '../../frame/page-heading';
import { Sections } from '../../frame/sections';
import { settingsTexts } from '../../texts/settings';
import { siteCheckTexts } from '../../texts/site-check';
import { switchesTexts } from '../../texts/switches';
import { SiteCheck, SiteCheckActions } from '../site-check/site-check';
import { useReport } from '../site-check/use-report';
import { useSiteCheck } from '../site-check/use-site-check';
import { Switches } from '../switches/switches';
import { Health } from './health';

const { label, overview, switches } = switchesTexts.tabs;

export function HealthPage(): ReactElement {
  const { below } = useNavigation();
  const siteCheck = { check: useSiteCheck(), report: useReport() };
  return (
    <>
      <PageHeading title={settingsTexts.titles.health} hasOwnNotices>
        {below[0] === 'site-check' && <SiteCheckActions {...siteCheck} />}
      </PageHeading>
      <Sections
        route="health"
        label={label}
        sections={[
          { id: 'overview', label: overview, content: <Health /> },
          { id: 'site-check', label: siteCheckTexts.title, content: <SiteCheck {...siteCheck} /> },
          { id: 'switches', label: switches, content: <Switches /> },
        ]}
      >
        <PageNotices />
      </Sections>
    </>
  );
}
