import { nameWords, normalizeText } from '../../../../../../../src/base/shared/names';
import { err, ok, type Result } from '../../../../../../../src/base/shared/result';
import { readAddress } from '../../../../../../../src/base/shared/steps/name-lookup';
import { looksLikeAddress } from '../../../../people/person';
import { tableTexts } from '../../../../texts/approver-table';
import type { NamedApprover } from '../named-approvers';

/** Reads whom a pasted cell names. Nothing is guessed: a cell counts only if each name in it has exactly one meaning. */

const texts = tableTexts.paste.causes;

/** Everyone and everything that has this name or email address. */
export type Matches = (name: string) => readonly NamedApprover[];

type Found = Result<readonly NamedApprover[], readonly string[]>;

/** These always stand between two approvers. An address ends its approver, whatever follows. */
const BETWEEN = /[;\n|]|(?<=@[^\s<>(),]+[>)])\s*(?:,|&|and\b)?|(?<=\S@[^\s<>(),]+)(?:\s*[,&/]|\s+and\b|\s)/;
/** These can also be part of one name, as in "Lee, Ada" or "Research and Development". */
const MAYBE_BETWEEN = /[,&/+](?=(?:[^"]*"[^"]*")*[^"]*$)(?!\S*@[^\s@]*>)|\sand\s/;

/** Every text that has to be looked up before `readApprovers` can read the cell. */
export const namesToLookUp = (cell: string): readonly string[] =>
  piecesOf(cell).flatMap((piece) => [piece, ...partsOf(piece)].map(nameIn));

/** Returns the causes if the cell can't be read. */
export function readApprovers(cell: string, matches: Matches): Found {
  const pieces = piecesOf(cell);
  if (pieces.length === 0) return err([texts.noApprovers]);
  const found = together(pieces.map((piece) => readPiece(piece, matches)));
  if (!found.ok) return found;
  const approvers = [...new Map(found.value.map((each) => [`${each.type}:${each.id}`, each])).values()];
  const isMixed = approvers.some(({ type }) => type !== approvers[0]?.type || type === 'role');
  return approvers.length > 1 && isMixed ? err([texts.mixed(approvers.map(({ name }) => name))]) : ok(approvers);
}

const cleaned = (texts: readonly string[]): readonly string[] =>
  texts.map((text) => normalizeText(text).replace(/^, ?| ?,$/g, '')).filter((text) => text !== '');

const piecesOf = (cell: string): readonly string[] => cleaned(cell.split(BETWEEN));

/** The names in a piece, if it can be read as several. */
function partsOf(piece: string): readonly string[] {
  const parts = looksLikeAddress(piece) && !/[,&/]/.test(piece) ? [] : cleaned(piece.split(MAYBE_BETWEEN));
  return parts.length > 1 ? parts : [];
}

const nameIn = (text: string): string => text.replace(/^(mailto:|@)/, '').replace(/^["“'](.*)["”']$/, '$1');

function readPiece(piece: string, matches: Matches): Found {
  const asOne = readName(nameIn(piece), matches);
  const parts = partsOf(piece);
  if (parts.length === 0) return asOne;
  const asSeveral = together(parts.map((part) => readName(nameIn(part), matches)));

  // In "Ben Castle, Ada Lee <ada@example.com>", the address stands only for the last name.
  const label = readAddress(piece)?.label;
  if (label !== undefined) {
    const ownWords = asOne.ok ? asOne.value.flatMap(({ name }) => nameWords(name)) : [];
    return !asOne.ok || nameWords(label).every((word) => ownWords.includes(word)) ? asOne : asSeveral;
  }
  if (matches(nameIn(piece)).length > 0) return asSeveral.ok ? err([texts.oneOrSeveral(piece)]) : asOne;
  const isLastNameFirst = parts.length === 2 && parts.every((part) => !/[ @]/.test(part) && matches(part).length === 0);
  return isLastNameFirst ? asOne : asSeveral;
}

function readName(name: string, matches: Matches): Found {
  const found = matches(name);
  if (found.length === 1) return ok(found);
  if (found.length === 0) return err([whyUnknown(name)]);
  const kinds = [...new Set(found.map(({ type }) => texts.kinds[type]))];
  return err([kinds.length === 1 ? texts.namesakes(name) : texts.ambiguous(name, kinds)]);
}

function whyUnknown(name: string): string {
  const { address, label } = readAddress(name) ?? {};
  if (address === undefined) return texts.unknown(name);
  return label === undefined ? texts.hiddenAddress(address) : texts.unknownAddress(address);
}

function together(results: readonly Found[]): Found {
  const causes = results.flatMap((each) => (each.ok ? [] : each.error));
  return causes.length > 0 ? err(causes) : ok(results.flatMap((each) => (each.ok ? each.value : [])));
}
