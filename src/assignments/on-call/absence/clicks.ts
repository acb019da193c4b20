import type { ModalView, PlainTextOption } from '@slack/types';
import * as z from 'zod/mini';
import type { CommandId } from '../../../base/runtime/record';
import { toAccountId } from '../../../base/shared/brand';
import { err, ok } from '../../../base/shared/result';
import type { SlackExample } from '../../../features/module';
import { label } from '../../../messaging/blocks/elements';
import type { ClickOutcome, RefusedClick, SlackRecord, UserAction } from '../../../messaging/bridge/engine';
import { input, title } from '../../../messaging/bridge/views';
import type { Profiles } from '../../../site/people/profiles';
import { scheduleNoticeId } from '../../notify/keys';
import { SCHEDULE_FORMS } from '../../notify/slack/schedule-buttons';
import type { Schedule } from '../../schema/schedule-schema';
import { option } from '../../slack/choices';
import { REFUSALS } from '../notify/refusals';
import type { LeaveHandOver, LeaveRef } from './going-away';
import { handedOverText, NO_COVER } from './message';

export type AbsenceClickDeps = { goingAway: LeaveHandOver; profiles: Pick<Profiles, 'fetchByIds'> };

const account = z.pipe(z.string(), z.transform(toAccountId));

/** The queued form of a command sent from an absence message. */
export const leaveCommand = z.discriminatedUnion('type', [
  z.object({ type: z.literal('hand-over-work'), person: account, pool: z.string() }),
  z.object({ type: z.literal('ask-to-cover'), person: account, pool: z.string(), during: z.number(), to: account }),
]);

const COLLEAGUE_INPUT = 'colleague';
/** Slack's limit. */
const MAX_OPTIONS = 100;

const refusal = (code: string, text: string): RefusedClick => ({ code, text: () => text, forEveryone: false });
const NO_SHIFTS = refusal('no-shifts', 'You have no shifts left during this absence.');
const NO_COLLEAGUE = refusal('no-colleague', NO_COVER);

/** The absence that the clicked message is about. Undefined if it is over, or was changed since. */
function leaveOf({ pool, notices }: Schedule, { message, by }: UserAction): LeaveRef | undefined {
  if (message === undefined) return undefined;
  const notice = notices.find(({ id, to }) => id === scheduleNoticeId(message) && to === by);
  if (notice === undefined) return undefined;
  // The notice expires when the absence ends, so the millisecond before lies within the absence.
  return { person: notice.to, pool, during: notice.until - 1 };
}

/** Handles the buttons in the message sent to a person who is going away. */
export function createLeaveClicks({ goingAway, profiles }: AbsenceClickDeps) {
  async function run(command: z.output<typeof leaveCommand>, id: CommandId): Promise<ClickOutcome> {
    const cause = { ...id, via: 'slack' } as const;
    if (command.type === 'hand-over-work') {
      const text = handedOverText(await goingAway.handOver(command.person, command.pool, cause));
      return ok({ text: () => text });
    }
    const asked = await goingAway.askToCover(command, command.to, id);
    if (!asked.ok) return err(refusal(asked.error, REFUSALS[asked.error]));
    return ok({ text: () => 'Baton asked your colleague, and tells you what they decide.' });
  }

  function commandFor(schedule: Schedule, action: UserAction): ReturnType<SlackRecord['commandFor']> {
    const { data: command } = leaveCommand.safeParse({
      type: action.action,
      person: action.by,
      pool: schedule.pool,
      during: leaveOf(schedule, action)?.during,
      to: action.entries?.get(COLLEAGUE_INPUT)?.chosen[0],
    });
    // A request for cover doesn't parse without `during`, which is missing once the absence is over.
    if (command === undefined) return err(NO_SHIFTS);
    return ok({ what: command, isSlow: true, run: (id) => run(command, id) });
  }

  async function buildCoverForm(schedule: Schedule, action: UserAction): ReturnType<SlackRecord['buildForm']> {
    const leave = leaveOf(schedule, action);
    const duties = leave && (await goingAway.find(leave));
    if (!duties?.shifts.length) return err(NO_SHIFTS);
    const colleagues = [...(await profiles.fetchByIds(await goingAway.findAvailableColleagues(duties)))];
    const options = colleagues
      .sort(([, one], [, other]) => one.name.localeCompare(other.name, 'en'))
      .slice(0, MAX_OPTIONS)
      .map(([id, { name }]) => option(id, name));
    return options.length === 0 ? err(NO_COLLEAGUE) : ok(coverForm(options));
  }

  return { run, commandFor, buildCoverForm };
}

function coverForm(options: PlainTextOption[]): ModalView {
  const select = {
    type: 'static_select',
    action_id: COLLEAGUE_INPUT,
    options,
    placeholder: label('Choose a person'),
  } as const;
  return {
    type: 'modal',
    title: title(SCHEDULE_FORMS['ask-to-cover'].title),
    submit: label('Ask'),
    close: label('Cancel'),
    blocks: [input(COLLEAGUE_INPUT, 'Who should cover your shifts?', select)],
  };
}

export const exampleCoverForm = (): SlackExample => ({
  name: SCHEDULE_FORMS['ask-to-cover'].title,
  view: coverForm([option('example', 'Example')]),
});
