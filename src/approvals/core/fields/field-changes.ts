import { withoutAddresses } from '../../../site/people/core/erased-addresses';
import { withoutCodes } from '../../../site/people/core/erasure';
import { FORMER_USER } from '../../../site/people/core/mentions';
import { checksum } from '../../../site/subjects/core/checksum';
import type { ContentChange } from '../../../site/subjects/core/model';
import { withoutTokenGuards } from '../../../site/subjects/core/person-token';
import type { FieldValue } from '../model';
import { isSameInEitherSpelling, isStartOf } from './legacy-values';

/** Lists the fields that changed. A value that was renamed but kept its ID is not a change. */
export function fieldChanges(before: readonly FieldValue[], after: readonly FieldValue[]): readonly ContentChange[] {
  return after.flatMap((newValue) => {
    const { part, name } = newValue;
    const oldValue = before.find((value) => value.part === part) ?? { part, name, text: '' };
    if (isSameValue(oldValue, newValue)) return [];
    return [{ part, name: name ?? oldValue.name, before: oldValue.text, after: newValue.text }];
  });
}

function isSameValue(before: FieldValue, after: FieldValue): boolean {
  if (before.ids && after.ids) return before.ids.toSorted().join() === after.ids.toSorted().join();

  // All erased email addresses read alike in the text. Only their checksums, in `erased`, tell them apart.
  if (before.erased && after.erased && checksum(before.erased) !== checksum(after.erased)) return false;
  const erasedChecksums = before.erased ?? after.erased;
  const oldText = normalizeText(before.text, erasedChecksums);
  const newText = normalizeText(after.text, erasedChecksums);
  if (isSameUpToCut(oldText, newText)) return true;

  // Only in format 2 and earlier: a rich text without `isRichText` spells its tables, tasks, and files in another way.
  const formatsDiffer = before.isRichText !== after.isRichText;
  if (formatsDiffer && oldText !== '' && newText !== '') return isSameInEitherSpelling(oldText, newText);
  return oldText === newText;
}

/** Removes the differences that come from Baton: erased addresses, erased people's placeholders, and escaping. */
function normalizeText(text: string, erasedChecksums: readonly string[] | undefined): string {
  const redacted = erasedChecksums
    ? withoutAddresses(text, (address) => erasedChecksums.includes(checksum([address])))
    : text;
  return withoutTokenGuards(withoutCodes(redacted));
}

/** Names differ in length, so a long text with an erased mention can be cut at different words. */
function isSameUpToCut(oldText: string, newText: string): boolean {
  const bothHaveErasedMention = oldText.includes(FORMER_USER) && newText.includes(FORMER_USER);
  return bothHaveErasedMention && (isStartOf(oldText, newText) || isStartOf(newText, oldText));
}
