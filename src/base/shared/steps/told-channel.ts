/**
 * Before Baton tells a channel of an approval, it checks the subject's own restrictions, but not who can open its space.
 * These words let admins and requesters know.
 */

type Telling = {
  readonly scope: { readonly type: string };
  readonly terms: { readonly tell?: { readonly channel?: { readonly name: string } } };
};

/** For the admin, if the definition is for any space. */
export function toldChannelWarnings({ scope, terms }: Telling): readonly string[] {
  const { channel } = terms.tell ?? {};
  if (channel === undefined || scope.type !== 'global') return [];
  return [
    `#${channel.name} reads the titles of what is approved in any space, even one that its members can’t open. Limit the definition to the spaces that they may hear of.`,
  ];
}

/** For the requester. */
export const newsNoteOf = ({ terms: { tell } }: Telling): string | undefined =>
  tell?.channel &&
  `Once it is approved, Baton posts its title in the channel #${tell.channel.name}, unless it has restrictions of its own.`;
