import { createHash } from 'node:crypto';
import type { KnownBlock } from '@slack/types';
import * as z from 'zod/mini';
import { anyText, optionalText } from '../../../base/runtime/schema-parts';
import { type SlackTeamId, type SlackUserId, toSlackTeamId, toSlackUserId } from '../../../base/shared/brand';
import { parseJson } from '../../../base/shared/http-answer';
import { MORE, REQUEST_FORM } from '../../blocks/actions';
import { toClickId } from './click-id';

/** The sender of an interaction as reported by Slack, before they are matched to an account. */
export type SlackOrigin = {
  /** The workspace in which Baton is installed. */
  readonly team: SlackTeamId;
  readonly user: SlackUserId;
  /** The person's own workspace, which can differ from `team` in a shared channel. */
  readonly userTeam: SlackTeamId | undefined;
  /** The organization of `team`, if it has one. */
  readonly enterprise: string | undefined;
};

type ButtonClick = SlackOrigin & {
  readonly action: string;
  readonly clickId: string;
  /** The value of the button: a token that grants nothing by itself. */
  readonly token: string;
  /** The id of the button's block. An engine can use it to record what the person was shown. */
  readonly block: string | undefined;
  /** Can open one modal, within three seconds of the click. */
  readonly trigger: string | undefined;
};

export type MessageClick = ButtonClick & {
  readonly kind: 'button';
  readonly message: { readonly channel: string; readonly ts: string };
  /** Whether the message is in a thread, where an ephemeral reply is easily missed. */
  readonly inThread: boolean;
  /** Set if the message is an answer that only this person sees, rather than the one that the token stands for. */
  readonly isEphemeral?: true;
  readonly responseUrl: string | undefined;
  /** The message as it was at the click. */
  readonly shown?: { readonly text: string; readonly blocks: readonly KnownBlock[] };
};

/** A click on a button in App Home. */
export type HomeClick = ButtonClick & {
  readonly kind: 'home-button';
  readonly shown?: { readonly hash: string; readonly blocks: readonly KnownBlock[] };
};

/** A click on a button in a modal. `form` is the modal's callback id. */
export type DialogClick = ButtonClick & {
  readonly kind: 'dialog-button';
  readonly form: string;
  readonly view: { readonly id: string; readonly hash: string };
};

export type FormEntry = {
  readonly text: string | undefined;
  /** The values of the selected options, or the IDs of several selected users. */
  readonly chosen: readonly string[];
  readonly user: SlackUserId | undefined;
  readonly date: string | undefined;
  readonly time: string | undefined;
};

export type FormSubmission = SlackOrigin & {
  /** `form-change` is a choice that changes the inputs of the request form. */
  readonly kind: 'submission' | 'form-change';
  readonly form: string;
  readonly viewId: string;
  readonly hash: string;
  readonly blocks: unknown;
  readonly token: string;
  /** Stays the same if Slack delivers the submission again. */
  readonly submissionId: string;
  /** By block id. */
  readonly entries: ReadonlyMap<string, FormEntry>;
};

type Interaction =
  MessageClick | HomeClick | DialogClick | FormSubmission | { readonly kind: 'unsupported'; readonly type: string };

const withId = z.object({ id: anyText });
const teamOrNone = z.nullish(anyText);
const senderShape = {
  /** Null if the app is installed for a whole organization. */
  team: z.nullish(withId),
  enterprise: z.nullish(withId),
  user: z.object({ id: anyText, team_id: teamOrNone }),
};
const tenantOfView = { team_id: teamOrNone, app_installed_team_id: teamOrNone };
const pressedButton = z.object({
  action_id: anyText,
  action_ts: anyText,
  block_id: optionalText,
  type: z.literal('button'),
  value: z._default(anyText, ''),
});
/** An option in Baton's menu acts like a button and carries that button's action and value. */
const chosenInMenu = z.pipe(
  z.object({
    action_id: z.literal(MORE),
    action_ts: anyText,
    block_id: optionalText,
    type: z.literal('overflow'),
    selected_option: z.object({ value: anyText }),
  }),
  z.transform(({ action_ts, block_id, selected_option }) => {
    const [action_id = '', value = ''] = selected_option.value.split(' ');
    return { action_id, action_ts, block_id, value };
  }),
);
const action = z.union([pressedButton, chosenInMenu]);

/** Baton's own blocks, which it only sends back to Slack. */
const blocks = z.array(z.custom<KnownBlock>((block) => typeof Object(block).type === 'string'));
const shownMessage = z.object({ message: z.object({ text: anyText, blocks }) });
const shownHome = z.lazy(() => z.object({ view: z.object({ hash: anyText, blocks }) }));

const blockActions = z.object({
  ...senderShape,
  type: z.literal('block_actions'),
  container: z.object({
    type: z.literal('message'),
    message_ts: anyText,
    channel_id: anyText,
    thread_ts: z.nullish(anyText),
    is_ephemeral: z.nullish(z.boolean()),
  }),
  trigger_id: optionalText,
  response_url: optionalText,
  actions: z.tuple([action]),
});

const homeActions = z.lazy(() =>
  z.object({
    ...senderShape,
    type: z.literal('block_actions'),
    view: z.object({ ...tenantOfView, type: z.literal('home'), id: anyText }),
    trigger_id: optionalText,
    actions: z.tuple([action]),
  }),
);

const dialogActions = z.lazy(() =>
  z.object({
    ...senderShape,
    type: z.literal('block_actions'),
    view: z.object({ ...tenantOfView, type: z.literal('modal'), id: anyText, hash: anyText, callback_id: anyText }),
    actions: z.tuple([action]),
  }),
);

const option = z.object({ value: anyText });
const entry = z.lazy(() =>
  z.pipe(
    z.object({
      value: z.nullish(anyText),
      selected_option: z.nullish(option),
      selected_options: z.nullish(z.array(option)),
      selected_user: z.nullish(anyText),
      selected_users: z.nullish(z.array(anyText)),
      selected_date: z.nullish(anyText),
      selected_time: z.nullish(anyText),
    }),
    z.transform(
      (state): FormEntry => ({
        text: state.value ?? undefined,
        chosen: [...(state.selected_option == null ? [] : [state.selected_option]), ...(state.selected_options ?? [])]
          .map(({ value }) => value)
          .concat(state.selected_users ?? []),
        user: state.selected_user == null ? undefined : toSlackUserId(state.selected_user),
        date: state.selected_date ?? undefined,
        time: state.selected_time ?? undefined,
      }),
    ),
  ),
);

const viewSubmission = z.lazy(() =>
  z.object({
    ...senderShape,
    type: z.enum(['view_submission', 'block_actions']),
    view: z.object({
      ...tenantOfView,
      id: anyText,
      hash: anyText,
      blocks: z.optional(z.unknown()),
      callback_id: anyText,
      private_metadata: z._default(anyText, ''),
      state: z.object({ values: z.record(anyText, z.record(anyText, entry)) }),
    }),
  }),
);
const anyPayload = z.object({ type: anyText });

/**
 * Returns `unsupported` for unknown payloads, because Slack adds types and omits members without notice.
 * https://docs.slack.dev/reference/interaction-payloads
 */
export function parseInteraction(body: string): Interaction {
  const payload = parseJson(new URLSearchParams(body).get('payload') ?? '');
  const type = anyPayload.safeParse(payload).data?.type ?? 'unreadable';
  return (
    toClick(payload) ??
    toHomeClick(payload) ??
    toSubmission(payload) ??
    toDialogClick(payload) ?? { kind: 'unsupported', type }
  );
}

function toClick(payload: unknown): MessageClick | undefined {
  const { data } = blockActions.safeParse(payload);
  const sender = data && senderOf(data);
  if (data === undefined || sender === undefined) return undefined;
  const { container, response_url: responseUrl } = data;
  const message = { channel: container.channel_id, ts: container.message_ts };
  return {
    kind: 'button',
    ...buttonClick(data, sender, `${message.channel}:${message.ts}`),
    message,
    inThread: container.thread_ts != null && container.thread_ts !== message.ts,
    isEphemeral: container.is_ephemeral || undefined,
    responseUrl,
    shown: shownMessage.safeParse(payload).data?.message,
  };
}

function toHomeClick(payload: unknown): HomeClick | undefined {
  const { data } = homeActions.safeParse(payload);
  const sender = data && senderOf(data);
  if (data === undefined || sender === undefined) return undefined;
  const shown = shownHome.safeParse(payload).data?.view;
  return { kind: 'home-button', ...buttonClick(data, sender, data.view.id), shown };
}

function toDialogClick(payload: unknown): DialogClick | undefined {
  const { data } = dialogActions.safeParse(payload);
  const sender = data && senderOf(data);
  if (data === undefined || sender === undefined) return undefined;
  const { id, hash, callback_id: form } = data.view;
  return { kind: 'dialog-button', ...buttonClick(data, sender, id), form, view: { id, hash } };
}

function toSubmission(payload: unknown): FormSubmission | undefined {
  const { data } = viewSubmission.safeParse(payload);
  const sender = data && senderOf(data);
  if (data === undefined || sender === undefined) return undefined;
  const { view } = data;
  const isChange = data.type === 'block_actions';
  if (isChange && view.callback_id !== REQUEST_FORM) return undefined;
  // Hash the values too: a form left open after a timeout keeps its hash, but may be resubmitted with other values.
  const values = createHash('sha256').update(JSON.stringify(view.state.values)).digest('hex').slice(0, 12);
  return {
    kind: isChange ? 'form-change' : 'submission',
    ...sender,
    form: view.callback_id,
    viewId: view.id,
    hash: view.hash,
    blocks: view.blocks,
    token: view.private_metadata,
    submissionId: toClickId(sender.team, sender.user, view.id, view.hash, values),
    entries: new Map(
      Object.entries(view.state.values).flatMap(([block, inputs]) => {
        const [first] = Object.values(inputs);
        return first === undefined ? [] : [[block, first] as const];
      }),
    ),
  };
}

type Action = z.infer<typeof action>;

function buttonClick(
  { actions: [button], trigger_id: trigger }: { actions: [Action]; trigger_id?: string | undefined },
  sender: SlackOrigin,
  place: string,
): ButtonClick {
  const clickId = toClickId(sender.team, sender.user, place, button.action_ts);
  return { ...sender, action: button.action_id, clickId, token: button.value, block: button.block_id, trigger };
}

type SenderFields = {
  team?: { id: string } | null | undefined;
  enterprise?: { id: string } | null | undefined;
  user: { id: string; team_id?: string | null | undefined };
  view?: { team_id?: string | null | undefined; app_installed_team_id?: string | null | undefined };
};

/**
 * Reads the fields in Slack's order of precedence, because in a shared channel the top-level ones may name the other
 * company.
 */
function senderOf({ team, enterprise, user, view }: SenderFields): SlackOrigin | undefined {
  const tenant = view?.app_installed_team_id ?? team?.id ?? user.team_id ?? view?.team_id;
  if (tenant == null) return undefined;
  return {
    team: toSlackTeamId(tenant),
    user: toSlackUserId(user.id),
    userTeam: user.team_id == null ? undefined : toSlackTeamId(user.team_id),
    enterprise: enterprise?.id,
  };
}
