import { answered } from '../../base/shared/answer';
import { call } from '../call';
import type { Services } from '../module';

/**
 * Tells a page until when Baton is paused because Atlassian's hourly quota is used up. The call is declared once for
 * each resolver: `user` for everyone's pages, and `help` for the settings. Neither requires an admin, because Baton
 * can't ask Jira who is one during a pause.
 */
export function createPauseCalls({ quota }: Pick<Services, 'quota'>) {
  const run = async () => answered<{ until: number | null }>({ until: (await quota.pausedUntil()) ?? null });
  return [{ 'site/pause': call({ access: 'user', run }) }, { 'site/pause': call({ access: 'help', run }) }] as const;
}
