import type { AccountId } from '../../base/shared/brand';
import type { InputIssue } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import type { Delivery } from '../../messaging/core/delivery';
import type { DeliveryTarget, DeliveryTargets } from '../../messaging/workspaces/delivery-targets';
import type { DefinitionDraft } from '../core/definition';
import { checkDelivery } from '../definition/check/step';

/** `inspect` and `inspectAndJoin` throw if Slack does not answer. */
export type DeliveryCheckDeps = {
  deliveryTargets: Pick<DeliveryTargets, 'inspect' | 'inspectConfirmed' | 'inspectAndJoin' | 'confirm'>;
};

type UnsavedDraft = Omit<DefinitionDraft, 'id'>;
type DeliveryWithPath = { readonly path: string; readonly delivery: Delivery };

const MAX_CONCURRENT = 4;

/** Checks the delivery settings of a definition and its steps. */
export function createDeliveryCheck({ deliveryTargets }: DeliveryCheckDeps) {
  /** Changes nothing in Slack. Returns the draft with each channel's current name and its workspace. */
  const inspect = (draft: UnsavedDraft) => resolveDeliveries(draft, deliveryTargets.inspect);
  const inspectConfirmed: typeof inspect = (draft) => resolveDeliveries(draft, deliveryTargets.inspectConfirmed);
  /** Like `inspect`, but also joins each public channel. */
  const enter = (draft: UnsavedDraft) => resolveDeliveries(draft, deliveryTargets.inspectAndJoin);

  async function resolveDeliveries(
    draft: UnsavedDraft,
    ask: DeliveryTargets['inspect'],
  ): Promise<Result<UnsavedDraft, readonly InputIssue[]>> {
    const deliveries = deliveriesIn(draft).filter(({ path, delivery }) => checkDelivery(path, delivery).length === 0);
    const wanted = new Map(deliveries.map(({ delivery }) => [keyOf(delivery), delivery]));
    const results = await inParallel(
      MAX_CONCURRENT,
      [...wanted],
      async ([key, delivery]) => [key, await ask(delivery)] as const,
    );
    const found = new Map(results);

    const faults = deliveries.flatMap(({ path, delivery }) => {
      const place = found.get(keyOf(delivery));
      return place === undefined || place.ok
        ? []
        : [{ field: `${path}.${place.error.at}`, problem: place.error.problem }];
    });
    if (faults.length > 0) return err(faults);

    const settled = (delivery: Delivery): Delivery => {
      const place = found.get(keyOf(delivery));
      return place?.ok === true ? withCurrentNames(delivery, place.value) : delivery;
    };
    return ok(withDeliveries(draft, settled));
  }

  async function confirm(draft: UnsavedDraft, by: AccountId): Promise<void> {
    for (const { delivery } of deliveriesIn(draft)) await deliveryTargets.confirm(delivery, by);
  }

  return { inspect, inspectConfirmed, enter, confirm };
}

const deliveriesIn = ({ steps, terms }: UnsavedDraft): readonly DeliveryWithPath[] => [
  ...steps.flatMap(({ delivery }, index) =>
    delivery === undefined ? [] : [{ path: `steps[${index}].delivery`, delivery }],
  ),
  ...(terms.delivery === undefined ? [] : [{ path: 'terms.delivery', delivery: terms.delivery }]),
];

const keyOf = ({ mode, workspace, channel }: Delivery) => JSON.stringify([mode, workspace, channel?.id]);

/** Stores the workspace along with the channel, because the default workspace can change. */
function withCurrentNames(delivery: Delivery, { workspace, channel }: DeliveryTarget): Delivery {
  if (delivery.channel === undefined || workspace === undefined || channel === undefined) return delivery;
  return { ...delivery, workspace: workspace.team, channel: { id: channel.id, name: channel.name } };
}

function withDeliveries(draft: UnsavedDraft, settled: (delivery: Delivery) => Delivery): UnsavedDraft {
  const inPart = <T extends { readonly delivery?: Delivery }>(part: T): T =>
    part.delivery === undefined ? part : { ...part, delivery: settled(part.delivery) };
  return { ...draft, steps: draft.steps.map(inPart), terms: inPart(draft.terms) };
}
