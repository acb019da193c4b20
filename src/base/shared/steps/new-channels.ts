import { toldChannelWarnings } from './told-channel';

/** An admin's confirmation of a channel may have been for another use, so each definition's author is told again. */

type Channel = { readonly id: string; readonly name: string };
type Part = { readonly delivery?: { readonly mode: string; readonly channel?: Channel } };
type Scope =
  | { readonly type: 'global' }
  | { readonly type: 'chosen'; readonly projects: readonly string[]; readonly spaces: readonly string[] };
type Posting = {
  readonly scope: Scope;
  readonly steps: readonly Part[];
  readonly terms: Part & { readonly tell?: { readonly channel?: Channel } };
};

/** Warns of each channel that the draft adds to the `saved` definition. If it adds a space, warns of all channels. */
export function newChannelWarnings(draft: Posting, saved: Posting | undefined): readonly string[] {
  const known = saved === undefined || addsSpace(draft.scope, saved.scope) ? [] : channelsOf(saved);
  // The channel to tell may have a warning of its own.
  const warned = toldChannelWarnings(draft).length > 0 ? [draft.terms.tell?.channel] : [];
  const added = channelsOf(draft).filter((channel) => ![...known, ...warned].some((each) => each?.id === channel?.id));
  const spaces = draft.scope.type === 'global' ? 'any space' : 'this definition’s spaces';
  const warningOf = (channel: Channel | undefined): string =>
    channel === undefined
      ? `Everyone in the default channel can read the titles that Baton posts from ${spaces}. If a member with an account can’t open a space, its approvers get direct messages.`
      : `Everyone in #${channel.name} can read the titles that Baton posts from ${spaces}, even without access to them.`;
  return [...new Set(added.map(warningOf))];
}

/** Undefined stands for a workspace's default channel. */
function channelsOf({ steps, terms }: Posting): readonly (Channel | undefined)[] {
  const asked = [...steps, terms].flatMap(({ delivery }) =>
    delivery === undefined || delivery.mode === 'direct' ? [] : [delivery.channel],
  );
  return terms.tell?.channel === undefined ? asked : [...asked, terms.tell.channel];
}

function addsSpace(scope: Scope, before: Scope): boolean {
  if (before.type === 'global') return false;
  if (scope.type === 'global') return true;
  return (['projects', 'spaces'] as const).some((list) => scope[list].some((key) => !before[list].includes(key)));
}
