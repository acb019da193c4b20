import { handleOf, OUTSIDERS, PEOPLE, PLACES } from '../cast';
import { catchUp } from '../catch-up';
import { makeClick, send } from '../clicking';
import { type Day, requestIdOf } from '../day-log';
import { editText, here } from '../happening';
import { ANSWER_BUTTON, answer, linksIn, look, sendQuestion } from '../outsiders';
import { ask } from '../panel';
import { recordsIn } from '../records';
import { messagesIn, type SeenMessage } from '../slack-message';
import type { Action } from './action';
import { sendForm } from './slack';

const hasLinks = ({ stage }: Day): boolean => linksIn(stage).length > 0;

export const scan: Action = {
  weight: 1.5,
  isPossible: hasLinks,
  async run(day) {
    const { stage, links } = day;
    links.push(await look(day, stage.random.pick(linksIn(stage))));
  },
};

/** The text changes twice while an external approver is asked, who may have read it in between. */
export const readAfterEdits: Action = {
  weight: 8,
  isPossible: hasLinks,
  async run(day) {
    const { stage, links } = day;
    const link = stage.random.pick(linksIn(stage).slice(-3));
    const place = here(day, PLACES).find(({ title }) => link.about.includes(title));
    if (place === undefined) return;
    for (const reads of [stage.random.chance(0.5), true]) {
      stage.sandbox.clock.advance(1);
      await editText(day, place);
      await catchUp(day);
      if (reads) links.push(await look(day, link));
      await catchUp(day);
    }
  },
};

export const decide: Action = {
  weight: 14,
  isFree: true,
  isPossible: hasLinks,
  async run(day) {
    const { stage, links } = day;
    const { random } = stage;
    const link = random.pick(linksIn(stage));
    const wish = {
      comment: random.chance(0.7) ? `by ${OUTSIDERS.indexOf(link.who)}` : '',
      option: random.int(0, 1),
      button: random.pick([0, 0, 0, 1, 2]),
    };
    const used = await answer(day, link, wish);
    if (used !== undefined) links.push(used);
  },
};

/** An external approver asks a question, sometimes with a double click. */
export const askQuestion: Action = {
  weight: 14,
  isFree: true,
  isPossible: hasLinks,
  async run(day) {
    const { stage, links } = day;
    const { random } = stage;
    const text = `What about clause ${links.length}?`;
    const sent = await sendQuestion(day, random.pick(linksIn(stage)), { text, times: random.pick([1, 1, 2]) });
    links.push(...sent);
    if (sent.length > 0 && random.chance(0.5)) await catchUp(day);
  },
};

const hasQuestions = ({ links }: Day): boolean => links.some(({ question }) => question !== undefined);

/** A person, usually the requester, answers a question on the panel, even if it already has an answer. */
export const answerOnPanel: Action = {
  weight: 10,
  isFree: true,
  isPossible: hasQuestions,
  async run(day) {
    const { stage, asked } = day;
    const all = recordsIn(stage.sandbox).approvals.filter(({ approval }) => approval.questions.length > 0);
    if (all.length === 0) return;
    const { id: approvalId, definition, requester, questions } = stage.random.pick(all).approval;
    const action = { type: 'answer', question: stage.random.pick(questions).sequence, comment: 'It is included.' };
    const question = {
      words: `answer question ${action.question} on ${definition.name}`,
      handle: stage.random.chance(0.8) ? handleOf(requester) : stage.random.pick(PEOPLE),
      where: stage.plans.find(({ name }) => name === definition.name)?.place,
      functionKey: 'approvals/act',
      payload: { approvalId, action, requestId: requestIdOf(day) },
    };
    asked.push(await ask(stage, question));
  },
};

const answerable = ({ stage }: Day): readonly SeenMessage[] =>
  messagesIn(stage.sandbox).filter(({ buttons }) => buttons.includes(ANSWER_BUTTON));

export const answerInSlack: Action = {
  weight: 20,
  isPossible: (day) => hasQuestions(day) && answerable(day).length > 0,
  async run(day) {
    const { stage } = day;
    await send(stage, makeClick(stage, stage.random.pick(answerable(day)), ANSWER_BUTTON));
    await catchUp(day);
    if (sendForm.isPossible(day)) await sendForm.run(day);
  },
};
