import * as z from 'zod/mini';
import type { Store } from '../../base/ports';
import { isUsable, type SlackSecrets } from './model';

/** "Use email only" on the "Get started" page. It stands in for the site's mechanism until a workspace is connected. */

export const hasChosenEmailOnly = ({ mechanism }: SlackSecrets): boolean => mechanism?.untilSlack !== undefined;

/** Only a page that is out of date offers the choice while Slack works, so it changes nothing then. */
export function chooseEmailOnly(secrets: SlackSecrets): SlackSecrets {
  const isSlackWorking = secrets.connections.some((connection) => connection.isDefault && isUsable(connection));
  if (isSlackWorking || hasChosenEmailOnly(secrets)) return secrets;
  return { ...secrets, mechanism: { usual: 'email', allowed: ['email'], untilSlack: { former: secrets.mechanism } } };
}

export function endEmailOnly(secrets: SlackSecrets): SlackSecrets {
  const untilSlack = secrets.mechanism?.untilSlack;
  return untilSlack === undefined ? secrets : { ...secrets, mechanism: untilSlack.former };
}

/**
 * Only in format 2 and earlier (no longer written), the secret lacks a choice that the progress of "Get started" has.
 * The next change stores it in the secret.
 */
export async function loadEarlierEmailChoice(store: Store, secrets: SlackSecrets): Promise<SlackSecrets> {
  if (secrets.mechanism !== undefined || secrets.connections.length > 0) return secrets;
  const progressWithChoice = z.object({ data: z.object({ isEmailOnly: z.literal(true) }) });
  const isChosen = progressWithChoice.safeParse(await store.getEntity('lease', 'setup')).success;
  return isChosen ? chooseEmailOnly(secrets) : secrets;
}
