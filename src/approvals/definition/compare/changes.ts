import type { Store } from '../../../base/ports';
import { type AuditEntry, auditKey } from '../../../base/runtime/audit';
import { type ComparedLine, comparedCharsOf, type VersionComparer } from '../../../base/runtime/change-log';
import { toDefinitionId } from '../../../base/shared/brand';
import { unlessRefusedOrTransient } from '../../../base/shared/errors';
import { lazily } from '../../../base/shared/lazily';
import { isSameJson } from '../../../base/shared/same-json';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { StoredDefinition } from '../definition-codec';
import { loadKeptVersions, type VersionRef, versionKeyOf } from '../kept-versions';
import { type Difference, differencesBetween } from './differences';
import { type NamesByField, needsFieldNames, toText } from './words';

/** Compares kept versions when someone reads the change log, the audit export, or a definition's list of versions. */

export type ChangeDeps = { store: Pick<Store, 'getMany'>; jira: Pick<Jira, 'fetchFields'> };

/** `changes` is omitted for the first version that was kept. */
export type ComparedVersion = { readonly name: string; readonly changes?: readonly ComparedLine[] };

const NO_FIELDS: NamesByField = new Map();

/** Compares each version with the one before it. A version that wasn't kept is undefined. */
export async function compareVersions(
  { store, jira }: ChangeDeps,
  refs: readonly VersionRef[],
): Promise<readonly (ComparedVersion | undefined)[]> {
  const formerOf = ({ id, version }: VersionRef): VersionRef => ({ id, version: version - 1 });
  const kept = await loadKeptVersions(store, [...refs, ...refs.map(formerOf)]);
  const fetchNamesOnce = lazily(() => fetchFieldNames(jira));

  async function describe(former: StoredDefinition, saved: StoredDefinition): Promise<readonly ComparedLine[]> {
    const differences = differencesBetween(former, saved);
    const namesFields = differences.some(({ before = [], after = [] }) => needsFieldNames([...before, ...after]));
    const asksJira = namesFields && saved.definition.space?.product !== 'confluence';
    const fields = asksJira ? await fetchNamesOnce() : NO_FIELDS;
    return differences.map((difference) => toComparedLine(difference, fields));
  }

  return Promise.all(
    refs.map(async (ref) => {
      const [former, saved] = [kept.get(versionKeyOf(formerOf(ref))), kept.get(versionKeyOf(ref))];
      return saved && { name: saved.definition.name, changes: former && (await describe(former, saved)) };
    }),
  );
}

export const createDefinitionComparer =
  (deps: ChangeDeps): VersionComparer =>
  async (entries) => {
    const saves = entries.filter((entry) => comparedCharsOf(entry) > 0);
    const compared = await compareVersions(deps, saves.map(toVersionRef));
    return new Map(
      saves.map(({ record, sequence }, index) => {
        const { name, changes = [] } = compared[index] ?? {};
        const heading = `Definition ${name}`;
        const lines = changes.map((line) => ({
          ...line,
          what: line.what === '' ? heading : `${heading}: ${line.what}`,
        }));
        return [auditKey(record, sequence), lines];
      }),
    );
  };

const toVersionRef = ({ record, sequence }: AuditEntry): VersionRef => ({
  id: toDefinitionId(record),
  version: sequence,
});

export function toComparedLine({ what, before, after }: Difference, fields: NamesByField): ComparedLine {
  const withIds = isSameJson(toText(before ?? [], fields), toText(after ?? [], fields));
  return {
    what,
    before: before && toText(before, fields, { withIds }),
    after: after && toText(after, fields, { withIds }),
  };
}

/** The log stays readable while Jira is down. It then has the IDs of fields. */
async function fetchFieldNames(jira: ChangeDeps['jira']): Promise<NamesByField> {
  const fields = await unlessRefusedOrTransient(jira.fetchFields());
  return fields === undefined ? NO_FIELDS : new Map(fields.map(({ id, name }) => [id, name]));
}
