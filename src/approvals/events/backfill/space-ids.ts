import { isDeepStrictEqual } from 'node:util';
import { retryOnConflict } from '../../../base/ledger/document';
import type { Store } from '../../../base/ports';
import { asRecord } from '../../../base/shared/parse';
import type { Vocabulary } from '../../../site/subjects/conditions/vocabulary';
import { type MapIds, mapConditionIds, mapSpaces, namedSpacesIn } from '../../../site/subjects/core/naming';
import { idOfKey, kindOfSpaceFact, type NamedSpaces } from '../../../site/subjects/core/spaces';
import type { Approval, FieldValue } from '../../core/model';
import { listAttributesOf, tracksSubject } from '../../core/verdict/listing';
import { approvalCodec } from '../../store/store';

type Deps = { store: Pick<Store, 'getEntity' | 'commit'>; vocabulary: Pick<Vocabulary, 'resolveSpaces'> };

/** Maps every space key that an approval still depends on. The keys themselves don't change. */
const mapApprovalSpaces: MapIds<Approval> = (approval, toIds, toSpaces = (named) => named) => {
  const { subject, listing, fields, steps } = approval;
  const idOf = (kind: NamedSpaces['kind'], key: string, id: string | undefined) =>
    idOfKey(toSpaces({ kind, keys: [key], ids: id ? { [key]: id } : undefined }), key) ?? undefined;
  const located = {
    ...approval,
    subject: { ...subject, containerId: idOf(subject.kind, subject.container, subject.containerId) },
    listing: listing?.movedTo
      ? { ...listing, movedToId: idOf(subject.kind, listing.movedTo, listing.movedToId) }
      : listing,
  };
  if (!tracksSubject(approval)) return located;

  const withIds = (values: readonly FieldValue[]) =>
    values.map((value) => {
      const kind = kindOfSpaceFact(value.part);
      const id = kind && value.text === subject.container ? idOf(kind, value.text, value.ids?.[0]) : undefined;
      return id === undefined ? value : { ...value, ids: [id] };
    });
  return {
    ...located,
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

/** A key that matches nothing would add its step, which must not make an approved approval outdated afterward. */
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
    const found = await vocabulary.resolveSpaces(state, mapApprovalSpaces);
    const next = state.status === 'pending' ? found : mapSpaces(found, mapApprovalSpaces, withoutUnknown);
    if (isDeepStrictEqual(JSON.parse(JSON.stringify(next)), JSON.parse(JSON.stringify(state)))) return false;

    const data = asRecord(asRecord(row).data);
    const old = asRecord(data.approval);
    const steps = [old.steps].flat().map((step, n) => ({ ...asRecord(step), when: next.steps[n]?.when }));
    const approval = { ...old, subject: next.subject, listing: next.listing, fields: next.fields, steps };
    const value = { ...asRecord(row), ...listAttributesOf(next), version: version + 1, data: { ...data, approval } };
    return (
      (await store.commit([{ entity: 'approval', key: id, value, ifVersion: version }])) === 'committed' || undefined
    );
  });
