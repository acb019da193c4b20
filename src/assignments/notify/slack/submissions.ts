import { isDeepStrictEqual } from 'node:util';
import type { ChangeOptions, Records } from '../../../base/ledger/record';
import { storeClick } from '../../../base/ledger/stored-clicks';
import type { Submission } from '../../../base/ledger/submission';
import type { Clock } from '../../../base/ports';
import { err, ok } from '../../../base/shared/result';
import type { ClickOutcome, RefusedClick } from '../../../messaging/bridge/engine';
import { refusedBy } from '../../../messaging/bridge/words';

const ALREADY_SAVING: RefusedClick = {
  code: 'already-saving',
  text: () => 'Baton is already saving your decision.',
  forEveryone: false,
};
const NO_ROOM: RefusedClick = {
  code: 'too-many-waiting',
  text: () => 'Baton is still saving other decisions. Try again in a moment.',
  forEveryone: false,
  isTemporary: true,
};

type Rules<S, C> = {
  /** Refuses a click only for reasons that fresh facts could not change. */
  refusalOf(state: S, click: Submission<C>): RefusedClick | undefined;
  /** Whether a person's later command replaces their earlier one. */
  replaces(later: C, earlier: C): boolean;
};

/** Stores clicks with their assignment or schedule. The caller queues their check. */
export function createSubmit<S, E, C extends { readonly type: string }>(
  deps: { records: Records<S, E, C>; clock: Clock },
  rules: Rules<S, C>,
) {
  const admitting = (click: Submission<C>) => (state: S, waiting: readonly Submission<C>[]) => {
    const earlier = waiting.find(({ by, command }) => by === click.by && rules.replaces(click.command, command));
    if (isDeepStrictEqual(earlier?.command, JSON.parse(JSON.stringify(click.command)))) return err(ALREADY_SAVING);
    const refusal = rules.refusalOf(state, click);
    if (refusal !== undefined) return err(refusal);
    return ok({
      submitted: [...waiting.filter((each) => each !== earlier), click],
      // An empty change makes the record remember the click's ID.
      changes: [{ next: state, events: [], cause: click }],
      replaced: earlier,
    });
  };

  return async function submit(
    id: string,
    click: Submission<C>,
    { attempts, current }: ChangeOptions<S, E, C> = {},
  ): Promise<ClickOutcome> {
    const loaded = current ?? (await deps.records.load(id));
    if (loaded === undefined) return err(refusedBy('message-unknown'));
    const result = await storeClick(deps, loaded, { click, attempts, admit: admitting(click) });
    switch (result.status) {
      case 'repeated':
        return ok({});
      case 'refused':
        return err(result.refusal);
      case 'full':
        return err(NO_ROOM);
      case 'stored':
        return ok({ stored: click, replaced: result.admitted.replaced });
    }
  };
}
