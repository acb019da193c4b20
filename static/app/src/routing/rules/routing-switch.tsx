import Button from '@atlaskit/button/new';
import SectionMessage from '@atlaskit/section-message';
import { type ReactElement, useState } from 'react';
import type { SwitchPosition } from '../../../../../src/app/contract';
import type { SpaceSummary } from '../../../../../src/assignments/settings/contract';
import { RoutingDialog } from '../../settings/switches/routing-dialog';
import { routingSwitchTexts as texts } from '../../texts/rules';
import { switchesTexts } from '../../texts/switches';
import styles from '../routing.module.css';

type Props = { space: SpaceSummary };

/** Stops and resumes routing in a space, independently of the draft. */
export function RoutingSwitch({ space }: Props): ReactElement {
  const [wanted, want] = useState<SwitchPosition>();
  const running = space.isShadow ? 'shadow' : 'on';
  const target = { kind: 'space', id: space.id, name: space.key, position: space.isOn ? running : 'off' } as const;
  return (
    <>
      <State space={space} want={want} />
      {wanted === undefined ? null : <RoutingDialog key={wanted} target={target} wanted={wanted} want={want} />}
    </>
  );
}

function State({
  space: { key, isOn, isShadow },
  want,
}: Props & { want: (position: SwitchPosition) => void }): ReactElement {
  const turnOn = <Button onClick={() => want('on')}>{texts.resume}</Button>;
  const turnOff = (
    <Button appearance="subtle" onClick={() => want('off')}>
      {texts.stop}
    </Button>
  );
  if (!isOn) {
    return (
      <SectionMessage appearance="warning" title={texts.stopped(key)}>
        <p>{texts.stoppedHint}</p>
        <div className="actions">{turnOn}</div>
      </SectionMessage>
    );
  }
  if (isShadow) {
    return (
      <SectionMessage appearance="discovery" title={switchesTexts.inRouting.shadow(key)}>
        <p>{switchesTexts.shadow}</p>
        <div className="actions">
          {turnOn}
          {turnOff}
        </div>
      </SectionMessage>
    );
  }
  return (
    <div className={styles.bar}>
      <p className="secondary">{texts.onHint}</p>
      {turnOff}
    </div>
  );
}
