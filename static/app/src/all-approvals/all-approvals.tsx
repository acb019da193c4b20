import { type ReactElement, useState } from 'react';
import { PageHeading } from '../frame/page-heading';
import { useExport } from '../lists/use-export';
import { allApprovalsTexts as texts } from '../texts/all-approvals';
import { pageTitles } from '../texts/my-approvals';
import { PlainButton } from '../ui/plain-button';
import { Tabs } from '../ui/tab-list';
import { useAddress } from './address';
import { ApprovalList } from './list/approval-list';
import { exportRows } from './list/export';
import { exportPeriod } from './period/export';
import { PeriodDialog } from './period/period-dialog';
import { exportTimes } from './times/export';
import { Times } from './times/times';

const TABS = [
  { id: 'list', label: texts.tabs.list },
  { id: 'time', label: texts.tabs.time },
];

export function AllApprovals(): ReactElement {
  const address = useAddress();
  const csv = useExport((progress) =>
    address.tab === 'list' ? exportRows(address.choices, progress) : exportTimes(address.choices, progress),
  );
  const [isChoosingPeriod, setChoosingPeriod] = useState(false);
  return (
    <>
      <PageHeading title={pageTitles.all}>
        {csv.buttons}
        {address.tab === 'list' && (
          <PlainButton isBusy={csv.isRunning} onClick={() => setChoosingPeriod(true)}>
            {texts.period.start}
          </PlainButton>
        )}
      </PageHeading>
      {isChoosingPeriod && (
        <PeriodDialog
          scope={address.choices}
          onExport={(period) => csv.start((progress) => exportPeriod(period, address.choices, progress))}
          close={() => setChoosingPeriod(false)}
        />
      )}
      {csv.outcome}
      <Tabs label={texts.tabs.label} tabs={TABS} open={address.tab} onOpen={address.openTab}>
        {address.tab === 'list' ? <ApprovalList {...address} /> : <Times {...address} />}
      </Tabs>
    </>
  );
}
