import * as z from 'zod/mini';
import type { Log, Ports } from '../../base/ports';
import { type AuditEntry, createAudit, toAuditWrite } from '../../base/runtime/audit';
import { defineDocument, sequenceOf } from '../../base/runtime/define-document';
import { retryOnConflict } from '../../base/runtime/document';
import type { AccountId } from '../../base/shared/brand';
import { UnreadableError } from '../../base/shared/errors';
import { err, ok, type Result } from '../../base/shared/result';
import type { CustomText, Revision, Wording } from '../core/wording';

export const MAX_WORDING_BYTES = 80_000;
const KEPT_REVISIONS = 10;

const text = { label: z.string(), body: z.string() };
export const customText = z.strictObject({
  ...text,
  email: z.optional(z.strictObject(text)),
  language: z.optional(z.string().check(z.maxLength(35))),
});

const siteTexts = z.object({
  v: z.literal(1),
  wording: z.record(z.string(), customText),
  /** The sequence numbers of each template's latest audit entries, newest first. */
  revisions: z.record(z.string(), z.array(z.number())),
});

/** All of a site's texts are stored in one row, which delivery loads along with the notifications. */
const templates = defineDocument({
  entity: 'template',
  key: 'templates',
  schema: siteTexts,
  initial: { v: 1, wording: {}, revisions: {} },
});

export const WORDING = templates.ref;

/** An undefined text means the default. */
const change = z.object({
  id: z.string(),
  name: z.string(),
  before: z.optional(customText),
  after: z.optional(customText),
});
const changed = z.object({ type: z.literal('templates.changed'), changes: z.array(change) });

export type SiteTexts = z.output<typeof siteTexts>;
type Change = z.output<typeof change>;

/** If `revision` is given, the edit is refused when the template has been saved since that revision. */
export type TemplateEdit = Omit<Change, 'before'> & { readonly revision?: number };
type SaveResult = Result<SiteTexts, 'changed' | 'too-large'>;

export type TemplateStore = {
  load(): Promise<SiteTexts>;
  /** Saves all edits or none, with one audit entry. */
  save(edits: readonly TemplateEdit[], by: AccountId): Promise<SaveResult>;
  history(id: string): Promise<readonly Revision[]>;
};

export const revisionOf = ({ revisions }: SiteTexts, id: string): number => revisions[id]?.[0] ?? 0;

export const changesIn = (event: AuditEntry['event']): readonly Change[] =>
  changed.safeParse(event).data?.changes ?? [];

export const isSameText = (one: CustomText | undefined, other: CustomText | undefined): boolean =>
  one === other ||
  (one?.label === other?.label &&
    one?.body === other?.body &&
    one?.language === other?.language &&
    isSameText(one?.email, other?.email));

/**
 * Reads the wording from values loaded with `WORDING`. Falls back to the default texts, which are better than no
 * message.
 */
export function wordingIn(values: ReadonlyMap<string, unknown>, log: Log): Wording | undefined {
  if (!values.has(WORDING.key)) return undefined;
  try {
    return templates.from(values).data.wording;
  } catch (error) {
    if (!(error instanceof UnreadableError)) throw error;
    log.error('templates-unreadable', {});
    return undefined;
  }
}

export function createTemplateStore({
  store,
  clock,
  correlation,
}: Pick<Ports, 'store' | 'clock' | 'correlation'>): TemplateStore {
  const load = async (): Promise<SiteTexts> => (await templates.load(store)).data;

  /** Returns undefined if another save came first, which makes `retryOnConflict` try again. */
  async function trySaving(edits: readonly TemplateEdit[], actor: AccountId): Promise<SaveResult | undefined> {
    const stored = await templates.load(store);
    const currentTexts = stored.data;
    const effectiveEdits = edits.filter(({ id, after }) => !isSameText(currentTexts.wording[id], after));
    if (effectiveEdits.length === 0) return ok(currentTexts);
    const hasStaleEdit = effectiveEdits.some(
      ({ id, revision }) => revision !== undefined && revision !== revisionOf(currentTexts, id),
    );
    if (hasStaleEdit) return err('changed');
    const sequence = sequenceOf(stored);
    const data = effectiveEdits.reduce((texts, edit) => withEdit(texts, edit, sequence), currentTexts);
    if (Buffer.byteLength(JSON.stringify(data.wording)) > MAX_WORDING_BYTES) return err('too-large');

    const changes = effectiveEdits.map(({ id, name, after }) => ({
      id,
      name,
      before: currentTexts.wording[id],
      after,
    }));
    const event = { type: 'templates.changed', changes };
    const auditFields = { record: WORDING.key, sequence, at: clock.now(), actor, correlation };
    const entry = toAuditWrite({ ...auditFields, list: 'settings', event });
    return (await templates.save(store, { ...stored, data }, [entry])) ? ok(data) : undefined;
  }

  return {
    load,
    save: (edits, by) => retryOnConflict('templates', () => trySaving(edits, by)),
    async history(id) {
      const entries = await createAudit({ store }).read(WORDING.key, (await load()).revisions[id] ?? []);
      return [...entries.values()]
        .map(({ sequence, at, actor, event }) => ({
          revision: sequence,
          at,
          by: actor,
          text: changesIn(event).find((edit) => edit.id === id)?.after,
        }))
        .sort((one, other) => other.revision - one.revision);
    },
  };
}

function withEdit({ v, wording, revisions }: SiteTexts, { id, after }: TemplateEdit, sequence: number): SiteTexts {
  const { [id]: _, ...others } = wording;
  return {
    v,
    wording: after === undefined ? others : { ...others, [id]: after },
    revisions: { ...revisions, [id]: [sequence, ...(revisions[id] ?? [])].slice(0, KEPT_REVISIONS) },
  };
}
