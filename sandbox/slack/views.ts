import type { Workspace } from '../world/world';
import { hasArgument, refuseArguments, structureOf, textOf } from './arguments';
import { checkHome, checkModal, type Validated } from './blocks';
import type { Run, SlackCall } from './call';
import type { FormValues, Json, SlackView, ViewContent } from './model';
import type { Trigger } from './records';
import { refusalOf, SlackRefusal } from './refusal';
import type { SlackStore } from './store';

export const TRIGGER_LIFETIME_MS = 3_000;
const MAX_VIEW_BYTES = 250_000;
/** https://docs.slack.dev/surfaces/modals */
export const MAX_STACK = 3;

export const openView: Run = (call) => {
  refuseArguments(call.method, call.args, ['interactivity_pointer']);
  const content = readView(call, checkModal);
  const { user } = exchangeTrigger(call);
  const view = placeView(call.store, { team: call.workspace.teamId, user, content });
  return { view: toApiView(view, call.workspace) };
};

export const pushView: Run = (call) => {
  refuseArguments(call.method, call.args, ['interactivity_pointer']);
  const { store, workspace } = call;
  const content = readView(call, checkModal);
  const trigger = findTrigger(call);
  const from = store.views.get(trigger.view ?? '');
  // Slack answers `not_found` if the view is closed. Triggers from messages have no view.
  if (from === undefined || from.type !== 'modal') throw new SlackRefusal('not_found');
  const stack = stackOf(store, from);
  if (stack.length >= MAX_STACK) throw new SlackRefusal('push_limit_reached');

  const { user } = exchangeTrigger(call);
  const view = placeView(store, { team: workspace.teamId, user, content, below: stack.at(-1) ?? from });
  return { view: toApiView(view, workspace) };
};

export const updateView: Run = (call) => {
  const { store, args, workspace } = call;
  const existing = findView(call);
  if (existing === undefined || existing.team !== workspace.teamId) throw new SlackRefusal('not_found');
  if (hasArgument(args, 'hash') && textOf(args, 'hash') !== existing.hash) throw new SlackRefusal('hash_conflict');

  const view = replaceView(
    store,
    existing,
    readView(call, existing.type === 'home' ? checkHome : checkModal, existing),
  );
  return { view: toApiView(view, workspace) };
};

export const publishView: Run = (call) => {
  const { store, args, workspace } = call;
  refuseArguments(call.method, args, ['interactivity_pointer']);
  const user = textOf(args, 'user_id') ?? '';
  const person = store.person(workspace, user);
  if (person === undefined || person.bot === true) throw refusalOf('invalid_arguments', ['invalid `user_id`']);
  if (!call.app.homeTab) throw new SlackRefusal('not_enabled');

  const existing = homeOf(store, workspace.teamId, user);
  if (hasArgument(args, 'hash') && textOf(args, 'hash') !== existing?.hash) throw new SlackRefusal('hash_conflict');
  const content = readView(call, checkHome, existing);
  const team = workspace.teamId;
  const view =
    existing === undefined ? placeView(store, { team, user, content }) : replaceView(store, existing, content);
  return { view: toApiView(view, workspace) };
};

export const homeOf = (store: SlackStore, team: string, user: string): SlackView | undefined =>
  store.views.all().find((view) => view.type === 'home' && view.team === team && view.user === user);

/** Returns the views in the same modal stack, from bottom to top. */
export const stackOf = (store: SlackStore, { rootViewId }: SlackView): SlackView[] =>
  store.views.all().filter((each) => each.rootViewId === rootViewId);

/** A new view, on top of `below` if given. */
export function placeView(
  store: SlackStore,
  { team, user, content, below }: { team: string; user: string; content: ViewContent; below?: SlackView },
): SlackView {
  const id = store.nextId('V');
  const view: SlackView = {
    ...content,
    id,
    team,
    user,
    hash: store.nextHash(),
    rootViewId: below?.rootViewId ?? id,
    previousViewId: below?.id ?? null,
    errors: {},
    filled: {},
    offered: {},
  };
  store.views.put(id, view);
  return view;
}

/** Replaces the content. Entered values are kept if their block and action IDs are unchanged. */
export function replaceView(store: SlackStore, existing: SlackView, content: ViewContent): SlackView {
  const { id, team, user, rootViewId, previousViewId, offered } = existing;
  const remaining = content.blocks.map(({ block_id }) => block_id);
  const filled = Object.fromEntries(Object.entries(existing.filled).filter(([block]) => remaining.includes(block)));
  const unchanged = { id, team, user, rootViewId, previousViewId, filled, offered };
  const view: SlackView = { ...content, ...unchanged, hash: store.nextHash(), errors: {} };
  store.views.put(view.id, view);
  return view;
}

/** The view in the format of the web API and interaction payloads. */
export function toApiView(view: SlackView, { app }: Workspace, values: FormValues = {}): Json {
  const { id, team, user: _user, hash, rootViewId, previousViewId, ...rest } = view;
  const { errors: _errors, filled: _filled, offered: _offered, ...content } = rest;
  return {
    ...content,
    submit: content.submit ?? null,
    close: content.close ?? null,
    id,
    team_id: team,
    state: { values },
    hash,
    root_view_id: rootViewId,
    previous_view_id: previousViewId,
    app_id: app.appId,
    app_installed_team_id: team,
    bot_id: app.botId,
  };
}

type ValidateView = (input: unknown, nextId: SlackStore['nextId']) => Validated<ViewContent>;

function readView({ args, store, workspace }: SlackCall, check: ValidateView, replaced?: SlackView): ViewContent {
  const given = structureOf(args, 'view');
  if (Buffer.byteLength(JSON.stringify(given ?? null)) > MAX_VIEW_BYTES) throw new SlackRefusal('view_too_large');
  const checked = check(given, store.nextId);
  if (!checked.ok) throw refusalOf('invalid_arguments', checked.problems);

  const { external_id: externalId } = checked.value;
  const existing = store.views
    .all()
    .some((each) => each.team === workspace.teamId && each.id !== replaced?.id && each.external_id === externalId);
  if (externalId !== '' && existing) throw new SlackRefusal('duplicate_external_id');
  return checked.value;
}

function findView({ store, args, workspace }: SlackCall): SlackView | undefined {
  const externalId = textOf(args, 'external_id');
  if (externalId === undefined) return store.views.get(textOf(args, 'view_id') ?? '');
  return store.views.all().find((each) => each.team === workspace.teamId && each.external_id === externalId);
}

function findTrigger({ args, store, clock, workspace }: SlackCall): Trigger {
  const trigger = store.triggers.get(textOf(args, 'trigger_id') ?? '');
  if (trigger === undefined || trigger.team !== workspace.teamId) throw new SlackRefusal('invalid_trigger_id');
  if (trigger.used) throw new SlackRefusal('exchanged_trigger_id');
  if (clock.now() - trigger.issuedAt >= TRIGGER_LIFETIME_MS) throw new SlackRefusal('expired_trigger_id');
  return trigger;
}

/** Uses up the trigger ID. */
function exchangeTrigger(call: SlackCall): Trigger {
  const trigger = findTrigger(call);
  call.store.triggers.put(textOf(call.args, 'trigger_id') ?? '', { ...trigger, used: true });
  return trigger;
}
