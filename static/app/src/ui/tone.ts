export type Tone = 'good' | 'bad' | 'warning' | 'waiting' | 'quiet';

/** A state's label and color. `iconLabel` names the state for screen readers if the label doesn't. */
export type Badge = { tone: Tone; label: string; iconLabel?: string };
