type Refusable = { readonly ok: boolean; readonly effects?: readonly string[] };

/** Makes a change, and confirms its effects on open work and shifts if the app asks for that. */
export async function confirming<A extends Refusable>(
  send: (confirmation: { confirmed?: readonly string[] }) => Promise<A>,
): Promise<A> {
  const answer = await send({});
  return answer.effects === undefined ? answer : send({ confirmed: answer.effects });
}
