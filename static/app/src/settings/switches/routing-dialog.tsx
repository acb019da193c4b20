import Button from '@atlaskit/button/new';
import { type UseQueryOptions, useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Answer, SwitchPosition, SwitchPreview, SwitchView } from '../../../../../src/app/contract';
import { query, useChange, whenAccepted } from '../../api';
import { switchesTexts as texts } from '../../texts/switches';
import { Answered, Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import layout from '../../ui/layout.module.css';
import { SwitchImpact } from './switch-impact';

type Props = {
  target: Omit<SwitchView, 'related'>;
  wanted: SwitchPosition;
  want: (position: SwitchPosition | undefined) => void;
};

/** The dialog can be confirmed before its preview loads, because stopping must work even when Jira is slow. */
export function RoutingDialog({ target, wanted, want }: Props): ReactElement {
  const { kind, id, name, position } = target;
  const asked: UseQueryOptions<Answer<SwitchPreview>> =
    kind === 'space' ? query('routing/preview-switch', { space: id }) : query('switches/preview', { kind, id });
  const preview = useQuery({ ...asked, gcTime: 0, refetchOnWindowFocus: false });
  const change = useChange(kind === 'space' ? 'routing/switch' : 'pools/switch', {
    done: texts.done[wanted](name),
    outdates: ['switches/list', 'routing/get', 'unrouted/count', 'routing/spaces', 'routing/check'],
  });
  const isShadow = wanted === 'off' ? undefined : wanted === 'shadow';
  const input = kind === 'space' ? { space: id, isOn: wanted !== 'off', isShadow } : { id, position: wanted };
  const close = (): void => want(undefined);
  return (
    <FormDialog
      title={texts.title[wanted](name)}
      confirm={texts.confirm[wanted]}
      appearance={position === 'on' ? 'warning' : 'primary'}
      width="medium"
      isSending={change.isPending}
      send={() => change.mutate(input, whenAccepted(close))}
      close={close}
    >
      <div className={layout.stack}>
        <Outcome change={change} what={texts.failed} />
        <p>{wanted === 'off' ? texts[kind].off : texts[wanted]}</p>
        {kind === 'pool' && wanted === 'shadow' ? <p>{texts.rulesBelow}</p> : null}
        <Answered query={preview} what={texts.what.preview}>
          {(found) => <SwitchImpact target={target} wanted={wanted} preview={found} />}
        </Answered>
        {position === 'off' && wanted === 'on' ? (
          <div>
            <Button onClick={() => want('shadow')}>{texts.shadowFirst}</Button>
          </div>
        ) : null}
      </div>
    </FormDialog>
  );
}
