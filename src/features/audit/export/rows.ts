import { type AccountId, emailOf, isExternal, isFormer, toPersonId } from '../../../base/shared/brand';
import type { TextWithPeople } from '../../../base/shared/text/with-people';
import type { Profiles } from '../../../site/people/profiles';
import type { AuditLine } from '../contract';

/** Maps each field of a JSON entry to its CSV column heading. */
export const COLUMNS = {
  time: 'Time (UTC)',
  subject: 'Work item or page',
  text: 'What happened',
  comment: 'Comment',
  actor: 'Actor',
  source: 'Source',
  from: 'From',
  to: 'To',
  before: 'Before',
  after: 'After',
  pool: 'Pool',
  rule: 'Rule',
  ruleVersion: 'Rule version',
  contentVersion: 'Content version',
  contentFingerprint: 'Content fingerprint',
  happenedAt: 'Happened earlier (UTC)',
  kind: 'Kind',
  event: 'Event',
  actorId: 'Actor ID',
  fromId: 'From ID',
  toId: 'To ID',
  correlationId: 'Correlation ID',
  id: 'Entry ID',
  approvedValues: 'Approved values',
  recipient: 'Recipient',
  delivery: 'Delivery',
  sentAt: 'Sent (UTC)',
  recipientId: 'Recipient ID',
} as const;

export type ExportRow = Record<keyof typeof COLUMNS, string | number | undefined> & { time: string };
type NameOf = (id: string) => string;

export const peopleIn = ({ actor, from, to, text, approved = [] }: AuditLine): readonly string[] =>
  [
    actor,
    from,
    to,
    ...[text, ...approved].flat().map((part) => (typeof part === 'string' ? undefined : part.person)),
  ].filter((id) => id !== undefined);

export async function fetchNames(profiles: Pick<Profiles, 'fetchByIds'>, ids: readonly string[]): Promise<NameOf> {
  const profilesById = await profiles.fetchByIds(
    ids.map(toPersonId).filter((id): id is AccountId => !isExternal(id) && !isFormer(id)),
  );
  return (rawId) => {
    const id = toPersonId(rawId);
    if (isExternal(id)) return emailOf(id);
    return isFormer(id) ? 'Former user' : (profilesById.get(id)?.name ?? id);
  };
}

const toText = (text: TextWithPeople, nameOf: NameOf): string =>
  text.map((part) => (typeof part === 'string' ? part : nameOf(part.person))).join('');

export const toRow = (line: AuditLine, nameOf: NameOf): ExportRow => ({
  time: new Date(line.at).toISOString(),
  subject: line.subject?.name,
  text: toText(line.text, nameOf),
  comment: line.remark,
  actor: line.actor === undefined ? unnamedActor(line) : nameOf(line.actor),
  source: line.source,
  from: line.from && nameOf(line.from),
  to: line.to && nameOf(line.to),
  before: line.before,
  after: line.after,
  pool: line.pool,
  rule: line.rule?.name,
  ruleVersion: line.rule?.version,
  contentVersion: line.content?.version,
  contentFingerprint: line.content?.fingerprint,
  happenedAt: line.happenedAt && new Date(line.happenedAt).toISOString(),
  kind: line.kind,
  event: line.type,
  actorId: line.actor,
  fromId: line.from,
  toId: line.to,
  correlationId: line.correlation,
  id: line.id,
  approvedValues: line.approved?.map((value) => toText(value, nameOf)).join('\n'),
  recipient: line.delivery?.to && nameOf(line.delivery.to),
  delivery: line.delivery?.result,
  sentAt: line.delivery?.sentAt && new Date(line.delivery.sentAt).toISOString(),
  recipientId: line.delivery?.to,
});

/** Labels a missing actor. An entry with a source was caused outside Baton, so its actor is "Unknown". */
const unnamedActor = ({ source }: AuditLine): string => (source === undefined ? 'Baton' : 'Unknown');
