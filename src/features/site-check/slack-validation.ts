import { isRateLimit, taskDelaySeconds } from '../../base/runtime/judge';
import { HOUR_MS } from '../../base/shared/durations';
import { describeError, PermanentError } from '../../base/shared/errors';
import { inChunks } from '../../base/shared/parallel';
import type { BlockKitContent, SlackClient } from '../../clients/slack/client';
import { awayForm, delegateForm } from '../../messaging/bridge/home/away-form';
import { digestForm } from '../../messaging/bridge/home/digest';
import { quietHoursForm } from '../../messaging/bridge/home/forms';
import { renderHome } from '../../messaging/bridge/home/render';
import { loadingView, textView } from '../../messaging/bridge/views';
import { explanationOf } from '../../messaging/core/explanation';
import { createOutages } from '../../messaging/delivery/failures/outages';
import { isUsable } from '../../messaging/workspaces/model';
import { gather, type Services, type SlackExample } from '../module';
import { notChecked, works } from './core/results';
import { type CheckResult, checkState } from './state';
import { validationTask } from './tasks';

/** Slack doesn't publish the rate limit of `blocks.validate`, so messages share calls. */
const MESSAGES_PER_CALL = 8;
/** After this long, another task takes over. */
const START_WINDOW_MS = 15_000;
const INVALID = ['invalid_blocks', 'invalid_view'];

/** Has Slack check an example of every message and view, and stores the result. */
export async function validateExamples(services: Services, from: number): Promise<void> {
  const { validatingSince } = (await checkState.load(services.store)).data;
  if (validatingSince === undefined) return;
  const isTooLate = services.clock.now() - validatingSince > HOUR_MS;
  const result = isTooLate ? notChecked('no-slack-answer') : await validateFrom(services, from);
  if (result === 'continued') return;
  await checkState.update(services, 'system', (state) => {
    const keepsFailure = result.status === 'not-checked' && state.results['slack-messages']?.status === 'failed';
    const results = keepsFailure ? state.results : { ...state.results, 'slack-messages': result };
    return { ...state, results, validatingSince: undefined };
  });
}

/** Starts with the batch at index `from`. Returns `continued` if it has queued a task for the remaining batches. */
async function validateFrom(services: Services, from: number): Promise<CheckResult | 'continued'> {
  const { clock, log, queue } = services;
  const startedAt = clock.now();
  const usable = (await services.connections.all()).connections.filter(isUsable);
  if (usable[0] === undefined) return notChecked('not-run');
  const client = services.plainClientOf(usable[0]);
  const batches = await buildBatches(services);

  let nextBatch = from;
  async function queueContinuation(seconds: number): Promise<'continued'> {
    await queue.push('commands', validationTask.of({ type: 'validate-blocks', from: nextBatch }), seconds);
    return 'continued';
  }

  try {
    for (const batch of batches.slice(from)) {
      if (clock.now() - startedAt > START_WINDOW_MS) return queueContinuation(0);
      const detail = await findFirstFault(client, batch);
      if (detail !== undefined) return { status: 'failed', fault: 'blocks-refused', at: clock.now(), detail };
      nextBatch += 1;
    }
  } catch (error) {
    if (isRateLimit(error)) return queueContinuation(taskDelaySeconds(error, 1));
    log.warn('site-check-unfinished', { probe: 'slack-messages', ...describeError(error) });
    return notChecked('no-slack-answer');
  }
  // Clears any refusal of forms from Health. A click that opens a form has no time to do that itself.
  for (const { team } of usable) await createOutages(services, 'slack').noteAccepted({ team, surface: 'form' });
  return works(clock.now());
}

async function buildBatches(services: Services): Promise<readonly (readonly SlackExample[])[]> {
  const all: readonly SlackExample[] = [
    ...(await gather(services.modules, (module) => module.slackExamples?.(services))),
    { name: 'Welcome to Baton', view: renderHome({ linked: false }) },
    ...[
      awayForm(),
      delegateForm('example'),
      digestForm(undefined),
      quietHoursForm(undefined),
      loadingView('Loading'),
      textView('Notice', 'Example'),
    ].map((view) => ({ name: view.title.text, view })),
  ];
  const messages = all.filter((example) => 'blocks' in example);
  const views = all.filter((example) => 'view' in example);
  return [...inChunks(MESSAGES_PER_CALL, messages), ...views.map((view) => [view])];
}

/** If Slack refuses several messages together, asks about each one. */
async function findFirstFault(client: SlackClient, batch: readonly SlackExample[]): Promise<string | undefined> {
  const blocks = batch.flatMap((example) => ('blocks' in example ? example.blocks : []));
  if (batch.length > 1 && (await validateContent(client, { blocks })) === undefined) return undefined;
  for (const { name, ...content } of batch) {
    const fault = await validateContent(client, content);
    if (fault !== undefined) return `Slack refused “${name}”, and said: “${fault}”.`;
  }
  return undefined;
}

async function validateContent(client: SlackClient, content: BlockKitContent): Promise<string | undefined> {
  try {
    await client.validate(content);
    return undefined;
  } catch (error) {
    if (error instanceof PermanentError && INVALID.includes(error.code)) return explanationOf(error) ?? error.code;
    throw error;
  }
}
