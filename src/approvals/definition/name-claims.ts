import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { EntityWrite, Store } from '../../base/ports';
import { defineDocument, sequenceOf } from '../../base/runtime/define-document';
import { retryOnConflict } from '../../base/runtime/document';
import { type DefinitionId, toDefinitionId } from '../../base/shared/brand';
import { lazilyFor } from '../../base/shared/lazily';
import { normalizeText, normalizeUnicode } from '../../base/shared/names';
import { type Definition, looksLikeId } from '../core/definition';
import { DIRECT_NAME } from '../core/direct';
import { isSameSpace } from '../core/owning-space';
import type { DefinitionState, StoredDefinition } from './definition-codec';

/**
 * Keeps the names of definitions unique, because searches and scripts rely on them. The index of definitions lags, so
 * each normalized form of a name also has a claim: a row that points to the last definition with that name, and is
 * written together with it. An imported ID has a claim too, because a commit can't check that a row doesn't exist yet.
 */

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

const claimSchema = z.object({ v: z.literal(1), holder: z.optional(z.pipe(z.string(), z.transform(toDefinitionId))) });

const claimAt = (key: string) => defineDocument({ entity: 'subject', key, schema: claimSchema, initial: { v: 1 } });
const claimOnName = (form: string) => claimAt(`definitions:name:${createHash('sha256').update(form).digest('hex')}`);
const claimOnId = (id: DefinitionId) => claimAt(`definitions:id:${id}`);

export function createNameClaims({ store, find, list: queryByState }: Deps) {
  // Each list is read only once per invocation, because any name taken in the meantime has its own row.
  const list = lazilyFor(queryByState);

  const loadClaims = async (name: string) => loadRows((await buildNameForms(name)).map(claimOnName));

  async function loadRows(rows: readonly ReturnType<typeof claimAt>[]) {
    const values = await store.getMany(rows.map(({ ref }) => ref));
    return rows.map((row) => ({ row, ...row.from(values) }));
  }

  type Claims = Awaited<ReturnType<typeof loadClaims>>;

  async function isTaken(claimant: Claimant, claims: Claims): Promise<boolean> {
    const { id, name, space } = claimant;
    const belongsToSpace = space !== undefined;
    // A new name must not even look like another one. An unchanged name is compared only in its folded form.
    // Only in format 1 and earlier of definitions, one can have a lookalike, and must stay editable.
    const keepsName = (await list('active')).some((active) => active.id === id && active.name === name);
    const buildForms = async (text: string): Promise<readonly string[]> =>
      keepsName ? [foldName(text)] : buildNameForms(text);
    const forms = await buildForms(name);
    const matchesName = async (otherName: string): Promise<boolean> =>
      (await buildForms(otherName)).some((form) => forms.includes(form));

    const isReserved = belongsToSpace && ((await matchesName(DIRECT_NAME)) || forms.some(looksLikeId));
    if (isReserved) return true;

    const listed = [...(await list('active')), ...(belongsToSpace ? await list('archived') : [])];
    const idsFromIndex = await Promise.all(
      listed.map(async (definition) => ((await matchesName(definition.name)) ? [definition.id] : [])),
    );
    // The claims are in the order of the forms, so an unchanged name uses only the first.
    const idsFromClaims = claims.slice(0, forms.length).flatMap(({ data }) => data.holder ?? []);
    const rivalIds = [...new Set([...idsFromIndex.flat(), ...idsFromClaims])].filter((rivalId) => rivalId !== id);
    const rivals = (await Promise.all(rivalIds.map(find))).filter((rival) => rival !== undefined);
    const blocks = await Promise.all(
      rivals.map(async (rival) =>
        blocksName(rival, claimant, { stillHasName: await matchesName(rival.definition.name) }),
      ),
    );
    return blocks.includes(true);
  }

  /** Returns false if another write came first. */
  async function saveClaims(
    claims: Claims,
    holder: DefinitionId,
    otherWrites: readonly EntityWrite[] = [],
  ): Promise<boolean> {
    // A commit can only check the version of an existing row, so missing rows (version 0) are created first.
    const rowsExist = await Promise.all(
      claims.map(({ row, version, data }) => version > 0 || row.save(store, { version, data })),
    );
    const writes = claims.map((claim) => ({
      ...claim.row.ref,
      value: { version: sequenceOf(claim) + 1, data: { v: 1, holder } },
      ifVersion: sequenceOf(claim),
    }));
    return rowsExist.every(Boolean) && (await store.commit([...writes, ...otherWrites])) === 'committed';
  }

  return {
    isTaken: async (claimant: Claimant): Promise<boolean> => isTaken(claimant, await loadClaims(claimant.name)),

    /**
     * Claims a definition's present name before a rename. Only in format 1 and earlier of definitions, one can lack
     * claims.
     */
    async reserve({ id, name }: Definition): Promise<void> {
      await retryOnConflict(`name of ${id}`, async () => {
        const notYetHeld = (await loadClaims(name)).filter(({ data }) => data.holder !== id);
        if (notYetHeld.length === 0) return true;
        return (await saveClaims(notYetHeld, id)) ? true : undefined;
      });
    },

    /** Commits the writes together with the claims. With `claimsId`, only the first commit with this ID succeeds. */
    async commit(
      claimant: Definition,
      writes: readonly EntityWrite[],
      { claimsId = false } = {},
    ): Promise<'committed' | 'conflict' | 'taken'> {
      const claims = await loadClaims(claimant.name);
      if (await isTaken(claimant, claims)) return 'taken';
      const idClaims = claimsId ? await loadRows([claimOnId(claimant.id)]) : [];
      if (idClaims.some(({ data }) => data.holder !== undefined)) return 'conflict';
      return (await saveClaims([...claims, ...idClaims], claimant.id, writes)) ? 'committed' : 'conflict';
    },
  };
}

/**
 * An active definition blocks its name for everyone. Approvals keep the name that they started with, and searches still
 * use it, so a space also can't take:
 * - the name of an archived definition of the site or of another space
 * - the former name of a site definition
 */
function blocksName(
  rival: StoredDefinition,
  { space }: Claimant,
  { stillHasName }: { stillHasName: boolean },
): boolean {
  if (stillHasName && rival.state === 'active') return true;
  if (space === undefined || isSameSpace(space, rival.definition.space)) return false;
  return stillHasName || rival.definition.space === undefined;
}
