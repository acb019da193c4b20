import Checkbox from '@atlaskit/checkbox';
import { useMutation } from '@tanstack/react-query';
import { type ReactElement, useRef, useState } from 'react';
import type { Answer, EventGroup, WebhookDraft } from '../../../../../src/app/contract';
import { ask, outdate } from '../../api';
import { changedMembers } from '../../form/changed';
import { withRequestId } from '../../request-id';
import { webhooksTexts } from '../../texts/webhooks';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import { refusalAt } from '../../ui/refusals';
import { TextField } from '../../ui/text-field';
import { allowHost } from './hosts';
import styles from './webhooks.module.css';

const texts = webhooksTexts.form;

type Props = {
  /** Undefined for a new webhook. */
  webhook?: WebhookDraft;
  groups: readonly EventGroup[];
  created?: (id: string, secret: string) => void;
  close: () => void;
};
type SaveResult = { secret: string } | null;

export function WebhookDialog({ webhook, groups, created, close }: Props): ReactElement {
  const [draft, setDraft] = useState<WebhookDraft>(
    () => webhook ?? { id: `hook-${crypto.randomUUID()}`, name: '', url: '', events: [] },
  );
  const [opened] = useState(webhook);
  const top = useRef<HTMLDivElement>(null);
  const save = useMutation({
    mutationFn: (input: WebhookDraft) => (opened ? update(opened, input) : create(input)),
    onError: () => void outdate(['webhooks/list']),
    async onSuccess(answer) {
      await outdate(['webhooks/list']);
      if (!answer.ok) return;
      close();
      if (answer.value) created?.(draft.id, answer.value.secret);
    },
    // Scrolls to the errors, which are all shown above the long list of events.
    onSettled: () => top.current?.scrollIntoView({ block: 'nearest' }),
    gcTime: 0,
  });
  const errorAt = (field: keyof WebhookDraft): string | undefined =>
    save.variables?.[field] === draft[field] ? refusalAt(save.data, field) : undefined;

  return (
    <FormDialog
      title={webhook ? texts.edit(webhook.name) : webhooksTexts.add}
      confirm={webhook ? texts.save : webhooksTexts.add}
      width="medium"
      isSending={save.isPending}
      send={() => save.mutate(draft)}
      close={close}
    >
      <div ref={top} />
      <Outcome change={save} what={texts.failed} inputs={['name', 'url', 'events']} />
      <TextField
        label={texts.name}
        value={draft.name}
        error={errorAt('name')}
        onChange={(name) => setDraft({ ...draft, name })}
      />
      <TextField
        label={texts.url}
        type="url"
        placeholder={texts.example}
        hint={texts.urlHint}
        value={draft.url}
        error={errorAt('url')}
        onChange={(url) => setDraft({ ...draft, url })}
      />
      <fieldset className="field">
        <legend className="label">{texts.events}</legend>
        <p className="subtle">{texts.access}</p>
        {errorAt('events') ? (
          <p className="error" role="alert">
            {texts.noEvents}
          </p>
        ) : null}
        <div className={styles.groups}>
          {groups.map((group) => (
            <Events
              key={group.name}
              group={group}
              chosen={draft.events}
              choose={(events) => setDraft({ ...draft, events })}
            />
          ))}
        </div>
      </fieldset>
    </FormDialog>
  );
}

const createOnce = withRequestId((draft: WebhookDraft, requestId) => ask('webhooks/create', { ...draft, requestId }));

async function create(draft: WebhookDraft): Promise<Answer<SaveResult>> {
  const allowed = await checkAndAllow(draft);
  return allowed.ok ? createOnce(draft) : allowed;
}

/** The host to allow is that of the URL which will be stored. That may be one that a colleague has saved meanwhile. */
async function update(opened: WebhookDraft, { id, name, url, events }: WebhookDraft): Promise<Answer<SaveResult>> {
  const changed = changedMembers(opened, { name, url, events });
  const listed = await ask('webhooks/list');
  const present = listed.ok ? listed.value.webhooks.find((each) => each.id === id) : undefined;
  const allowed = await checkAndAllow({ ...(present ?? opened), ...changed });
  return allowed.ok ? ask('webhooks/update', { id, ...changed }) : allowed;
}

async function checkAndAllow(draft: WebhookDraft): Promise<Answer<null>> {
  const checked = await ask('webhooks/check', draft);
  return checked.ok ? allowHost(draft) : checked;
}

type EventsProps = { group: EventGroup; chosen: readonly string[]; choose: (events: readonly string[]) => void };

function Events({ group: { name, events }, chosen, choose }: EventsProps): ReactElement {
  const types = Object.keys(events);
  const has = (type: string): boolean => chosen.includes(type);
  const toggle = (some: readonly string[]): void =>
    choose([...chosen.filter((type) => !some.includes(type)), ...(some.every(has) ? [] : some)]);
  return (
    <fieldset className={styles.group} aria-label={name}>
      <Checkbox
        label={<strong>{name}</strong>}
        isChecked={types.every(has)}
        isIndeterminate={types.some(has) && !types.every(has)}
        onChange={() => toggle(types)}
      />
      {types.map((type) => (
        <div key={type} title={type}>
          <Checkbox label={events[type]} isChecked={has(type)} onChange={() => toggle([type])} />
        </div>
      ))}
    </fieldset>
  );
}
