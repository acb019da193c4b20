import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Answer, WebhookDraft } from '../../../../../src/app/contract';
import { announce, ask, outdate } from '../../api';
import { withRequestId } from '../../request-id';
import { webhooksTexts as texts } from '../../texts/webhooks';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import { releaseUnusedHosts } from './hosts';

type Props = { webhook: WebhookDraft; close: () => void };

const replaceOnce = withRequestId((id: string, requestId) => ask('webhooks/replace-secret', { id, requestId }));

export function ReplaceSecret({
  webhook: { id, name },
  close,
  show,
}: Props & { show: (secret: string) => void }): ReactElement {
  const replace = useMutation({
    mutationFn: () => replaceOnce(id),
    onSuccess(answer) {
      if (!answer.ok) return;
      close();
      show(answer.value.secret);
    },
    gcTime: 0,
  });
  return (
    <FormDialog
      title={texts.replace.title(name)}
      confirm={texts.replace.action}
      appearance="warning"
      isSending={replace.isPending}
      send={replace.mutate}
      close={close}
    >
      <p>{texts.replace.hint}</p>
      <Outcome change={replace} what={texts.changeFailed} />
    </FormDialog>
  );
}

export function DeleteWebhook({
  webhook: { id, name },
  close,
  deleted,
}: Props & { deleted: () => void }): ReactElement {
  const remove = useMutation({
    async mutationFn(): Promise<Answer<null>> {
      const answer = await ask('webhooks/delete', { id });
      await releaseUnusedHosts();
      return answer;
    },
    async onSuccess({ ok }) {
      if (!ok) return;
      close();
      announce(texts.remove.done(name));
      await outdate(['webhooks/list']);
      deleted();
    },
    onError: () => void outdate(['webhooks/list']),
  });
  return (
    <FormDialog
      title={texts.remove.title(name)}
      confirm={texts.remove.action}
      appearance="danger"
      isSending={remove.isPending}
      send={remove.mutate}
      close={close}
    >
      <p>{texts.remove.hint}</p>
      <Outcome change={remove} what={texts.changeFailed} />
    </FormDialog>
  );
}
