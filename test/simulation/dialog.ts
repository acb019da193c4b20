import type { SlackView } from '../../sandbox/slack/model';
import { actionsOf, choicesOf } from '../support/slack-reading';
import { sendForm } from './actions/slack';
import { slackOf } from './cast';
import { catchUp } from './catch-up';
import { clickInDialog, makeClick, send } from './clicking';
import type { Day } from './day-log';
import { editText, here } from './happening';
import type { SeenMessage } from './slack-message';

/** Reads the changes and the text in the dialog, and decides there. Now and then, someone edits meanwhile. */
export async function decideInDialog(day: Day, on: SeenMessage): Promise<void> {
  const { stage } = day;
  const { random } = stage;
  const screens = await read(day, on);
  const view = screens.at(-1);
  if (view === undefined || choicesOf(view).length === 0) return;

  const shown = { from: stage.now(), text: JSON.stringify(screens.map(({ blocks }) => blocks)) };
  const action = random.pick(choicesOf(view).slice(0, random.chance(0.6) ? 1 : undefined));
  stage.sandbox.clock.advance(1);
  const click = clickInDialog(stage, { ...on, versions: () => [shown] }, view.id, action);
  const [place] = here(
    day,
    stage.plans.flatMap(({ name, place }) => (name === on.plan ? [place] : [])),
  );
  if (place !== undefined && random.chance(0.3)) await editText(day, place);
  day.clicks.push(await send(stage, click));
  if (!action.endsWith('-form')) return;
  await catchUp(day);
  if (sendForm.isPossible(day)) await sendForm.run(day);
}

/** Returns what the dialog showed after each click. */
async function read(day: Day, on: SeenMessage): Promise<readonly SlackView[]> {
  const { stage } = day;
  const views = () => stage.sandbox.slack.open({ team: on.team, user: slackOf(on.handle, on.team) }).views;
  const before = views().map(({ id }) => id);
  const dialog = () => views().filter(({ id, callback_id }) => callback_id === 'read' && !before.includes(id));
  day.clicks.push(await send(stage, makeClick(stage, on, 'read')));
  await catchUp(day);
  const [first] = dialog();
  if (first === undefined || !actionsOf(first).includes('read-text')) return dialog();
  day.clicks.push(await send(stage, clickInDialog(stage, on, first.id, 'read-text')));
  await catchUp(day);
  return dialog().flatMap((second) => [first, second]);
}
