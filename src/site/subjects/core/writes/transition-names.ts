import { searchKey } from '../../../../base/shared/names';

/** Reads from the name of a transition or a status whether it speaks for the work or against it. */

export type ActionOutcome = 'approved' | 'rejected';

/** In English, German, French, Spanish, and Portuguese, without accents or apostrophes. */
const AGAINST = wholeWord([
  'not|wont|cannot|cant|dont|(un|dis)approved?|reject(ed)?|declined?|deny|denied|refused?|cancel(l?ed)?|abandon(ed)?',
  'abort(ed)?|discard(ed)?|dismiss(ed)?|drop(ped)?|withdrawn?|duplicate|invalid|obsolete|fail(ed)?|wontfix',
  'nicht|ablehnen|abgelehnt|abbrechen|abgebrochen|verwerfen|verworfen|stornieren|storniert|duplikat',
  'pas|rejeter?|refuser|annuler?|abandonner?|doublon',
  'rechaza(r|do)|denega(r|do)|cancela(r|do)|descarta(r|do)|duplicado',
  'nao|rejeita(r|do)|recusa(r|do)|reprova(r|do)',
]);
const IN_FAVOR = wholeWord([
  'approved?|accept(ed)?|authori[sz]ed?|grant(ed)?|sign(ed)?off',
  'genehmigen|genehmigt|freigeben|freigegeben',
  'approuver?|accepter?',
  'aproba(r|do)|acepta(r|do)',
  'aprova(r|do)|aceit(ar|o)',
]);

function wholeWord(alternatives: readonly string[]): RegExp {
  return new RegExp(`^(${alternatives.join('|')})$`);
}

/** The first telling word decides, as in "Not approved". Undefined for a name such as "Finish". */
export function outcomeInName(name = ''): ActionOutcome | undefined {
  const words = searchKey(name)
    .replace(/['’]/g, '')
    .replace(/[ -]off\b/g, 'off')
    .split(/[^\p{L}]+/u);
  const telling = words.find((word) => AGAINST.test(word) || IN_FAVOR.test(word));
  if (telling === undefined) return undefined;
  return AGAINST.test(telling) ? 'rejected' : 'approved';
}
