import { CHANNELS, slackOf, TEAMS } from '../cast';
import type { ClickResponse } from '../click-responses';
import { answerAddressOf, isCommand, type SentClick } from '../clicking';
import type { Day, SentForm } from '../day-log';
import { isUnreachable } from '../invariants/answered';
import { brokenOf } from '../routing/evidence';
import { mayHaveHitFault } from '../scheduler';
import { answersTo, PROGRESS } from '../slack-message';
import type { Attempt, Run } from '../stage';
import type { Evidence } from './evidence';

/** A click or a form gets exactly one answer, and no message is left saying that it is being saved. */
export const oneAnswerPromises = ({ day }: Evidence): string[] =>
  [
    ...clicksOf(day).flatMap((sent) => clickPromise(day, sent)),
    ...day.forms.flatMap((form) => formPromise(day, form)),
    ...leftSaving(day),
  ].map((text) => `answers: ${text}`);

const clicksOf = ({ clicks, routing }: Day): readonly SentClick[] => [...clicks, ...routing.clicks];

/** The longest an invocation may take. */
const RUN_MS = 60_000;

/** A confirmation isn't repeated, so it is lost if the run that applied the click fails before Slack has taken it. */
const mayLoseAnswer = ({ invocation, operation: { hasStoredEvent, faults } }: Run): boolean =>
  faults.some((each) => /^slack:(response_url|chat\.postEphemeral)/.test(each)) ||
  (hasStoredEvent === true &&
    (/running|died|timed-out/.test(invocation?.outcome ?? '') || faults.some((each) => each.startsWith('kvs:'))));

function mustGetAnswer(day: Day, team: string, { operation, sentAt }: Attempt<unknown>): boolean {
  const { runs, responses } = day.stage;
  const since = runs.filter(({ begunAt }) => begunAt > sentAt - RUN_MS);
  // After its response URL has expired, a click is answered in a direct message.
  const mayLoseMessage =
    responses.some(({ kind }) => kind === 'rejected') &&
    since.some((run) => run.operation.faults.some((each) => each.startsWith('slack:chat.postMessage')));
  return (
    !mayHaveHitFault(operation) && !isUnreachable(day, team, sentAt) && !mayLoseMessage && !since.some(mayLoseAnswer)
  );
}

export const clicksNeedingAnswer = (day: Day): readonly SentClick[] =>
  clicksOf(day).filter(
    (sent) =>
      sent.click.kind === 'genuine' &&
      isCommand(sent.click) &&
      sent.answer === 200 &&
      mustGetAnswer(day, sent.click.on.team, sent),
  );

export const formsNeedingAnswer = (day: Day): readonly SentForm[] =>
  day.forms.filter((form) => form.answer === 'accepted' && mustGetAnswer(day, form.team, form));

const answersAt = ({ stage }: Day, address: string): readonly ClickResponse[] =>
  stage.responses.filter(({ to, kind }) => to === address && kind === 'answer');

const requestsFrom = (day: Day, address: string): number =>
  clicksOf(day).filter(({ click }) => answerAddressOf(click) === address).length +
  day.forms.filter(({ handle, team }) => slackOf(handle, team) === address).length;

/** A refusal is repeated if its run can't note that it has arrived. */
const isConfirmed = ({ by }: ClickResponse): boolean => by === undefined || !mayHaveHitFault(by);

const answersSince = ({ stage }: Day, team: string, handle: string, since: number) =>
  answersTo(stage.sandbox, team, handle).filter(({ postedAt }) => postedAt >= since);

function clickPromise(day: Day, sent: SentClick): string[] {
  const { click, sentAt, operation } = sent;
  const address = answerAddressOf(click);
  const answers = answersAt(day, address);
  const hasMessage = () =>
    answersSince(day, click.on.team, click.handle, sentAt).some(({ ephemeralTo }) => !ephemeralTo);
  return brokenOf({
    'gets several answers': answers.filter(isConfirmed).length > requestsFrom(day, address),
    'gets no answer': answers.length === 0 && clicksNeedingAnswer(day).includes(sent) && !hasMessage(),
    'shows progress although it is forged':
      click.kind !== 'genuine' &&
      day.stage.responses.some(({ by, kind }) => by === operation && kind.endsWith('progress')),
  }).map((text) => `${operation.name}, which ${text}`);
}

function formPromise(day: Day, form: SentForm): string[] {
  const { team, handle, sentAt, operation } = form;
  const address = slackOf(handle, team);
  return brokenOf({
    'gets several answers': answersAt(day, address).filter(isConfirmed).length > requestsFrom(day, address),
    'gets no answer': formsNeedingAnswer(day).includes(form) && answersSince(day, team, handle, sentAt).length === 0,
  }).map((text) => `${operation.name}, which ${text}`);
}

/** Nothing can follow the progress if the click's own run ends there, or can use neither the queue nor the store. */
const isCutShort = ({ answer, operation: { faults } }: SentClick): boolean =>
  answer !== 200 || ['queue:', 'kvs:'].every((service) => faults.some((each) => each.startsWith(service)));

const RESPONSE_URL_MS = 30 * 60_000;

/** In an archived channel, or a private one without the app, only the click's response URL can change a message. */
function isBeyondRepair({ world, stage }: Day, { click, sentAt }: SentClick): boolean {
  const expiresAt = sentAt + RESPONSE_URL_MS;
  const next = stage.runs.find(({ operation, begunAt }) => operation.name.startsWith('delivery') && begunAt > sentAt);
  const isQueueLate = next !== undefined && next.begunAt >= expiresAt;
  const isPrivate = CHANNELS.some((each) => each.id === click.on.channel && each.private);
  return world.shut.some(
    ({ channel, at, isArchived }) =>
      channel === click.on.channel && (isArchived || isPrivate) && (at >= expiresAt || isQueueLate),
  );
}

const leftSaving = (day: Day): string[] =>
  TEAMS.filter((team) => !day.connectionChanges.some((each) => each.type === 'lost' && each.team === team))
    .flatMap((team) => day.stage.sandbox.slack.messages(team))
    .filter(({ blocks, deletedAt }) => deletedAt === undefined && PROGRESS.test(JSON.stringify(blocks)))
    .filter(
      ({ channel, ts }) =>
        !clicksOf(day).some(
          (sent) =>
            sent.click.on.channel === channel &&
            sent.click.on.ts === ts &&
            (isCutShort(sent) || isBeyondRepair(day, sent)) &&
            day.stage.responses.some(({ by }) => by === sent.operation),
        ),
    )
    .map(({ channel, ts, text }) => `the message ${channel} ${ts} is left saying "${PROGRESS.exec(text)?.[0]}"`);
