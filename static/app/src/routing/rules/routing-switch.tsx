import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import { type ReactElement, useState } from 'react';
import type { SpaceSummary } from '../../../../../src/assignments/api/contract';
import { useChange, whenAccepted } from '../../api';
import { routingSwitchTexts as texts } from '../../texts/rules';
import { switchesTexts } from '../../texts/switches';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import styles from '../routing.module.css';

/** Stops and resumes routing in a space at once, whatever the draft says. */
export function RoutingSwitch({ space: { key, isOn, isShadow, version } }: { space: SpaceSummary }): ReactElement {
  const [isAsking, setAsking] = useState(false);
  const change = useChange('routing/switch', {
    done: (space) =>
      space.isOn && space.isShadow ? switchesTexts.inRouting.shadow(key) : (space.isOn ? texts.on : texts.stopped)(key),
    outdates: ['routing/get', 'routing/spaces'],
  });
  const close = (): void => setAsking(false);
  const turn = (on: boolean): void => change.mutate({ space: key, isOn: on }, whenAccepted(close));

  if (version > 0 && !isOn) {
    return (
      <SectionMessage appearance="warning" title={texts.stopped(key)}>
        <p>{texts.stoppedHint}</p>
        <div className="actions">
          <Button isLoading={change.isPending} onClick={() => turn(true)}>
            {texts.resume}
          </Button>
        </div>
        <Outcome change={change} what={texts.resumeFailed} />
      </SectionMessage>
    );
  }
  if (isShadow) {
    return (
      <SectionMessage appearance="discovery" title={switchesTexts.inRouting.shadow(key)}>
        <p>{switchesTexts.shadow}</p>
        <div className="actions">
          <Button
            isLoading={change.isPending}
            onClick={() => change.mutate({ space: key, isOn: true, isShadow: false })}
          >
            {switchesTexts.confirm.on}
          </Button>
          <Button appearance="subtle" onClick={() => turn(false)}>
            {switchesTexts.confirm.off}
          </Button>
        </div>
        <Outcome change={change} what={switchesTexts.failed} />
      </SectionMessage>
    );
  }
  return (
    <div className={styles.bar}>
      <p className="secondary">{isOn ? texts.onHint : texts.unpublishedHint}</p>
      {isOn ? (
        <Button appearance="subtle" onClick={() => setAsking(true)}>
          {texts.stop}
        </Button>
      ) : null}
      {isAsking ? (
        <FormDialog
          title={texts.stopTitle(key)}
          confirm={texts.stop}
          appearance="warning"
          isSending={change.isPending}
          send={() => turn(false)}
          close={close}
        >
          <p>{texts.stopHint}</p>
          <Outcome change={change} what={texts.stopFailed} />
        </FormDialog>
      ) : null}
    </div>
  );
}
