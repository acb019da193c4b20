import { handleOf } from '../cast';
import type { SentClick } from '../clicking';
import { kindOfChoice, stepNameIn } from '../slack-message';
import { type Case, type Evidence, nameOf } from './evidence';

const STALE_MS = 300_000;

/** Every click gets an accurate reply, and every decision in Slack comes from its approver's click or form. */
export function clickPromises({ day, cases }: Evidence): string[] {
  const answers = day.clicks.flatMap((sent) => {
    const own = cases.filter(({ plan }) => plan.name === sent.click.on.plan);
    const broken = own.length === 0 ? ['there is no such approval'] : [...statusPromise(sent), ...replyPromises(sent)];
    return broken.map((text) => `clicks: ${sent.operation.name}: ${text}`);
  });
  const forged = cases.flatMap((each) => unexplained(each, day).map((text) => `clicks: ${nameOf(each)}: ${text}`));
  return [...answers, ...forged];
}

export function statusPromise({ click, operation, sentAt, answer: status }: SentClick): string[] {
  if (status === undefined) return operation.mayDie ? [] : ['no answer came'];
  const due = dueStatus(click.kind, sentAt - Math.floor(click.madeAt / 1_000) * 1_000);
  if (status === due) return [];
  const mayHaveHitFault = operation.mayDie || operation.faults.some((each) => each.startsWith('kvs:'));
  if (status >= 500 && mayHaveHitFault) return [];
  return status === 424 && operation.mayTimeOut ? [] : [`answered ${status} instead of ${due}`];
}

function dueStatus(kind: SentClick['click']['kind'], ageMs: number): number {
  if (kind === 'too large') return 413;
  if (kind === 'tampered' || kind === 'unsigned') return 401;
  return ageMs > STALE_MS ? 401 : 200;
}

/** A forged request is never treated as a decision. */
const replyPromises = ({ click, operation }: SentClick): string[] =>
  operation.replies.flatMap((text) => (click.kind !== 'genuine' && ACCEPTED.test(text) ? [`told "${text}"`] : []));

const ACCEPTED = /^You (approved|rejected|requested changes|abstained|voted)/;

function unexplained({ entries, plan }: Case, { clicks, forms }: Evidence['day']): string[] {
  const decisions = entries.filter(({ event }) => event.type === 'decision.made' && event.via === 'slack');
  return decisions.flatMap(({ event, actor, at }) => {
    const who = handleOf(actor);
    const clicked = clicks.some(
      ({ click, sentAt }) =>
        click.kind === 'genuine' &&
        click.handle === who &&
        click.on.plan === plan.name &&
        click.on.step === stepNameIn(plan, Number(event.step)) &&
        kindOfChoice(click.action) === event.kind &&
        sentAt <= at,
    );
    const sent = forms.some(({ handle, sentAt }) => handle === who && sentAt <= at);
    return clicked || sent ? [] : [`${who} decided in Slack without a click or a form`];
  });
}
