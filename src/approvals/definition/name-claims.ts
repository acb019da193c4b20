import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { defineDocument, sequenceOf } from '../../base/ledger/define-document';
import { retryOnConflict } from '../../base/ledger/document';
import type { EntityWrite, Store } from '../../base/ports';
import { type DefinitionId, toDefinitionId } from '../../base/shared/brand';
import { lazilyFor } from '../../base/shared/lazily';
import { normalizeText, normalizeUnicode } from '../../base/shared/names';
import { type Definition, looksLikeId } from '../core/definition';
import { DIRECT_NAME } from '../core/direct';
import { isSameSpace } from '../core/owning-space';
import type { DefinitionState, StoredDefinition } from './definition-codec';

type Deps = {
  store: Pick<Store, 'getEntity' | 'getMany' | 'createEntity' | 'commit'>;
  find: (id: DefinitionId) => Promise<StoredDefinition | undefined>;
  list: (state: DefinitionState) => Promise<readonly Definition[]>;
};

type Claimant = Pick<Definition, 'name' | 'space'> & { readonly id?: DefinitionId };

/** Also normalizes differences that only a program would notice, such as full-width letters and invisible fillers. */
const foldName = (name: string): string =>
  normalizeText(normalizeUnicode(name, 'NFKC').replace(/\p{Default_Ignorable_Code_Point}/gu, ''))
    .toUpperCase()
    .toLowerCase();

/**
 * Returns a name's normalized forms. Names that look alike share a form: "Fin" with a Latin or a Cyrillic letter, or
 * "rn" and "m". Letters are replaced both before and after folding, because some look alike in only one letter case.
 * The first form is the folded name. https://www.unicode.org/reports/tr39/#Confusable_Detection
 */
async function buildNameForms(name: string): Promise<readonly string[]> {
  // Imported on demand: the table is large, and only an admin's save needs it.
  const { default: unhomoglyph } = await import('unhomoglyph');
  const skeleton = (text: string): string => foldName(unhomoglyph(normalizeUnicode(text, 'NFKD')));
  return [...new Set([foldName(name), skeleton(foldName(name)), skeleton(skeleton(name))])];
}

const claim = z.object({ v: z.literal(1), holder: z.optional(z.pipe(z.string(), z.transform(toDefinitionId))) });

const claimOn = (form: string) =>
  defineDocument({
    entity: 'subject',
    key: `definitions:name:${createHash('sha256').update(form).digest('hex')}`,
    schema: claim,
    initial: { v: 1 },
  });

/**
 * Keeps names unique, because searches and scripts rely on them. The index lags, so each form of a name also has a row
 * that points to its last holder and is written with the definition. After a rename, the row only stops spaces from
 * reusing a site definition's name.
 */
export function createNameClaims({ store, find, list: listNow }: Deps) {
  // Each list is read only once per invocation, because any name taken in the meantime has its own row.
  const list = lazilyFor(listNow);

  async function loadClaims(name: string) {
    const rows = (await buildNameForms(name)).map(claimOn);
    const values = await store.getMany(rows.map(({ ref }) => ref));
    return rows.map((row) => ({ row, ...row.from(values) }));
  }

  type Claims = Awaited<ReturnType<typeof loadClaims>>;

  async function isTaken({ id, name, space }: Claimant, claims: Claims): Promise<boolean> {
    // Earlier versions of Baton allowed names that only look alike, and both definitions must stay editable.
    const keepsName = (await list('active')).some((each) => each.id === id && each.name === name);
    const forms = keepsName ? [foldName(name)] : await buildNameForms(name);
    const hasName = async (other: string): Promise<boolean> =>
      (keepsName ? [foldName(other)] : await buildNameForms(other)).some((form) => forms.includes(form));
    if (space !== undefined && ((await hasName(DIRECT_NAME)) || forms.some(looksLikeId))) return true;

    const listed = [...(await list('active')), ...(space === undefined ? [] : await list('archived'))];
    const named = await Promise.all(listed.map(async (each) => ((await hasName(each.name)) ? [each.id] : [])));
    const holders = claims.slice(0, forms.length).flatMap(({ data }) => data.holder ?? []);
    const found = await Promise.all(
      [...new Set([...named.flat(), ...holders])].filter((each) => each !== id).map(find),
    );
    // Approvals keep their original name, so searches still use it after the definition is archived or renamed.
    const blocks = async ({ definition, state }: StoredDefinition): Promise<boolean> => {
      const isForeign = space !== undefined && !isSameSpace(space, definition.space);
      if (await hasName(definition.name)) return state === 'active' || isForeign;
      return isForeign && definition.space === undefined;
    };
    return (await Promise.all(found.map((each) => each !== undefined && blocks(each)))).includes(true);
  }

  /** Returns false if another write came first. */
  async function saveClaims(
    claims: Claims,
    holder: DefinitionId,
    along: readonly EntityWrite[] = [],
  ): Promise<boolean> {
    // A commit can only check the version of an existing row.
    const exist = await Promise.all(
      claims.map(({ row, version, data }) => version > 0 || row.save(store, { version, data })),
    );
    const writes = claims.map((each) => ({
      ...each.row.ref,
      value: { version: sequenceOf(each) + 1, data: { v: 1, holder } },
      ifVersion: sequenceOf(each),
    }));
    return exist.every(Boolean) && (await store.commit([...writes, ...along])) === 'committed';
  }

  return {
    isTaken: async (claimant: Claimant): Promise<boolean> => isTaken(claimant, await loadClaims(claimant.name)),

    /** Must run before a rename, because a definition that an earlier version of Baton saved has no rows yet. */
    async reserve({ id, name }: Definition): Promise<void> {
      await retryOnConflict(`name of ${id}`, async () => {
        const others = (await loadClaims(name)).filter(({ data }) => data.holder !== id);
        return others.length === 0 || (await saveClaims(others, id)) || undefined;
      });
    },

    /** Commits the writes together with the claims. */
    async commit(claimant: Definition, writes: readonly EntityWrite[]): Promise<'committed' | 'conflict' | 'taken'> {
      const claims = await loadClaims(claimant.name);
      if (await isTaken(claimant, claims)) return 'taken';
      return (await saveClaims(claims, claimant.id, writes)) ? 'committed' : 'conflict';
    },
  };
}
