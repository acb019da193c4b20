import { z } from 'zod';
import { parseJson } from '../json';
import type { App } from './app-settings';
import { actionIdsIn, type ElementRef, findElement, type PlacedElement } from './blocks';
import { inMenu } from './clicks';
import { actionOf, keyOf } from './inputs';
import type { InteractionOutcome, Json, SignedRequest, SlackView } from './model';
import { type Payloads, stateAfter } from './payloads';
import type { Sender } from './sender';
import { ownerOf, type SlackStore } from './store';

export type ViewClick = ElementRef & { viewId: string; user: string; value?: unknown };
export type Search = ElementRef & { viewId: string; user: string; value: string };

type Deps = { store: SlackStore; app: App; sender: Sender; payloads: Payloads };

const text = z.object({
  type: z.literal('plain_text'),
  text: z.string().min(1).max(75),
  emoji: z.boolean().optional(),
});
const option = z.object({ text, value: z.string().min(1).max(150), description: text.optional() });
const suggestions = z.object({ options: z.array(option).max(100) });

/** Clicks and choices in modals and home tabs. */
export function createViewActions({ store, app, sender, payloads }: Deps) {
  /** Inputs send actions only if the app asks for them with `dispatch_action`. */
  function request({ viewId, user, value, ...named }: ViewClick): SignedRequest {
    const { view, workspace, person } = ownerOf(store, viewId, user);
    const placed = elementOf(view, named);
    if (placed.block.type === 'input' && placed.block.dispatch_action !== true) {
      throw new Error(`${named.actionId} is an input without dispatch_action`);
    }
    const action = actionOf(placed, placed.value ?? value, view.offered[keyOf(placed)]);
    const filled = storeAction(view, placed, action);
    return sender.request(payloads.ofViewAction(workspace, person, { view: filled, action }));
  }

  function storeAction(view: SlackView, placed: PlacedElement, action: Json): SlackView {
    const { block_id } = placed.block;
    const blockValues = { ...view.filled[block_id], ...stateAfter(placed, action)[block_id] };
    const updated = { ...view, filled: { ...view.filled, [block_id]: blockValues } };
    store.views.put(view.id, updated);
    return updated;
  }

  /** Types into an external select. The options that the app returns can then be selected. */
  async function search({ viewId, user, value, ...named }: Search): Promise<InteractionOutcome> {
    const { view, workspace, person } = ownerOf(store, viewId, user);
    const placed = elementOf(view, named);
    if (placed.element.type !== 'external_select') throw new Error(`${named.actionId} is not an external select`);
    const { options } = app.now().urls;
    if (options === undefined) throw new Error('the app has no options URL');

    const payload = payloads.ofSuggestion(workspace, person, { ...placed, view, value });
    const outcome = await sender.send(sender.request(payload, options));
    if (outcome.error !== undefined) return outcome;
    const answer = suggestions.safeParse(parseJson(outcome.body));
    if (!answer.success) return { ...outcome, error: 'The options could not be loaded.' };
    const current = store.views.get(viewId) ?? view;
    store.views.put(viewId, { ...current, offered: { ...current.offered, [keyOf(placed)]: answer.data.options } });
    return outcome;
  }

  return {
    request,
    click: (click: ViewClick): Promise<InteractionOutcome> => sender.send(request(click)),
    search,
  };
}

function elementOf({ id, blocks }: SlackView, named: ElementRef): PlacedElement & { value?: string } {
  const found = findElement(blocks, named) ?? inMenu(blocks, named);
  if (found !== undefined) return found;
  throw new Error(`view ${id} has no ${named.actionId}; it has: ${actionIdsIn(blocks)}`);
}
