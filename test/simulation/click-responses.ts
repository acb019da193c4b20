import type { Sandbox } from '../../sandbox/sandbox';
import { createDayRandom } from './random';
import type { Operation } from './scheduler';
import { NOT_SAVED } from './slack-message';

/** What Slack showed after a click or a form. `to` is the click's response URL, or the user who sent the form. */
export type ClickResponse = {
  readonly to: string;
  readonly kind: 'answer' | 'progress' | 'late progress' | 'rejected';
  readonly by: Operation | undefined;
};

/** A separate random generator makes these choices, so that they don't affect the rest of the day. */
const SEED_MASK = 0xc11c;
const LATE_CHANCE = 0.2;
const LATEST_MS = 20_000;

/**
 * Records the responses that reach Slack. Now and then, a progress update times out, and takes effect only after the
 * app's next update, which often is the result.
 */
export function createClickResponses(seed: number, running: () => Operation | undefined) {
  const random = createDayRandom(seed ^ SEED_MASK);
  const all: ClickResponse[] = [];
  let late: { readonly request: Request; readonly dueAt: number }[] = [];
  let send: Sandbox['slack']['fetch'];

  async function deliverLate(until = Number.POSITIVE_INFINITY): Promise<void> {
    const due = late.filter(({ dueAt }) => dueAt <= until);
    late = late.filter((each) => !due.includes(each));
    for (const { request } of due) await send(request);
  }

  async function respond(request: Request, now: number): Promise<Response> {
    const [body, by] = [await request.clone().text(), running()];
    const isProgress = body.includes('"replace_original":true');
    const to = request.url.endsWith('chat.postEphemeral') ? (/user\W+(\w+)/.exec(body)?.[1] ?? '') : request.url;
    if (isProgress && by !== undefined && random.chance(LATE_CHANCE)) {
      late.push({ request, dueAt: now + LATEST_MS });
      all.push({ to, by, kind: 'late progress' });
      throw new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    }
    const response = await send(request);
    const isAccepted = response.ok && !(await response.clone().text()).includes('"ok":false');
    const kind = isProgress || NOT_SAVED.test(body) ? 'progress' : 'answer';
    all.push({ to, by, kind: isAccepted ? kind : 'rejected' });
    return response;
  }

  function watch(sandbox: Sandbox): Sandbox {
    send = sandbox.slack.fetch;
    sandbox.slack.fetch = async (request) => {
      await deliverLate(sandbox.clock.now());
      if (/\/actions\/|chat\.postEphemeral$/.test(request.url)) return respond(request, sandbox.clock.now());
      const response = await send(request);
      if (request.url.endsWith('chat.update')) await deliverLate();
      return response;
    };
    return sandbox;
  }

  return { all, watch, deliverLate };
}
