import { z } from 'zod';
import { actionIdsIn, type ElementRef, findElement, type PlacedElement } from './blocks';
import type { InteractionOutcome, SignedRequest, SlackMessage } from './model';
import type { Payloads } from './payloads';
import { canSee } from './screen';
import type { Sender } from './sender';
import { actorOf, type SlackStore } from './store';

/** `value`: the chosen value, for elements other than buttons. */
export type Click = ElementRef & { team: string; channel: string; ts: string; user: string; value?: unknown };

type Deps = { store: SlackStore; sender: Sender; payloads: Payloads };

export function createClicks({ store, sender, payloads }: Deps) {
  function request({ team, channel: id, ts, user, value, ...named }: Click): SignedRequest {
    const { workspace, person } = actorOf(store, team, user);
    const message = store.message(team, id, ts);
    const channel = store.channel(team, id);
    if (message === undefined || channel === undefined || !canSee(user, channel, message)) {
      throw new Error(`${user} cannot see message ${ts} in ${id}`);
    }
    return sender.request(payloads.ofClick(workspace, person, { message, value, ...elementOf(message, named) }));
  }

  return {
    request,
    /** Confirmation dialogs are always accepted. */
    click: (click: Click): Promise<InteractionOutcome> => sender.send(request(click)),
  };
}

function elementOf({ ts, blocks }: SlackMessage, named: ElementRef): PlacedElement & { value?: string } {
  const found = findElement(blocks, named) ?? inMenu(blocks, named);
  if (found !== undefined) return found;
  throw new Error(`message ${ts} has no button ${named.actionId}; its buttons: ${actionIdsIn(blocks)}`);
}

const menu = z.object({ options: z.array(z.object({ value: z.string() })) });

/** Finds an action in the overflow menu, so that scripts can use the same ID for a button and a menu item. */
export function inMenu(
  blocks: SlackMessage['blocks'],
  named: ElementRef,
): (PlacedElement & { value: string }) | undefined {
  const placed = findElement(blocks, { ...named, actionId: 'more' });
  const option = menu
    .safeParse(placed?.element)
    .data?.options.find(({ value }) => value.startsWith(`${named.actionId} `));
  return placed && option && { ...placed, value: option.value };
}
