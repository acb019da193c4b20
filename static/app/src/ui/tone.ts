import type { Tone } from '../../../../src/base/shared/text/closed-states';

export type { Tone };

/** A state's label and color. `iconLabel` names the state for screen readers if the label doesn't. */
export type Badge = { tone: Tone; label: string; iconLabel?: string };
