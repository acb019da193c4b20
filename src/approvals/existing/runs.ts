import { changeWrites } from '../../base/runtime/change-log';
import { retryOnConflict } from '../../base/runtime/document';
import type { AccountId, DefinitionId } from '../../base/shared/brand';
import { SKIP_CACHE } from '../../base/shared/durations';
import { describeError } from '../../base/shared/errors';
import { err, ok, type Result } from '../../base/shared/result';
import { kindOf } from '../../base/shared/steps/source-kinds';
import type { Definition } from '../core/definition';
import type { OwningSpace } from '../core/owning-space';
import { inScope } from '../core/scope';
import type { ApprovalServices } from '../services';
import { existingTask } from '../store/tasks';
import { auditLineOf, fetchRunNames } from './report';
import {
  type ExistingRun,
  isStartedBy,
  isUnderWay,
  lastTurn,
  runDocumentOf,
  runIn,
  type StopCause,
} from './stored-run';

type Actor = AccountId | 'system';
type NewRun = Pick<ExistingRun, 'definitionId' | 'by' | 'perDay' | 'timeZone' | 'left' | 'requestId'>;

export type RunObstacle = Extract<
  StopCause,
  'space-archived' | 'definition-archived' | 'out-of-scope' | 'needs-requester'
>;

/** Fails with the reason why no run can use the definition in this space. */
export async function loadUsableDefinition(
  { definitions, archivedSpaces }: ApprovalServices,
  id: DefinitionId,
  space: OwningSpace,
): Promise<Result<Definition, RunObstacle>> {
  if (await archivedSpaces.has({ kind: 'page', id: space.id })) return err('space-archived');
  const definition = await definitions.load(id);
  if (definition === undefined) return err('definition-archived');
  if (!inScope(definition.scope, { kind: 'page', container: space.key, containerId: space.id }))
    return err('out-of-scope');
  if (definition.steps.some(({ asks }) => kindOf(asks).isChosen)) return err('needs-requester');
  return ok(definition);
}

/** Stores the run that starts approvals on a space's existing pages. A space has one at a time. */
export function createSpaceRun(services: ApprovalServices, spaceId: string) {
  const { store, clock, queue, log, profiles, isLicensed } = services;
  const document = runDocumentOf(spaceId);

  /**
   * Stores the run that `update` returns, with an audit entry if it starts or ends. If `update` returns undefined,
   * nothing is written, and the result is undefined too.
   */
  async function change(
    by: Actor,
    update: (current: ExistingRun | undefined) => ExistingRun | undefined,
  ): Promise<ExistingRun | undefined> {
    const { saved } = await retryOnConflict<{ saved?: ExistingRun }>(document.ref.key, async () => {
      const { version, data } = await document.load(store);
      const current = runIn(data);
      const updated = update(current);
      if (updated === undefined) return {};
      const next: ExistingRun = { ...updated, v: 3 };
      const startsOrEnds = current === undefined || isUnderWay(current) !== isUnderWay(next);
      const lines = startsOrEnds ? [auditLineOf(next, await fetchRunNames(services, spaceId, next))] : [];
      const isSaved = await document.save(store, { version, data: next }, changeWrites(services, by, lines));
      // Undefined makes `retryOnConflict` try again.
      return isSaved ? { saved: next } : undefined;
    });
    return saved;
  }

  /** Like `change`, and queues the work that is due. If that fails, the hourly job finds it. */
  const changeAndContinue: typeof change = async (by, update) => {
    const saved = await change(by, update);
    if (saved?.nextAt !== undefined && saved.nextAt <= clock.now()) {
      await queue
        .push('commands', existingTask.of({ type: 'existing-pages', spaceId }))
        .catch((error: unknown) =>
          log.warn('event-postponed', { eventType: 'existing-pages', ...describeError(error) }),
        );
    }
    return saved;
  };

  const stop = ({ startedAt }: ExistingRun, by: Actor, stopCause?: StopCause): Promise<unknown> =>
    changeAndContinue(by, (run) =>
      run?.startedAt === startedAt && isUnderWay(run)
        ? { ...run, isStopped: true, stopCause, nextAt: clock.now() }
        : undefined,
    );

  const isActive = async (account: AccountId): Promise<boolean> =>
    (await profiles.fetchActiveStatus([account], SKIP_CACHE)).get(account) === true;

  async function checkRun(run: ExistingRun, space: OwningSpace | undefined): Promise<Result<Definition, StopCause>> {
    if (space === undefined) return err('space-hidden');
    const definition = await loadUsableDefinition(services, run.definitionId, space);
    if (!definition.ok) return definition;
    if (!(await isLicensed())) return err('not-licensed');
    return (await isActive(run.by)) ? definition : err('admin-deactivated');
  }

  return {
    change,
    changeAndContinue,
    stop,
    load: async (): Promise<ExistingRun | undefined> => runIn((await document.load(store)).data),

    /** Returns undefined if the previous run is still under way, or came from the same click. */
    async start(run: NewRun): Promise<ExistingRun | undefined> {
      // The hourly job looks for runs only if `lastTurn` exists, so the site's first run creates it.
      const turn = await lastTurn.load(store);
      if (turn.version === 0) await lastTurn.update(services, 'system', (current) => current);
      return changeAndContinue(run.by, (previous) => {
        if (previous && isUnderWay(previous)) return undefined;
        if (isStartedBy(previous, run.requestId)) return undefined;
        // `startedAt` identifies the run, so it must differ from that of the previous one.
        const startedAt = Math.max(clock.now(), (previous?.startedAt ?? 0) + 1);
        return { ...run, v: 3, startedAt, started: 0, skipped: 0, nextAt: clock.now(), isStopped: false };
      });
    },

    /** Returns the run's definition, or stops a run that can't go on. `space` is undefined if Baton can't open it. */
    async checkOrStop(run: ExistingRun, space: OwningSpace | undefined): Promise<Definition | undefined> {
      const checked = await checkRun(run, space);
      if (checked.ok) return checked.value;
      await stop(run, 'system', checked.error);
      return undefined;
    },
  };
}
