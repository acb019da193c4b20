import { type Run, textOfRuns } from '../core/document';

/** Keeps typed text from reading as a `personToken`, even if a link or an invisible character divides it. */
export function withoutTypedTokens(runs: readonly Run[]): readonly Run[] {
  const typed = textOfRuns(runs.filter(({ is }) => is !== 'person'));
  if (!typed.includes('~') || !typed.replace(/[^a-z~]+/g, '').includes('~accountid')) return runs;
  return runs.map((run) => (run.is === 'person' ? run : { ...run, text: run.text.replaceAll('~', ' ~') }));
}

const STRIKE_START: Run = { text: '[struck out: ', is: 'strike' };
export const STRIKE_END: Run = { text: ']', is: 'strike' };

/** Collects the runs of a block or cell. Space waits for the next words, so that none is left at either end. */
export function createRuns() {
  const runs: Run[] = [];
  let space = '';
  let isInStrike = false;

  function append(run: Run): void {
    const last = runs.at(-1);
    if (last && !last.is && !run.is && last.href === run.href) {
      runs[runs.length - 1] = { ...last, text: last.text + run.text };
    } else if (run.text !== '') runs.push(run);
  }

  const spaceBetween = (one: Run, other: Run): Run => ({
    text: space || (one.is && other.is ? ' ' : ''),
    href: one.href === other.href ? one.href : undefined,
    target: one.target === other.target ? one.target : undefined,
  });

  function add(run: Run, isStruck: boolean): void {
    const last = runs.at(-1);
    if (isInStrike && !isStruck) append(STRIKE_END);
    if (last) append(spaceBetween(last, run));
    if (isStruck && !isInStrike) append(STRIKE_START);
    append(run);
    [space, isInStrike] = ['', isStruck];
  }

  return {
    add,
    /** Replaces the waiting space, unless that is already a line break or the gap between two cells. */
    separate(gap: string, isForced = false): void {
      if (isForced || space === '' || space === ' ') space = gap;
    },
    take(): readonly Run[] {
      if (isInStrike) append(STRIKE_END);
      [space, isInStrike] = ['', false];
      return withoutTypedTokens(runs.splice(0));
    },
  };
}
