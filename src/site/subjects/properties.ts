import { TransientError } from '../../base/shared/errors';
import { isSameJson } from '../../base/shared/same-json';
import type { SubjectKey } from './core/model';
import type { Subjects } from './subjects';

const MAX_ROUNDS = 3;

/**
 * Several invocations may write the same properties, and the last write wins. So after each write, this calls `read`
 * again and rewrites the properties if they have changed.
 */
export async function writeProperties(
  subjects: Pick<Subjects, 'putProperty'>,
  subject: SubjectKey,
  read: () => Promise<Readonly<Record<string, unknown>>>,
): Promise<void> {
  let properties = await read();
  for (let round = 0; round < MAX_ROUNDS; round += 1) {
    for (const [key, value] of Object.entries(properties)) await subjects.putProperty(subject, key, value);
    const latest = await read();
    if (isSameJson(latest, properties)) return;
    properties = latest;
  }
  throw new TransientError('the state of the subject kept changing');
}
