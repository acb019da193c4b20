/** FNV-1a of values in any order. No values get an empty checksum. */
export function checksum(values: readonly string[]): string {
  if (values.length === 0) return '';
  let hash = 0x811c9dc5;
  for (const char of values.toSorted().join('\n')) hash = Math.imul(hash ^ (char.codePointAt(0) ?? 0), 0x01000193);
  return (hash >>> 0).toString(36);
}
