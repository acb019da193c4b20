let activeAt = performance.now();

/** The time since the page was opened, shown again, or used. */
export const idleMs = (): number => performance.now() - activeAt;

export function noteActivity(): void {
  activeAt = performance.now();
}
