import { it } from 'vitest';
import type { TurnTask } from '../../src/approvals/core/turns/turn';
import { handlers } from '../support/handlers';
import { type Tamper, tampered } from './defects';
import { expectCaught } from './guarding';
import { leaveToRequester } from './telling/overlooked';
import { judgeOnOwnSite } from './telling/site';

const DAYS = 12;

/** Removes the items of one kind of turn from My work. */
function withoutInMyWork(turn: TurnTask) {
  const filter = (_key: string, value: unknown): unknown =>
    Array.isArray(value) ? value.filter((item) => item?.task?.turn !== turn) : value;
  const userResolver = async (...call: Parameters<typeof handlers.userResolver>): Promise<unknown> =>
    JSON.parse(JSON.stringify(await handlers.userResolver(...call), filter));
  return { ...handlers, userResolver };
}

/** Removes the three blocks of each item that asks for an answer: its sentence, its facts, and its buttons. */
const withoutQuestionsAtHome: Tamper = ({ where, body, send }) => {
  if (!where.endsWith('views.publish')) return send();
  const form = new URLSearchParams(body);
  const view: { blocks: unknown[] } = JSON.parse(form.get('view') ?? '');
  const isOfQuestion = (index: number) =>
    JSON.stringify(view.blocks.slice(Math.max(0, index - 2), index + 1)).includes('Answer it.');
  form.set('view', JSON.stringify({ ...view, blocks: view.blocks.filter((_, index) => !isOfQuestion(index)) }));
  return send(form.toString());
};

const UNANSWERED = /never ends: .*answer by/;

it.for([
  { name: 'leaves questions out of My work', sign: UNANSWERED, app: withoutInMyWork('answer') },
  { name: 'leaves questions out of App Home', sign: UNANSWERED, app: tampered(handlers, withoutQuestionsAtHome) },
  { name: 'lists stuck steps only in Health', sign: /needed an admin after/, app: withoutInMyWork('unblock') },
])('catches an app that $name', ({ sign, app }) =>
  expectCaught(sign, DAYS, (seed) => judgeOnOwnSite(leaveToRequester, seed, app)),
);
