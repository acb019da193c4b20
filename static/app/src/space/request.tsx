import type { ReactElement } from 'react';
import type { SpacePageLink } from '../../../../src/app/contract';
import { announce, openTab } from '../api';
import { openDialog } from '../dialog/open-dialog';
import { approvalTexts } from '../texts/approval';
import { spaceTexts as texts } from '../texts/space';
import { PlainButton } from '../ui/plain-button';

type Props = { page: SpacePageLink; definitionId?: string; onRequested: () => void };

export function requestApproval({ page, definitionId, onRequested }: Props): void {
  openDialog('start', { pageId: page.id, definitionId }, (result) => {
    if (result === undefined) return;
    // The viewer chose to see a running approval instead.
    if (result.change === undefined) return void openTab(page.url);
    const { definitionName, isDirect } = result.change.approval;
    announce(approvalTexts.done.start({ definitionName, isDirect }));
    onRequested();
  });
}

export const RequestButton = (props: Props): ReactElement => (
  <PlainButton isCompact aria-label={texts.requestFor(props.page.title)} onClick={() => requestApproval(props)}>
    {texts.request}
  </PlainButton>
);
