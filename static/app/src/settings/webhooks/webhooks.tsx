import Button from '@atlaskit/button/new';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useRef, useState } from 'react';
import type { Answer, WebhooksView } from '../../../../../src/app/contract';
import { query } from '../../api';
import { polled } from '../../polling/polled';
import { webhooksTexts as texts } from '../../texts/webhooks';
import { Answered, Empty } from '../../ui/feedback';
import layout from '../../ui/layout.module.css';
import { WebhookCard } from './webhook-card';
import { WebhookDialog } from './webhook-dialog';

/** The page polls at this interval while events are being delivered. */
const REFRESH_MS = 10_000;
const isSending = ({ webhooks }: WebhooksView): boolean =>
  webhooks.some(({ waiting, isPaused }) => waiting.count > 0 && !isPaused);

export function Webhooks(): ReactElement {
  const list = useQuery({
    ...query('webhooks/list'),
    ...polled<Answer<WebhooksView>>(({ data }) => (data?.ok && isSending(data.value) ? REFRESH_MS : false)),
  });
  return (
    <Answered query={list} what={texts.what}>
      {(view) => <List {...view} />}
    </Answered>
  );
}

function List({ webhooks, groups, max }: WebhooksView): ReactElement {
  const [isAdding, setAdding] = useState(false);
  const [secrets, setSecrets] = useState<Readonly<Record<string, string | undefined>>>({});
  const addButton = useRef<HTMLButtonElement>(null);
  const showSecret = (id: string, secret: string | undefined): void =>
    setSecrets((shown) => ({ ...shown, [id]: secret }));
  const isFull = webhooks.length >= max;
  return (
    <>
      <div className={layout.header}>
        <p className="secondary">{isFull ? texts.full(max) : texts.intro}</p>
        <Button ref={addButton} appearance="primary" isDisabled={isFull} onClick={() => setAdding(true)}>
          {texts.add}
        </Button>
      </div>
      {webhooks.length === 0 ? (
        <Empty title={texts.empty}>{texts.emptyHint}</Empty>
      ) : (
        <ul className={layout.stack}>
          {webhooks.map((each) => (
            <WebhookCard
              key={each.id}
              webhook={each}
              groups={groups}
              secret={secrets[each.id]}
              showSecret={(secret) => showSecret(each.id, secret)}
              deleted={() => addButton.current?.focus()}
            />
          ))}
        </ul>
      )}
      {isAdding ? <WebhookDialog groups={groups} created={showSecret} close={() => setAdding(false)} /> : null}
    </>
  );
}
