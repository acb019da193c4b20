/** Returns the list unchanged when the target is outside it. */
export function moved<T>(list: readonly T[], index: number, by: number): T[] {
  const target = index + by;
  if (target < 0 || target >= list.length) return [...list];
  return list.toSpliced(index, 1).toSpliced(target, 0, ...list.slice(index, index + 1));
}

/** Adds entered texts; each appears once. In a list, commas, semicolons and line breaks separate them. */
export function withTexts(words: readonly string[], entered: string, { isList }: { isList: boolean }): string[] {
  const added = (isList ? entered.split(/[,;\n]+/) : [entered]).map((word) => word.trim());
  return [...new Set([...words, ...added.filter((word) => word !== '')])];
}

/** The options of a select, from their labels by value. */
export const optionsOf = <T extends string>(
  labels: Readonly<Record<T, string>>,
): readonly { value: T; label: string }[] =>
  (Object.keys(labels) as T[]).map((value) => ({ value, label: labels[value] }));
