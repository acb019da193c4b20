import type { SwitchPosition } from '../core/codes';

export type { SwitchPosition };

export type SwitchTarget = { kind: 'space' | 'pool'; id: string };

export type SwitchView = SwitchTarget & {
  name: string;
  position: SwitchPosition;
  /** For a space, the pools that its rules use. For a pool, the spaces whose rules use it. */
  related: readonly { name: string; position: SwitchPosition }[];
};

/** How many tested work items would go to `pool` in each switch position. No `pool` means that they aren't routed. */
export type RuleDestination = { pool?: string; isShadow: boolean; counts: Record<SwitchPosition, number> };

/** `rule` is the name of the rule that chose. */
export type ShadowChoice = { key: string; title: string; rule?: string; chosen?: string; assignee?: string };

export type SwitchPreview = {
  /** Counts of the open assignments. `isCut` is set if counting stopped at the limit. */
  open: Record<'offered' | 'waiting', { count: number; isCut: boolean }>;
  /** The number of recent work items that were tested. They are in `spaces` and visible to the viewer. */
  tested: number;
  spaces: readonly string[];
  destinations: readonly RuleDestination[];
  /** The choices that shadow mode recorded for the tested work items. */
  choices: readonly ShadowChoice[];
};
