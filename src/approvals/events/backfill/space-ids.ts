import { isDeepStrictEqual } from 'node:util';
import type { Store } from '../../../base/ports';
import { retryOnConflict } from '../../../base/runtime/document';
import { asRecord } from '../../../base/shared/parse';
import type { Vocabulary } from '../../../site/subjects/conditions/vocabulary';
import { type MapIds, mapConditionIds, mapSpaces, namedSpacesIn } from '../../../site/subjects/core/naming';
import { idOfKey, kindOfSpaceFact, type NamedSpaces } from '../../../site/subjects/core/spaces';
import type { Approval, FieldValue } from '../../core/model';
import { listAttributesOf, tracksSubject } from '../../core/verdict/listing';
import { approvalCodec } from '../../store/store';

/**
 * Older approvals name spaces only by their keys, which can change. This adds each space's ID beside its key.
 */

type Deps = { store: Pick<Store, 'getEntity' | 'commit'>; vocabulary: Pick<Vocabulary, 'resolveSpaces'> };

/**
 * Passes each space that an approval names through `toSpaces`, and keeps the IDs that it returns. That is the subject's
 * space and, while the approval is pending or approved, the spaces in its field values and step conditions.
 */
const mapApprovalSpaces: MapIds<Approval> = (approval, toIds, toSpaces = (named) => named) => {
  const { subject, listing, fields, steps } = approval;
  const idOf = (kind: NamedSpaces['kind'], key: string, id: string | undefined) =>
    idOfKey(toSpaces({ kind, keys: [key], ids: id ? { [key]: id } : undefined }), key) ?? undefined;
  const withSubjectIds = {
    ...approval,
    subject: { ...subject, containerId: idOf(subject.kind, subject.container, subject.containerId) },
    listing: listing?.movedTo
      ? { ...listing, movedToId: idOf(subject.kind, listing.movedTo, listing.movedToId) }
      : listing,
  };
  if (!tracksSubject(approval)) return withSubjectIds;

  const withIds = (values: readonly FieldValue[]) =>
    values.map((value) => {
      const kind = kindOfSpaceFact(value.part);
      const id = kind && value.text === subject.container ? idOf(kind, value.text, value.ids?.[0]) : undefined;
      return id === undefined ? value : { ...value, ids: [id] };
    });
  return {
    ...withSubjectIds,
    fields: fields && {
      ...fields,
      atStart: withIds(fields.atStart),
      changed: fields.changed && { ...fields.changed, values: withIds(fields.changed.values) },
    },
    steps: steps.map((step) => (step.when ? { ...step, when: mapConditionIds(step.when, toIds, toSpaces) } : step)),
  };
};

export const lacksSpaceIds = (approval: Approval): boolean =>
  namedSpacesIn(approval, mapApprovalSpaces).some((named) =>
    named.keys.some((key) => idOfKey(named, key) === undefined),
  );

/**
 * Drops the `null` IDs of keys that match no space. A condition on such a key makes its step apply, and an additional
 * step would make an approved approval outdated.
 */
const withoutUnknown = (named: NamedSpaces): NamedSpaces => ({
  ...named,
  ids: Object.fromEntries(Object.entries(named.ids ?? {}).filter(([, id]) => id !== null)),
});

/**
 * Adds the IDs of spaces to an approval that an earlier version of Baton stored, and returns whether any was missing. Patches
 * the row instead of encoding it again, which would convert an older format and could make work due.
 */
export const addSpaceIds = ({ store, vocabulary }: Deps, { id }: Approval): Promise<boolean> =>
  retryOnConflict(`approval ${id}`, async () => {
    const row = await store.getEntity('approval', id);
    if (row === undefined) return false;
    const { version, state } = approvalCodec.parse(row);
    const resolved = await vocabulary.resolveSpaces(state, mapApprovalSpaces);
    const next = state.status === 'pending' ? resolved : mapSpaces(resolved, mapApprovalSpaces, withoutUnknown);
    if (isDeepStrictEqual(JSON.parse(JSON.stringify(next)), JSON.parse(JSON.stringify(state)))) return false;

    const data = asRecord(asRecord(row).data);
    const old = asRecord(data.approval);
    const steps = [old.steps].flat().map((step, index) => ({ ...asRecord(step), when: next.steps[index]?.when }));
    const approval = { ...old, subject: next.subject, listing: next.listing, fields: next.fields, steps };
    const value = { ...asRecord(row), ...listAttributesOf(next), version: version + 1, data: { ...data, approval } };
    const result = await store.commit([{ entity: 'approval', key: id, value, ifVersion: version }]);
    // Undefined makes `retryOnConflict` try again.
    return result === 'committed' ? true : undefined;
  });
