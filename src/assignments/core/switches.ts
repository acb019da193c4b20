import type { RoutedSpace, RoutingRule } from '../schema/table-schema';
import type { SwitchPosition } from './codes';

/** The switch positions of one space and of all pools. */
export type Switches = {
  readonly space: SwitchPosition;
  readonly pools: readonly { readonly id: string; readonly name: string; readonly position?: SwitchPosition }[];
};

export function positionOf({ isOn, isShadow }: Pick<RoutedSpace, 'isOn' | 'isShadow'>): SwitchPosition {
  if (!isOn) return 'off';
  return isShadow ? 'shadow' : 'on';
}

export const poolPosition = (pools: Switches['pools'], id: string | undefined): SwitchPosition =>
  pools.find((each) => each.id === id)?.position ?? 'on';

/** Every way of passing work to a pool asks this. Its members can still be named, and hand over among themselves. */
export const canGetNewWork = (pools: Switches['pools'], id: string | undefined): boolean =>
  poolPosition(pools, id) === 'on';

/**
 * The effective rules, at their original indexes. The most restrictive of the space's switch, the pool's switch and the
 * rule's mode applies.
 */
export const applySwitches = (rules: readonly RoutingRule[], { space, pools }: Switches): readonly RoutingRule[] =>
  rules.map((rule) => {
    const all = [space, poolPosition(pools, rule.pool), rule.mode];
    const mode = (['off', 'shadow'] as const).find((each) => all.includes(each)) ?? rule.mode;
    return {
      ...rule,
      mode,
      fallbackPool: canGetNewWork(pools, rule.fallbackPool) ? rule.fallbackPool : undefined,
    };
  });
