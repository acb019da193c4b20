import { z } from 'zod';
import { CROWD, membersOf, PEOPLE, slackOf, TEAMS } from '../cast';
import { makeClick, send, tampered, tooLarge, unsigned, withChangedPayload } from '../clicking';
import type { Day } from '../day-log';
import type { Random } from '../random';
import { clickable, messagesIn, type SeenMessage } from '../slack-message';
import type { Action } from './action';

const hasButtons = ({ stage }: Day) => clickable(messagesIn(stage.sandbox)).length > 0;

/** Picks a button, favoring the first one, which approves. */
const choiceOf = ({ choices }: SeenMessage, random: Random): string =>
  (random.chance(0.6) ? choices[0] : random.pick(choices))?.id ?? 'approve';

function freshClick({ stage }: Day) {
  const { random } = stage;
  const on = random.pick(clickable(messagesIn(stage.sandbox)));
  return makeClick(stage, on, choiceOf(on, random));
}

export const click: Action = {
  weight: 12,
  isPossible: hasButtons,
  async run(day) {
    const made = freshClick(day);
    day.clicks.push(await send(day.stage, made));
    if (day.stage.random.chance(0.3)) day.kept.push(made);
  },
};

/** One click that Slack delivers twice, or two clicks a moment apart. */
export const doubleClick: Action = {
  weight: 2,
  isPossible: hasButtons,
  async run(day) {
    const { stage, clicks } = day;
    const made = freshClick(day);
    stage.sandbox.clock.advance(stage.random.int(1, 200));
    const second = stage.random.chance(0.5) ? made : makeClick(stage, made.on, choiceOf(made.on, stage.random));
    clicks.push(await send(stage, made));
    clicks.push(await send(stage, second));
  },
};

export const keepForLater: Action = {
  weight: 2,
  isPossible: hasButtons,
  run: async (day) => void day.kept.push(freshClick(day)),
};

export const replay: Action = {
  weight: 4,
  isPossible: ({ kept }) => kept.length > 0,
  async run({ stage, kept, clicks }) {
    clicks.push(await send(stage, stage.random.pick(kept)));
  },
};

export const spoiltClick: Action = {
  weight: 4,
  isPossible: hasButtons,
  async run(day) {
    const { stage } = day;
    const made = freshClick(day);
    const others = clickable(messagesIn(stage.sandbox)).filter(({ handle }) => handle !== made.on.handle);
    const ways = [
      () => tampered(made),
      () => unsigned(made),
      () => tooLarge(stage, made),
      () =>
        withChangedPayload(stage, made, 'wrong person', ({ user }) => {
          user.id = stage.random.pick(['U0ADA0000', 'U0BEN0000', 'U0NOBODY0'].filter((id) => id !== user.id));
        }),
      ...others.slice(0, 1).map(
        ({ token = '' }) =>
          () =>
            withChangedPayload(stage, made, 'forged token', ({ actions }) => {
              // In a menu, each option's value contains the action followed by the token.
              Object.assign(actions[0], { value: token, selected_option: { value: `${made.action} ${token}` } });
            }),
      ),
    ];
    day.clicks.push(await send(stage, stage.random.pick(ways)()));
  },
};

/** Submits a form that a click has opened. */
export const sendForm: Action = {
  weight: 6,
  isPossible: (day) => formsToSend(day).length > 0,
  async run(day) {
    const { stage, forms } = day;
    const { random, sandbox } = stage;
    const { view, handle, user } = random.pick(formsToSend(day));
    const text = `Remark ${forms.length} from Slack`;
    const values = Object.fromEntries(view.blocks.flatMap((block) => valueFor(block, text, random)));
    async function call() {
      // Slack's client throws instead of submitting an incomplete or closed form.
      await sandbox.slack.submit({ viewId: view.id, user, values });
      return formsIn(stage).some((each) => each.view.id === view.id) ? 'not accepted' : 'accepted';
    }
    const kind = /^decide-(.+)/.exec(view.callback_id)?.[1];
    const named = stage.plans.find(({ name }) => JSON.stringify(view.blocks).includes(`"${name}"`));
    // The decision form names neither a direct request's definition nor an only step.
    const plan = named ?? (kind === undefined ? undefined : stage.plans.find(({ direct }) => direct));
    const step =
      plan?.steps.length === 1 ? plan.steps[0]?.name : /"Step: ([^"]+)"/.exec(JSON.stringify(view.blocks))?.[1];
    const about = { viewId: view.id, team: view.team, handle, text, plan, step, kind };
    forms.push(
      await stage.attempt(about, `${handle} sends the form ${view.id} with "${text}"`, { call, words: String }),
    );
  },
};

/** A refused form stays open, and its person gives up after the second try. */
const formsToSend = ({ stage, forms }: Day) =>
  formsIn(stage).filter(
    ({ view }) => forms.filter(({ viewId, answer }) => viewId === view.id && answer === 'not accepted').length < 2,
  );

const formsIn = ({ sandbox }: Day['stage']) =>
  TEAMS.flatMap((team) =>
    membersOf(team)
      .filter((handle) => !CROWD.includes(handle))
      .flatMap((handle) => {
        const user = slackOf(handle, team);
        const { views } = sandbox.slack.open({ team, user });
        return views.filter(({ submit }) => submit !== undefined).map((view) => ({ view, handle, user }));
      }),
  );

type Shown = { readonly type: string; readonly block_id: string; readonly element?: unknown };

const select = z.object({ options: z.array(z.object({ value: z.string() })) });
/** The select fields in routing's forms. */
const ABOUT_WORK = ['who', 'items', 'answer'];

function valueFor({ type, block_id, element }: Shown, text: string, random: Random): [string, unknown][] {
  if (type !== 'input') return [];
  const kind = typeof element === 'object' && element !== null && 'type' in element ? element.type : '';
  if (kind === 'plain_text_input') return [[block_id, text]];
  if (kind === 'users_select') return random.chance(0.2) ? [[block_id, slackOf(random.pick(PEOPLE))]] : [];
  const option = ABOUT_WORK.includes(block_id)
    ? random.pick(select.parse(element).options).value
    : String(random.int(0, 1));
  return [[block_id, kind === 'checkboxes' || kind === 'multi_static_select' ? [option] : option]];
}
