import type { AccountId } from '../../base/shared/brand';
import { PermanentError, TransientError, UnknownOutcomeError } from '../../base/shared/errors';
import type { OneOffSenders } from '../../messaging/delivery/failures/alerts';
import type { Send } from '../../messaging/delivery/sending/senders';
import { renderMail } from '../../messaging/templates/mail';
import { renderSlackMessage } from '../../messaging/templates/slack';
import type { Connections } from '../../messaging/workspaces/connections';
import { type Connection, isUsable } from '../../messaging/workspaces/model';
import type { TestResult } from './contract';
import { exampleOf, exampleOn, exampleRowOf, surfacesOf, type TemplateDraft } from './preview';

export type TestMessageDeps = { senders: OneOffSenders; connections: Pick<Connections, 'all'> };

const TEST_NOTE = 'This is a test with example values, sent only to you.';

/** Sends a preview to the admin who is editing the template. It has no buttons, because they would do nothing. */
export function sendPreview(
  { senders, connections }: TestMessageDeps,
  to: AccountId,
  { template, text, scene }: TemplateDraft,
): Promise<readonly TestResult[]> {
  const example = exampleOf(template, scene, text);
  const content = { ...example, facts: [...(example.facts ?? []), TEST_NOTE] };
  const reading = { row: exampleRowOf(template), people: new Map(), wording: { [template.id]: text } };
  const prepare = {
    slack: () => senders.inSlack(to, renderSlackMessage(exampleOn('slack', content, scene), reading)),
    email: () => senders.byEmail(to, renderMail(content, reading), 'template'),
  };
  const surfaces = surfacesOf(template).filter((surface) => surface !== 'comment');
  return Promise.all(
    surfaces.map(async (surface): Promise<TestResult> => {
      const result = await trySend(prepare[surface]());
      if (surface !== 'slack' || result !== 'unreachable') return { surface, result };
      return { surface, result, cause: causeAmong((await connections.all()).connections) };
    }),
  );
}

function causeAmong(workspaces: readonly Connection[]): TestResult['cause'] {
  if (workspaces.length === 0) return 'not-set-up';
  return workspaces.some(isUsable) ? undefined : 'disconnected';
}

async function trySend(prepared: Promise<Send | undefined>): Promise<TestResult['result']> {
  try {
    const send = await prepared;
    if (send === undefined) return 'unreachable';
    await send();
    return 'sent';
  } catch (error) {
    if ([PermanentError, TransientError, UnknownOutcomeError].some((kind) => error instanceof kind)) return 'failed';
    throw error;
  }
}
