/**
 * Gives every write an id. A write without an answer may have arrived, so asking for the same again sends the same id,
 * and it counts once. The next answer shows what has arrived; from then on, the same wish is a new one.
 */
export function withRequestId<Input, Answer>(
  send: (input: Input, requestId: string) => Promise<Answer>,
  newId: () => string = () => crypto.randomUUID(),
): (input: Input) => Promise<Answer> {
  const unanswered = new Map<string, string>();
  return async (input) => {
    const what = JSON.stringify(input);
    const requestId = unanswered.get(what) ?? newId();
    const keep = () => unanswered.set(what, requestId);
    keep();
    const answer = await send(input, requestId).catch((error: unknown) => {
      keep();
      throw error;
    });
    unanswered.clear();
    return answer;
  };
}
