import { type Run, textOfRuns } from '../core/document';

/** Keeps typed text from reading as a `personToken`, even if a link or an invisible character divides it. */
export function withoutTypedTokens(runs: readonly Run[]): readonly Run[] {
  const typed = textOfRuns(runs.filter(({ is }) => is !== 'person'));
  const looksLikeToken = typed.includes('~') && typed.replace(/[^a-z~]+/g, '').includes('~accountid');
  if (!looksLikeToken) return runs;
  return runs.map((run) => (run.is === 'person' ? run : { ...run, text: run.text.replaceAll('~', ' ~') }));
}

const STRIKE_START: Run = { text: '[struck out: ', is: 'strike' };
export const STRIKE_END: Run = { text: ']', is: 'strike' };

/**
 * Collects the text of a block or cell as runs. Neighbors with the same link are joined, unless one is a special item
 * (`is`), such as a person. Whitespace is held back until more text follows, so that none is left at either end.
 */
export function createRuns() {
  const runs: Run[] = [];
  let pendingSpace = '';
  let isInStrike = false;

  function append(run: Run): void {
    const last = runs.at(-1);
    if (last && !last.is && !run.is && last.href === run.href) {
      runs[runs.length - 1] = { ...last, text: last.text + run.text };
    } else if (run.text !== '') runs.push(run);
  }

  /** Two special items always get a space. A space inside a link is part of that link. */
  const spaceBetween = (previous: Run, next: Run): Run => ({
    text: pendingSpace || (previous.is && next.is ? ' ' : ''),
    href: previous.href === next.href ? previous.href : undefined,
    target: previous.target === next.target ? previous.target : undefined,
  });

  function add(run: Run, isStruck: boolean): void {
    const last = runs.at(-1);
    if (isInStrike && !isStruck) append(STRIKE_END);
    if (last) append(spaceBetween(last, run));
    if (isStruck && !isInStrike) append(STRIKE_START);
    append(run);
    pendingSpace = '';
    isInStrike = isStruck;
  }

  return {
    add,
    /** Sets what comes before the next text. Only a forced gap replaces a line break or the gap between two cells. */
    separate(gap: string, { isForced = false } = {}): void {
      if (isForced || pendingSpace === '' || pendingSpace === ' ') pendingSpace = gap;
    },
    take(): readonly Run[] {
      if (isInStrike) append(STRIKE_END);
      pendingSpace = '';
      isInStrike = false;
      return withoutTypedTokens(runs.splice(0));
    },
  };
}
