export type Tone = 'good' | 'bad' | 'warning' | 'waiting' | 'quiet';

/** A state as people read it. */
export type Badge = { tone: Tone; label: string };
