import { isDeepStrictEqual } from 'node:util';
import type { Clock } from '../../../base/ports';
import type { ChangeOptions, Records } from '../../../base/runtime/record';
import { storeClick } from '../../../base/runtime/stored-clicks';
import type { Submission } from '../../../base/runtime/submission';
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

type Rules<State, Command> = {
  /** Refuses a click only for reasons that fresh facts could not change. */
  refusalOf(state: State, click: Submission<Command>): RefusedClick | undefined;
  /** Whether a person's later command replaces their earlier one. */
  replaces(later: Command, earlier: Command): boolean;
};

/**
 * Creates the function that stores a click in its assignment, bundle, or schedule. The click waits there until it is
 * checked against fresh facts, which the caller has to queue.
 */
export function createSubmit<State, Event, Command extends { readonly type: string }>(
  deps: { records: Records<State, Event, Command>; clock: Clock },
  rules: Rules<State, Command>,
) {
  /** Decides whether the click joins those that are waiting. A double click is refused. */
  const admissionFor = (click: Submission<Command>) => (state: State, waiting: readonly Submission<Command>[]) => {
    const earlier = waiting.find(({ by, command }) => by === click.by && rules.replaces(click.command, command));
    if (isDeepStrictEqual(earlier?.command, asStored(click.command))) return err(ALREADY_SAVING);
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
    click: Submission<Command>,
    { attempts, current }: ChangeOptions<State, Event, Command> = {},
  ): Promise<ClickOutcome> {
    const loaded = current ?? (await deps.records.load(id));
    if (loaded === undefined) return err(refusedBy('message-unknown'));
    const result = await storeClick(deps, loaded, { click, attempts, admit: admissionFor(click) });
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

/** Drops undefined members, as storing does. */
const asStored = (command: unknown): unknown => JSON.parse(JSON.stringify(command));
