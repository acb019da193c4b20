import { isDeepStrictEqual } from 'node:util';
import { handleOf } from '../../cast';
import { mayHaveHitFault } from '../../scheduler';
import { brokenOf, inEachCase, type WorkEvent, type WorkEvidence } from '../evidence';
import { type ApiCall, type ApiWrite, isConfirmed, isFinal, isRepeat } from '../log';

/** Checks that a web API write takes effect once per idempotency key, and that a repeat gets the original response. */
export const scriptPromises = (work: WorkEvidence): string[] =>
  inEachCase(work, 'scripts', ({ id, events }) => {
    const calls = work.day.routing.calls.filter(({ write }) => write.ticket === id);
    const byKey = new Map(calls.map(({ write }) => [write, calls.filter((call) => call.write === write)]));
    const possible = [...byKey].flatMap(([write, own]) => (own.every(isRefused) ? [] : [write]));
    return [...byKey].flatMap(([write, own]) => {
      const effects = events.filter((event) => isEffectOf(write, event));
      // Writes that have no reason produce identical entries, so an entry may match several keys.
      const causes = possible.filter((other) => effects.some((event) => isEffectOf(other, event)));
      const mayChangeNothing = write.verb === 'request' ? write.body.again !== true : write.verb === 'release';
      return [
        ...answerPromises(write, own),
        ...brokenOf({
          'took effect twice, or although it was refused': new Set(effects.map(({ at }) => at)).size > causes.length,
          'was confirmed, and is not in the log': own.some(isConfirmed) && effects.length === 0 && !mayChangeNothing,
        }),
      ].map((text) => `${write.verb} (${write.key}) ${text}`);
    });
  });

const isRefused = (call: ApiCall): boolean => isFinal(call) && !isConfirmed(call);

function isEffectOf({ verb, body }: ApiWrite, { token, type, by, reason }: WorkEvent): boolean {
  if (token === undefined) return false;
  if (verb === 'accept') return type === 'accepted' && by === handleOf(String(body.person));
  if (verb === 'request') return type === 'requested' && reason === undefined;
  // An acceptance repeats the reason of its hand-over.
  return type !== 'reassigned' && reason === body.reason;
}

function answerPromises({ reusesKey }: ApiWrite, all: readonly ApiCall[]): string[] {
  // A refusal leaves the key free, so the answer is fixed only by a success.
  const calls = all.filter((call, index) => reusesKey || !isRefused(call) || all.slice(0, index).some(isConfirmed));
  // Skip the calls that hit a fault, because their response may not have been stored.
  const unharmed = calls.filter(({ operation }) => !mayHaveHitFault(operation));
  const answers = unharmed
    .filter(isFinal)
    .map(({ answer }) => ({ ...JSON.parse(answer?.text ?? ''), repeated: undefined, code: answer?.status }));
  return brokenOf({
    'failed without a fault': unharmed.some(({ answer }) => answer === undefined || answer.status >= 500),
    'got different answers': answers.some((each) => !isDeepStrictEqual(each, answers[0])),
    'is not marked as a repeat': calls.filter((call) => isFinal(call) && !isRepeat(call)).length > 1,
    'was not refused for its used key': reusesKey && answers.some(({ code }) => code !== 422),
  });
}
