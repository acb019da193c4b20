import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import { type ReactElement, useState } from 'react';
import type { SpaceSummary } from '../../../../../src/assignments/api/contract';
import { useChange, whenAccepted } from '../../api';
import { switchesTexts } from '../../texts/switches';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import styles from '../routing.module.css';

/** Stops and resumes routing in a space at once, whatever the draft says. */
export function RoutingSwitch({ space: { key, isOn, isShadow, version } }: { space: SpaceSummary }): ReactElement {
  const [isAsking, setAsking] = useState(false);
  const change = useChange('routing/switch', {
    done: (space) =>
      space.isOn && space.isShadow
        ? switchesTexts.inRouting.shadow(key)
        : `Routing in ${key} is ${space.isOn ? 'on' : 'stopped'}`,
    outdates: ['routing/get', 'routing/spaces'],
  });
  const close = (): void => setAsking(false);
  const turn = (on: boolean): void => change.mutate({ space: key, isOn: on }, whenAccepted(close));

  if (version > 0 && !isOn) {
    return (
      <SectionMessage appearance="warning" title={`Routing in ${key} is stopped`}>
        <p>New work items aren’t offered to anyone. You can still edit, test, and publish the rules.</p>
        <div className="actions">
          <Button isLoading={change.isPending} onClick={() => turn(true)}>
            Resume routing
          </Button>
        </div>
        <Outcome change={change} what="Couldn’t resume routing" />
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
      <p className="secondary">
        {isOn ? 'New' : 'Once you publish, new'} work items follow the first rule that matches.
      </p>
      {isOn ? (
        <Button appearance="subtle" onClick={() => setAsking(true)}>
          Stop routing
        </Button>
      ) : null}
      {isAsking ? (
        <FormDialog
          title={`Stop routing in ${key}?`}
          confirm="Stop routing"
          appearance="warning"
          isSending={change.isPending}
          send={() => turn(false)}
          close={close}
        >
          <p>Open offers end, and new work items aren’t offered to anyone. Assignees and rules stay as they are.</p>
          <Outcome change={change} what="Couldn’t stop routing" />
        </FormDialog>
      ) : null}
    </div>
  );
}
