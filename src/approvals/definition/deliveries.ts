import type { Delivery } from '../../messaging/core/delivery';
import type { DefinitionDraft, Terms } from '../core/definition';

type Parts = Pick<DefinitionDraft, 'steps' | 'terms'>;
type DeliveryWithPath = { readonly path: string; readonly delivery: Delivery };

export const TELL_PATH = 'terms.tell';

/** Every setting that says where a definition posts in Slack, so that all its channels get the same checks. */
export function deliveriesWithPaths({ steps, terms }: Parts): readonly DeliveryWithPath[] {
  const settings = [
    ...steps.map(({ delivery }, index) => ({ path: `steps[${index}].delivery`, delivery })),
    { path: 'terms.delivery', delivery: terms.delivery },
    { path: TELL_PATH, delivery: deliveryToToldChannel(terms) },
  ];
  return settings.flatMap(({ path, delivery }) => (delivery === undefined ? [] : [{ path, delivery }]));
}

export const deliveriesOf = (parts: Parts): readonly Delivery[] =>
  deliveriesWithPaths(parts).map(({ delivery }) => delivery);

/** The channel of “Tell others when approved”, which is in the definition's workspace. */
export const deliveryToToldChannel = ({ tell, delivery }: Terms): Delivery | undefined =>
  tell?.channel && { mode: 'channel', workspace: delivery?.workspace, channel: tell.channel };

export const withToldChannel = (terms: Terms, channel: Delivery['channel']): Terms => ({
  ...terms,
  tell: terms.tell && { ...terms.tell, channel },
});
