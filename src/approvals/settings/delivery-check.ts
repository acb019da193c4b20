import type { AccountId } from '../../base/shared/brand';
import type { InputIssue } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import type { Delivery } from '../../messaging/core/delivery';
import type { DeliveryFault, DeliveryTarget, DeliveryTargets } from '../../messaging/workspaces/delivery-targets';
import type { DefinitionDraft } from '../core/definition';
import { checkDelivery } from '../definition/check/step';
import {
  deliveriesOf,
  deliveriesWithPaths,
  deliveryToToldChannel,
  TELL_PATH,
  withToldChannel,
} from '../definition/deliveries';

/** `inspect` and `inspectAndJoin` throw if Slack does not answer. */
export type DeliveryCheckDeps = {
  deliveryTargets: Pick<DeliveryTargets, 'inspect' | 'inspectConfirmed' | 'inspectAndJoin' | 'confirm'>;
};

type UnsavedDraft = Omit<DefinitionDraft, 'id'>;

/** Checks the delivery settings of a definition and its steps, and the channel that it tells. */
export function createDeliveryCheck({ deliveryTargets }: DeliveryCheckDeps) {
  /** Changes nothing in Slack. Returns the draft with each channel's current name and its workspace. */
  const inspect = (draft: UnsavedDraft) => resolveDeliveries(draft, deliveryTargets.inspect);
  /** Like `inspect`, but also refuses a channel that no admin has confirmed. */
  const inspectConfirmed: typeof inspect = (draft) => resolveDeliveries(draft, deliveryTargets.inspectConfirmed);
  /** Like `inspect`, but also joins each public channel. */
  const inspectAndJoin = (draft: UnsavedDraft) => resolveDeliveries(draft, deliveryTargets.inspectAndJoin);

  async function resolveDeliveries(
    draft: UnsavedDraft,
    inspectDelivery: DeliveryTargets['inspect'],
  ): Promise<Result<UnsavedDraft, readonly InputIssue[]>> {
    // Slack is asked only about valid settings. The definition's own validation reports the others.
    const deliveries = deliveriesWithPaths(draft).filter(
      ({ path, delivery }) => checkDelivery(path, delivery).length === 0,
    );
    const distinctDeliveries = new Map(deliveries.map(({ delivery }) => [keyOf(delivery), delivery]));
    const results = await inParallel(
      [...distinctDeliveries],
      async ([key, delivery]) => [key, await inspectDelivery(delivery)] as const,
    );
    const targetsByKey = new Map(results);

    const faults = deliveries.flatMap(({ path, delivery }) => {
      const target = targetsByKey.get(keyOf(delivery));
      return target === undefined || target.ok ? [] : [toIssue(path, target.error)];
    });
    if (faults.length > 0) return err(faults);

    const resolve = (delivery: Delivery): Delivery => {
      const target = targetsByKey.get(keyOf(delivery));
      return target?.ok === true ? withCurrentNames(delivery, target.value) : delivery;
    };
    return ok(withDeliveries(draft, resolve));
  }

  /** Records an admin's consent that everyone in the draft's channels can read the titles of subjects there. */
  async function confirm(draft: UnsavedDraft, by: AccountId): Promise<void> {
    for (const delivery of deliveriesOf(draft)) await deliveryTargets.confirm(delivery, by);
  }

  return { inspect, inspectConfirmed, inspectAndJoin, confirm };
}

const NO_WORKSPACE =
  'must be in a Slack workspace that Baton reaches. Connect it under Slack and email, or remove the channel';

function toIssue(path: string, { at, problem }: DeliveryFault): InputIssue {
  // The channel to tell has no mode or workspace of its own that the admin could change.
  if (path === TELL_PATH && at !== 'channel') return { field: `${path}.channel`, problem: NO_WORKSPACE };
  return { field: `${path}.${at}`, problem };
}

const keyOf = ({ mode, workspace, channel }: Delivery) => JSON.stringify([mode, workspace, channel?.id]);

/** Stores the workspace along with the channel, because the default workspace can change. */
function withCurrentNames(delivery: Delivery, { workspace, channel }: DeliveryTarget): Delivery {
  if (delivery.channel === undefined || workspace === undefined || channel === undefined) return delivery;
  return { ...delivery, workspace: workspace.team, channel: { id: channel.id, name: channel.name } };
}

function withDeliveries(draft: UnsavedDraft, resolve: (delivery: Delivery) => Delivery): UnsavedDraft {
  const inPart = <T extends { readonly delivery?: Delivery }>(part: T): T =>
    part.delivery === undefined ? part : { ...part, delivery: resolve(part.delivery) };
  const told = deliveryToToldChannel(draft.terms);
  const terms = told === undefined ? draft.terms : withToldChannel(draft.terms, resolve(told).channel);
  return { ...draft, steps: draft.steps.map(inPart), terms: inPart(terms) };
}
