import { isExternal, type PersonId } from '../../../base/shared/brand';
import { canDecideInSlack, type SlackBehavior } from '../../core/delivery';
import type { SlackOrigin } from '../requests/parse';
import type { SlackRefusal } from '../words';
import { type ClickActor, identifiedAs } from './actor';
import type { Senders } from './senders';

export type ClickPermissionDeps = { senders: Pick<Senders, 'verifyMatch'>; behavior: () => Promise<SlackBehavior> };

/** Checks whether a person may act from Slack at all. A check returns the reason to refuse, or undefined to allow. */
export function createClickPermissions({ senders, behavior }: ClickPermissionDeps) {
  /** Checks the settings on each click, because older messages keep their buttons after an admin turns them off. */
  async function checkMayDecide(sender: SlackOrigin, person: PersonId): Promise<SlackRefusal | undefined> {
    const settings = await behavior();
    return canDecideInSlack(settings) ? checkIdentity(sender, person) : 'log-in-to-decide';
  }

  /** The check for other actions, such as delegating. They stay allowed if only the messages' buttons are off. */
  async function checkMayAct(sender: SlackOrigin, person: PersonId): Promise<SlackRefusal | undefined> {
    const settings = await behavior();
    return settings.actWithoutLogin ? checkIdentity(sender, person) : 'log-in-to-decide';
  }

  /** Since sending the message, Baton may have learned that the Slack user is not this person after all. */
  async function checkIdentity(sender: SlackOrigin, person: PersonId): Promise<SlackRefusal | undefined> {
    const match = await senders.verifyMatch(sender, person);
    if (match.ok) return undefined;
    return isExternal(person) ? 'address-not-trusted' : match.error;
  }

  async function isIdentityTrusted(sender: SlackOrigin, actor: ClickActor): Promise<boolean> {
    return (await checkIdentity(identifiedAs(sender, actor), actor.by)) === undefined;
  }

  return { checkMayDecide, checkMayAct, checkIdentity, isIdentityTrusted };
}

export type ClickPermissions = ReturnType<typeof createClickPermissions>;
