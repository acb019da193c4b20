import { type Answer, refused } from '../../base/shared/answer';
import { toAccountId } from '../../base/shared/brand';
import { PermanentError, TransientError, UnknownOutcomeError } from '../../base/shared/errors';
import type { Profiles } from './profiles';

type Conflict = {
  /** The input field for the version that the editor opened. */
  readonly field: 'version' | 'revision';
  /** The stored version. A stale value is safe, because saving over it would just be refused again. */
  readonly version: number;
  /** An account ID or `system`. Undefined if it isn't known who saved. */
  readonly by: string | undefined;
  readonly viewer: string;
};

/** Refuses a save that would overwrite a newer version, and says who saved that version. */
export async function refuseOlderVersion(
  profiles: Pick<Profiles, 'fetchByIds'>,
  { field, version, by, viewer }: Conflict,
): Promise<Extract<Answer<never>, { ok: false }>> {
  const text =
    by === viewer
      ? 'You saved a newer version since you opened this one, perhaps in another tab.'
      : `${(await fetchEditorName(profiles, by)) ?? 'Someone else'} saved a newer version while you were editing.`;
  return { ...refused(text, field), newerVersion: version };
}

/** The editor must be told about the conflict even if Jira doesn't respond. */
async function fetchEditorName(
  profiles: Pick<Profiles, 'fetchByIds'>,
  by: string | undefined,
): Promise<string | undefined> {
  if (by === undefined) return undefined;
  if (by === 'system') return 'Baton';
  const account = toAccountId(by);
  try {
    return (await profiles.fetchByIds([account])).get(account)?.name;
  } catch (error) {
    if ([PermanentError, TransientError, UnknownOutcomeError].some((kind) => error instanceof kind)) return undefined;
    throw error;
  }
}
